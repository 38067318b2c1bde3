"""The full search: what it finds, what it accepts, and that it says what it did not finish."""

import json
import time
from collections import deque
from unittest.mock import Mock

import pytest

from crdtviz import FAMILIES, Family, ScheduleError, Trace, Workshop, hunt, marks, seek, verify
from crdtviz.cli.entry import main
from crdtviz.homework.feedback import search as search_homework
from crdtviz.schedules.events import grammar
from crdtviz.search.judge import Judge
from crdtviz.search.simplify import COPIED_EVENTS, simpler_finds
from tests import says
from tests.cases import slow
from tests.search.corpus import FOLDER, example
from tests.search.endless import GC, OR, Loops, LoopsIfShared


class Slow(OR):
    def merge(self, source):
        time.sleep(0.02)
        super().merge(source)


@pytest.mark.slow
def test_an_infinite_loop_is_a_counterexample_whose_test_ends(short_limits):
    found = hunt("or_set", Loops, seconds=0.3)
    assert found.schedule == (("add", "a", "x"), ("rem", "a", "x")) and "seconds=" in found.as_test()
    with pytest.raises(TimeoutError, match="step 2"):
        Trace("or_set", Loops, found.schedule, found.replicas, seconds=0.1)
    with pytest.raises(AssertionError, match="infinite loop"):
        verify("or_set", Loops, seconds=0.3)


class LoopsLater(OR):
    merges = 0

    def merge(self, source):
        self.merges += 1
        while self.merges > 7:
            pass
        super().merge(source)


@pytest.mark.slow
@pytest.mark.parametrize("version", [LoopsIfShared, LoopsLater])
def test_a_loop_in_a_later_stage_is_not_called_slow(version, short_limits, short_hunts):
    found = seek("or_set", version, seconds=0.3)
    with pytest.raises(TimeoutError):
        Trace("or_set", version, found.schedule, found.replicas, seconds=0.1).fails(found.law)


def test_a_class_that_cannot_start_with_some_replicas_is_told_which(small_search):
    class Three(OR):
        def __init__(self, me, members):
            super().__init__("123"[members.index(me)], members)

    _, hint, right = search_homework(FAMILIES["or_set"], Three, has_failed=False)
    assert not right and says(hint, "IndexError … ana, ben, eva and")


def test_a_data_type_may_have_another_name_for_its_merge(small_search):
    base = type("Base", (OR,), {"sync": OR.merge})
    versions = dict.fromkeys(["broken", "fixed"], type("Fixed", (base,), {}))
    family = Family("Set", grammar("add: replica, element; sync: source, destination"), "tag", versions, lambda *_: ())
    assert "late states" not in verify(family, "fixed").note


@pytest.fixture
def few_repetitions(monkeypatch):
    """Let the search conclude sooner that a state grows without end."""
    monkeypatch.setattr("crdtviz.runs.storage.MOST_EVENTS", 500)
    monkeypatch.setattr("crdtviz.runs.storage.MOST_BYTES", 20_000)


@pytest.mark.slow
def test_growth_costs_points_only_once(small_search, few_repetitions):
    assert [part["passed"] for part in marks(*example("more_sets:Doubles"))] == [False, True]


@pytest.mark.everyday
def test_an_unfinished_search_is_no_pass_and_keeps_its_time_limit(capsys, monkeypatch):
    sleep = Mock(wraps=time.sleep)
    monkeypatch.setattr(time, "sleep", sleep)
    with pytest.raises(AssertionError, match="time limit"):
        verify("or_set", Slow, seconds=0.3)
    assert main(["hunt", "or_set", f"{__name__}:Slow", "--seconds", "1", "--json"]) == 0
    found = json.loads(capsys.readouterr().out)
    assert found["schedule"] is None and says(found["error"], "time limit … random")
    assert sleep.call_count < 150  # 65 merges fill the two limits, and each stage's last schedule is run again


