"""The properties that a version is tested for. Each data type has its own invariant; the others are general."""

from collections import Counter
from collections.abc import Callable, Sequence

from ..schedules.events import Event
from ..types import Family

LAWS = {
    "shows": "every replica shows the right state",
    "own": "no event violates the invariant of the data type, visibly or not",
    "agrees": "replicas that received the same updates show the same state",
}


class Knowledge:
    """The updates that each replica has made or received, as (origin, number). `after` has them for 0, 1, … events."""

    def __init__(self, replicas: Sequence[str], family: Family) -> None:
        self.family = family
        self.made: Counter[str] = Counter()
        self.after: list[dict] = [dict.fromkeys(replicas, frozenset())]

    def follow(self, schedule: Sequence[Event]) -> list[dict]:
        """Add the events of a schedule that are new since the last call, and return `after`."""
        for event in schedule[len(self.after) - 1 :]:
            kind, first, *rest = event
            known = dict(self.after[-1])
            if self.family.is_late(event):
                known[rest[0]] |= self.after[rest[1]][first]
            elif kind not in self.family.events:  # a reset
                known[first] = frozenset()
            elif self.family.is_update(event):
                self.made[first] += 1
                known[first] |= {(first, self.made[first])}
            elif kind == "merge":
                known[rest[0]] |= known[first]
            elif kind == "delta":
                known[rest[0]] |= {(first, rest[1])}
            self.after.append(known)
        return self.after


def diverged(view: Callable[[str], list], known: dict) -> list[str]:
    """Return a group of replicas that received the same updates, but do not all have the same `view`; or []."""
    first: dict[frozenset, list] = {}
    for name, updates in known.items():
        shown = view(name)
        if first.setdefault(updates, shown) != shown:
            return [other for other in known if known[other] == updates]
    return []
