"""A search that ends early says how far it came, and tells an infinite loop from a slow class."""

import json
import re
import time

import pytest

from crdtviz import FAMILIES, Outcome, hunt, seek
from crdtviz.cli.entry import main
from crdtviz.search.stopping import ends
from crdtviz.search.trial import Subject
from crdtviz.user_code.guard import Case
from tests import says
from tests.search.endless import Loops, LoopsIfShared

FAMILY = FAMILIES["or_set"]


@pytest.fixture(autouse=True)
def short_time_for_one_schedule(monkeypatch, short_limits):
    monkeypatch.setattr("crdtviz.search.stopping.ALONE", 0.3)


@pytest.fixture
def command(capsys, monkeypatch):
    """Run `crdtviz hunt or_set` on a class. Return the JSON that it prints or, after a Ctrl+C, its message."""

    def run(version, *options):
        monkeypatch.setitem(globals(), "Tested", version)
        status = main(["hunt", "or_set", f"{__name__}:Tested", "--json", *options])
        out, err = capsys.readouterr()
        assert status in (0, 130), err
        return err if status else json.loads(out)

    return run


def before_each_add(action):
    """A right class that calls `action(replica, element)` before each add."""

    class Observed(FAMILY.fixed):
        def add(self, element):
            action(self, element)
            super().add(element)

    return Observed


def interrupted_if(condition):
    """A right class, in which Ctrl+C is pressed at an add for which `condition(replica, element)` holds."""

    def interrupt(replica, element):
        if condition(replica, element):
            raise KeyboardInterrupt

    return before_each_add(interrupt)


def tried(message):
    """The number of schedules in the message after a Ctrl+C."""
    return int(re.search(r"([\d,]+) schedules", message)[1].replace(",", ""))


class Waits(FAMILY.fixed):
    """An add takes as many seconds as its element says."""

    def add(self, element):
        time.sleep(float(element))
        super().add(element)


@pytest.mark.slow
def test_a_search_that_reaches_its_time_limit_keeps_what_it_knows():
    def wait(length, done, *_):
        if length == 3 and done:
            time.sleep(99)

    found = hunt("or_set", "fixed", seconds=0.2, progress=wait)
    assert (found.schedule, found.most) == (None, 2)
    assert found.tried > hunt("or_set", "fixed", max_events=2).tried


def test_a_search_that_reaches_its_memory_limit_keeps_what_it_knows(limit_memory):
    limit_memory(10**5)
    found = hunt("or_set", "fixed")
    assert found.schedule is None and 0 < found.most < 5
    limit_memory(10**9)
    assert found.tried >= hunt("or_set", "fixed", max_events=found.most).tried


@pytest.mark.parametrize("limit", [["--max-events", "5"], ["--replicas", "2", "--seconds", "60"]])
def test_an_interrupt_says_how_far_the_search_came_and_counts_the_schedules_of_its_last_length_too(command, limit):
    message = command(interrupted_if(lambda replica, _: (replica.me, replica.count) == ("b", 2)), *limit)
    assert "up to 2 steps" in message
    assert tried(message) > hunt("or_set", "fixed", max_events=2).tried


@pytest.mark.everyday
def test_an_interrupt_after_the_first_hunt_says_what_holds_for_all_elements(command):
    message = command(interrupted_if(lambda replica, _: replica.count == 8))
    assert "up to 5 steps" in message
    assert tried(message) > hunt("or_set", "fixed").tried


def test_only_what_is_known_is_reported(command):
    at_once = command(interrupted_if(lambda *_: True))
    assert "step" not in at_once and "tried" not in at_once
    in_the_first_step = command(interrupted_if(lambda replica, element: (replica.me, element) == ("b", "y")))
    assert "step" not in in_the_first_step and tried(in_the_first_step) > 0


class TestGoingOn:
    """The command tries longer and longer schedules after a full search that found nothing."""

    @pytest.fixture
    def after_the_full_search(self, command, few_runs):
        """Return the result of the full search alone, and that of a run in which `action` is called after it."""

        def run(action):
            adds = []
            first = command(before_each_add(lambda *_: adds.append(1)), "--law", "shows")
            second = command(before_each_add(lambda *_: adds.pop() if adds else action()), "--seconds", "300")
            return first, second

        return run

    @pytest.mark.slow
    def test_a_counterexample_replaces_what_was_known(self, command, few_runs):
        class LosesAllAfterSixUpdates(FAMILY.fixed):
            """The updates have two elements, and random schedules are unlikely to have them in this order."""

            left = ("+y", "-y", "+x", "+y", "-x", "+y")

            def advance(self, update):
                self.left = self.left[1:] if self.left and self.left[0] == update else None
                if self.left == ():
                    self.live = set()

            def add(self, element):
                super().add(element)
                self.advance(f"+{element}")

            def rem(self, element):
                super().rem(element)
                self.advance(f"-{element}")

            def merge(self, source):
                super().merge(source)
                self.advance("merge")

        found = command(LosesAllAfterSixUpdates, "--seconds", "300")
        assert "random" not in found["note"] + found["how"]
        assert len(found["schedule"]) == found["most"] == 6

    @pytest.mark.slow
    def test_a_shorter_search_does_not_lower_what_is_known(self, after_the_full_search, limit_memory):
        first, found = after_the_full_search(lambda: limit_memory(10**4))
        assert (found["most"], found["tried"]) == (5, first["tried"])
        assert says(found["note"], f"{first['note']} … were tried")

    @pytest.mark.slow
    def test_an_interrupt_does_not_lower_it_either(self, after_the_full_search):
        def interrupt():
            raise KeyboardInterrupt

        first, message = after_the_full_search(interrupt)
        assert "up to 5 steps" in message and tried(message) == first["tried"]


