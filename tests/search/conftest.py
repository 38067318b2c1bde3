"""A clock that other programs do not affect, and smaller searches for tests that are about one part of the search."""

import time

import pytest

from crdtviz.search import judge


@pytest.fixture(autouse=True)
def steady_clock(monkeypatch):
    """Let time limits count only the time in which the test computes or sleeps, as on an idle machine."""
    real_sleep, slept = time.sleep, 0

    def sleep(seconds):
        nonlocal slept
        while seconds > 0:
            step = min(seconds, 0.01)
            real_sleep(step)
            slept += step
            seconds -= step

    monkeypatch.setattr(time, "sleep", sleep)
    monkeypatch.setattr("crdtviz.user_code.limits.clock", lambda: time.process_time() + slept)


@pytest.fixture
def short_limits(short_limits, monkeypatch):
    """Also give up soon on a loop that is run again on live objects."""
    monkeypatch.setattr("crdtviz.search.replay.LOOP_SECONDS", 0.2)


@pytest.fixture
def short_hunts(monkeypatch):
    """Let the full search try all schedules of only three or four steps. Its random runs stay the same."""
    for name, steps in {"SHORT": 3, "DEEP": 4, "WIDE": 3, "CONTINUED": 2}.items():
        monkeypatch.setattr(judge, name, steps)
    monkeypatch.setattr(judge, "AFTER_CONFLICT", {0: 2, 1: 2})


@pytest.fixture
def few_runs(monkeypatch):
    """Let the full search make only a few random runs of each kind."""
    numbers = {"RUNS": {12: 18, 30: 9}, "BURSTS": {12: 2, 70: 1}, "PURGES": {10: 9}, "OFFLINE": 5}
    numbers["EARLY_PURGES"] = {4: 9}
    for name, number in numbers.items():
        monkeypatch.setattr(judge, name, number)


@pytest.fixture
def small_search(short_hunts, few_runs):
    """Let the full search go through all its stages, but do little in each."""
