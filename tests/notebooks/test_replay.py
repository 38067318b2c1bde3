"""The lessons are executed once: their outputs are the stored ones, and leave room for a student's answers."""

import json

import nbformat
import pytest
from nbformat.v4 import new_notebook

from tests.cases import selected, slow_except
from tests.notebooks.answers import EXERCISES, worked
from tests.notebooks.execute import CORE, EVERY, RESULTS, client
from tests.notebooks.lessons import LESSONS, WITH_VERSIONS, code_cells, read
from tests.notebooks.replay import replay


@pytest.fixture(scope="module")
def replayed(request):
    """One run of nbval, for those lessons whose tests were selected."""
    return replay("-p", "tests.notebooks.keep_outputs", *selected(request, "path"))


def after_the_replay(path, replayed):
    """Return a lesson with the outputs that its cells have given, also those of the exercises."""
    notebook = read(path)
    cells = [cell for cell in notebook.cells if cell.cell_type == "code"]
    for cell, result in zip(cells, replayed.cells[path.stem], strict=True):
        cell.outputs = nbformat.from_dict(json.loads(result.properties.get("outputs", "[]")))
    return notebook


def size_of(notebook):
    """The bytes of the file. The request that saves it is a little smaller, because it is not indented."""
    return len(nbformat.writes(notebook).encode())


@pytest.mark.parametrize("path", EVERY, ids=lambda path: path.stem)
def test_the_outputs_of_a_lesson_are_what_its_cells_give(path, replayed):
    failures = replayed.failures(path.stem)
    assert not any(failures), "\n".join(filter(None, failures))
    assert len(failures) == len(code_cells(path))


@pytest.mark.parametrize("path", CORE, ids=lambda path: path.stem)
def test_an_unsolved_lesson_leaves_room_for_the_answers(path, replayed):
    assert size_of(after_the_replay(path, replayed)) < 900_000


@pytest.mark.everyday
@pytest.mark.parametrize("path", slow_except(WITH_VERSIONS, LESSONS[3]), ids=lambda path: path.stem)
def test_a_worked_lesson_can_be_saved_within_the_default_limit_of_nginx(path, replayed, tmp_path):
    """Only the answers are executed. That is enough, because every cell runs alone."""
    notebook = after_the_replay(path, replayed)
    answers = []
    for cell, worked_cell in zip(notebook.cells, worked(path).cells, strict=True):
        if cell.source != worked_cell.source:
            cell.source = worked_cell.source
            answers.append(cell)
    executed = client(new_notebook(cells=answers), tmp_path).execute()
    outputs = {cell.id: cell.outputs for cell in executed.cells}
    for cell in answers:
        cell.outputs = outputs[cell.id]
    assert size_of(notebook) < 1024 * 1024
    for name in EXERCISES[path.stem[:2]]:
        assert "Solved" in outputs[name][-1].data["text/plain"]


@pytest.mark.everyday
def test_the_results_of_the_exercises_are_the_stored_ones():
    failures = replay(RESULTS).failures(RESULTS.stem)
    assert not any(failures), "\n".join(filter(None, failures))
