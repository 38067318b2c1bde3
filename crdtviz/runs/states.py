"""Label the states of a run with letters: replicas with the same letter store the same state."""

from __future__ import annotations

from typing import Any

from ..base.errors import ScheduleError
from ..base.words import shown
from ..types import Family
from .trace import Trace

LETTERS = "∅ABCDEFGHIJKLMNOPQRSTUVWXYZ"  # ∅ is the start; after Z come numbers


def states(trace: Trace) -> list[dict[str, str]]:
    """Return the letter of each replica's state after 0, 1, … events, as {replica: letter}.

    Raises ScheduleError for your own class, because it is not known which of its states are equal.
    """
    if not trace.is_known:
        raise ScheduleError(f"the states of {trace.name} cannot be compared; draw its timeline instead")
    known: list[dict[str, str]] = []  # the different states, in the order of their letters
    letters: list[dict[str, str]] = []
    for k, world in enumerate(trace.worlds):
        letters.append({})
        for name in trace.replicas:
            if k and world[name] is trace.worlds[k - 1][name]:  # nothing happened there
                letters[k][name] = letters[k - 1][name]
                continue
            state = state_of(world[name], trace.family)
            known += [state] if state not in known else []
            number = known.index(state)
            letters[k][name] = LETTERS[number] if number < len(LETTERS) else str(number)
    return letters


def state_of(replica: Any, family: Family) -> dict[str, str]:
    """Return what a replica of one of our versions stores, without what merges never copy."""
    as_text = shown if family.edits else steady  # with positions, the order of a list matters
    attributes = vars(replica).items()
    return {key: as_text(held) for key, held in attributes if key not in family.private}


def steady(held: Any) -> str:
    """Return an attribute as text that does not depend on the order of a list."""
    return shown(sorted(held, key=shown) if type(held) is list else held)
