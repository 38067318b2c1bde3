"""Shorten a schedule that fails, and make it easier to follow."""

from collections.abc import Callable, Collection, Iterator, Sequence
from itertools import count
from typing import Any

from ..base.errors import ScheduleError, check_seconds, pick
from ..runs.properties import LAWS
from ..runs.storage import STORAGE_LAWS
from ..runs.trace import Trace
from ..schedules.events import Event
from ..schedules.reading import read_schedule, replicas_or_named
from ..types import Family, find
from ..types.family import Version, version_list
from ..user_code.guard import Case, goes_wrong
from .trial import Subject


def with_distinct_values(subject: Subject, case: Case, elements: Sequence[str]) -> Case:
    """Give each write that repeats a value a new one, which is easier to follow, if the schedule still fails then."""
    family, version, law, _ = subject
    events, replicas = case
    for place, event in enumerate(case.schedule):
        earlier = [other[2] for other in events[:place] if other[0] in family.writes]
        if event[0] not in family.writes or event[2] not in earlier:
            continue
        used = {other[2] for other in events if other[0] in family.writes}
        value = next(value for value in endless(elements) if value not in used)
        write = *event[:2], value
        changed = *events[:place], write, *events[place + 1 :]
        trace = Trace(family, version, changed, replicas)
        fails_at_the_end = trace.fails(law) if law in STORAGE_LAWS else trace.violates(law, -1)
        if fails_at_the_end:
            events = changed
    return Case(events, replicas)


def endless(names: Sequence[str]) -> Iterator[str]:
    """Yield the names, then more like them without end: a, b, a2, b2, a3, …"""
    yield from names
    yield from (f"{name}{again}" for again in count(2) for name in names)


def shrink(
    family: str | Family,
    versions: Version | Sequence[Version],
    schedule: Any,
    replicas: Sequence[str] | None = None,
    law: str = "shows",
    tries: int = 500,
    *,
    seconds: float | None = None,
) -> list[Event]:
    """Remove events from a schedule as long as all `versions` still violate `law`, as in `hunt`.

    `versions` can be one version or several. If no part of the schedule fails, it comes back unchanged.
    By default, the `replicas` are those that occur in it.
    Large parts are removed first, then smaller ones, until no single event can go or `tries` are used up.
    With `seconds`, TimeoutError is raised if a version takes longer than that for one schedule.
    """

    def violate(events: Sequence[Event]) -> bool:
        traces = [Trace(family, version, events, replicas, seconds=seconds) for version in classes]
        return all(trace.fails(law) for trace in traces) and blind(traces[0]) <= allowed

    def still(events: Sequence[Event]) -> bool:
        try:
            return goes_wrong(violate, events)
        except ScheduleError:  # an event depends on one that was removed
            return False

    pick(law, [*LAWS, *STORAGE_LAWS], "law")
    if seconds is not None:
        check_seconds(seconds)
    family = find(family)
    classes = [family.version(one) for one in version_list(versions)]
    replicas = replicas_or_named(replicas, schedule, family.events)
    schedule, replicas = read_schedule(schedule, replicas, family.events)
    allowed = blind(Trace(family, "fixed", schedule, replicas))
    return min([schedule, *reductions(schedule, family, still, tries)], key=len)


def reductions(
    schedule: Sequence[Event], family: Family, still: Callable[[list[Event]], bool], tries: int
) -> Iterator[list[Event]]:
    """Yield shorter and shorter parts of a schedule for which `still` holds (delta debugging)."""
    size = len(schedule)
    while size and tries > 0:
        before = len(schedule)
        for start in reversed(range(0, before, size)):
            shorter, tries = without(schedule, range(start, start + size), family), tries - 1
            if tries >= 0 and still(shorter):
                schedule = shorter
                yield shorter
        # single events are tried again until none can be removed
        size = size // 2 if size > 1 or len(schedule) == before else 1


def blind(trace: Trace) -> int:
    """Count the removes of elements that the replica should not show: they are valid, but harder to follow."""
    family, removes = trace.family, 0
    for event, screens in zip(trace.schedule, trace.screens):
        if event[0] == family.removal:
            _, right = screens[event[1]]
            removes += not family.shows(right, event[2])
    return removes


def without(schedule: Sequence[Event], out: Collection[int], family: Family) -> list[Event]:
    """Return the events without those at the places `out`.

    A delta is removed with its change, or renumbered. A late state still leaves after the same remaining events.
    """
    makers = [family.is_update(event) and event[1] for event in schedule]
    left: dict[int, Event] = {}
    for place, event in enumerate(schedule):
        if "number" in family.events[event[0]]:
            changes = [at for at, maker in enumerate(makers) if maker == event[1]][: event[3]]
            if changes[-1] in out:
                continue
            event = (*event[:3], sum(at not in out for at in changes))
        elif family.is_late(event):
            event = (*event[:3], sum(at < event[3] for at in left))
        if place not in out:
            left[place] = event
    return [*left.values()]
