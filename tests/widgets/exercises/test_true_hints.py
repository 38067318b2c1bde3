"""A verdict or a hint says only what is true of the answer."""

import pytest

from crdtviz import Player, Trace, Workshop
from crdtviz.models import CounterFixed, DeltaAttempt, MvFixed, joined
from crdtviz.widgets.exercises.report import CONSEQUENCE
from tests import says


def no_default_number(self):
    numbers = {}
    for _, vector in self.siblings:
        for name in vector:
            numbers[name] = max(numbers.get(name), vector[name])
    return numbers


def no_default_time(self, source):
    # self.adds = self.adds.update(source.adds)
    self.adds = joined(self.adds, source.adds)
    for item in source.removes:
        self.removes[item] = max(self.removes.get(item), source.removes[item])


def wrong_key(self, counter, known):
    return counter == self.vector.get(counter) + 1


def same_name_in_a_comprehension(self):
    name = "outside"
    return {name: name - 1 for name in "b"} or {name: 0}


def no_time(self, source):
    self.adds = joined(self.adds, source.adds)
    for item in source.removes:
        self.rem(item)


@pytest.mark.everyday
@pytest.mark.parametrize(
    ("family", "rule", "values"),
    [
        ("mv_register", no_default_number, "numbers = {} … vector = {'a': 1}"),
        ("lww_element_set", no_default_time, "self.removes = {} … item = 'x'"),
        ("lww_element_set", no_time, "item = 'x'"),
        ("lww_element_set", lambda self, source: self.adds.union(source.adds), "source.adds = {}"),
        ("mv_register", lambda self: self.siblings[1][1] if self.siblings else {}, "self.siblings = [("),
        ("mv_register", lambda self: {title: vector[0] for title, vector in self.siblings}, "vector = {'a': 1}"),
        ("mv_register", same_name_in_a_comprehension, "name = 'b'"),
        ("or_set", lambda self, replica, element, counter: replica.name, "replica = 'a'"),
        ("or_set", lambda self, replica, element, counter: replica - counter, "counter = 1"),
        ("causal_context", wrong_key, "counter = 1"),
        ("tombstone_gc", lambda self, devices, reporters, departed: devices[0], "devices = frozenset({'a', 'b'})"),
        ("text", lambda self, new: new.id > 0, "new = Insert(id=(1, 'a')"),
        ("text", lambda self, new: new.id[2], "new = Insert("),
    ],
)
def test_an_error_gets_its_line_and_the_values_and_no_guess(family, rule, values):
    workshop = Workshop(family, rule)
    assert says(workshop.reason, "Error … line")
    assert says(" ".join(workshop.report.remarks), values)
    assert workshop.hints == []


@pytest.mark.parametrize("rule", [lambda self, *sets: sets[:2], lambda self, devices, *_: {len(devices)}])
def test_a_result_of_the_wrong_type_is_shown(rule):
    said = str(Workshop("tombstone_gc", rule).report)
    assert says(said, "returned … { … set … names")
    assert "brackets" not in said


def true_or_none(self, counter, known):
    if known and counter - known == 1:
        return True


@pytest.mark.parametrize("rule", [lambda self, counter, known: known and counter == known + 1, true_or_none])
def test_none_in_place_of_false_is_judged_as_false(rule):
    workshop = Workshop("causal_context", rule)
    attempt = Workshop("causal_context", DeltaAttempt.absorbs)
    assert (str(workshop.report), workshop.hints) == (str(attempt.report), attempt.hints)


class Unequal:
    """An object that differs from its copy."""


@pytest.mark.parametrize("rule", [lambda self, replica, element, counter: (self, counter), lambda *_: Unequal()])
def test_no_merge_is_blamed_for_a_tag_that_differs_from_its_copy(rule):
    trace = Trace("or_set", rule, "add a x; a -> b; rem a x; a -> b")
    assert trace.fails()
    assert trace.why(-1) == {}
    assert says(" ".join(Workshop("or_set", rule).report.remarks), "share objects")


class ShowsOwnEntry:
    def __init__(self, me, members):
        self.me = me
        self.counter = CounterFixed(me)

    def increment(self):
        self.counter.increment()

    def decrement(self):
        self.counter.decrement()

    def merge(self, source):
        self.counter.merge(source.counter)

    def view(self):
        return self.counter.up.get(self.me, 0)


class ReturnsItsMerge(ShowsOwnEntry):
    def merge(self, source):
        return joined(self.counter.up, source.counter.up)


def test_only_a_method_that_changes_nothing_is_told_to_change_self():
    assert "change self" not in str(Workshop("counter", ShowsOwnEntry).report)
    report = str(Workshop("counter", ReturnsItsMerge).report)
    assert says(report, "`merge` … change self")
    assert "package" not in report
    assert "add" not in report


def returns_in_its_loop(self):
    for _, vector in self.siblings:
        return vector


def test_only_a_rule_that_ends_with_a_loop_is_told_so():
    assert "loop" in str(Workshop("mv_register", returns_in_its_loop).report)
    assert "loop" not in str(Workshop("mv_register", lambda self: {}.update()).report)


def counts_twice(self):
    numbers = MvFixed.seen(self)
    return numbers | {self.me: numbers.get(self.me, 0) + 1}


def test_a_rule_with_right_screens_and_other_data_gets_a_remark(no_search):
    (remark,) = Workshop("mv_register", counts_twice).report.remarks
    assert says(remark, "stores … 2 … instead of … 1")
    assert not Workshop("mv_register", MvFixed.seen).report.remarks


def test_a_purge_is_not_blamed_for_storing_less():
    workshop = Workshop("tombstone_gc", lambda self, devices, reporters, departed: devices and reporters)
    assert not workshop.report.more.get(CONSEQUENCE)


def test_a_repeated_remark_begins_with_the_step_that_it_is_about():
    schedule = "add a x 1; a -> b; rem a x 3; rem b x 0; b -> a"
    assert says(Player("lww_element_set", schedule, versions="fixed").words()[-1], "step 4 … no effect")


class SendsFunctions:
    def __init__(self, me, members):
        self.total = 0

    def increment(self):
        return self.apply(lambda total: total + 1)

    def decrement(self):
        return self.apply(lambda total: total - 1)

    def apply(self, operation):
        self.total = operation(self.total)
        return operation

    def view(self):
        return self.total


def test_a_function_as_an_operation_is_no_global_variable(small_search):
    workshop = Workshop("counter", SendsFunctions)
    assert workshop.solved
    assert "global" not in str(workshop.report)


@pytest.mark.everyday
def test_code_that_ran_to_its_end_is_not_said_to_have_stopped():
    reason = Workshop("lww_element_set", lambda self, source: setattr(self, "removes", None)).reason
    assert says(reason, "test … stopped … NoneType")


def test_a_class_that_fails_at_once_is_not_called_untested():
    assert says(Workshop("counter", ShowsOwnEntry).reason, "fails … test … 0 instead of 1")
