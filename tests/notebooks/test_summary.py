"""Lesson 06: the counter is judged like the other exercises, and the table and the argument after it are right."""

import re
from copy import deepcopy
from itertools import islice

import nbformat
import pytest

from binder.shared.lessons import run
from crdtviz import FAMILIES, Trace
from crdtviz.hunt import stories
from tests.notebooks.execute import NOTEBOOKS

CELLS = {cell.id: cell.source for cell in nbformat.read(NOTEBOOKS / "06_playground.ipynb", as_version=4).cells}
(STARTER,) = re.findall(r"class Counter:.*?\n\n\n", CELLS["counter"], flags=re.S)
(FIX,) = re.findall(r"```python\n(.*?)```", CELLS["counter-hints"], flags=re.S)
REPLICAS = ["a", "b", "c"]


@pytest.fixture
def judged(monkeypatch):
    """Run only the cell of the exercise, in a fresh kernel, with another class in place of the starter code."""
    monkeypatch.setattr("crdtviz.widgets.solved.done", set())
    return lambda counter: run(CELLS["counter"].replace(STARTER, counter))


def test_the_starter_code_is_first_tried_with_increments_only(judged):
    result = judged(STARTER)
    assert not result.solved and result.words and "decrements" not in str(result.words)


ONE_NUMBER = """class Counter:
    def __init__(self, me, members): self.count = 0
    def increment(self): self.count += 1
    def merge(self, source): self.count = %s([self.count, source.count])
    def view(self): return [self.count]
"""


def test_a_single_maximum_loses_concurrent_increments(judged):
    result = judged(ONE_NUMBER % "max")
    assert not result.solved and ["increments" in step for step in result.words] == [True, True, False]


def test_a_single_sum_is_not_idempotent(judged):
    assert "not idempotent" in str(judged(ONE_NUMBER % "sum").said)


def test_a_maximum_for_each_replica_loses_decrements_and_earns_no_mark(judged):
    result = judged(FIX.replace("self.down[self.me] += 1", "self.up[self.me] -= 1"))
    assert not result.solved and not result.mark and "decrements" in result.words[0]


def test_the_pn_counter_solves_the_exercise(judged):
    result = judged(FIX)
    assert result.solved and "#Build-a-counter" in result.mark


def test_a_missing_method_gets_a_sentence(judged):
    (said,) = judged(FIX.replace("def increment", "def inc")).said
    assert "increment" in said


def test_a_counter_cannot_keep_a_limit():
    exec(FIX, names := {})
    north, south = (names["Counter"](door, ["north", "south"]) for door in ("north", "south"))
    for _ in range(99):
        north.increment()
    south.merge(north)
    for door in (north, south):
        assert door.view() == [99]
        door.increment()
    north.merge(south)
    assert north.view() == [101]


def random_traces(family, version):
    for schedule in islice(stories(FAMILIES[family], REPLICAS, ["x", "y"]), 6):
        yield Trace(family, version, schedule, REPLICAS)


@pytest.mark.parametrize(
    ("family", "expected"),
    [
        ("lww_element_set", ["commutative", "commutative", ""]),
        ("or_set", ["idempotent inflation", "idempotent inflation", ""]),
        ("mv_register", ["inflation", "inflation", ""]),
        ("causal_context", ["associative", "", ""]),
        ("tombstone_gc", ["inflation", "inflation", "inflation"]),
    ],
)
def test_the_table_has_the_laws_that_the_lessons_name_and_random_runs_add_none(family, expected):
    exec(CELLS["laws"], table := {})
    for version, laws in zip(["broken", "attempt", "fixed"], expected):
        found = set(table["violations"](Trace(family, version, table["SCHEDULES"][family], REPLICAS)))
        assert {violation.split()[-1] for violation in found} == set(laws.split())
        for trace in random_traces(family, version):
            assert set(table["violations"](trace)) <= found


@pytest.mark.parametrize("family", ["lww_element_set", "or_set", "mv_register"])
def test_a_state_is_the_join_of_the_states_that_its_updates_produced(family):
    stores = FAMILIES[family].stores
    for trace in random_traces(family, "fixed"):
        for world, received in zip(trace.worlds, trace.received):
            join = deepcopy(trace.worlds[0]["a"])
            for origin, number in sorted(received["a"], reverse=True):
                join.merge(trace.worlds[trace.update_steps[origin, number]][origin])
            assert [*stores(join)] == [*stores(world["a"])]
