"""What a pass does not cover is either searched as well, or stated in the verdict."""

import time
from itertools import count

import pytest

from crdtviz import Outcome, Trace, hunt, seek, verify
from crdtviz.cli.entry import main
from crdtviz.runs.network import Network
from tests import says
from tests.search.corpus import example


class OwnSet:
    """An observed-remove set that leaves it to a subclass to make tags."""

    def __init__(self, me, members):
        self.me, self.adds, self.removed = me, set(), set()

    def add(self, element):
        self.adds.add((element, self.new_tag()))

    def rem(self, element):
        self.removed |= {add for add in self.adds if add[0] == element}

    def merge(self, source):
        self.adds |= source.adds
        self.removed |= source.removed

    def view(self):
        return {element for element, _ in self.adds - self.removed}


class TimeTags(OwnSet):
    def new_tag(self):
        return time.perf_counter_ns()


class WaitsForTheClock(OwnSet):
    def new_tag(self):
        began = time.perf_counter_ns()
        while time.perf_counter_ns() == began:
            pass
        return self.me, len(self.adds)


NUMBERS = count()


class ModuleCounter(OwnSet):
    def new_tag(self):
        return next(NUMBERS)


def test_a_whole_class_whose_tags_are_times_fails_with_a_test_that_shows_it(small_search):
    with pytest.raises(AssertionError) as caught:
        verify("or_set", TimeTags)
    assert says(str(caught.value), "same time … perf_counter_ns … 4. b merges a's copy. b shows nothing")
    names = {}
    exec(str(caught.value), names)
    (test,) = (held for name, held in names.items() if name.startswith("test_"))
    with pytest.raises(AssertionError):
        test()
    names["TimeTags"] = "fixed"
    test()


@pytest.mark.slow
def test_a_class_that_waits_for_the_clock_to_go_on_passes(small_search):
    assert "reads the clock" in verify("or_set", WaitsForTheClock).note


def test_a_whole_class_with_a_counter_in_its_module_gets_a_warning():
    assert "global variable" in hunt("or_set", ModuleCounter, max_events=2).note


@pytest.mark.slow
def test_a_collector_that_takes_an_empty_replica_for_one_that_saw_the_removal_is_found(short_hunts):
    family, absent_is_ack = example("wrong_tombstone_gc_absent_is_ack")

    class EmptyIsAck(absent_is_ack):
        def ack(self, source):
            for (_, origin, number), who in self.stones.items():
                if source.vv.get(origin, 0) >= number or not source.live:
                    who.add(source.me)

    for version in absent_is_ack, EmptyIsAck:
        found = seek(family, version)
        assert found.outcome is Outcome.VIOLATION and Trace(family, version, *found.case).fails()


@pytest.mark.everyday
@pytest.mark.parametrize("family", ["or_set", "tombstone_gc"])
def test_a_verdict_says_that_the_short_schedules_have_no_late_states(family, small_search):
    assert says(seek(family, "fixed").note, "all schedules of up to … Only the random schedules … late states")
    assert "without late states" in hunt(family, "fixed", max_events=2).note
    assert says(hunt(family, "fixed", max_events=None, seconds=0.2).note, "without late states … every such schedule")


@pytest.fixture
def slow_events(monkeypatch):
    """Let time limits count 2 ms for each event and nothing else, so that the machine's speed does not matter."""
    play, elapsed = Network.play, 0

    def play_slowly(*arguments, **options):
        nonlocal elapsed
        elapsed += 0.002
        return play(*arguments, **options)

    monkeypatch.setattr(Network, "play", play_slowly)
    monkeypatch.setattr("crdtviz.user_code.limits.clock", lambda: elapsed)


@pytest.mark.slow
@pytest.mark.parametrize("family", ["counter", "lww_map"])
def test_a_check_that_runs_out_of_time_is_not_finished_and_names_its_flag(family, capsys, small_search, slow_events):
    assert main(["check", family, "fixed", "--seconds", "1"]) == 1
    said = capsys.readouterr().out
    assert says(said, "not finished … 1 second … --seconds") and "✗" not in said
    assert main(["check", family, "broken", "--seconds", "1"]) == 1
    assert "does not pass" in capsys.readouterr().out
    assert main(["check", family, "fixed", "--seconds", "1000"]) == 0
