"""The check after problem 2 of lesson 04 tests the stated requirements, and says what is wrong."""

import re

import pytest

from crdtviz import Trace
from crdtviz.models import DeltaFixed
from tests import says
from tests.notebooks import removes
from tests.notebooks.cells import Sources, variables
from tests.notebooks.designs import NumberedRemoves
from tests.notebooks.lessons import LESSONS

CELLS = Sources(LESSONS[3])


@pytest.fixture
def check(capsys):
    """A function that returns what the cell prints for a class."""

    def printed(design):
        exec(CELLS["design-test"], {"NewRemove": design})
        return capsys.readouterr().out

    return printed


def steps_in(verdict):
    return re.findall(r"^ +\d+\. (.*)$", verdict, flags=re.MULTILINE)


def test_without_the_class_the_check_says_what_to_run(capsys):
    variables(CELLS["design-test"])
    assert says(capsys.readouterr().out, "Run … NewRemove")


def test_the_unchanged_class_is_rejected(check):
    assert check(variables(CELLS["design"])["NewRemove"]).startswith("✗")


@pytest.mark.slow
@pytest.mark.everyday
def test_the_answer_passes_and_its_two_contexts_are_shown(check):
    assert says(check(NumberedRemoves), "✓ … ana … {'ana': 5} … ben … {'ana': 3} … ('ana', 5)")


@pytest.mark.slow
@pytest.mark.everyday
@pytest.mark.parametrize("design", removes.RIGHT)
def test_a_right_design_passes_the_check_and_the_brute_force_test(design, check):
    assert check(design).startswith("✓")
    assert removes.meets_the_requirements(design, updates=4)


@pytest.mark.slow
@pytest.mark.everyday
@pytest.mark.parametrize("design", removes.WRONG)
def test_a_wrong_design_fails_both_with_few_steps(design, check):
    verdict = check(design)
    assert verdict.startswith("✗")
    assert 0 < len(steps_in(verdict)) <= 8
    assert not removes.meets_the_requirements(design, updates=4)


@pytest.mark.parametrize(
    ("design", "requirement"),
    [
        (removes.MarksTheNote, "equal contexts … same list"),
        (removes.CountsTwiceAtHome, "same deltas … equal contexts"),
        (removes.RepeatsEarlierRemoves, "lists … DeltaFixed"),
        (removes.CountsInANewField, "new fields … removes"),
    ],
)
def test_the_verdict_names_the_requirement(design, requirement, check):
    assert says(check(design), requirement)


@pytest.mark.parametrize("design", [removes.RepeatsEarlierRemoves, removes.SendsAVector, removes.RemovesOnlyAtHome])
def test_the_printed_steps_give_a_wrong_list_and_remove_only_listed_notes(design, check):
    trace = Trace("causal_context", design, "\n".join(steps_in(check(design))))
    assert trace.wrong(-1)
    for before, (kind, name, note, *_) in enumerate(trace.schedule):
        assert kind != "rem" or note in trace.twin.view(before, name)


def test_a_change_to_another_method_is_rejected(check):
    class ShowsNothing(NumberedRemoves):
        def view(self):
            return []

    assert says(check(ShowsNothing), "✗ … only rem … view")


def test_an_error_is_reported_with_its_line_and_what_was_printed(check):
    class UsesAMissingField(DeltaFixed):
        def rem(self, element):
            print("removing", element)
            return self.removed

    verdict = check(UsesAMissingField)
    assert says(verdict, "✗ … AttributeError … return self.removed … removes pills")
    assert verdict.count("removing pills") == 1


def test_a_remove_without_a_result_is_told_to_return_its_delta(check):
    class ReturnsNothing(NumberedRemoves):
        def rem(self, element):
            super().rem(element)

    assert says(check(ReturnsNothing), "✗ … return its delta")


def test_a_mistake_that_does_not_happen_again_is_still_reported(check):
    mistakes = [ValueError("only once")]

    class FailsOnce(NumberedRemoves):
        def rem(self, element):
            if mistakes:
                raise mistakes.pop()
            return super().rem(element)

    verdict = check(FailsOnce)
    assert says(verdict, "✗ … only once")
    assert steps_in(verdict)[-1] == "ana removes pills"


@pytest.mark.slow
@pytest.mark.everyday
def test_an_endless_loop_is_stopped_and_named(check):
    class Loops(DeltaFixed):
        def rem(self, element):
            while element in self.view():
                print("still there")

    verdict = check(Loops)
    assert says(verdict, "✗ … endless loop … removes pills")
    assert "still there" not in verdict
