"""What a `Family` offered in its first release."""

from __future__ import annotations

from inspect import signature
from typing import Any

from ..types.family import Family, previous


def from_former_arguments(family: Any) -> dict[str, Any]:
    """Return the fields to correct if a Family was created with the arguments of its first release."""
    fields: dict[str, Any] = {}
    if isinstance(family.surprises, int):  # `telling`, `number` and `promises` came directly after `picture`
        fields |= {"telling": family.surprises, "surprises": None}
        if isinstance(family.open, str):
            fields |= {"number": family.open, "open": True}
        if isinstance(family.telling, dict):
            fields["promises"] = family.telling
    picture = family.picture
    if picture and len(signature(picture).parameters) == 3:  # (before, after, name)
        fields["picture"] = lambda worlds, name: picture(previous(worlds), worlds[-1], name)
    return fields


def restore_arguments(cls: Any = Family) -> None:
    """Let Family accept its former arguments, and give it its former method."""
    finish = cls.__post_init__

    def correct_and_finish(family: Family) -> None:
        vars(family).update(from_former_arguments(family))
        finish(family)

    cls.__post_init__ = correct_and_finish
    cls.breaches = cls.violations
