"""What helps a learner to find a mistake: printed output, the line of an endless loop, and a missing word."""

import time
from math import inf

import pytest
from nbformat.v4 import new_code_cell, new_notebook

from crdtviz import FAMILIES, Exercise, Workshop
from crdtviz.models import joined
from crdtviz.user_code.limits import at_most
from crdtviz.widgets.exercises.report import TRIED
from tests import says
from tests.cases import slow
from tests.notebooks.execute import client
from tests.widgets.answers import Operations

NAMES = ["ana", "ben"], ["milk", "eggs"]


def output(result):
    """The printed lines with their headings, without the sentence above them."""
    return [line.strip() for line in result.report.printed[1:]]


def test_only_what_the_counterexample_prints_is_shown_with_its_step():
    def merge(self, source):
        print(source.removes)
        self.adds = joined(self.adds, source.adds)

    heading, line = output(Workshop("lww_element_set", merge, *NAMES))
    assert says(heading, "3 … ben merges") and line == "{'milk': 2}"


def test_a_whole_class_prints_once_in_each_step_and_as_its_fields():
    class Counter:
        def __init__(self, me, members):
            self.total = 0

        def increment(self):
            self.apply(1)
            return 1

        decrement = increment

        def apply(self, operation):
            self.total += operation
            print(self)

        def view(self):
            return self.total

    heading, line = output(Workshop("counter", Counter, *NAMES))
    assert says(heading, "1 … ana decrements") and "total=1" in line


def test_output_of_other_runs_is_not_shown_below_a_counterexample():
    def tag(self, replica, element, counter):
        if counter > 2:
            print("many")
        return counter

    result = Workshop("or_set", tag, *NAMES)
    assert output(result) == [] and "not reach" in str(result.report)


@pytest.mark.everyday
@pytest.mark.parametrize("result", ["None", "'devices'", "1 / 0", "reporters", slow("devices")])
def test_output_is_shown_as_text_with_every_kind_of_result(result):
    def acknowledgers(self, devices, reporters, departed):
        print("`<b>`", self)
        return eval(result)

    page = Workshop("tombstone_gc", acknowledgers, ["door", "laptop"], ["tom"]).report.html()
    assert says(page, "purge … `&lt;b&gt;` … tombstones=") and " at 0x" not in page


def test_a_small_exercise_shows_what_the_wrong_call_prints():
    def covers(a, b):
        print(a)
        return True

    assert output(Exercise("covers", covers))[1:] == ["{'noah': 2}"]


def place(self, new):
    index = self.right_of(new.after)
    while index < len(self.letters):
        print(index)
        if self.letters[index].id > new.id:
            index += 1
    return index


def merge(self, source):
    for item in self.view():
        while item in source.removes:
            self.rem(item, source.removes[item])


def tag(self, replica, element, counter):
    numbers = [counter]
    for number in numbers:
        if number > 20:  # only in long random runs
            numbers.append(number)
            time.sleep(0.001)
    return replica, counter


def tag_with_a_jump_without_a_line(self, replica, element, counter):
    found = None
    while found is None:
        for number in range(1000):
            if number < 0:
                found = number
    return replica, found


class LoopsInView(Operations):
    def view(self):
        while self.total == 2:
            super().view()
        return self.total


class LoopsInMerge(FAMILIES["or_set"].fixed):
    def merge(self, source):
        super().merge(source)
        while source.buried:
            super().merge(source)


@pytest.mark.everyday
@pytest.mark.parametrize(
    ("family", "rule", "line"),
    [
        ("text", place, "while index <"),
        ("lww_element_set", merge, "while item in"),
        ("or_set", tag, "for number in"),
        ("or_set", tag_with_a_jump_without_a_line, "while found is"),
        ("counter", LoopsInView, "while self.total"),
        ("or_set", LoopsInMerge, "while source.buried"),
    ],
)
def test_an_endless_loop_is_named_even_without_a_time_limit(family, rule, line):
    with at_most(600):  # if it is not, this presses the stop button
        result = Workshop(family, rule, *NAMES, seconds=inf)
    assert says(result.reason, f"infinite loop … line … {line}") and result.hints
    assert len(output(result)) < 15


