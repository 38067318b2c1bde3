"""The check of problem 2 of lesson 04 tests the stated requirements, and says what is wrong."""

from itertools import count

import pytest

from crdtviz import Exercise, Trace
from crdtviz.models import DeltaFixed
from tests import says
from tests.notebooks import removes
from tests.notebooks.cells import Sources, variables
from tests.notebooks.designs import NumberedRemoves
from tests.notebooks.lessons import LESSONS
from tools.shared.lessons import execute


def verdict(design, **options):
    """Return all that a student is told about a class."""
    return str(Exercise("remove", design, **options).report)


def replayed(design):
    """Return the run of the steps that a student is shown."""
    steps = Exercise("remove", design).report.steps
    return Trace("causal_context", design, "\n".join(steps))


def test_the_unchanged_cell_is_not_solved_and_does_not_answer_problem_1():
    exercise = execute(Sources(LESSONS[3])["design"])
    assert not exercise.solved
    assert not exercise.report.steps
    assert "vector" not in str(exercise.report)


@pytest.mark.everyday
def test_the_answer_passes_and_its_two_contexts_are_shown():
    assert says(verdict(NumberedRemoves), "✓ … ana … {'ana': 5} … ben … {'ana': 3} … ('ana', 5)")


@pytest.mark.everyday
@pytest.mark.parametrize("design", removes.RIGHT)
def test_a_right_design_passes(design):
    assert Exercise("remove", design).solved


@pytest.mark.everyday
@pytest.mark.parametrize("design", [*removes.WRONG, *removes.WRONG_IN_LONG_RUNS])
def test_a_wrong_design_fails_in_few_steps_that_remove_only_listed_notes(design):
    assert not Exercise("remove", design).solved
    trace = replayed(design)
    assert 0 < len(trace) <= 10
    for before, (kind, name, note, *_) in enumerate(trace.schedule):
        assert kind != "rem" or note in trace.twin.view(before, name)


@pytest.mark.slow
@pytest.mark.parametrize("design", [*removes.RIGHT, *removes.WRONG])
def test_the_brute_force_test_agrees(design):
    assert removes.meets_the_requirements(design) == (design in removes.RIGHT)


@pytest.mark.slow
@pytest.mark.parametrize("design", [*removes.RIGHT, *removes.WRONG_IN_LONG_RUNS])
def test_a_long_run_agrees(design):
    assert removes.loses_a_note_in_a_long_run(design) == (design in removes.WRONG_IN_LONG_RUNS)


@pytest.mark.parametrize("distance", [5, 10, 100, 1000, 10**12, 1e6])
def test_a_mark_under_the_name_of_another_replica_is_rejected_however_far_ahead_it_is(distance):
    class MarksAhead(removes.ExtraDots):
        def extra(self, element, removed):
            return {(author, counter + distance) for author, counter in removed}

    assert says(verdict(MarksAhead), f"✗ … another replica … {1 + distance}")


@pytest.mark.everyday
@pytest.mark.parametrize(
    ("design", "requirement"),
    [
        (removes.MarksTheNote, "equal contexts … same list"),
        (removes.CountsTwiceAtHome, "same deltas … equal contexts"),
        (removes.RepeatsEarlierRemoves, "lists … DeltaFixed"),
        (removes.CountsInANewField, "new fields … removes"),
        (removes.MarksOwnDotsFarAhead, "another note … 51"),
    ],
)
def test_the_verdict_names_the_requirement(design, requirement):
    assert says(verdict(design), requirement)


@pytest.mark.parametrize("design", [removes.RepeatsEarlierRemoves, removes.SendsAVector, removes.SendsOnlyTwoDots])
def test_the_steps_give_a_wrong_list(design):
    assert replayed(design).wrong(-1)


def test_a_remove_that_marks_only_its_last_two_dots_leads_to_equal_contexts_with_different_lists():
    trace = replayed(removes.MarksTheLastTwoDots)
    _source, name = trace.parties(-1)
    last = trace.worlds[-1][name]
    states = [world[other] for world in trace.worlds for other in trace.replicas]
    with_its_context = [state for state in states if (state.vector, state.cloud) == (last.vector, last.cloud)]
    assert any(state.view() != last.view() for state in with_its_context)


