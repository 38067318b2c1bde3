"""The controls of a walkthrough: examples, edited steps, and the learner's column."""

from html import unescape

import pytest

from crdtviz import FAMILIES, Player, Playground, Walkthrough
from crdtviz.records.cases import RECORDS, SOLVES, fixtures
from crdtviz.widgets.walkthrough import EDITED, FIRST
from tests import says
from tests.cases import slow_except
from tests.runs.test_runs import at_random

PARTY = "mv_register", "write mia Park; write noah Beach; mia -> noah; write noah Garden", ["mia", "noah"]


def test_it_begins_as_the_player_of_the_three_versions():
    page = Walkthrough(*PARTY, yours=lambda self: {}).player.html()
    assert page == Player(*PARTY, graph=True, code=True).html() and "<script" not in page


@pytest.mark.parametrize("family", slow_except(list(RECORDS), "causal_context"))
def test_the_examples_include_the_published_cases(family):
    walkthrough = Walkthrough(family, [], ["ana"])
    for case in fixtures(family):
        failing = {version for version, answer in case.actual.items() if answer != case.expected}
        if case.variant > 1 or (family in SOLVES and not failing):
            continue
        (walkthrough.example.value,) = [label for label in walkthrough.example.options if case.case in label]
        traces = walkthrough.player.traces
        assert not walkthrough.player.end
        if family not in SOLVES:
            assert {trace.name: trace.views(len(trace)) for trace in traces} == case.actual
            assert walkthrough.says.value == ""
            continue
        if family == "causal_context":
            failing.add("attempt")  # it is at fault in any first add
        assert {trace.name for trace in traces if any(trace.violations)} == failing
        assert says(walkthrough.says.value, f"ours … {case.record}")


@pytest.mark.parametrize(
    ("family", "schedule"),
    [
        *((family, list(at_random(family, 6, 1, ["a", "b"]))) for family in FAMILIES),
        *(("or_set", [("add", "a", name), ("merge", "a", "b")]) for name in ("x; y", "it's;", "# 1", 'x\n";', "at")),
        ("or_set", "add a x  # first; then\n\na -> b"),
        ("or_set", '[["add", "a", "x"],\n ["merge", "a", "b"]]'),
        ("text", 'a inserts "x; " at 0\na -> b'),
    ],
)
def test_the_line_of_steps_means_the_schedule(family, schedule):
    walkthrough = Walkthrough(family, schedule, ["a", "b"])
    first = walkthrough.player
    walkthrough.shown["broken"].value = False
    assert walkthrough.player.versions == ["attempt", "fixed"], walkthrough.says.value
    assert walkthrough.player.schedule == first.schedule and "\n" not in walkthrough.steps.value


@pytest.mark.parametrize(
    ("steps", "message"),
    [
        ("write mia Park; noah <b>dances</b>; mia sings", "Step 2 … <b>dances</b> … write"),
        ("write Noah Park", '"Noah" … "noah"'),
        ("write mia Park; mia -> noha", '"noha" … "noah"'),
        ("", "no steps … write"),
        ("write mia Park; " * 200, "200"),
    ],
    ids=lambda text: text[:20],
)
def test_invalid_steps_keep_the_text_and_the_picture(steps, message):
    walkthrough = Walkthrough(*PARTY)
    first = walkthrough.player
    walkthrough.steps.value = steps
    said = walkthrough.says.value
    assert walkthrough.player is first and walkthrough.steps.value == steps
    assert says(unescape(said), message) and said.count("✗") == 1 and "<b>" not in said


def test_edited_steps_are_kept_while_another_example_is_shown():
    walkthrough = Walkthrough(*PARTY)
    walkthrough.steps.value = typed = "mia writes Zoo;mia -> cleo;"
    assert walkthrough.player.end and says(walkthrough.says.value, "mia, noah and cleo")
    walkthrough.example.value = FIRST
    assert walkthrough.player.html() == Walkthrough(*PARTY).player.html()
    walkthrough.example.value = EDITED
    assert walkthrough.steps.value == typed and walkthrough.player.traces[0].view(2, "cleo") == ["Zoo"]


def test_without_a_version_the_last_picture_stays():
    walkthrough = Walkthrough(*PARTY)
    for box in walkthrough.shown.values():
        box.value = False
    assert walkthrough.player.versions == ["fixed"] and "tick" in walkthrough.says.value


def crashes(self):
    return self.siblings[0][1]


def loops(self):
    while True:
        pass


@pytest.mark.parametrize(
    ("rule", "message"),
    [
        (crashes, "step 1 … IndexError … self.siblings[0][1]"),
        (loops, "step 1 … did not finish"),
        (lambda: {}, "TypeError"),
        ("seen", "seen … Run the cell"),
    ],
)
def test_a_rule_that_fails_is_reported_and_the_other_columns_stay(rule, message, monkeypatch):
    monkeypatch.setattr("crdtviz.widgets.break_it.SECONDS", 1 if rule is loops else 30)
    walkthrough = Walkthrough(*PARTY, yours=rule)
    walkthrough.shown["yours"].value = True
    assert says(walkthrough.says.value, message) and not walkthrough.shown["yours"].value
    assert walkthrough.player.versions == ["broken", "attempt", "fixed"]


def test_an_impossible_step_is_not_blamed_on_the_rule():
    walkthrough = Walkthrough("causal_context", "add a x", ["a", "b"], yours=lambda self, counter, known: True)
    walkthrough.shown["yours"].value = True
    walkthrough.steps.value = "add a x; delta a b 2"
    assert says(walkthrough.says.value, "✗ Step 2") and walkthrough.shown["yours"].value


def test_a_playground_can_take_the_place_of_a_walkthrough_in_its_cell(monkeypatch):
    monkeypatch.setattr(Playground, "former", Walkthrough(*PARTY).keeps)
    assert Playground("or_set", "add ana milk").text == "add ana milk"
