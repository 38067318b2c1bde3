"""Uniform random schedules, the same in every run. Homework earns points for each, so they must not change."""

from collections.abc import Iterator, Sequence
from random import Random

from ..runs.network import Network
from ..runs.possible import clock, following
from ..runs.world import new_world
from ..schedules.events import Event
from ..types import Family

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
