"""A project must not keep every step, in whatever form it stores them."""

import csv

import pytest

from crdtviz import load, marks
from crdtviz.cli.entry import main
from crdtviz.homework.score import growth
from crdtviz.types import find
from tests.homework.solutions import solution


@pytest.mark.parametrize("log", ["in a string", "in a string in a dictionary", "in a list"])
def test_growth_is_noticed_in_any_form(log, tmp_path):
    assert "grows" in growth(find("playlist:1"), load(f"{solution(tmp_path, log)}:MySet"))


@pytest.mark.slow
def test_a_solution_that_keeps_only_the_last_step_earns_all_points(tmp_path):
    version = load(f"{solution(tmp_path, 'only the last step')}:MySet")
    assert [part["passed"] for part in marks("playlist:1", version)] == [True] * 3


@pytest.mark.slow
def test_a_log_in_a_string_costs_half_of_the_points(tmp_path, short_exams):
    options = "--out", str(tmp_path / "marks")
    assert main(["marks", "playlist:1", str(solution(tmp_path, "in a string")), *options]) == 0
    with (tmp_path / "marks" / "marks.csv").open(encoding="utf-8-sig", newline="") as file:
        (row,) = csv.DictReader(file)
    assert row["total"] == "50" and "grows" in row["remark"]


@pytest.mark.slow
@pytest.mark.everyday
def test_growth_that_could_not_be_measured_earns_no_point(tmp_path):
    version = load(f"{solution(tmp_path, 'only the last step')}:MySet")
    crashing = type("Crashing", (version,), {"rem": lambda self, song: 1 / 0})
    stopped = marks("playlist:1", crashing, seconds=0.5)[-1]
    too_late = marks("playlist:1", version, seconds=1e-9)[-1]
    assert stopped["points"] == too_late["points"] == (0, 1)
    assert not stopped["passed"] and not too_late["passed"]
    assert "unfinished" in too_late and "unfinished" not in stopped
