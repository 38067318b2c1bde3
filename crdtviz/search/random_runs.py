"""Uniform random schedules, the same in every run. Homework earns points for each, so they must not change."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from random import Random

from ..base.aliases import formerly
from ..base.errors import ScheduleError
from ..runs.possible import clock, following
from ..runs.trace import Trace, blamed
from ..runs.world import play
from ..schedules.events import Event
from ..types import Family

STORIES, LENGTH = 200, 20  # random schedules, and the events in each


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
