"""The checks of problem 2(b) in lessons 01 and 03 test what a class stores, in whichever form it does that."""

import logging
import re
from collections import Counter, defaultdict
from dataclasses import dataclass

import pytest

from crdtviz import Exercise
from crdtviz.models import LwwFixed, MvFixed, joined
from crdtviz.widgets.exercises.repair_check import REPAIRS
from crdtviz.widgets.shared import solved
from tests import says
from tests.notebooks.cells import Sources
from tests.notebooks.designs import OnePair, OrderedPair, TaggedValues
from tests.notebooks.lessons import LESSONS
from tests.search.classes import right_lww_one_table, right_mv_dotted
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


class TwoTables(OneNumber):
    """Has the times in a dictionary, and the visible items in a set."""

    def __init__(self, me, members):
        self.times = defaultdict(lambda: -1)
        self.visible = set()
        self.clock = 0
        self.logger = logging.getLogger(me)

    def merge(self, source):
        for item, time in source.times.items():
            self._store(item, 2 * time + (item in source.visible))

    def view(self):
        return sorted(self.visible)

    def _store(self, item, number):
        time, is_add = divmod(number, 2)
        self.clock = max(self.clock, time)
        if is_add and time >= self.times[item]:
            self.visible.add(item)
        elif time > self.times[item]:
            self.visible.discard(item)
        self.times[item] = max(time, self.times[item])


@dataclass(frozen=True, order=True, slots=True)
class Update:
    time: int
    is_add: bool
    writer: str


class NamesTheWriter(OrderedPair):
    def __init__(self, me, members):
        super().__init__(me, members)
        self.me = me

    def add(self, item, time):
        self._store(item, Update(time, True, self.me))

    def rem(self, item, time):
        self._store(item, Update(time, False, self.me))

    def view(self):
        return sorted(item for item, update in self.pairs.items() if update.is_add)


class AddsItsOwnName(OrderedPair):
    """Stores a triple, whose last part is the name of the replica that stores it."""

    def __init__(self, me, members):
        super().__init__(me, members)
        self.me = me

    def view(self):
        return sorted(item for item, (_time, is_add, _name) in self.pairs.items() if is_add)

    def _store(self, item, pair):
        time, is_add, *_ = pair
        super()._store(item, (time, is_add, self.me))


class KeepsTiedPairs(OnePair):
    def merge(self, source):
        for item, pairs in source.pairs.items():
            for pair in pairs:
                self._store(item, pair)

    def view(self):
        return sorted(item for item, pairs in self.pairs.items() if max(pairs)[1])

    def _store(self, item, pair):
        pairs = {pair, *self.pairs.get(item, ())}
        latest, _is_add = max(pairs)
        self.pairs[item] = {pair for pair in pairs if pair[0] == latest}


class NotesTies(OrderedPair):
    """Stores no second timestamp, but remembers that an item also had a remove at that time."""

    def __init__(self, me, members):
        super().__init__(me, members)
        self.tied = set()

    def _store(self, item, pair):
        time, is_add = pair
        if self.pairs.get(item) == (time, not is_add):
            self.tied.add(item)
        super()._store(item, pair)


class KeepsLatePairs(OrderedPair):
    """Keeps an update that arrives after a later one."""

    def __init__(self, me, members):
        super().__init__(me, members)
        self.late = {}

    def _store(self, item, pair):
        super()._store(item, pair)
        if pair[0] < self.pairs[item][0]:
            self.late[item] = pair


class KeepsRepeatedPairs(KeepsLatePairs):
    def _store(self, item, pair):
        if self.pairs.get(item) == pair:
            self.late[item] = pair
        OrderedPair._store(self, item, pair)


class KeepsACopy(OrderedPair):
    def _store(self, item, pair):
        super()._store(item, pair)
        self.copy = dict(self.pairs)


class TagsAsKeys:
    """Has a Counter as its vector, and stores each tag both as a key and in its entry."""

    def __init__(self, me, members):
        self.me = me
        self.members = list(members)
        self.count = 0
        self.vector = Counter()
        self.entries = {}

    def write(self, value):
        self.count += 1
        self.vector[self.me] = self.count
        self.entries = {f"{self.me}:{self.count}": {"value": value, "writer": self.me, "number": self.count}}

    def merge(self, source):
        entries = self.entries | source.entries
        self.entries = {tag: entry for tag, entry in entries.items() if self._keeps(tag, entry, source)}
        self.vector |= source.vector

    def view(self):
        return sorted(entry["value"] for entry in self.entries.values())

    def _keeps(self, tag, entry, source):
        return all(tag in side.entries or side.vector[entry["writer"]] < entry["number"] for side in (self, source))


class VectorAsList:
    """Numbers the members, and keeps its view ready."""

    def __init__(self, me, members):
        self.places = {name: place for place, name in enumerate(sorted(members))}
        self.place = self.places[me]
        self.vector = [0] * len(members)
        self.values = set()
        self.shown = []

    def write(self, value):
        self.vector[self.place] += 1
        self.values = {(value, self.place, self.vector[self.place])}
        self.shown = [value]

    def merge(self, source):
        self.values = self._kept_by(source) | source._kept_by(self)
        self.vector = list(map(max, self.vector, source.vector))
        self.shown = sorted(value for value, _place, _number in self.values)

    def view(self):
        return list(self.shown)

    def _kept_by(self, other):
        return {entry for entry in self.values if entry in other.values or entry[2] > other.vector[entry[1]]}


