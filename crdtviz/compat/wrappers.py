"""Released helpers whose arguments had other names, or that the package no longer needs."""

from contextlib import suppress
from typing import Any

from ..base import errors
from ..base.aliases import formerly
from ..base.errors import ScheduleError
from ..base.words import isolate, short
from ..records.arguments import PARTS
from ..runs import laws
from ..runs.possible import first_schedule
from ..search.advice import IGNORED, MEANT, shared_state
from ..search.user_classes import check_class, check_repeatable

with_names = formerly(names="replicas")
greet = with_names(check_class)
confirm = with_names(check_repeatable)
first = with_names(first_schedule)
shared = with_names(shared_state)
knowledge = with_names(laws.knowledge)
bounded = formerly(things="items")(errors.bounded)
check_list = formerly(things="items")(errors.check_list)
apart = formerly(said="text")(isolate)

ITEMS = 10_000  # a limit on the lists in a case, which no longer applies


def as_state(given: Any) -> Any:
    """Return an answer of `solve` in the form of a state, so that it can be joined again; anything else unchanged."""
    if isinstance(given, dict) and given.keys() == {"elements", *PARTS}:
        with suppress(TypeError, ValueError):
            vector = dict(given["vv"])
            if given["vv"] == sorted(map(list, vector.items())):
                return {"dots": given["dots"], "vv": vector, "cloud": given["cloud"]}
    return given


def check_member(name: str, members: tuple[str, ...], where: str) -> None:
    """Check that a replica is one of the members."""
    if name not in members:
        right = "list every replica there, including those that have departed"
        raise ScheduleError(f"{where}: {short(name)} is not in members; {right}")


def for_homework(note: str) -> str:
    """Return the note of a hunt without what helps only people who test a package or choose a data type."""
    note = note.replace(MEANT, "").replace(f" {IGNORED}.", "")
    note = note.replace(", or choose a data type whose methods get a `timestamp`", "")
    return "" if "as that data type" in note else note.strip()
