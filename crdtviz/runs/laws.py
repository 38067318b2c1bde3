"""The properties that a version is tested for. Each data type has its own invariant; the others are general."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence

from ..schedules.events import Event, Grammar
from .world import view_of

LAWS = {
    "shows": "every replica shows the right state",
    "own": "no event violates the invariant of the data type, visibly or not",
    "agrees": "replicas that received the same updates show the same state",
}


class Knowledge:
    """The updates that each replica has made or received, as (origin, number). `after` has them for 0, 1, … events."""

    def __init__(self, replicas: Sequence[str], events: Grammar) -> None:
        self.events = events
        self.made: Counter[str] = Counter()
        self.after: list[dict[str, frozenset]] = [dict.fromkeys(replicas, frozenset())]

    def record(self, event: Event) -> None:
        """Add the next event."""
        kind, first, *rest = event
        known = dict(self.after[-1])
        if kind == "deliver" and kind not in self.events:
            known[rest[0]] |= self.after[rest[1]][first]
        elif kind not in self.events:  # a reset
            known[first] = frozenset()
        elif self.events[kind][0] == "replica":
            self.made[first] += 1
            known[first] |= {(first, self.made[first])}
        elif kind == "merge":
            known[rest[0]] |= known[first]
        elif kind == "delta":
            known[rest[0]] |= {(first, rest[1])}
        self.after.append(known)


def knowledge(schedule: Sequence[Event], replicas: Sequence[str], events: Grammar) -> list[dict[str, frozenset]]:
    """Return the updates that each replica made or received after 0, 1, … events, as (origin, number)."""
    known = Knowledge(replicas, events)
    for event in schedule:
        known.record(event)
    return known.after


def disagree(world: dict, known: dict[str, frozenset]) -> bool:
    """Return whether two replicas that received the same updates show different states."""
    shown: dict[frozenset, list] = {}
    for name, updates in known.items():
        view = view_of(world[name])
        if shown.setdefault(updates, view) != view:
            return True
    return False
