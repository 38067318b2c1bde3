"""A program that reads the documented attributes of commit 09b4ad3. Do not change it: it has to run as it is."""

import warnings

from crdtviz import (
    FAMILIES,
    Exercise,
    Family,
    ScheduleError,
    ScheduleWarning,
    Trace,
    Workshop,
    hunt,
    read_schedule,
    seek,
    verify,
)
from crdtviz.base.messages import Message
from crdtviz.schedules import grammar

PEOPLE = ["ana", "ben"]


class Counter:
    def __init__(self, me, members):
        self.me, self.table = me, {}

    def count(self):
        self.table = {**self.table, self.me: self.table.get(self.me, 0) + 1}

    def merge(self, source):
        names = sorted({*self.table, *source.table})
        self.table = {name: self.entry(self.table.get(name, 0), source.table.get(name, 0)) for name in names}

    def view(self):
        return [sum(self.table.values())]


class Adds(Counter):
    def entry(self, mine, theirs):
        return mine + theirs


class TakesTheLarger(Counter):
    def entry(self, mine, theirs):
        return max(mine, theirs)


def takes_the_maximum(event, before, after):
    if event[0] == "merge":
        _, source, me = event
        for name, count in after[me].table.items():
            if count != max(before[who].table.get(name, 0) for who in (source, me)):
                yield name, Message("the count is not the larger one", "not-larger")


events = grammar("count: replica; merge: source, destination")
versions = {"broken": Adds, "attempt": Adds, "fixed": TakesTheLarger}
counter = Family(title="Counter", events=events, rule="entry", versions=versions, law=takes_the_maximum)
assert (counter.title, counter.events, counter.rule) == ("Counter", events, "entry")
assert (counter.versions, counter.law, counter.fixed) == (versions, takes_the_maximum, TakesTheLarger)
assert not counter.promises and not counter.clocks
assert "remove-wins" in FAMILIES["lww_element_set"].promises

trace = Trace(counter, "broken", "count ana; merge ana ben; merge ana ben", PEOPLE, seconds=60)
assert trace.schedule == [("count", "ana"), ("merge", "ana", "ben"), ("merge", "ana", "ben")]
assert trace.replicas == ("ana", "ben")
assert [world["ben"].table for world in trace.worlds] == [{}, {}, {"ana": 1}, {"ana": 2}]
assert trace.violations == [[], [], [], [("ana", "the count is not the larger one")]]
assert (trace.view(3, "ben"), trace.wrong(3), [*trace.why(3)]) == ([2], ["ben"], [3])
assert trace.fails() and trace.fails("own")
assert not any(Trace("or_set", "fixed", "add ana milk", PEOPLE).fails(law) for law in ("isolated", "repeats", "frees"))


class CannotRemove(FAMILIES["or_set"].fixed):
    def rem(self, element):
        raise KeyError(element)


try:
    Trace("or_set", CannotRemove, "add ana milk; rem ana milk; add ana tea", PEOPLE)
except KeyError as error:
    assert [*error.schedule] == [("add", "ana", "milk"), ("rem", "ana", "milk")]
else:
    raise AssertionError("the error of the class was lost")

found = seek("or_set", "broken", law="shows", omit_advice=["intended", "other-type", "package"])
assert (found.family, found.version, found.law, found.replicas) == ("or_set", "broken", "shows", ("a", "b"))
assert len(found.schedule) == len(found.steps) == 4
assert found.how and found.result and found.tried and not found.error and not found.clocks
assert "def test_" in found.as_test()
assert "raise KeyError" in hunt("or_set", CannotRemove).line

passed = verify(counter, "fixed", replicas=PEOPLE, seconds=300)
assert passed.schedule is None and passed.most == 5 and passed.note

workshop = Workshop("or_set", FAMILIES["or_set"].versions["broken"].tag, PEOPLE, ["milk"])
assert not workshop.solved
assert isinstance(workshop.page, str) and "milk" in workshop.page
for lines in (workshop.said, workshop.words, workshop.hints, Exercise("numbers", {"mia": 0, "noah": 1}).said):
    assert lines and isinstance(lines, list) and all(isinstance(line, str) for line in lines)
assert Workshop(counter, TakesTheLarger.entry, PEOPLE).solved

assert issubclass(ScheduleError, ValueError)
with warnings.catch_warnings(record=True, action="always", category=ScheduleWarning) as caught:
    read_schedule("ana syncs ben", PEOPLE, FAMILIES["or_set"].events)
assert [warning.category for warning in caught] == [ScheduleWarning]
