"""The small exercises: a right answer passes, and each typical mistake gets its own hint."""

import time
from threading import Thread

import pytest

from crdtviz.models import covers
from crdtviz.widgets.exercises.exercise import EXERCISES, START, Exercise
from tests import says


def prints(a, b):
    print("yes")


def forever(a, b):
    while True:
        pass


@pytest.mark.parametrize(("name", "answer"), [("covers", covers), ("numbers", {"mia": 1, "noah": 2})])
def test_a_right_answer_passes(name, answer):
    assert Exercise(name, answer).solved


@pytest.mark.everyday
@pytest.mark.parametrize(
    ("name", "answer", "hint"),
    [
        ("numbers", {"noah": 2}, "Mia's entry"),
        ("numbers", {"mia": 1, "noah": 1}, "Noah's entry"),
        ("covers", lambda a, b: sum(a.values()) >= sum(b.values()), "Noah … Mia … missing"),
        ("covers", lambda a, b: all(a.get(name, 0) > b[name] for name in b), "Equal"),
        ("covers", lambda a, b: a == b, "a knows more than b"),
        ("covers", lambda a, b: any(a.get(name, 0) >= b[name] for name in b), "Noah … Every name in b"),
        ("covers", lambda a, b: {*b} <= {*a}, "Noah's second title"),
        ("covers", lambda a, b: all(a[name] >= b[name] for name in b), "a.get(name, 0)"),
        ("covers", lambda a, b: all(a.get(name, 0) >= b.get(name, 0) for name in ("mia", "noah")), "Pia's"),
        ("covers", lambda a, b: a >= b, "TypeError"),
        ("covers", prints, "nothing … yes … return"),
        ("covers", forever, "loop"),
        ("covers", True, "Pass the function itself"),
    ],
)
def test_a_mistake_gets_its_hint(name, answer, hint):
    result = Exercise(name, answer, seconds=0.3)
    assert not result.solved and says(str(result.report), hint)


def test_an_untouched_exercise_is_not_judged():
    assert Exercise("numbers", {"mia": 0, "noah": 0}).reason == START


def test_checks_and_hints_are_unique():
    for checks in EXERCISES.values():
        assert len({str(check.given) for check in checks}) == len({check.hint for check in checks}) == len(checks)


@pytest.mark.parametrize(
    "answer",
    [
        lambda a, b: b.items() <= a.items(),
        lambda a, b: all(n in a and a[n] <= b[n] for n in b),
        lambda a, b: all(a.get(n, 0) - b[n] in (0, 1) for n in b),
        lambda a, b: all(str(a.get(n, 0)) >= str(b[n]) for n in b),
        lambda a, b: all(a.get(n, 0) >= b.get(n, 0) for n in ("mia", "noah", "pia")),
        lambda a, b: {*b} <= {*a} and all(x >= y for x, y in zip(a.values(), b.values())),
    ],
)
def test_a_wrong_answer_that_fits_the_chosen_pairs_is_not_solved(answer):
    assert not Exercise("covers", answer).solved


def test_an_answer_need_not_expect_an_entry_of_0():
    assert Exercise("covers", lambda a, b: all(n in a and a[n] >= b[n] for n in b)).solved


@pytest.mark.parametrize("answer", [lambda a, b: a[0] >= b[0], lambda a, b: all(a.get(n) >= b[n] for n in b)])
def test_an_error_gets_its_call_and_no_guess(answer):
    (call,) = Exercise("covers", answer).report.remarks
    assert "covers({" in call


def test_the_pairs_of_small_vectors_do_not_need_a_thread_each(monkeypatch):
    started = []
    start = Thread.start
    monkeypatch.setattr(Thread, "start", lambda thread: started.append(start(thread)))
    assert Exercise("covers", covers).solved
    assert len(started) < 20


@pytest.mark.everyday
def test_the_time_limit_is_for_each_call_also_among_the_small_pairs():
    def slow(a, b):
        time.sleep(0.001)
        return covers(a, b)

    def loops_late(a, b):
        return forever(a, b) if a.get("mia") == 9 else covers(a, b)

    assert Exercise("covers", slow, seconds=0.5).solved
    assert says(Exercise("covers", loops_late, seconds=0.5).reason, "'mia': 9 … does not finish")
