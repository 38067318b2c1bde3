"""Executing a notebook again changes no byte."""

import json
from pathlib import Path

import nbformat
import pytest
from nbformat.sign import NotebookNotary

from tests import says
from tests.notebooks import execute

PLAYER = """\
from crdtviz import Player
Player("or_set", "add ana milk\\nmerge ana ben", ["ana", "ben"])
"""
SET = "print(', '.join(sorted({'milk', 'eggs', 'tea'})))"


def notebook(*sources: str) -> nbformat.NotebookNode:
    made = nbformat.v4.new_notebook(cells=[nbformat.v4.new_code_cell(source) for source in sources])
    for number, cell in enumerate(made.cells):
        cell["id"] = f"c{number}"
    return made


@pytest.fixture(autouse=True)
def private(tmp_path, monkeypatch):
    # Signing writes to Jupyter's data folder; that of whoever runs the tests is none of ours.
    monkeypatch.setenv("JUPYTER_DATA_DIR", str(tmp_path / "data"))
    monkeypatch.setenv("IPYTHONDIR", str(tmp_path / "ipython"))


@pytest.fixture
def folder(tmp_path) -> Path:
    made = tmp_path / "notebooks"
    made.mkdir()
    nbformat.write(notebook(PLAYER, SET), made / "01_lww_element_set.ipynb")
    return made


@pytest.mark.slow
def test_executing_twice_gives_the_same_bytes(folder):
    path = folder / "01_lww_element_set.ipynb"
    assert execute.main([], folder) == 0
    first = path.read_bytes()
    assert execute.main(["01"], folder) == 0
    assert path.read_bytes() == first

    saved = json.loads(first)
    assert "execution" not in saved["cells"][0]["metadata"] and "version" not in saved["metadata"]["language_info"]
    assert saved["metadata"]["kernelspec"]["name"] == "python3" and first.endswith(b"}\n")


@pytest.mark.everyday
def test_the_saved_notebook_is_valid_and_trusted(folder):
    path = folder / "01_lww_element_set.ipynb"
    execute.main([], folder)
    saved = nbformat.read(path, as_version=nbformat.NO_CONVERT)
    nbformat.validate(saved)
    with NotebookNotary() as notary:
        assert notary.check_signature(saved)


@pytest.mark.slow
def test_a_failing_cell_is_named_and_nothing_is_saved(tmp_path, capsys):
    path = tmp_path / "02_or_set.ipynb"
    nbformat.write(notebook("1 / 0"), path)
    before = path.read_bytes()
    assert execute.main([], tmp_path) == 1
    assert "02_or_set.ipynb" in (said := capsys.readouterr().err) and "ZeroDivisionError" in said
    assert path.read_bytes() == before and list(tmp_path.glob("*.new")) == []


def test_an_unknown_name_lists_the_known_ones(folder):
    with pytest.raises(SystemExit, match=r"09….*01_lww_element_set"):
        execute.main(["09"], folder)


def test_no_notebook_at_all_is_an_error(tmp_path):
    assert execute.main([], tmp_path) == 1


@pytest.mark.slow
def test_an_exercise_is_saved_without_a_result_and_without_its_widgets(tmp_path):
    made = notebook("from ipywidgets import IntSlider\n\nIntSlider()")
    made.cells[0].metadata["tags"] = [execute.EXERCISE]
    nbformat.write(made, tmp_path / "03_mv_register.ipynb")
    assert execute.main([], tmp_path) == 0
    saved = nbformat.read(tmp_path / "03_mv_register.ipynb", as_version=nbformat.NO_CONVERT)
    assert saved.cells[0].outputs == [] and "widgets" not in saved.metadata


@pytest.mark.parametrize(
    ("names", "executed"),
    [
        ([], ["01_lww_element_set"]),
        (["01"], ["01_lww_element_set"]),
        (["notebooks/01_lww_element_set.ipynb"], ["01_lww_element_set"]),
        (["01_lww_element_set-Copy1"], ["01_lww_element_set-Copy1"]),
        (["01", "notebooks/Untitled.ipynb"], ["01_lww_element_set", "Untitled"]),
        (["96"], ["96_votes"]),
        (["Untitled"], ["Untitled"]),
    ],
)
def test_a_notebook_outside_the_course_is_executed_only_if_it_is_named(folder, names, executed):
    for other in ("01_lww_element_set-Copy1", "Untitled", "Untitled1", "96_votes"):
        (folder / f"{other}.ipynb").touch()
    assert [path.stem for path in execute.chosen(names, folder)] == executed


def test_the_results_of_the_exercises_are_stored_again_after_any_lesson():
    paths = execute.chosen(["01", "02"], execute.NOTEBOOKS)
    assert paths == [*execute.EVERY[1:3], execute.RESULTS]


def test_the_number_of_a_missing_lesson_does_not_stand_for_a_students_copy(folder):
    (folder / "01_lww_element_set.ipynb").rename(folder / "01_mine.ipynb")
    with pytest.raises(SystemExit, match="01_mine"):
        execute.chosen(["01"], folder)


@pytest.mark.parametrize("name", ["01.ipynb", "notebooks/01.ipynb", "./notebooks/01.ipynb", "{}/01.ipynb"])
def test_the_name_of_a_file_wins_over_the_beginning_of_a_lessons_name(folder, name):
    (folder / "01.ipynb").touch()
    assert execute.chosen([name.format(folder)], folder) == [folder / "01.ipynb"]


@pytest.mark.parametrize("name", ["notebooks/01.ipynb", "submissions/01_lww_element_set.ipynb", "submissions/01"])
def test_another_file_does_not_stand_for_a_lesson(folder, name):
    with pytest.raises(SystemExit, match=name):
        execute.chosen([name], folder)


@pytest.mark.parametrize(
    ("name", "files"),
    [("0", "01_lww_element_set … 02_or_set"), ("02", "02_or_set … 02.ipynb"), ("my", "my_01 … my_02")],
)
def test_a_name_that_matches_several_files_lists_them_and_nothing_is_written(folder, name, files):
    for other in ("02_or_set", "02", "my_01", "my_02"):
        nbformat.write(notebook(SET), folder / f"{other}.ipynb")
    before = {path: path.read_bytes() for path in folder.iterdir()}
    with pytest.raises(SystemExit) as caught:
        execute.main(["01", name], folder)
    assert says(str(caught.value), files)
    assert {path: path.read_bytes() for path in folder.iterdir()} == before
