"""Label the states of a run with letters: replicas with the same letter store the same state."""

from functools import cache
from itertools import product
from typing import Any

from ..base.errors import ScheduleError
from ..base.words import shown
from ..models.common import fields_of
from ..types import Family
from ..types.notation import Notation
from ..types.operations import sends_operations
from ..types.subclasses import kind_of
from .causes import remembered
from .trace import Trace
from .world import as_version

LETTERS = "∅ABCDEFGHIJKLMNOPQRSTUVWXYZ"  # ∅ is the start; after Z come numbers


@remembered
def states(trace: Trace) -> list[dict[str, str]]:
    """Return the letter of each replica's state after 0, 1, … events, as {replica: letter}.

    Raises ScheduleError for a class with other fields than ours, because it is not known which of its states are equal.
    """
    if not has_our_fields(trace):
        raise ScheduleError(f"the states of {trace.name} cannot be compared; draw its timeline instead")
    numbers: dict[frozenset, int] = {}  # of the different states
    letters: list[dict[str, str]] = []
    latest: dict[str, str] = {}
    for k, world in enumerate(trace.worlds):
        for name in trace.replicas:
            if may_have_changed(trace, k, name):
                state = frozenset(state_of(world[name], trace.family).items())
                number = numbers.setdefault(state, len(numbers))
                latest[name] = LETTERS[number] if number < len(LETTERS) else str(number)
        letters.append(latest.copy())
    return letters


def may_have_changed(trace: Trace, k: int, name: str) -> bool:
    """Return whether step k has made a new copy of a replica, as it does for those that take part. True for k = 0."""
    if k == 0:
        return True
    before, after = trace.worlds[k - 1 : k + 1]
    return after[name] is not before[name]


@remembered
def has_our_fields(trace: Trace) -> bool:
    """Return whether a version keeps its data as the fixed one does, whichever methods it has replaced."""
    if trace.is_known:
        return True
    if not isinstance(trace.family.stores, Notation) or sends_operations(trace.version):
        return False
    moments = product(range(len(trace.worlds)), trace.replicas)
    changes = [(k, name) for k, name in moments if may_have_changed(trace, k, name)]
    try:
        return all(_is_readable(trace, k, name) for k, name in changes)
    except Exception:  # a field is missing, or has another type
        return False


def _is_readable(trace: Trace, k: int, name: str) -> bool:
    """Return whether the fields of a replica mean what ours do. May raise an exception if they do not."""
    family = trace.family
    replica = as_version(trace.worlds[k][name], family.fixed)
    if not _fields_of_new(family.fixed) <= fields_of(replica).keys():
        return False
    view = family.view(replica)  # this fails for most data of another form
    if kind_of(family, trace.version).has_our_storage:
        return True
    return view in trace.screens[k][name]  # what it shows, or what it should show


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
    if key in family.unordered and type(held) is list:
        held = sorted(held, key=shown)
    return shown(held)
