"""Uniform random schedules, the same in every run. Homework earns points for each, so they must not change."""

from collections.abc import Iterator, Sequence
from random import Random

from ..runs.network import Network
from ..runs.possible import clock, following
from ..runs.trace import Trace
from ..runs.world import new_world
from ..schedules.events import Event
from ..types import Family
from ..user_code.guard import guarded

STORIES, LENGTH = 200, 20  # random schedules, and the events in each


def random_schedules(
    family: Family,
    replicas: Sequence[str],
    elements: Sequence[str],
) -> Iterator[list[Event]]:
    """Yield STORIES random schedules of LENGTH events, the same in every run. Few elements, so that much repeats."""
    # with timestamps, a remove has an effect even if it comes before the add
    chance, timed = Random(0), family.removal in family.timed
    for _ in range(STORIES):
        model = Network(family, new_world(family.fixed, replicas))
        for k in range(LENGTH):
            able: dict[str, list[Event]] = {}
            for event in following(model.world, family, elements, clock(k + 1), timed):
                able.setdefault(event[0], []).append(event)
            kind = chance.choice([*able])
            model.play(chance.choice(able[kind]))
        yield model.schedule


def until_wrong(
    family: str | Family, version: str | type, schedule: Sequence[Event], replicas: Sequence[str]
) -> Sequence[Event] | None:
    """Return a schedule up to the first wrong state or exception; None if there is neither."""
    result = guarded(Trace, family, version, schedule, replicas)
    if result.failed:
        return result.origin.schedule
    for k in range(len(result.value) + 1):
        if result.value.wrong(k):
            return schedule[:k]
    return None
