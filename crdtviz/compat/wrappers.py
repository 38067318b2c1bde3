"""Released helpers whose arguments had other names, or that the package no longer needs."""

from collections.abc import Collection, Sequence
from contextlib import suppress
from itertools import islice
from typing import Any

from ..base import errors
from ..base.aliases import formerly
from ..base.errors import ScheduleError
from ..base.words import isolate, short
from ..records.arguments import PARTS
from ..runs import laws
from ..runs.possible import first_schedule
from ..schedules.events import Event
from ..search.advice import IGNORED, MEANT, shared_state
from ..search.exhaustive import Progress
from ..search.found import Found
from ..search.random_runs import STORIES, stories, until_wrong
from ..search.shrink import retold, shrink
from ..search.user_classes import check_class, check_repeatable
from ..search.verify import seek
from ..types import Family, find

with_names = formerly(names="replicas")
greet = with_names(check_class)
confirm = with_names(check_repeatable)
first = with_names(first_schedule)
shared = with_names(shared_state)
knowledge = with_names(laws.knowledge)
bounded = formerly(things="items")(errors.bounded)
check_list = formerly(things="items")(errors.check_list)
apart = formerly(said="text")(isolate)

SHRUNK = 10  # so many failing schedules are shrunk, the shortest first: it takes time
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


@formerly(names="replicas")
def roam(
    family: str | Family,
    version: str | type,
    replicas: Sequence[str] = ("a", "b", "c"),
    elements: Sequence[str] = ("x", "y"),
) -> tuple[Event, ...] | None:
    """Return a short schedule on which a version shows a wrong state or raises an exception; or None.

    It is found among random schedules, so it can be longer than those a hunt can reach, and much is missed. Half of
    them have only two replicas: what goes wrong there is easier to follow.
    """
    family, found = find(family), []
    for some in (replicas[:2], replicas):
        for long in islice(stories(family, some, elements), STORIES // 2):
            if (wrong := until_wrong(family, version, long, replicas)) is not None:
                found.append(wrong)
    short = [shrink(family, [version], wrong, replicas) for wrong in sorted(found, key=len)[:SHRUNK]]
    return retold(family, version, min(short, key=len), replicas, elements) if short else None


def seek_longer(
    family: Family,
    version: type,
    found: Found,
    replicas: Sequence[str],
    elements: Sequence[str],
    seconds: float,
    progress: Progress,
    *,
    omit_advice: Collection[str] = (),
) -> Found:
    """Return the result of `seek`, after a hunt that `found` nothing."""
    return seek(family, version, replicas, elements, seconds, progress, omit_advice=omit_advice)
