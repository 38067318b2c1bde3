"""Released helpers of the search that the package no longer uses."""

import pytest

from crdtviz import FAMILIES, Found, ScheduleError, Trace, hunt
from crdtviz.hunt import fails, roam, stories, varied
from crdtviz.laws import knowledge
from crdtviz.regression import name_of_type
from crdtviz.runs import play
from crdtviz.schedules.events import grammar
from crdtviz.search.hunt import seek_longer
from crdtviz.search.random_runs import random_schedules

REGISTER = FAMILIES["mv_register"]


def test_roam_finds_what_is_too_deep_for_a_hunt():
    class TakesTheLast(REGISTER.fixed):
        def seen(self):
            return {name: count for _, vector in self.siblings for name, count in vector.items()}

    found = roam("mv_register", TakesTheLast, ("a", "b"), ("x", "y", "z"))
    assert 7 < len(found) < 12 and Trace("mv_register", TakesTheLast, found, ["a", "b"]).fails()


def test_roam_returns_the_shortest_of_its_finds_or_none(monkeypatch):
    monkeypatch.setattr("crdtviz.compat.wrappers.STORIES", 40)
    found = roam("mv_register", "broken")
    assert len(found) == 5 and Trace("mv_register", "broken", found, list("abc")).fails()
    assert roam("or_set", "fixed") is None
    with pytest.raises(ScheduleError, match='"repaired"'):
        roam("or_set", "repaired")


def test_seek_longer_finds_what_a_short_hunt_has_missed():
    found = hunt(REGISTER, "broken", max_events=2)
    assert found.schedule is None
    lengths = []
    found = seek_longer(
        REGISTER,
        REGISTER.version("broken"),
        found,
        ["p", "q"],
        ["x", "y"],
        60,
        lambda length, *_: lengths.append(length),
    )
    assert found.replicas == ("p", "q") and Trace(REGISTER, "broken", *found.case).fails()
    assert max(lengths) > 2


def test_stories_are_the_random_schedules():
    assert next(stories(REGISTER, names=["a", "b"], elements=["x"])) == next(random_schedules(REGISTER, "ab", "x"))


def test_fails_says_whether_a_screen_is_ever_wrong():
    story = [("add", "a", "x", 1), ("rem", "a", "x", 2), ("merge", "a", "b"), ("add", "b", "y", 3)]
    results = [fails("lww_element_set", "broken", story[:length], ["a", "b"]) for length in (2, 3, 4)]
    assert results == [False, True, True]


@pytest.mark.parametrize("found", [Found(None, 5, ("a",)), Found((("write", "a", "x"),), 5, ("a",), error="Stopped.")])
def test_only_a_counterexample_without_an_error_gets_other_values(found):
    assert varied(REGISTER, REGISTER.fixed, found, ["x", "y"]) == found


def test_play_applies_an_event_to_the_replicas_themselves():
    world = {"a": REGISTER.fixed("a", ["a"])}
    play(world, ("write", "a", "x"), REGISTER)
    assert world["a"].view() == ["x"]


def test_who_does_something_knows_it_whatever_the_event_is_called():
    counts = grammar("inc: replica; merge: source, destination")
    known = knowledge([("inc", "a"), ("merge", "a", "b")], ["a", "b"], counts)
    assert known[1]["a"] != known[1]["b"] and known[2]["a"] == known[2]["b"]


def test_name_of_type_is_still_in_the_module_that_writes_regression_tests():
    assert name_of_type(REGISTER) == "mv_register"