@pytest.mark.slow
def test_a_right_rule_passes_although_it_is_running_at_every_check():
    pauses = [0.05] * 80

    def slow_tag(self, replica, element, counter):
        if pauses:
            time.sleep(pauses.pop())
        return replica, counter

    assert Workshop("or_set", slow_tag, *NAMES).solved


@pytest.mark.slow
def test_a_right_class_passes_although_it_would_loop_on_another_network(small_search, monkeypatch):
    class Numbered(Operations):
        def __init__(self, me, members):
            super().__init__(me, members)
            self.me, self.applied = me, dict.fromkeys(members, 0)

        def increment(self):
            return self.apply((self.me, self.applied[self.me], 1))

        def decrement(self):
            return self.apply((self.me, self.applied[self.me], -1))

        def apply(self, operation):
            sender, number, change = operation
            while number > self.applied[sender]:  # waits for an earlier operation
                pass
            self.applied[sender] += 1
            self.total += change
            return operation

    monkeypatch.setattr("crdtviz.user_code.limits.clock", time.monotonic)  # as the watchdog's checks do
    result = Workshop("counter", Numbered, *NAMES)
    assert result.solved and "did not finish" in result.report.more[TRIED]


def defined(source, name):
    names = {"joined": joined}
    exec(source, names)
    return names[name]


@pytest.mark.parametrize(
    "body",
    [
        "if known is None: return counter == 1\n counter == known + 1",
        "if known is None: counter == 1\n else: return counter == known + 1",
    ],
)
def test_a_hint_asks_about_a_missing_return(body):
    absorbs = defined(f"def absorbs(self, counter, known):\n {body}", "absorbs")
    assert says(str(Workshop("causal_context", absorbs, *NAMES).report.html()), "return … missing")


@pytest.mark.parametrize(
    ("family", "source", "remedy"),
    [
        ("causal_context", "def absorbs(counter, known): return True", "absorbs(self, counter, known)"),
        ("mv_register", "def seen(): return {}", "seen(self)"),
        ("lww_element_set", "def merge(self, source): joined(removes, source.removes)", "self.removes?"),
        ("lww_element_set", "def merge(self, source): adds = joined(adds, source.adds)", "self.adds?"),
        ("text", "def place(self, new): return [letters[index] for index in [0]]", "self.letters?"),
        ("text", "def place(self, new): return right_of(new.after)", "self.right_of?"),
    ],
)
def test_a_missing_self_is_named(family, source, remedy):
    assert remedy in Workshop(family, defined(source, FAMILIES[family].rule), *NAMES).reason


def test_a_missing_self_is_named_in_a_whole_class_but_not_for_other_mistakes():
    counter = type("Counter", (FAMILIES["counter"].fixed,), {"decrement": lambda: None})
    assert "decrement(self)" in Workshop("counter", counter).reason
    for source in ("def tag(self, replica, counter): return 1", "def tag(self, replica, element, counter): return x"):
        assert "self" not in Workshop("or_set", defined(source, "tag")).reason


@pytest.mark.slow
@pytest.mark.parametrize("first_line", ["", "from IPython.display import display"])
def test_display_in_a_rule_is_treated_like_print(first_line, tmp_path):
    rule = "def tag(self, replica, element, counter):\n    {}(counter)\n    return replica, counter\n"
    cells = [f"{first_line}\nfrom crdtviz import Workshop"]
    cells += [rule.format(function) + 'Workshop("or_set", tag)' for function in ("print", "display")]
    notebook = new_notebook(cells=[new_code_cell(source) for source in [*cells, "display(1)"]])
    client(notebook, tmp_path).execute()
    _, printed, displayed, afterwards = (cell.outputs for cell in notebook.cells)
    assert len(displayed) == len(printed)
    assert displayed[-1].data["text/plain"] == printed[-1].data["text/plain"]
    assert [output.output_type for output in afterwards] == ["display_data"]
