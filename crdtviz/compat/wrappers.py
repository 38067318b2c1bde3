"""Released helpers whose arguments had other names, or that the package no longer needs."""

from collections.abc import Collection, Sequence
from contextlib import suppress
from dataclasses import replace
from itertools import islice
from typing import Any

from ..base import errors
from ..base.aliases import formerly
from ..base.errors import ScheduleError
from ..base.words import amount, isolate, short
from ..records.arguments import PARTS
from ..runs.laws import Knowledge
from ..runs.network import Network
from ..runs.possible import first_schedule
from ..runs.trace import Trace
from ..schedules.events import Event, Grammar
from ..schedules.formats import record_events
from ..schedules.phrases import Reader
from ..search.advice import IGNORED, MEANT, shared_state
from ..search.exhaustive import Progress
from ..search.found import Found, explained
from ..search.random_runs import STORIES, random_schedules, until_wrong
from ..search.shrink import endless, shrink, with_distinct_values
from ..search.user_classes import check_class, check_repeatable
from ..search.verify import seek
from ..types import Family, find
from ..types.replica import World

with_names = formerly(names="replicas")
greet = with_names(check_class)
confirm = with_names(check_repeatable)
retold = with_names(with_distinct_values)
endless_names = formerly(things="names")(endless)
stories = with_names(random_schedules)
first = with_names(first_schedule)
shared = with_names(shared_state)
bounded = formerly(things="items")(errors.bounded)
check_list = formerly(things="items")(errors.check_list)
apart = formerly(said="text")(isolate)

SHRUNK = 10  # so many failing schedules are shrunk, the shortest first: it takes time
ITEMS = 10_000  # a limit on the lists in a case, which no longer applies


@with_names
def knowledge(schedule: Sequence[Event], replicas: Sequence[str], events: Grammar) -> list[dict[str, frozenset]]:
    """Return the updates that each replica made or received after 0, 1, … events, as (origin, number)."""
    family = replace(find("or_set"), events=events)  # only its events matter
    return Knowledge(replicas, family).follow(schedule)


def play(world: World, event: Event, family: Family, identities: Sequence = ()) -> None:
    """Apply `event` to `world`. For a reset, `identities` has the new names of replicas, up to this event."""
    if family.is_late(event):
        raise ScheduleError("a late state needs the steps before it; run the whole schedule with Trace")
    if event[0] in family.events:
        Network(family.with_wrong_clocks(), world).play(event)
    else:
        Network(family, world).reset(event[1], identities)


@with_names
def fails(family: str | Family, version: str | type, schedule: Sequence[Event], replicas: Sequence[str]) -> bool:
    """Return whether a version ever shows a wrong state or raises an exception."""
    return until_wrong(family, version, schedule, replicas) is not None


def record(item: Any, reader: Reader) -> Any:
    """Return the event that an item of a JSON list describes, or else the item."""
    return record_events(item, reader, 0)[0]


def varied(family: Family, version: type, found: Found, elements: Sequence[str]) -> Found:
    """Return a find in which each write writes another value, if it fails then too."""
    if found.error or not found.schedule:
        return found
    schedule = with_distinct_values(family, version, *found.case, elements, found.law)
    trace = Trace(family, version, schedule, found.replicas)
    return explained(found.at(trace.case), trace)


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
    note = note.replace(", or choose a data type whose methods get a `time`", "")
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
        for long in islice(random_schedules(family, some, elements), STORIES // 2):
            if (wrong := until_wrong(family, version, long, replicas)) is not None:
                found.append(wrong)
    short = [shrink(family, [version], wrong, replicas) for wrong in sorted(found, key=len)[:SHRUNK]]
    return with_distinct_values(family, version, min(short, key=len), replicas, elements) if short else None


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


def printed(text: str) -> str:
    """Return what a program printed, as a paragraph: one line in the sentence, or up to ten lines below it."""
    lines = [line if len(line) <= 100 else f"{line[:100]}…" for line in text.strip("\n").splitlines()]
    if len(lines) < 2:
        return f"It printed: {''.join(lines)}"
    rest = [f"… and {amount(len(lines) - 10, 'more line')}"] if len(lines) > 10 else []
    return "\n".join(["It printed:", *lines[:10], *rest])
