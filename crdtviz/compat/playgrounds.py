"""Released methods and attributes of `Playground` that have other names now."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from operator import attrgetter
from typing import Any

from ..schedules.events import Event


class FormerPlayground:
    """A base class of Playground."""

    drawn = property(attrgetter("draft.events"))
    offered = property(attrgetter("draft.offered"))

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
