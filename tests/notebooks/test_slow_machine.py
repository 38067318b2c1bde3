"""A slow machine makes an exercise take longer, and changes nothing that a learner is told."""

import sys

import pytest

from tests.notebooks.execute import RESULTS
from tests.notebooks.learner import Learner
from tests.notebooks.lessons import code_cells

SECONDS_PER_CALL = 1e-5  # of a Python function; about ten times as long as on the machine of the benchmarks


@pytest.fixture
def slow_machine(monkeypatch):
    """Let the clock of the time limits count calls. Unlike the real one, it is the same on a busy machine."""
    calls = 0

    def count(*_):
        nonlocal calls
        calls += 1

    monkeypatch.setattr("crdtviz.user_code.limits.clock", lambda: calls * SECONDS_PER_CALL)
    tool, start = sys.monitoring.PROFILER_ID, sys.monitoring.events.PY_START
    sys.monitoring.use_tool_id(tool, "slow machine")
    sys.monitoring.register_callback(tool, start, count)
    sys.monitoring.set_events(tool, start)
    yield
    sys.monitoring.free_tool_id(tool)


def exercises():
    """Each cell of exercises.ipynb that runs a starter and its solution, with the code that opens its lesson."""
    opening = ""
    for cell in code_cells(RESULTS):
        if "Learner(" in cell.source:
            opening = cell.source
        elif "learner.solve(" in cell.source:
            yield pytest.param(opening, cell, id=cell.id)


@pytest.mark.slow
@pytest.mark.parametrize(("opening", "cell"), list(exercises()))
def test_starter_and_solution_get_the_stored_results_on_a_slow_machine(opening, cell, slow_machine, capsys):
    exec(f"{opening}\n{cell.source}", {"Learner": Learner})
    told = capsys.readouterr().out
    (stored,) = cell.outputs
    assert "✓ Solved" in told and without_marks(told) == without_marks(stored.text)


def without_marks(text):
    """The lines of a result, except those that depend on which other exercises were solved."""
    return [line for line in text.splitlines() if "Marked as done" not in line]