@pytest.mark.parametrize("place", ["class", "table", "default", "iterator", "global"])
def test_marks_that_are_numbered_outside_the_replica_are_rejected(place):
    iterator = count(1)
    totals = {"removes": 0}

    class NumbersOutside(removes.ExtraDots):
        counter = 0
        table = {}  # noqa: RUF012

        def extra(self, element, removed, default=[]):  # noqa: B006
            if place == "class":
                number = NumbersOutside.counter = NumbersOutside.counter + 1
            elif place == "table":
                number = self.table.setdefault(frozenset(removed), len(self.table) + 1)
            elif place == "default":
                default.append(element)
                number = len(default)
            elif place == "iterator":
                number = next(iterator)
            else:
                number = totals["removes"] = totals["removes"] + 1
            return {("removed", number)}

    assert says(verdict(NumbersOutside), "✗ … outside its replica")


def test_a_counter_on_the_class_is_named_even_if_no_dot_depends_on_it():
    class Counts(NumberedRemoves):
        calls = 0

        def rem(self, element):
            Counts.calls += 1
            return super().rem(element)

    assert says(verdict(Counts), "✗ … outside its replica … `calls`")


WITH_GLOBALS = """
import logging
from tests.notebooks.designs import NumberedRemoves

log, calls, names, logger = [], 0, {{"ana": "Ana"}}, logging.Logger("removes")

def note(element):
    log.append(element)

class WithGlobals(NumberedRemoves):
    def rem(self, element):
        global calls
        {}
        return super().rem(element)
"""


def with_globals(statement):
    """Return a right design that also runs a statement in each remove."""
    return variables(WITH_GLOBALS.format(statement))["WithGlobals"]


@pytest.mark.parametrize(
    ("statement", "name"),
    [
        ("log.append(element)", "log"),
        ("note(element)", "log"),
        ("[log.append(dot) for dot in self.dots]", "log"),
        ("calls += 1", "calls"),
    ],
)
def test_a_global_variable_is_named_even_if_no_dot_depends_on_it(statement, name):
    assert says(verdict(with_globals(statement)), f"✗ … outside its replica … `{name}`")


@pytest.mark.slow
def test_a_remove_may_read_a_global_variable_and_use_a_logger():
    assert Exercise("remove", with_globals("logger.debug(names.get(self.me))")).solved


def test_a_change_to_another_method_is_rejected():
    class ShowsNothing(NumberedRemoves):
        def view(self):
            return []

    assert says(verdict(ShowsNothing), "✗ … Only `rem` … view")


def test_a_replica_in_place_of_its_class_is_rejected():
    assert says(verdict(NumberedRemoves("ana")), "✗ … class itself")


def test_an_error_is_reported_with_its_line_and_what_was_printed():
    class UsesAMissingField(DeltaFixed):
        def rem(self, element):
            print("removing", element)
            return self.removed

    told = verdict(UsesAMissingField)
    assert says(told, "✗ … AttributeError … return self.removed … removes pills")
    assert told.count("removing pills") == 1


def test_what_an_unfinished_design_prints_is_shown(capsys):
    class Looks(DeltaFixed):
        def rem(self, element):
            print("removing", element)
            return super().rem(element)

    assert says(verdict(Looks), "✗ … removing pills … removing food")
    assert capsys.readouterr().out == ""


@pytest.mark.parametrize("dots", [1, 3])
def test_a_remove_without_a_result_is_told_to_return_its_delta(dots):
    class ReturnsNothing(NumberedRemoves):
        def rem(self, element):
            count = sum(name == element for name, *_dot in self.dots)
            change = super().rem(element)
            return None if count == dots else change

    assert says(verdict(ReturnsNothing), "✗ … return its delta")


def test_a_mistake_that_does_not_happen_again_is_still_reported():
    mistakes = [ValueError("only once")]

    class FailsOnce(NumberedRemoves):
        def rem(self, element):
            if mistakes:
                raise mistakes.pop()
            return super().rem(element)

    exercise = Exercise("remove", FailsOnce)
    assert says(exercise.reason, "only once")
    assert exercise.report.steps[-1] == "ana removes pills"


@pytest.mark.everyday
def test_an_endless_loop_is_stopped_and_named():
    class Loops(DeltaFixed):
        def rem(self, element):
            while element in self.view():
                print("still there")

    told = verdict(Loops, seconds=1)
    assert says(told, "✗ … infinite loop … while element in self.view() … removes pills")
    assert len(told) < 1000
