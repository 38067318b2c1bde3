"""Runs and classes whose merge graphs the tests draw."""

from functools import cache
from uuid import uuid4

import pytest

from crdtviz import FAMILIES, Player
from crdtviz.pictures.graphs.comparison import Comparison
from crdtviz.pictures.graphs.model import StateGraph
from tests.cases import slow_except
from tests.pictures.examples import NAMES, renamed
from tests.runs.random_schedules import at_random

SEEDS = [*range(16), 17, 20, 24, 25]  # the last five have rare faults, such as a wrong order of letters
each_family = pytest.mark.parametrize("family", slow_except(FAMILIES, "or_set"))


class Union:
    """A user's own class, with random tags, in which a merge brings back what was removed."""

    def __init__(self, me, members):
        self.tags = {}

    def add(self, element):
        self.tags[element] = uuid4()

    def rem(self, element):
        self.tags.pop(element, None)

    def merge(self, source):
        self.tags |= source.tags

    def view(self):
        return list(self.tags)


def random_traces(family, seed):
    """All versions on up to 3 replicas and 12 events; some schedules have a reset, and some have awkward names."""
    replicas, names = ("abc", "ab", "abc", "a")[seed % 4], NAMES if seed % 3 == 0 else {}
    events = [*at_random(family, 12 - seed % 5, seed, replicas)]
    if seed % 5 == 1 and ("depart", "a") not in events:
        events.append(("reset", "a"))
    schedule = [renamed(event, names) for event in events]
    return Player(family, schedule, [names.get(name, name) for name in replicas]).traces


def compared(traces):
    return Comparison([StateGraph(trace) for trace in traces])


@cache
def random_comparison(family, seed):
    return compared(random_traces(family, seed))
