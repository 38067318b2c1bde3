"""Verdicts: which screens are wrong, and why a right one may surprise."""

import pytest

from crdtviz import Trace
from crdtviz.runs.verdicts import verdict
from crdtviz.types import FAMILIES
from tests import says
from tests.runs.random_schedules import at_random

LWW = FAMILIES["lww_element_set"]
Theirs = type("Theirs", (LWW.fixed,), {})


def decided(schedule, family="lww_element_set", version="fixed"):
    """The steps at which the clock is said to decide, with what is said."""
    trace = Trace(family, version, schedule, ["ana", "ben", "cem"])
    told = {k: verdict(trace, k) for k in range(len(trace) + 1)}
    assert {one.status for one in told.values()} == {"good"}
    return {k: one.cause for k, one in told.items() if one.cause}


@pytest.mark.parametrize("version", ["broken", "fixed", Theirs])
def test_a_removal_that_loses_to_a_later_add_is_explained_where_it_happens(version):
    said = decided("add ana milk 20; merge ana ben; rem ben milk 12; merge ben ana; merge ben cem", version=version)
    assert list(said) == [3, 5], "and again at the end"
    assert all("add of milk is later (20 > 12)" in one for one in said.values())


def test_a_merge_says_so_to_everybody_who_removed_it_or_hears_of_that():
    apart = (
        "add ana milk 1\nmerge ana ben\nadd ana milk 20\nrem ben milk 12\nmerge ben ana\nmerge ana cem\nmerge cem ben"
    )
    assert {*decided(apart)} == {5, 7}, "cem has removed nothing"
    (said,) = decided("rem ana milk 20\nadd ben milk 12\nmerge ana ben").values()
    assert "removal of milk is later (20 > 12)" in said


def test_a_removal_that_the_adder_never_saw_surprises_also_at_time_1():
    assert {*decided("rem ana milk 1\nadd ben milk 2\nmerge ana ben")} == {3}


def test_an_add_that_one_of_two_made_knowingly_surprises_nobody():
    assert decided("rem cem milk 2\nmerge cem ben\nadd ben milk 3\nadd ana milk 3\nmerge ana cem") == {}


def test_what_was_known_to_whoever_changed_it_surprises_nobody():
    usual = "add ana milk 1\nmerge ana ben\nrem ben milk 2\nmerge ben ana\nadd ana milk 3\nmerge ana ben\nadd cem tea 1"
    assert decided(usual) == {}


@pytest.mark.parametrize(("family", "wins"), [(LWW, "add"), ("lww_element_set:remove-wins", "removal")])
def test_at_the_same_time_each_promise_has_its_own_winner(family, wins):
    said = decided("rem ana milk 5\nadd ben milk 5\nmerge ana ben\nmerge ben ana", family)
    assert said and all(says(one, f"same time (5) … the {wins} wins") for one in said.values())


def test_a_verdict_names_the_faulty_steps_and_says_when_all_have_converged():
    trace = Trace("or_set", "broken", "add ana x\nadd ben y\nadd ana z\nadd ben w\nadd ana v", ["ana", "ben"])
    assert [verdict(trace, k).status for k in range(6)] == ["good", "good", "soon", "soon", "soon", "soon"]
    assert says(verdict(trace, 3).text, "step 2") and says(verdict(trace, 5).text, "steps 2 and 4")
    assert {verdict(trace, k, faults=False).status for k in range(6)} == {"good"}
    fixed = Trace("or_set", "fixed", "add ana x\nmerge ana ben\nadd ben y", ["ana", "ben"])
    alone = Trace("or_set", "fixed", "add ana x", ["ana"])
    assert ["converged" in verdict(fixed, k).text for k in range(4)] == [False, False, True, False]
    assert ["so far" in verdict(fixed, k).text for k in (0, 1, 3)] == [True, True, False]
    assert "converged" not in verdict(alone, 1).text


@pytest.mark.parametrize(
    ("schedule", "said"),
    [
        ("add ana milk 1\nrem ana milk 2\nmerge ana ben", "ben shows milk. Should be: nothing."),
        (
            "add ana milk 1\nadd ana eggs 1\nrem ana milk 2\nmerge ana ben",
            "ben shows eggs and milk. Should be: only eggs.",
        ),
        (
            "add ana milk 1\nrem ana milk 2\nmerge ana ben\nmerge ana cem\nadd cem tea 3",
            "ben shows milk. Should be: nothing. cem shows milk and tea. Should be: only tea.",
        ),
    ],
)
def test_wrong_screens_in_words(schedule, said):
    trace = Trace(LWW, "broken", schedule, ["ana", "ben", "cem"])
    assert verdict(trace, len(trace)).text == said


@pytest.mark.everyday
@pytest.mark.parametrize("version", ["broken", "attempt", "fixed"])
@pytest.mark.parametrize("family", FAMILIES)
def test_a_trace_that_is_played_further_gets_the_verdicts_of_a_new_one(family, version):
    names = ["a", "b"]
    schedule = [*at_random(family, 12, 1, names)]
    trace = Trace(family, version, schedule[:1], names)
    for k, event in enumerate(schedule[1:], 2):
        trace.play(event)
        assert verdict(trace, k) == verdict(Trace(family, version, schedule[:k], names), k)
