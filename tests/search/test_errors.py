"""Whose error is it? Only one of the class counts against it, and a result says as a value what has happened."""

import asyncio
import math
import sys
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, replace

import pytest

from crdtviz import FAMILIES, Exercise, Outcome, ScheduleError, Trace, Workshop, hunt, marks, seek, shrink, verify
from crdtviz.cli.entry import main
from tests import says
from tests.cases import slow

OR = FAMILIES["or_set"].fixed


class Panic(BaseException):
    """What a library written in Rust raises."""


@dataclass(frozen=True)
class Frozen(Exception):
    reason: str


def raising(error, method="rem"):
    def raises(*_):
        raise error("refused")

    return type("Native", (OR,), {method: raises})


class Loops(OR):
    def rem(self, element):
        while True:
            pass


ERRORS = [BaseException, Panic, SystemExit, GeneratorExit, asyncio.CancelledError, ScheduleError, OSError, Frozen]


@pytest.mark.parametrize("error", ERRORS)
def test_any_exception_of_a_class_is_a_counterexample_with_its_steps(error):
    found = hunt("or_set", raising(error))
    assert found.schedule == (("add", "a", "x"), ("rem", "a", "x")) and found.outcome is Outcome.ERROR
    assert f"{error.__name__}: refused" in found.error
    assert len(shrink("or_set", raising(error), "add a x; add b y; rem a x", ["a", "b"])) <= 2


@pytest.mark.parametrize("command", [["hunt"], ["run", "steps.txt"], ["draw", "--schedule", "steps.txt"]])
@pytest.mark.parametrize("error", ["BaseException", "OSError"])
def test_a_command_gives_the_steps_for_any_exception(command, error, tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(sys, "path", [*sys.path])
    lines = ["from crdtviz.models import OrFixed", "class Native(OrFixed):"]
    lines.append(f"    def merge(self, source): raise {error}('import refused')")
    (tmp_path / "native.py").write_text("\n".join(lines))
    (tmp_path / "steps.txt").write_text("add a x\nmerge a b")
    name, *more = command
    out = ["--out", "x.html"] if name == "draw" else []
    assert main([name, "or_set", "native.py:Native", *more, *out]) == 2
    assert says(capsys.readouterr().err, f"{error}: import refused … native.py … a adds x; b merges a's copy")


@pytest.mark.everyday
def test_the_workshop_an_exercise_and_marks_report_an_exception_of_a_native_library():
    assert says(str(Workshop("or_set", raising(Panic)).report), "Panic: refused … a removes x")
    assert "Panic: refused" in Exercise("covers", raising(Panic).rem).reason
    assert "Panic: refused" in marks("or_set", raising(Panic))[0]["actual"]


@pytest.mark.everyday
@pytest.mark.parametrize(("search", "length"), [(hunt, 1), (hunt, 3), (seek, 6), (seek, 12)])
def test_an_error_of_a_callback_is_not_blamed_on_the_class(search, length):
    def progress(now, *_):
        if now == length:
            raise LookupError("the window was closed")

    with pytest.raises(LookupError) as caught:
        search("or_set", type("Right", (OR,), {}), elements=["x"], progress=progress)
    assert not hasattr(caught.value, "schedule")


@pytest.mark.parametrize("search", [hunt, seek])
def test_an_error_of_the_fixed_version_is_not_blamed_on_the_class(search):
    family = FAMILIES["or_set"]
    family = replace(family, versions=family.versions | {"fixed": raising(LookupError)})
    with pytest.raises(LookupError):
        search(family, type("Right", (OR,), {}))


@pytest.mark.filterwarnings("error")
@pytest.mark.parametrize("seconds", [math.inf, slow(1e300)])
def test_a_time_limit_can_be_infinite(seconds, few_runs):
    assert hunt("or_set", "fixed", max_events=3, seconds=seconds).outcome is Outcome.PASSED
    assert seek("or_set", "broken", seconds=seconds).outcome is Outcome.VIOLATION
    assert not Trace("or_set", "fixed", "add a x", ["a"], seconds=seconds).fails()
    assert verify("or_set", "fixed", replicas=["a"], elements=["x"], seconds=seconds).outcome is Outcome.PASSED


@pytest.mark.everyday
def test_each_kind_of_result_has_its_outcome(short_limits):
    results = {
        Outcome.PASSED: hunt("or_set", "fixed", max_events=2),
        Outcome.VIOLATION: hunt("or_set", "broken"),
        Outcome.ERROR: hunt("or_set", raising(KeyError)),
        Outcome.ENDLESS_LOOP: hunt("or_set", Loops, seconds=0.2),
        Outcome.UNFINISHED: hunt("or_set", "fixed", max_events=30, seconds=0.1),
    }
    assert [found.outcome for found in results.values()] == list(Outcome)
    assert {len(found) for found in results.values()} == {14}, "programs unpack it"


@pytest.mark.slow
def test_an_endless_loop_is_found_in_another_thread_too(short_limits):
    with ThreadPoolExecutor(1) as pool:
        found = pool.submit(hunt, "or_set", Loops, seconds=0.2).result(timeout=60)
        assert pool.submit(sum, range(10**6)).result(timeout=60), "no interrupt is left over"
    assert found.outcome is Outcome.ENDLESS_LOOP and found.schedule[-1][0] == "rem"


def test_an_outer_time_limit_is_not_taken_for_an_inner_one():
    def slow_progress(*_):
        Trace("or_set", Loops, "add a x; rem a x", ["a"], seconds=30)

    assert hunt("or_set", "fixed", seconds=0.2, progress=slow_progress).outcome is not Outcome.PASSED


def test_to_capture_the_output_of_a_class_in_one_thread_leaves_other_threads_alone(capsys):
    inside, printed = threading.Event(), threading.Event()

    def covers(a, b):
        print("from the exercise")
        inside.set()
        printed.wait(60)

    with ThreadPoolExecutor(1) as pool:
        exercise = pool.submit(Exercise, "covers", covers, 20)
        inside.wait(60)
        print("from a cell")
        printed.set()
        assert "from the exercise" in exercise.result(timeout=60).reason
    print("afterwards")
    assert capsys.readouterr().out == "from a cell\nafterwards\n"


@pytest.mark.slow
@pytest.mark.parametrize("raises", [False, True])
def test_a_class_that_catches_the_interrupt_of_a_time_limit_is_not_blamed_for_the_result(raises):
    class CatchesAll(OR):
        def merge(self, source):
            try:
                time.sleep(0.02)
                super().merge(source)
            except BaseException:
                if raises:
                    raise RuntimeError("the merge failed") from None

    assert hunt("or_set", CatchesAll, max_events=None, seconds=0.5).outcome is Outcome.PASSED
    assert hunt("or_set", CatchesAll, seconds=0.5).outcome is Outcome.UNFINISHED


def test_an_error_of_a_class_that_a_callback_runs_is_the_callbacks():
    def progress(*_):
        Trace("or_set", raising(LookupError), "add a x; rem a x", ["a"])

    with pytest.raises(LookupError):
        hunt("or_set", "fixed", progress=progress)
