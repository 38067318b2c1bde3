"""The checks of problem 2(b) in lessons 01 and 03 test what a class stores, in whichever form it does that."""

import pytest

from crdtviz import Exercise
from crdtviz.models import LwwFixed, MvFixed
from crdtviz.widgets.exercises.repair_check import REPAIRS
from crdtviz.widgets.shared import solved
from tests import says
from tests.notebooks.cells import Sources
from tests.notebooks.designs import OnePair, OrderedPair, TaggedValues
from tests.notebooks.lessons import LESSONS
from tests.search.classes import right_mv_dotted
from tools.shared.lessons import execute


class OneNumber:
    """Stores twice the time, plus one for an add, and counts its updates."""

    def __init__(self, me, members):
        self.numbers = {}
        self.updates = 0

    def add(self, item, time):
        self._store(item, 2 * time + 1)

    def rem(self, item, time):
        self._store(item, 2 * time)

    def merge(self, source):
        for item, number in source.numbers.items():
            self._store(item, number)

    def view(self):
        return sorted(item for item, number in self.numbers.items() if number % 2)

    def _store(self, item, number):
        if number > self.numbers.get(item, -1):
            self.numbers[item] = number
            self.updates += 1


class InOneOfTwoTables(LwwFixed):
    def add(self, element, time):
        super().add(element, time)
        self._drop_older()

    def rem(self, element, time):
        super().rem(element, time)
        self._drop_older()

    def merge(self, source):
        super().merge(source)
        self._drop_older()

    def _drop_older(self):
        for item in self.adds.keys() & self.removes.keys():
            older = self.removes if self.adds[item] >= self.removes[item] else self.adds
            del older[item]


class KeepsOlderPairsOfMerges(InOneOfTwoTables):
    merge = LwwFixed.merge


class PairOfTimes:
    def __init__(self, me, members):
        self.pairs = {}

    def add(self, item, time):
        self._store(item, time, -1)

    def rem(self, item, time):
        self._store(item, -1, time)

    def merge(self, source):
        for item, pair in source.pairs.items():
            self._store(item, *pair)

    def view(self):
        return sorted(item for item, (added, removed) in self.pairs.items() if added >= removed)

    def _store(self, item, added, removed):
        old = self.pairs.get(item, (-1, -1))
        self.pairs[item] = max(added, old[0]), max(removed, old[1])


class KeyedByKind(OrderedPair):
    def __init__(self, me, members):
        super().__init__(me, members)
        self.latest = {}

    def _store(self, item, pair):
        super()._store(item, pair)
        time, is_add = pair
        self.latest[item, is_add] = max(time, self.latest.get((item, is_add), 0))


class KeepsReplacedTags(TaggedValues):
    def __init__(self, me, members):
        super().__init__(me, members)
        self.replaced = set()

    def write(self, value):
        self.replaced |= {f"{writer}:{number}" for _value, writer, number in self.values}
        super().write(value)


RIGHT = [
    ("one-pair", OrderedPair),
    ("one-pair", OneNumber),
    ("one-pair", InOneOfTwoTables),
    ("one-vector", TaggedValues),
    ("one-vector", right_mv_dotted.Subject),  # the tag of a value is its writer's entry in the vector
]
TOO_LARGE = [
    ("one-pair", LwwFixed),
    ("one-pair", PairOfTimes),
    ("one-pair", KeyedByKind),
    ("one-pair", KeepsOlderPairsOfMerges),
    ("one-vector", MvFixed),
    ("one-vector", KeepsReplacedTags),
]


@pytest.mark.parametrize(("name", "design"), RIGHT + TOO_LARGE)
def test_only_a_class_that_stores_too_much_has_an_excess(name, design):
    assert bool(REPAIRS[name].excess(design)) == ((name, design) in TOO_LARGE)


@pytest.mark.slow
@pytest.mark.everyday
@pytest.mark.parametrize(("name", "design"), RIGHT)
def test_a_right_repair_is_solved_and_marks_no_other_exercise(name, design, monkeypatch):
    monkeypatch.setattr(solved, "done", set())
    exercise = Exercise(name, design)
    assert exercise.solved, exercise.report
    assert not exercise.mark and not solved.done


@pytest.mark.slow
@pytest.mark.everyday
@pytest.mark.parametrize(
    ("name", "design", "told"),
    [("one-pair", PairOfTimes, "too much … (10, 20)"), ("one-vector", MvFixed, "too much … writers")],
)
def test_a_repair_that_stores_too_much_is_told_why(name, design, told):
    assert says(str(Exercise(name, design).report), f"✗ … {told}")


@pytest.mark.parametrize("path", [LESSONS[0], LESSONS[2]], ids=lambda path: path.stem)
def test_the_unchanged_cell_is_not_solved_and_does_not_answer_part_a(path):
    report = execute(Sources(path)["repair"]).report
    assert not report.solved
    assert not report.steps and not report.player and not report.failed


def test_another_wrong_repair_gets_a_counterexample():
    class RemoveWins(OnePair):
        def _replaces(self, new, old):
            return (new[0], not new[1]) > (old[0], not old[1])

    assert Exercise("one-pair", RemoveWins).report.steps


def test_an_error_in_a_repair_is_reported():
    class Misspelled(OnePair):
        def view(self):
            return self.pears

    assert says(str(Exercise("one-pair", Misspelled).report), "✗ … pears")