@pytest.mark.slow
def test_a_loop_is_reported_with_the_replicas_of_its_schedule(small_search):
    loops_at_d = before_each_add(lambda replica, _: replica.me == "d" and time.sleep(99))
    found = seek("or_set", loops_at_d, elements=["x"], seconds=0.3)
    assert found.schedule[-1] == ("add", "d", "x")
    assert "d" in found.replicas and "infinite loop" in found.error


@pytest.mark.slow
def test_a_loop_in_a_hunt_is_reported_with_the_replicas_that_were_given():
    found = hunt("or_set", Loops, replicas=["c", "d"], seconds=0.2)
    assert found.schedule == (("add", "c", "x"), ("rem", "c", "x"))
    assert found.replicas == ("c", "d") and "infinite loop" in found.error


@pytest.mark.slow
def test_a_loop_that_needs_shared_data_is_reported_as_that(small_search):
    found = seek("or_set", LoopsIfShared, elements=["x"], seconds=0.3)
    assert found.schedule and found.law == "isolated"
    assert "infinite loop" in found.error and "share data" in found.note


@pytest.mark.slow
def test_shared_data_is_not_blamed_if_the_search_did_not_share_it():
    pauses = [99]

    class PausesOnce(LoopsIfShared):
        merges = 0

        def merge(self, source):
            self.merges += 1
            if self.merges == 2 and pauses:
                time.sleep(pauses.pop())
            super().merge(source)

    found = hunt("or_set", PausesOnce, seconds=0.3)
    assert not pauses
    assert found.schedule is None and "slow" in found.error


@pytest.mark.slow
def test_shared_data_is_not_blamed_if_it_leads_to_no_loop(small_search):
    pauses = [99]
    pauses_once = before_each_add(lambda replica, _: replica.count == 8 and pauses and time.sleep(pauses.pop()))
    found = seek("or_set", pauses_once, elements=["x"], seconds=0.3)
    assert not pauses
    assert found.schedule is None and "slow" in found.error


class TestTimeLimitInRepeatedMerges:
    """More time helps a slow class. It rarely helps one that gets slower because its state grows."""

    @pytest.fixture
    def search(self, small_search, forever):
        """Search a class that logs `each` entries per merge, and reaches the time limit in merge number `merges`."""

        def run(each, merges):
            pauses = [forever]

            class Logs(FAMILY.fixed):
                log = ()
                merges = 0

                def merge(self, source):
                    super().merge(source)
                    self.log += (self.merges,) * each
                    self.merges += 1
                    if self.merges == merges and pauses:
                        pauses.pop()()

            found = seek("or_set", Logs, elements=["x"], seconds=0.2)
            assert not pauses
            assert found.outcome is Outcome.UNFINISHED and says(found.error, "Not finished … repeated merges")
            return found.error

        return run

    @pytest.mark.everyday
    def test_a_state_that_was_still_growing_is_reported_with_the_repetitions(self, search):
        error = search(each=1, merges=100)
        assert says(error, "growing … 64 repetitions")

    @pytest.mark.everyday
    def test_a_class_whose_growth_may_still_end_is_given_more_time_too(self, search):
        error = search(each=1, merges=100)
        assert "more seconds" in error

    @pytest.mark.everyday
    def test_a_class_that_is_only_slow_is_given_more_time(self, search):
        error = search(each=0, merges=6)
        assert "more seconds" in error and "growing" not in error


@pytest.mark.everyday
@pytest.mark.parametrize(
    ("seconds", "end"),
    [("0 0 99", False), ("0 99 0", True), ("0.2 0.15", True)],
    ids=["the last step loops", "an earlier step is slow", "the last step has its own time"],
)
def test_only_the_last_step_of_a_schedule_is_taken_for_a_loop(seconds, end):
    case = Case([("add", "a", wait) for wait in seconds.split()], ["a"])
    assert ends(Subject(FAMILY, Waits, "shows"), case, copies=True) is end


@pytest.mark.everyday
def test_a_loop_before_the_first_step_is_a_loop_too():
    class NeverStarts(FAMILY.fixed):
        def __init__(self, me, members):
            time.sleep(99)

    assert not ends(Subject(FAMILY, NeverStarts, "shows"), Case([], ["a"]), copies=True)


def test_a_hunt_without_a_limit_on_steps_does_not_pass_if_it_has_tried_nothing():
    def wait(*_):
        time.sleep(1)

    found = hunt("or_set", "broken", max_events=None, seconds=0.05, progress=wait)
    assert found.most == 0
    assert found.outcome is Outcome.UNFINISHED
