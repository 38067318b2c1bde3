"""Runs and classes whose merge graphs the tests draw."""

from functools import cache
from uuid import uuid4

import pytest

from crdtviz import FAMILIES, Player
from crdtviz.pictures.graphs.comparison import Comparison
from crdtviz.pictures.graphs.model import StateGraph
from crdtviz.pictures.graphs.sheet import GraphSheet
from crdtviz.pictures.timelines.content import Timeline
from tests.cases import slow_except
from tests.pictures.examples import NAMES, renamed
from tests.runs.random_schedules import at_random
from tests.runs.subclasses import SIX, KeepsFirst
from tests.types.flag import flag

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


class PlainSet:
    """A set that ignores times, and merges by union."""

    def __init__(self, me, members):
        self.items = set()

    def add(self, item, time):
        self.items.add(item)

    def rem(self, item, time):
        self.items.discard(item)

    def merge(self, source):
        self.items |= source.items

    def view(self):
        return sorted(self.items)


class NeverRemoves(Union):
    def rem(self, element):
        pass


OWN_CLASSES = {"or_set": Union, "lww_element_set": PlainSet}
THREE = ["ana", "ben", "cleo"]
CROWDED = {  # the arguments of a Player
    "a sideways arrow below others": (
        "mv_register",
        "write cleo milk; cleo -> ana; write ana eggs; write ben milk; write ana milk; ben -> cleo",
        THREE,
    ),
    "four arrows from the start": (
        "causal_context",
        "add ben eggs; rem ben eggs; delta ben ana 2; add cleo eggs; add ben eggs",
        THREE,
    ),
    "two faults on one short arrow": ("or_set", "add ben y; add cleo y; add ana y; ana -> dan", [*THREE, "dan"]),
    "a short sideways arrow": (
        "mv_register",
        "write cleo y; cleo -> ben; write ben w; cleo -> dan; write ana y; ben -> dan; write dan w",
        [*THREE, "dan"],
    ),
    "many faults on one loop": (
        flag(),
        "enable a; disable a; enable a; enable a; enable a; disable a; enable a",
        ["a"],
    ),
    "a loop beside an arrow": ("mv_register:once", SIX, None, [KeepsFirst, "fixed"]),
    "parallel arrows": ("or_set", "add ana x; ana -> ben; rem ben x; ben -> ana", THREE[:2], [NeverRemoves, "fixed"]),
}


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


def graph_sheet(traces, **options):
    return GraphSheet([StateGraph(trace) for trace in traces], Timeline(traces).titles(), **options)


@cache
def random_comparison(family, seed):
    return compared(random_traces(family, seed))


@cache
def random_drawings(family):
    """The drawings of random schedules in our versions and, for two data types, in a user's class."""
    drawings = []
    for seed in SEEDS:
        drawings += random_comparison(family, seed).drawings
        if family in OWN_CLASSES:
            schedule = [*at_random(family, 12, seed)]
            traces = Player(family, schedule, versions=[OWN_CLASSES[family], "fixed"]).traces
            drawings.append(compared(traces).drawings[0])
    return drawings
