"""Released methods and attributes of `Playground` that have other names now."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from operator import attrgetter
from typing import Any

from ..schedules.events import Event


def in_draft(field: str) -> property:
    """Return an attribute that stands for a field of the playground's draft."""

    def assign(self: Any, value: Any) -> None:
        self.draft = self.draft._replace(**{field: value})

    return property(attrgetter(f"draft.{field}"), assign)


class FormerPlayground:
    """A base class of Playground."""

    drawn = in_draft("events")
    offered = in_draft("offered")

    def did(self: Any, act: Callable | None, _: object = None) -> None:
        """Run an action, and show the result."""
        self.perform(act)

    def people(self: Any) -> Any:
        """Return the names under "Who takes part"."""
        return self.draft.listed()

    def told(self: Any) -> Any:
        """Return the schedule and its replicas."""
        return self.draft.read()

    def tell(self: Any, events: Sequence[Event], other: bool = False) -> None:
        """Replace the schedule."""
        self.replace_events(events, convert=other)

    def other(self: Any) -> Any:
        """Say whether another schedule breaks the user's class."""
        return self.search_again()
