"""Clocks that are wrong: a replica stamps other times on its events than the right ones."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from ..base.errors import ScheduleError, check_integer, is_integer, pick
from ..base.words import short
from ..schedules.writing import sentence
from ..types import Family


def with_clocks(family: Family, clocks: Mapping[str, Any] | None, replicas: Sequence[str]) -> Family:
    """Return a data type whose replicas have wrong clocks.

    clocks: by replica, how far its clock is ahead, or a pair of that and the time from which on it is so. A clock that
        is behind has a negative number: {"phone": -5} or, if it is set back at time 8, {"phone": (-5, 8)}.

    Raises ScheduleError for an unknown replica, and for a data type without times.
    """
    if not clocks:
        return family
    if not family.timed:
        raise ScheduleError(f"clocks: the events of this data type ({family.title}) have no times")
    if not hasattr(clocks, "items"):
        raise ScheduleError(f'clocks must be a dictionary such as {{"phone": -5}}, not {short(clocks)}')
    wrong = {}
    for name, given in clocks.items():
        ahead, since = given if isinstance(given, (tuple, list)) and len(given) == 2 else (given, 0)
        if not is_integer(ahead):
            raise ScheduleError(
                f'clocks: {short(ahead)} is not an integer; write {{"phone": -5}} for a clock behind by 5'
            )
        since = check_integer(since, "the time of the change", "clocks", 0)
        wrong[pick(name, replicas, "replica in clocks")] = int(ahead), since
    return replace(family, clocks=wrong)


def stamped(event: tuple, family: Family) -> tuple:
    """Return an event with the time that its replica stamps on it."""
    if event[1] not in family.clocks or event[0] not in family.timed:
        return event
    ahead, since = family.clocks[event[1]]
    roles = family.roles(event)
    if roles["timestamp"] >= since:
        roles["timestamp"] = max(roles["timestamp"] + ahead, 0)
    return event[0], *roles.values()


def sentence_with_clock(event: tuple, family: Family) -> str:
    """Describe an event, and what its replica's clock says if that is wrong."""
    made = stamped(event, family)
    return sentence(event) + (f" (its clock says {family.roles(made)['timestamp']})" if made != event else "")


def wrong_clock(name: str, ahead: int, since: int) -> str:
    """Say how wrong a clock is."""
    text = f"{name}'s clock is {abs(ahead):,} {'ahead' if ahead > 0 else 'behind'}"
    return f"{text} from time {since} on" if since > 0 else text
