"""Try random schedules, which are longer than an exhaustive search can reach. They are the same in every run."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import islice
from random import Random

from ..base.aliases import formerly
from ..base.errors import ScheduleError
from ..runs.possible import clock, following
from ..runs.trace import Trace, blamed
from ..runs.world import play
from ..schedules.events import Event
from ..types import Family, find
from .shrink import retold, shrink

STORIES, LENGTH = 200, 20  # random schedules, and the events in each
SHRUNK = 10  # so many failing schedules are shrunk, the shortest first: it takes time


@formerly(names="replicas")
def stories(family: Family, replicas: Sequence[str], elements: Sequence[str]) -> Iterator[list[Event]]:
    """Yield STORIES random schedules of LENGTH events, the same in every run. Few elements, so that much repeats."""
    # with timestamps, a remove has an effect even if it comes before the add
    chance, timed = Random(0), "timestamp" in family.events.get("rem", ())
    for _ in range(STORIES):
        model, schedule = {name: family.fixed(name, replicas) for name in replicas}, []
        for k in range(LENGTH):
            able: dict[str, list[Event]] = {}
            for event in following(model, family, elements, times=clock(k + 1), blind=timed):
                able.setdefault(event[0], []).append(event)
            # first choose a kind, then an event of that kind
            schedule.append(chance.choice(able[chance.choice([*able])]))
            play(model, schedule[-1], family)
        yield schedule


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


def until_wrong(
    family: str | Family, version: str | type, schedule: Sequence[Event], replicas: Sequence[str]
) -> Sequence[Event] | None:
    """Return a schedule up to the first wrong state or exception; None if there is neither."""
    try:
        trace = Trace(family, version, schedule, replicas)
    except ScheduleError:
        raise
    except (Exception, SystemExit) as error:
        return blamed(error)
    return next((schedule[:k] for k in range(len(trace) + 1) if trace.wrong(k)), None)


@formerly(names="replicas")
def fails(family: str | Family, version: str | type, schedule: Sequence[Event], replicas: Sequence[str]) -> bool:
    """Return whether a version ever shows a wrong state or raises an exception."""
    return until_wrong(family, version, schedule, replicas) is not None
