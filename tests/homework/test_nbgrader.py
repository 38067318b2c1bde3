"""The recipe for nbgrader in docs/marking.md. Its cell runs in a real kernel, but without nbgrader."""

import re
from textwrap import dedent
from types import SimpleNamespace
from unittest.mock import patch

import pytest
from nbformat.v4 import new_code_cell, new_notebook

from tests.cases import everyday, slow
from tests.homework.mocks import HERE, RIGHT
from tests.homework.solutions import solution
from tests.notebooks.execute import KERNELSPEC, client
from tests.project.manual import read

PAGE = read("docs/marking.md")
CELL, CONFIGURATION = map(dedent, re.findall(r"^   ```python\n(.*?)^   ```", PAGE, flags=re.M | re.S))
(UNFINISHED,) = re.findall(r'grep -rl "(.*?)"', PAGE)
NOISY = """
import logging
import warnings
from sys import stderr

logging.basicConfig(level=logging.INFO)


class MySet(MySet):
    def add(self, element):
        logging.info("adding %s", element)
        warnings.warn("adding")
        print("adding", element)
        print("adding", file=stderr)
        super().add(element)
"""
ANSWERS = {
    "logs, warns and prints": RIGHT.decode() + NOISY,
    "never removes": (HERE / "never_removes.py").read_text(encoding="utf-8"),
    "shows nothing": RIGHT.decode() + "MySet.view = lambda self: []",
}


def outputs_for(answer, folder, cell=CELL):
    """Return the outputs of the cell with the tests, below a cell with a student's answer."""
    cells = [new_code_cell(answer), new_code_cell(cell)]
    notebook = new_notebook(cells=cells, metadata={"kernelspec": KERNELSPEC})
    client(notebook, folder).execute()
    return notebook.cells[-1].outputs


@pytest.mark.parametrize(
    ("answer", "points"),
    [slow("logs, warns and prints", 30), slow("never removes", 3), everyday("shows nothing", 0)],
)
def test_the_only_output_of_the_cell_is_the_points(answer, points, tmp_path):
    """Any output on stderr would make nbgrader give 0 points."""
    (output,) = outputs_for(ANSWERS[answer], tmp_path)
    assert float(output.data["text/plain"]) == points


@pytest.mark.slow
@pytest.mark.parametrize(
    ("log", "rule", "points"),
    [("only the last step", 1, (30, 30)), ("in a list", 1, (22.5, 22.5)), ("only the last step", 3, (1, 14))],
)
def test_a_playlist_is_marked_by_its_schedules_and_its_storage(log, rule, points, tmp_path):
    answer = solution(tmp_path, log).read_text(encoding="utf-8")
    (output,) = outputs_for(answer, tmp_path, CELL.replace("or_set", f"playlist:{rule}"))
    least, most = points
    assert least <= float(output.data["text/plain"]) <= most


@pytest.mark.slow
def test_the_teacher_can_list_the_notebooks_whose_tests_did_not_finish(tmp_path):
    hurried = CELL.replace("seconds = 20", "seconds = 0.01")
    remark, _points = outputs_for(RIGHT.decode(), tmp_path, hurried)
    assert remark.name == "stdout" and re.search(UNFINISHED, remark.text)
    assert not re.search(UNFINISHED, CELL), "every notebook has this code"


@pytest.mark.everyday
def test_a_wrong_class_is_listed_too_if_the_time_limit_has_cost_it_schedules(forever, short_limits, capsys):
    namespace = {}
    exec(ANSWERS["never removes"], namespace)

    class SometimesWaits(namespace["MySet"]):
        def __init__(self, me, members):
            super().__init__(me, members)
            self.merges = 0

        def merge(self, source):
            self.merges += 1
            if self.merges == 3:
                forever()
            super().merge(source)

    with patch("logging.disable"):  # it would stay disabled for all later tests
        exec(CELL.replace("seconds = 20", "seconds = 0.1"), {"MySet": SometimesWaits})
    assert re.search(UNFINISHED, capsys.readouterr().out)


def test_only_the_cell_with_the_tests_gets_more_time():
    settings = SimpleNamespace()
    exec(CONFIGURATION, {"c": SimpleNamespace(Execute=settings)})
    assert settings.timeout_func(new_code_cell(CELL)) > settings.timeout_func(new_code_cell(RIGHT.decode()))
