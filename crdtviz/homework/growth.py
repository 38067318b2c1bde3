"""Measure whether a replica stores more and more while the same steps are repeated."""

from collections.abc import Iterator
from math import inf
from typing import Any, NamedTuple

from ..base.words import series
from ..models.common import fields_of
from ..runs.network import Network
from ..runs.world import new_world
from ..schedules.writing import plot
from ..types import Family
from ..types.operations import without_log
from ..user_code.copies import stored_size
from ..user_code.guard import Case, Result, guarded, users_call
from ..user_code.tracebacks import describe

_STEPS = 500  # in all turns together
SETTLED = 10  # turns after which a replica should have stopped growing


class Turn(NamedTuple):
    """A replica after one repetition of the steps, and how many bytes it stores."""

    replica: Any
    size: int


def measure(
    family: Family,
    version: type,
    case: Case,
    seconds: float = inf,
) -> tuple[list[Turn], Result]:
    """Repeat the steps of a case from its first add on. Measure the replica of the last step, until an error stops it.

    Also returns how the measurement ended.
    """
    measured: list[Turn] = []
    ending = guarded(users_call, measured.extend, _turns(family, version, case), seconds=seconds)
    return measured, ending


def _turns(family: Family, version: type, case: Case) -> Iterator[Turn]:
    first_add = [event[0] for event in case.schedule].index("add")
    _, name = family.parties(case.schedule[-1])
    network = Network(family, new_world(family.version(version), case.replicas), copies=True)
    for event in case.schedule[:first_add]:
        network.play(event)
    repeated = case.schedule[first_add:]
    for turn in range(_STEPS // len(repeated)):
        for event in repeated:
            if family.purging and family.item(event):  # an element can be added only once
                event = *event[:2], f"{event[2]}{turn}"
            network.play(event)
        replica = without_log(network.world[name])
        yield Turn(replica, stored_size(replica))


def growth(measured: list[Turn]) -> tuple[int, int] | None:
    """Return the size after SETTLED turns and the last one, if the replica has grown. Counters may get longer."""
    if len(measured) < SETTLED:
        return None
    first = measured[SETTLED - 1].size
    last = measured[-1].size
    return (first, last) if _has_grown(first, last) else None


def _has_grown(first: int, last: int) -> bool:
    return last > 1.3 * first + 50


def storage_fault(family: Family, version: type, case: Case) -> str:
    """Say what grows, or which error occurs, if the steps of a case are repeated; or return ""."""
    measured, ending = measure(family, version, case)
    if sizes := growth(measured):
        fields = guarded(users_call, _grown_fields, measured).value
        first, last = sizes
        repetitions = len(measured) - SETTLED
        fault = f"a replica grows from {first:,} to {last:,} bytes in {repetitions} repetitions"
        if fields:
            fault += f", because it stores more and more in {series(fields)}"
    elif ending.failed:
        fault = f"the class stops ({describe(ending.error)})"
    else:
        return ""
    return f"If these steps are repeated, {fault}: {plot(case.schedule)}."


def _grown_fields(measured: list[Turn]) -> list[str]:
    before = fields_of(measured[SETTLED - 1].replica)
    after = fields_of(measured[-1].replica)
    grown = []
    for name, value in after.items():
        first = stored_size(before.get(name))
        if _has_grown(first, stored_size(value)):
            grown.append(f"`{name}`")
    return grown
