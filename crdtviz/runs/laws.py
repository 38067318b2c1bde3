"""The properties that a version is tested for. Each data type has its own invariant; the others are general."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence

from ..schedules.events import Event, Grammar

LAWS = {
    "shows": "every replica shows the right state",
    "own": "no event violates the invariant of the data type, visibly or not",
    "agrees": "replicas that received the same updates show the same state",
}


def knowledge(schedule: Sequence[Event], replicas: Sequence[str], events: Grammar) -> list[dict[str, frozenset]]:
    """Return the updates that each replica made or received after 0, 1, … events, as (origin, number)."""
    made: Counter[str] = Counter()
    known: dict[str, frozenset] = dict.fromkeys(replicas, frozenset())
    after = [known]
    for kind, first, *rest in schedule:
        if events.get(kind, ("",))[0] == "replica":
            made[first] += 1
            known = {**known, first: known[first] | {(first, made[first])}}
        elif kind not in events:  # a reset
            known = {**known, first: frozenset()}
        elif kind in ("merge", "delta"):
            news = known[first] if kind == "merge" else {(first, rest[1])}
            known = {**known, rest[0]: known[rest[0]] | news}
        after.append(known)
    return after


def disagree(world: dict, known: dict[str, frozenset]) -> bool:
    """Return whether two replicas that received the same updates show different states."""
    shown: dict[frozenset, list] = {}
    for name, updates in known.items():
        view = sorted(world[name].view())
        if shown.setdefault(updates, view) != view:
            return True
    return False
