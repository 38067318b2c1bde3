"""Label the states of a run with letters: replicas with the same letter store the same state."""

from __future__ import annotations

from functools import cache
from typing import Any

from ..base.errors import ScheduleError
from ..base.words import shown
from ..models.common import fields_of
from ..types import Family
from .trace import Trace

LETTERS = "∅ABCDEFGHIJKLMNOPQRSTUVWXYZ"  # ∅ is the start; after Z come numbers


def states(trace: Trace) -> list[dict[str, str]]:
    """Return the letter of each replica's state after 0, 1, … events, as {replica: letter}.

    Raises ScheduleError for your own class, because it is not known which of its states are equal.
    """
    if not trace.is_known:
        raise ScheduleError(f"the states of {trace.name} cannot be compared; draw its timeline instead")
    numbers: dict[frozenset, int] = {}  # of the different states
    letters: list[dict[str, str]] = []
    latest: dict[str, str] = {}
    before: dict = {}
    for world in trace.worlds:
        for name in trace.replicas:
            if world[name] is not before.get(name):  # otherwise, nothing happened there
                state = frozenset(state_of(world[name], trace.family).items())
                number = numbers.setdefault(state, len(numbers))
                latest[name] = LETTERS[number] if number < len(LETTERS) else str(number)
        letters.append(latest.copy())
        before = world
    return letters


def state_of(replica: Any, family: Family) -> dict[str, str]:
    """Return what a replica stores, without what merges never copy, and without the fields that a subclass adds."""
    state = {}
    for key, held in fields_of(replica).items():
        if key not in family.private and _is_drawn(key, family):
            state[key] = attribute_text(key, held, family)
    return state


def _is_drawn(key: str, family: Family) -> bool:
    """Return whether pictures can show a field. The notation of one of our models has only the fields of that model."""
    if family.stores and family.fixed.__module__.startswith("crdtviz.models."):
        return key in _fields_of_new(family.fixed)
    return True


@cache
def _fields_of_new(version: type) -> set[str]:
    return set(fields_of(version("a", ("a",))))


def attribute_text(key: str, held: Any, family: Family) -> str:
    """Return the value of an attribute as text that is the same for equal values."""
    return steady(held) if key in family.unordered else shown(held)


def steady(held: Any) -> str:
    """Return an attribute as text that does not depend on the order of a list."""
    return shown(sorted(held, key=shown) if type(held) is list else held)
