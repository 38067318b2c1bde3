"""What a `Family` offered in its first release."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial
from inspect import signature
from typing import Any

from ..schedules.events import Event


def from_former_arguments(family: Any) -> dict[str, Any]:
    """Return the fields to correct if a Family was created with the arguments of its first release."""
    fields: dict[str, Any] = {}
    if isinstance(family.surprises, int):  # `telling`, `number` and `promises` came directly after `picture`
        fields |= {"telling": family.surprises, "surprises": None}
        if isinstance(family.open, str):
            fields |= {"number": family.open, "open": True}
        if isinstance(family.telling, dict):
            fields["promises"] = family.telling
    if family.picture and not _takes_two_arguments(family.picture):
        fields["picture"] = partial(_call_former_picture, family.picture)
    return fields


def _takes_two_arguments(function: Callable) -> bool:
    try:
        signature(function).bind(None, None)
    except TypeError:
        return False
    return True


def _call_former_picture(picture: Callable, worlds: Sequence, name: str) -> Any:
    """Call a `picture` that takes the replicas before and after the last event."""
    before = worlds[-2] if len(worlds) > 1 else worlds[0]
    return picture(before, worlds[-1], name)


class FormerFamily:
    """A base class of Family."""

    def breaches(
        self: Any,
        version: type,
        event: Event,
        before: dict,
        after: dict,
    ) -> Any:
        """List how an event violated the invariant."""
        return self.violations(version, event, before, after)