@pytest.mark.slow
def test_an_endless_loop_costs_the_same_random_schedules_as_an_error_in_its_place(small_search, short_limits):
    class Fails(OR):
        def rem(self, element):
            if len(self.buried) >= 2:
                self.stop()
            super().rem(element)

        def stop(self):
            raise ValueError

    class Hangs(Fails):
        def stop(self):
            time.sleep(999)

    fails = marks("or_set", Fails)[-1]
    hangs = marks("or_set", Hangs, seconds=10)[-1]
    assert 20 < fails["actual"] < 180
    assert hangs["actual"] == pytest.approx(fails["actual"], abs=2)  # a garbage collection can outlast a short limit
    assert "unfinished" not in hangs


@pytest.mark.slow
def test_every_part_of_the_marks_names_its_time_limit():
    assert all("time limit" in f"{part['actual']} {part['note']}" for part in marks("or_set", Slow, seconds=0.05))


@pytest.mark.slow
def test_a_later_stage_does_not_hide_its_time_limit(small_search):
    class SlowInThrees(OR):
        def merge(self, source):
            time.sleep(0.05 * (source.me == "c"))
            super().merge(source)

    found = seek("or_set", SlowInThrees, seconds=0.2)
    assert found.schedule is None and "3 replicas" in found.error and "3 replicas" not in found.note


def test_a_stage_that_is_cut_short_says_how_far_it_came(monkeypatch, few_runs):
    monkeypatch.setattr("crdtviz.search.judge.SITUATIONS", 3)
    note = verify("or_set", "fixed").note
    assert "2 steps with 3 replicas" in note and "7 steps" not in note


@pytest.mark.parametrize(
    "given", [{"law": "all"}, {"seconds": 0}, {"seconds": "5"}, {"replicas": "ab"}, {"law": "own"}]
)
def test_a_wrong_argument_is_no_failed_assertion(given):
    with pytest.raises(ScheduleError):
        verify("or_set", Slow, **given)


@pytest.mark.slow
def test_names_that_are_given_are_the_only_ones_used(small_search):
    class Picky(OR):
        def add(self, element):
            assert self.me in ("1", "2") and element in ("x", "y")
            super().add(element)

    assert "similar names" not in verify("or_set", Picky, replicas=["1", "2"], elements=["x", "y"]).note
    assert seek("or_set", Picky, ["1", "2"], ["x", "y"]).schedule is None


@pytest.mark.parametrize("name", [slow("more_maps:NoRelay"), "more_sets:TrustsSender", slow("wrong_or_alias")])
def test_convergence_gets_the_same_search(name, short_hunts):
    family, version = example(name)
    found = seek(family, version, law="agrees")
    assert Trace(family, version, found.schedule, found.replicas).fails(found.law)


@pytest.mark.slow
def test_with_other_semantics_only_what_is_shown_is_removed(small_search):
    class TwoPhase(example("wrong_or_two_phase")[1]):
        def rem(self, element):
            assert element in self.view()
            super().rem(element)

    assert verify("or_set", TwoPhase, law="agrees").schedule is None


VARIANTS = [f"{name}:{semantics}" for name in FAMILIES for semantics in FAMILIES[name].promises]


@pytest.mark.slow
@pytest.mark.parametrize("family", [*FAMILIES, "playlist:3", *VARIANTS])
def test_the_full_search_accepts_every_fixed_version(family):
    assert "random" in verify(family, "fixed").note


@pytest.mark.slow
@pytest.mark.parametrize("law", ["own", "agrees"])
@pytest.mark.parametrize("family", [*FAMILIES, "playlist:3", *VARIANTS])
def test_no_stage_reports_a_mistake_of_a_fixed_version_under_another_law(family, law, small_search):
    assert "random" in verify(family, "fixed", law=law).note


