"""The answer to an exercise is not published as its starter code. Any other change to a lesson is."""

import subprocess
import sys
import tomllib

import nbformat
import pytest
from nbformat.v4 import new_code_cell, new_notebook

from tests import REPOSITORY, says
from tests.cases import slow_except
from tests.notebooks.learner import Learner
from tests.project.repository import committed
from tools.shared.course import NOTEBOOKS
from tools.shared.lessons import EXERCISES as EXERCISE_TAG
from tools.shared.starters import stop_if_solved

EXERCISES = tomllib.loads((REPOSITORY / "tests/notebooks/mutated_solutions.toml").read_text(encoding="utf-8"))
LESSON = "02_or_set.ipynb"
COMMANDS = "site.build", "site.handouts", "slides.build", "worksheets.build"


@pytest.fixture(autouse=True)
def no_marks(monkeypatch):
    """Keep what is solved here from other tests."""
    monkeypatch.setattr("crdtviz.widgets.shared.solved.done", set())


def answer(folder, name, code=""):
    """Save a lesson in a folder, with some code in one of its exercises: by default, the solution."""
    exercise = EXERCISES[name]
    learner = Learner(exercise["lesson"])
    file = f"{exercise['lesson']}.ipynb"
    notebook = nbformat.read(NOTEBOOKS / file, as_version=4)
    (cell,) = [cell for cell in notebook.cells if cell.id == exercise["cell"]]
    code = code or exercise.get("solution", "")
    cell.source = learner.solved_code(cell.id, replace=exercise.get("replaces", ""), by=code)
    nbformat.write(notebook, folder / file)
    return file


@pytest.mark.everyday
@pytest.mark.parametrize("name", slow_except(EXERCISES, "tag", "covers"))
def test_a_solved_exercise_stops_the_command(tmp_path, name):
    file = answer(tmp_path, name)
    with pytest.raises(SystemExit, match=f"{file} .* starter code"):
        stop_if_solved("site", tmp_path)


@pytest.mark.everyday
@pytest.mark.parametrize("body", ["return element", "...", "raise NotImplementedError", "return (", "return input()"])
def test_other_starter_code_is_published(tmp_path, body):
    file = answer(tmp_path, "tag", f"def tag(self, replica, element, counter):\n    {body}\n")
    saved = (tmp_path / file).read_text(encoding="utf-8")
    stop_if_solved("site", tmp_path)  # it would raise SystemExit
    assert body in saved and (tmp_path / file).read_text(encoding="utf-8") == saved


@pytest.mark.parametrize("is_exercise", [True, False])
def test_an_answer_may_use_earlier_cells_and_a_worked_example_is_no_exercise(tmp_path, is_exercise):
    imports = new_code_cell("%matplotlib inline\nimport crdtviz\nfrom crdtviz.models import covers as ours")
    check = new_code_cell("result = crdtviz.Exercise('covers', lambda a, b: ours(a, b))")
    check.metadata.tags = [EXERCISE_TAG] if is_exercise else []
    nbformat.write(new_notebook(cells=[imports, check]), tmp_path / LESSON)
    if is_exercise:
        pytest.raises(SystemExit, stop_if_solved, "site", tmp_path)
    else:
        stop_if_solved("site", tmp_path)


@pytest.fixture(scope="module")
def fork(tmp_path_factory):
    folder = committed(tmp_path_factory.mktemp("fork"))
    answer(folder / "notebooks", "tag")
    return folder


@pytest.mark.slow
@pytest.mark.parametrize("command", COMMANDS)
def test_each_command_stops_before_it_changes_what_was_published(fork, tmp_path, command):
    (tmp_path / "index.html").write_text("earlier")
    words = [sys.executable, "-m", f"tools.{command}", tmp_path]
    done = subprocess.run(words, cwd=fork, capture_output=True, text=True)
    (line,) = done.stderr.splitlines()
    assert done.returncode and says(line, f"{LESSON} … starter code")
    assert [path.read_text() for path in tmp_path.iterdir()] == ["earlier"]
