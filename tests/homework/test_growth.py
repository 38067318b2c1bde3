"""A project must not keep every step, in whatever form it stores them."""

import csv

import pytest

from crdtviz import load, marks
from crdtviz.cli.entry import main
from tests import says
from tests.homework.marks import growth_of
from tests.homework.solutions import solution


@pytest.mark.parametrize("log", ["in a string", "in a string in a dictionary", "in a list"])
def test_growth_is_noticed_in_any_form_and_its_field_is_named(log, tmp_path):
    said = growth_of("playlist:1", load(f"{solution(tmp_path, log)}:MySet"))
    assert says(said, "grows … `log`") and "`last`" not in said


@pytest.mark.slow
def test_a_solution_that_keeps_only_the_last_step_earns_all_points(tmp_path):
    version = load(f"{solution(tmp_path, 'only the last step')}:MySet")
    assert [part["passed"] for part in marks("playlist:1", version)] == [True] * 3


@pytest.mark.slow
@pytest.mark.parametrize(("log", "total"), [("in a string", "75"), ("only the last step", "100")])
def test_a_log_costs_only_the_points_for_storage(tmp_path, log, total):
    options = "--out", str(tmp_path / "marks")
    assert main(["marks", "playlist:1", str(solution(tmp_path, log)), *options]) == 0
    with (tmp_path / "marks" / "marks.csv").open(encoding="utf-8-sig", newline="") as file:
        (row,) = csv.DictReader(file)
    assert row["total"] == total and row["hunt"] != "0"
    assert says(row["remark"], "grows … log") == (row["storage"] == "0")


@pytest.mark.everyday
def test_growth_that_could_not_be_measured_earns_no_point(tmp_path):
    version = load(f"{solution(tmp_path, 'only the last step')}:MySet")
    crashing = type("Crashing", (version,), {"rem": lambda self, song: 1 / 0})
    stopped = marks("playlist:1", crashing, seconds=0.5)[-1]
    too_late = marks("playlist:1", version, seconds=1e-9)[-1]
    assert stopped["points"] == too_late["points"] == (0, 1)
    assert not stopped["passed"] and not too_late["passed"]
    assert "unfinished" in too_late and "unfinished" not in stopped