def test_counters_and_a_log_with_a_limit_are_no_growth():
    class Logs(OR):
        def __init__(self, me, members):
            super().__init__(me, members)
            self.merges, self.log = 0, deque(maxlen=1000)

        def merge(self, source):
            super().merge(source)
            self.merges += 1
            self.log.append(source.me)

    assert not Trace("or_set", Logs, "add a x; merge a b", ["a", "b"]).fails("repeats")
    assert Trace(*example("more_sets:Doubles"), "add a x; merge a b", ["a", "b"]).fails("repeats")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("asked", "event"),
    [
        (lambda self, devices, reporters, departed: devices | reporters - departed, "observe"),
        (lambda self, devices, reporters, departed: devices | departed, "depart"),
    ],
)
def test_a_class_that_waits_forever_frees_nothing(asked, event, small_search, few_repetitions):
    class Waits(GC):
        """With its own `add` and `view`, it counts as a whole class, so the invariant does not find the mistake."""

        acknowledgers = asked

        def add(self, element):
            super().add(element)

        def view(self):
            return self.live

    found = seek("tombstone_gc", Waits)
    assert (found.law, found.schedule[0][0]) == ("frees", event)


@pytest.mark.parametrize(
    ("tag", "steps", "said"),
    [
        slow(lambda self, replica, element, counter: replica + str(counter), 12, "tag nora11 … names … nora and nora1"),
        slow(lambda self, replica, element, counter: f"{counter}{replica}", 12, "number 11 … tag 11nora"),
        slow(lambda self, replica, element, counter: f"{element}{replica}{counter}", 12, "tag lakenora11"),
        (lambda self, replica, element, counter: (replica[0], counter), 2, "tag ( … , 1) … already … names"),
        slow(lambda self, replica, element, counter: (replica, counter % 10), 11, "tag ( … , 1) … already"),
    ],
)
def test_the_workshop_shows_the_two_adds_that_get_the_same_tag(tag, steps, said, short_hunts):
    workshop = Workshop("or_set", tag, ["nora", "omar"], ["lake", "park"])
    assert len(workshop.report.steps) == steps and says(str(workshop.report), said)


@pytest.mark.slow
def test_a_solved_exercise_offers_what_was_tried_once(small_search):
    page = Workshop("or_set", OR.tag)._repr_mimebundle_()["text/html"]
    assert says(page, "Solved … <details> … 3 replicas") and page.count("3 replicas") == 1


@pytest.mark.slow
def test_every_caller_reports_what_no_player_shows(capsys, short_hunts):
    assert "share data" in str(Workshop(*example("wrong_or_alias")).report)
    assert "share data" in marks(*example("wrong_or_alias"))[0]["actual"]
    main(["hunt", "or_set", f"{FOLDER / 'wrong_or_alias.py'}:Subject"])
    assert says(capsys.readouterr().out, "1. … adds … share data")


@pytest.mark.slow
@pytest.mark.parametrize("name", ["wrong_gc_reporters", "wrong_or_default_arg", "wrong_or_concat"])
def test_a_hard_mistake_costs_marks(name, tmp_path, capsys):
    assert main(["marks", example(name)[0], str(FOLDER / f"{name}.py"), "--out", str(tmp_path)]) == 0
    assert 50 < int(capsys.readouterr().out.split()[0]) < 100
    assert " adds " in (tmp_path / "marks.csv").read_text(encoding="utf-8")


@pytest.mark.everyday
@pytest.mark.parametrize("needed", [100, 257])
def test_shrinking_gives_up_on_a_long_counterexample(needed):
    calls = []

    def tag(self, replica, element, counter):
        calls.append(counter)
        return replica, counter % (needed - 1)

    search = Judge("or_set", tag, "own")
    schedule = [("add", "a", "x"), ("rem", "a", "x")] + [("add", "a", "x")] * (needed - 1)
    found = search.nothing._replace(schedule=tuple(schedule))
    *_, simplest = found, *simpler_finds(search.subject, search.names, found)
    assert len(calls) < 2 * COPIED_EVENTS
    assert search.subject.fails(simplest.case)
