"""Random schedules for any data type."""

import random

from crdtviz.runs.network import Network
from crdtviz.runs.possible import following
from crdtviz.runs.world import new_world
from crdtviz.types import FAMILIES

NAMES = ["c", "a", "b"]


def at_random(family, events, seed, names=NAMES):
    """A schedule of so many events that can all happen, the same for the same seed."""
    chance, kind = random.Random(seed), FAMILIES[family]
    network = Network(kind, new_world(kind.fixed, names))
    for _ in range(events):
        choices = list(following(network.world, kind, ["z", "w", "y", "x"], times=(0, 1, 2), blind=True))
        rare = {"depart", "observe"} if chance.random() < 0.9 else set()  # after them little can go wrong
        does = chance.choice(sorted({event[0] for event in choices} - rare))
        event = chance.choice([choice for choice in choices if choice[0] == does])
        network.play(event)
        yield event
