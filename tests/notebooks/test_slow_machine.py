"""A slow machine makes an exercise take longer, and changes nothing that a learner is told."""

import time

import pytest

from tests.notebooks.execute import RESULTS
from tests.notebooks.learner import Learner
from tests.notebooks.lessons import code_cells


def exercises():
    """Each cell of exercises.ipynb that runs a starter and its solution, with the code that opens its lesson."""
    opening = ""
    for cell in code_cells(RESULTS):
        if "Learner(" in cell.source:
            opening = cell.source
        elif "learner.solve(" in cell.source:
            yield pytest.param(opening, cell, id=cell.id)


@pytest.mark.slow
@pytest.mark.everyday
@pytest.mark.parametrize(("opening", "cell"), list(exercises()))
def test_starter_and_solution_get_the_stored_results_if_all_takes_ten_times_as_long(opening, cell, monkeypatch, capsys):
    monkeypatch.setattr("crdtviz.user_code.limits.clock", lambda: 10 * time.process_time())
    exec(f"{opening}\n{cell.source}", {"Learner": Learner})
    told = capsys.readouterr().out
    (stored,) = cell.outputs
    assert "✓ Solved" in told and without_marks(told) == without_marks(stored.text)


def without_marks(text):
    """The lines of a result, except those that depend on which other exercises were solved."""
    return [line for line in text.splitlines() if "Marked as done" not in line]