class KeepsReplacedTags(TaggedValues):
    def __init__(self, me, members):
        super().__init__(me, members)
        self.replaced = set()

    def write(self, value):
        self.replaced |= {f"{writer}:{number}" for _value, writer, number in self.values}
        super().write(value)


class VectorOfReplacedWrites:
    """Has a second vector, with the latest write of each writer that has been replaced."""

    def __init__(self, me, members):
        self.me = me
        self.values = set()
        self.vector = {}
        self.replaced = {}

    def write(self, value):
        self.replaced = dict(self.vector)
        TaggedValues.write(self, value)

    def merge(self, source):
        self.vector = joined(self.vector, source.vector)
        self.replaced = joined(self.replaced, source.replaced)
        values = self.values | source.values
        self.values = {entry for entry in values if entry[2] > self.replaced.get(entry[1], 0)}

    view = TaggedValues.view


class VectorOfLastWrite(TaggedValues):
    def write(self, value):
        super().write(value)
        self.context = list(self.vector.values())


class VectorOfLastSource(TaggedValues):
    def merge(self, source):
        super().merge(source)
        self.received = dict(source.vector)


class SecondVectorInConflicts(TaggedValues):
    def write(self, value):
        super().write(value)
        self.conflict = {}

    def merge(self, source):
        super().merge(source)
        self.conflict = dict(self.vector) if len(self.values) > 1 else {}


class KeepsLastValueOfEachWriter(TaggedValues):
    def __init__(self, me, members):
        super().__init__(me, members)
        self.last = {}

    def merge(self, source):
        super().merge(source)
        self.last |= {writer: value for value, writer, _number in self.values}


class KeepsOwnValues(TaggedValues):
    def __init__(self, me, members):
        super().__init__(me, members)
        self.history = []

    def write(self, value):
        super().write(value)
        self.history.append(value)


RIGHT = [
    ("one-pair", OrderedPair),
    ("one-pair", OneNumber),
    ("one-pair", InOneOfTwoTables),
    ("one-pair", TwoTables),
    ("one-pair", NamesTheWriter),
    ("one-pair", AddsItsOwnName),
    ("one-pair", right_lww_one_table.Subject),
    ("one-vector", TaggedValues),
    ("one-vector", TagsAsKeys),
    ("one-vector", VectorAsList),
    ("one-vector", right_mv_dotted.Subject),  # the tag of a value is its writer's entry in the vector
]
TOO_LARGE = [
    ("one-pair", LwwFixed),
    ("one-pair", PairOfTimes),
    ("one-pair", KeyedByKind),
    ("one-pair", KeepsOlderPairsOfMerges),
    ("one-pair", KeepsTiedPairs),
    ("one-pair", NotesTies),
    ("one-pair", KeepsLatePairs),
    ("one-pair", KeepsRepeatedPairs),
    ("one-pair", KeepsACopy),
    ("one-vector", MvFixed),
    ("one-vector", KeepsReplacedTags),
    ("one-vector", VectorOfReplacedWrites),
    ("one-vector", VectorOfLastWrite),
    ("one-vector", VectorOfLastSource),
    ("one-vector", SecondVectorInConflicts),
    ("one-vector", KeepsLastValueOfEachWriter),
    ("one-vector", KeepsOwnValues),
]


@pytest.mark.everyday
@pytest.mark.parametrize(("name", "design"), RIGHT + TOO_LARGE)
def test_only_a_class_that_stores_too_much_has_an_excess(name, design):
    assert bool(REPAIRS[name].excess(design)) == ((name, design) in TOO_LARGE)


@pytest.mark.everyday
@pytest.mark.parametrize(("name", "design"), RIGHT)
def test_a_right_repair_is_solved_and_marks_no_other_exercise(name, design, monkeypatch):
    monkeypatch.setattr(solved, "done", set())
    exercise = Exercise(name, design)
    assert exercise.solved, exercise.report
    assert not exercise.mark and not solved.done


@pytest.mark.everyday
@pytest.mark.parametrize(
    ("name", "design", "told"),
    [
        ("one-pair", PairOfTimes, "too much … (20, 20)"),
        ("one-pair", KeepsTiedPairs, "too much … (20, False), (20, True)"),
        ("one-vector", MvFixed, "too much … writers"),
        ("one-vector", VectorOfReplacedWrites, "too much … replaced={mia: 1, noah: 1}"),
    ],
)
def test_a_repair_that_stores_too_much_is_told_why(name, design, told):
    assert says(str(Exercise(name, design).report), f"✗ … {told}")


def test_lesson_01_limits_the_timestamps_as_its_check_does_and_not_the_form():
    """The check accepts a triple with a name, and rejects a pair of two times."""
    task = Sources(LESSONS[0])["problem-2"].partition("(b)")[2]
    for limit in (task, REPAIRS["one-pair"].requirement):
        assert "timestamp" in limit and not re.search(r"\bpair", limit)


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
