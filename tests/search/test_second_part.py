"""Counters and texts that are easy to misjudge. Language models wrote and labelled the classes in second_part/."""

import cProfile
import random
import time
from pathlib import Path

import pytest

from crdtviz import Player, ScheduleError, Trace, Workshop, hunt, load, seek, verify
from crdtviz.user_code.copies import Freezer
from tests import says
from tests.search.second_part.small import GrowOnly, Paths, PycrdtUpdates, Strips

FOLDER = Path(__file__).parent / "second_part"
TWO = ["a", "b"]


def subject(name):
    return load(f"{FOLDER / name}.py:Subject")


@pytest.fixture
def little_shrinking(monkeypatch):
    """For a long counterexample, most of whose steps are needed: stop trying to shorten it soon."""
    monkeypatch.setattr("crdtviz.search.simplify.EVENTS", 3000)


class LosesAccents(Paths):
    def encode(self, letter):
        return letter.encode("ascii", "replace").decode()


@pytest.mark.slow
@pytest.mark.parametrize("version", [Strips, LosesAccents])
def test_a_text_gets_unusual_letters(version, small_search):
    found = seek("text", version)
    assert len(found.schedule) == 1 and "letters matter" in found.note


@pytest.mark.slow
@pytest.mark.parametrize("name", ["wrong_text_decimal_positions", "wrong_text_random_floats"])
def test_a_text_that_runs_out_of_random_positions_is_found_and_fails_every_time(name, short_hunts, little_shrinking):
    found = seek("text", subject(name))
    assert len(found.schedule) > 30 and "random" not in found.note
    assert all(Trace("text", subject(name), *found.case).fails() for _ in range(3))


def test_a_run_leaves_the_random_numbers_of_the_program_alone():
    before = random.getstate()
    Trace("text", subject("wrong_text_random_floats"), "a inserts x at 0", TWO)
    assert random.getstate() == before


@pytest.mark.slow
def test_a_limit_on_tombstones_is_found(short_hunts, little_shrinking):
    found = seek("text", subject("wrong_text_tombstone_limit"))
    assert sum(event[0] == "delete" for event in found.schedule) > 50


@pytest.mark.slow
@pytest.mark.parametrize("version", [subject("right_text_node_tree"), PycrdtUpdates], ids=["tree", "pycrdt"])
def test_a_right_text_is_accepted(version):
    found = verify("text", version)
    assert found.schedule is None and found.tried > 0


@pytest.mark.everyday
def test_a_deep_tree_of_objects_is_copied():
    schedule = [*(("insert", "a", position, "x") for position in range(230)), ("merge", "a", "b")]
    assert Trace("text", subject("right_text_node_tree"), schedule, TWO).view(231, "b") == ["x" * 230]


def test_an_object_that_is_too_deep_even_so_is_not_blamed_on_locks():
    nested = []
    for _ in range(200_000):
        nested = [nested]
    with pytest.raises(TypeError) as caught:
        Freezer().freeze(nested)
    assert says(str(caught.value), "nested too deeply … flat list") and "lock" not in str(caught.value)


@pytest.mark.slow
def test_updates_that_rely_on_calls_of_view_are_found(small_search):
    version = subject("wrong_text_view_refreshes")
    found = seek("text", version)
    assert len(found.schedule) == 2 and says(found.result, "view is not called")
    assert Trace("text", version, *found.case).fails(found.law)


def test_an_update_may_call_view_itself():
    class Refreshes(subject("wrong_text_view_refreshes")):
        def insert(self, position, letter):
            self.view()
            return super().insert(position, letter)

    assert not Trace("text", Refreshes, "a inserts x at 0; a inserts y at 1", TWO).fails("unwatched")


def test_a_pass_says_that_the_class_reads_the_clock():
    found = hunt("text", subject("wrong_text_wall_clock"), max_events=2)
    assert found.schedule is None and says(found.note, "reads the clock … time.time() … wrong clocks were not tried")
    assert "clock" not in hunt("text", Paths, max_events=2).note


def test_a_class_passes_under_a_profiler():
    assert cProfile.Profile().runcall(hunt, "text", Paths, max_events=1).schedule is None


def test_a_delete_that_returns_nothing_is_the_cause():
    version = subject("wrong_text_delete_returns_none")
    found = hunt("text", version)
    printed = str(Player("text", *found.case, version))
    assert says(str(found), "delete returned nothing, so nothing was sent")
    assert says(printed, "Because in step 2 delete returned nothing") and "has arrived" not in printed


class IgnoresConcurrentLetters(subject("wrong_text_wall_clock")):
    """Its ids come from the clock, but its mistake is that it puts each letter next to its neighbour."""

    def apply(self, operation):
        if operation[0] == "del" or operation[2]:
            super().apply(operation)
        else:
            self.items.insert(0, [operation[1], operation[3], True])


def test_a_mistake_in_the_order_of_a_text_is_not_blamed_on_the_clock():
    found = hunt("text", IgnoresConcurrentLetters)
    assert found.schedule and "clock" not in found.note


@pytest.mark.everyday
def test_a_class_that_differs_from_run_to_run_is_not_told_that_the_clock_is_the_cause():
    """Nor is it told that a copy or a shared container is."""

    coin = random.Random()

    class Flips(Paths):
        harmless = {"shared": "but never used"}

        def view(self):
            time.time()
            text = super().view()
            return text[::-1] if coin.getrandbits(1) else text

    errors = []
    for seed in range(100):
        coin.seed(seed)
        try:
            found = hunt("text", Flips)
        except ScheduleError as error:
            errors.append(str(error))
        else:  # by chance, the same mistake has happened several times in a row
            assert found.law == "shows"
    assert len(errors) > 90
    for error in errors:
        assert "same result every time" in error
        assert "reads the clock" not in error and "harmless" not in error


class WithStub(GrowOnly):
    def decrement(self):
        pass


class WithRefusal(GrowOnly):
    def decrement(self):
        raise ValueError("it only grows")


def test_a_counter_without_decrement_is_told_about_grow_only():
    with pytest.raises(ScheduleError) as caught:
        hunt("counter", GrowOnly)
    assert says(str(caught.value), "decrement() … counter:grow-only")
    for version in (WithStub, WithRefusal):
        assert "counter:grow-only" in hunt("counter", version).note


@pytest.mark.slow
def test_a_grow_only_counter_passes_and_its_mistakes_are_still_found():
    verify("counter:grow-only", GrowOnly)
    assert len(hunt("counter:grow-only", "broken").schedule) == 3
    with pytest.raises(ScheduleError):
        Trace("counter:grow-only", GrowOnly, "a decrements", TWO)


@pytest.mark.parametrize("version", [GrowOnly, WithStub])
def test_the_lesson_still_needs_decrement(version):
    result = Workshop("counter", version)
    assert not result.solved and "decrement" in str(result.report) and "grow-only" not in str(result.report)
