"""Folded answers that describe a design or a calculation in words: here they are carried out."""

import re
from itertools import combinations, islice

import networkx
import pytest

from crdtviz import FAMILIES, Outcome, Trace, hunt, verify
from crdtviz.models import OrFixed, covers, joined
from crdtviz.search.random_runs import random_schedules
from tests.meaning import History
from tests.notebooks.execute import NOTEBOOKS
from tests.notebooks.lessons import prose

# 02: a remove-wins set


class RemoveWins:
    def __init__(self, me, members):
        self.added = set()
        self.blocked = OrFixed(me, members)

    def add(self, element):
        self.added.add(element)
        self.blocked.rem(element)

    def rem(self, element):
        self.blocked.add(element)

    def merge(self, source):
        self.added |= source.added
        self.blocked.merge(source.blocked)

    def view(self):
        return sorted(self.added - set(self.blocked.view()))


def test_02_a_remove_wins_over_a_concurrent_add_but_not_over_a_later_one():
    concurrent = "add omar lake; omar -> nora; rem nora lake; add omar lake; nora -> omar; omar -> nora"
    trace = Trace("or_set", RemoveWins, f"{concurrent}; add omar lake; omar -> nora")
    assert trace.views(6) == [[], []] and trace.views(8) == [["lake"], ["lake"]]


def test_02_two_adds_that_each_saw_one_remove_bring_the_element_back_unlike_in_the_project():
    schedule = "add a x; a -> b; rem a x; add a x; rem b x; add b x; b -> a"
    assert Trace("or_set", RemoveWins, schedule).view(-1, "a") == ["x"]
    assert Trace("playlist:3", RemoveWins, schedule).wrong(-1) == ["a"]


def shown_if_removes_win(history, name):
    """The elements that were added, and each of whose removes some add has seen."""
    adds = [number for number in history.known[name] if history.events[number][0] == "add"]
    elements = {history.events[number][2] for number in adds}
    for remove in history.known[name] - set(adds):
        element = history.events[remove][2]
        if not any(history.events[add][2] == element and remove in history.seen[add] for add in adds):
            elements.discard(element)
    return sorted(elements)


def test_02_an_element_returns_only_when_adds_have_seen_all_its_removes():
    names = [*"abc"]
    for schedule in islice(random_schedules(FAMILIES["or_set"], names, "xy"), 50):
        history = History("or_set", names)
        replicas = {name: RemoveWins(name, names) for name in names}
        for event in schedule:
            history.do(event)
            kind, first, second = event
            if kind == "merge":
                replicas[second].merge(replicas[first])
            else:
                getattr(replicas[first], kind)(second)
            for name in names:
                assert replicas[name].view() == shown_if_removes_win(history, name), schedule


# 03: vector clocks

PROCESSES = ["Mia", "Noah", "Pia"]
EVENTS = ["Mia writes", "Mia sends", "Noah writes", "Noah receives", "Noah sends", "Pia receives"]
SENT_BY = {"Noah receives": "Mia sends", "Pia receives": "Noah sends"}


def process(event):
    return event.split()[0]


def clocks_of_the_lesson():
    rows = re.findall(r"^\| (\w+ \w+) \| (\d) \| (\d) \| (\d) \|$", prose(NOTEBOOKS / "03_mv_register.ipynb"), re.M)
    assert rows, "lesson 03 has to have its table of vector clocks, which these tests check"
    return {event: dict(zip(PROCESSES, map(int, entries), strict=True)) for event, *entries in rows}


def test_03_the_table_follows_the_rules_of_a_vector_clock():
    latest = {name: dict.fromkeys(PROCESSES, 0) for name in PROCESSES}
    clocks = {}
    for event in EVENTS:
        clock = dict(latest[process(event)])
        if event in SENT_BY:
            clock = joined(clock, clocks[SENT_BY[event]])
        clock[process(event)] += 1
        clocks[event] = latest[process(event)] = clock
    assert clocks_of_the_lesson() == clocks


def test_03_the_clocks_agree_with_happens_before_in_which_no_event_precedes_itself():
    steps = networkx.DiGraph((send, receive) for receive, send in SENT_BY.items())
    steps.add_edges_from((one, later) for one, later in combinations(EVENTS, 2) if process(one) == process(later))
    happens_before = networkx.transitive_closure(steps)
    assert networkx.number_of_selfloops(happens_before) == 0

    clocks = clocks_of_the_lesson()
    concurrent = []
    for one, other in combinations(EVENTS, 2):
        assert happens_before.has_edge(one, other) == covers(clocks[other], clocks[one])
        assert not covers(clocks[one], clocks[other])
        if not happens_before.has_edge(one, other):
            concurrent.append((one, other))
    assert concurrent == [("Mia writes", "Noah writes"), ("Mia sends", "Noah writes")]


def test_03_the_version_vector_of_the_same_events_counts_only_the_writes():
    trace = Trace("mv_register", "fixed", "write mia Park; write noah Beach; mia -> noah; noah -> pia")
    assert trace.worlds[-1]["pia"].seen() == {"mia": 1, "noah": 1}


# 07: an operation-based map of multi-value registers


class SiblingMap:
    def __init__(self, me, members):
        self.me, self.count = me, 0
        self.values = {}  # key -> {tag: value}

    def set(self, key, value, _time=None):
        self.count += 1
        return self.prepare(key, {(self.me, self.count): value})

    def rem(self, key, _time=None):
        return self.prepare(key, {})

    def prepare(self, key, new):
        operation = key, new, [*self.values.get(key, {})]
        self.apply(operation)
        return operation

    def apply(self, operation):
        key, new, replaced = operation
        kept = {tag: value for tag, value in self.values.get(key, {}).items() if tag not in replaced}
        self.values[key] = kept | new

    def view(self):
        return {key: "/".join(sorted(tagged.values())) for key, tagged in self.values.items() if tagged}


class OneKey(SiblingMap):
    """One key of the map, which should behave as a multi-value register."""

    def write(self, value):
        return self.set("title", value)

    def view(self):
        return sorted(self.values.get("title", {}).values())


def test_07_concurrent_writes_to_a_key_stay_and_a_remove_drops_only_what_it_has_seen():
    ana, ben = SiblingMap("ana", ()), SiblingMap("ben", ())
    from_ana = [ana.set("milk", "2"), ana.set("eggs", "6")]
    ana.apply(ben.set("milk", "3"))
    for operation in from_ana:
        ben.apply(operation)
    assert ana.view() == ben.view() == {"eggs": "6", "milk": "2/3"}

    remove, write = ana.rem("milk"), ben.set("milk", "1")
    ana.apply(write)
    ben.apply(remove)
    assert ana.view() == ben.view() == {"eggs": "6", "milk": "1"}


@pytest.mark.slow
def test_07_each_key_is_a_multi_value_register_and_the_map_converges():
    verify("mv_register", OneKey)
    assert hunt("lww_map", SiblingMap, law="agrees", max_events=4).outcome is Outcome.PASSED


@pytest.mark.parametrize("network", ["repeated", "reordered"])
def test_07_the_map_needs_each_operation_once_and_in_causal_order(network):
    assert hunt(f"mv_register:{network}", OneKey, max_events=4).outcome is Outcome.VIOLATION
