"""A learner's lesson 06 from when it had the counter: it is kept, and it still runs.

`saved_06_playground.json` is that lesson as the web site published it. `tests/browser/test_site.py` opens it there.
"""

import re

import nbformat
import pytest

from crdtviz.cli.lab import lay_out
from tests.notebooks.execute import EVERY
from tests.notebooks.saved import by_id, saved_playground
from tools.shared.lessons import run


def headings(notebook):
    text = "\n".join(cell.source for cell in notebook.cells if cell.cell_type == "markdown")
    return set(re.findall(r"^##+ (.*)$", text, flags=re.M))


@pytest.mark.slow
def test_its_counter_is_still_judged(monkeypatch):
    monkeypatch.setattr("crdtviz.widgets.solved.done", set())
    starter = run(by_id(saved_playground(solved=False))["counter"].source)
    assert not starter.solved and starter.words and not starter.mark
    mine = run(by_id(saved_playground())["counter"].source)
    assert mine.solved and "#Build-a-counter" in mine.mark


def test_each_of_its_cells_and_headings_is_in_lesson_06_or_07():
    """Except for the table of laws, which had no exercise and is no longer in the course."""
    playground, counter = (nbformat.read(path, as_version=4) for path in EVERY if path.match("0[67]_*"))
    saved = saved_playground()
    rule = "lessons 06 and 07 keep the cells and headings of the former lesson 06, to which saved work refers"
    assert by_id(saved).keys() - {"laws", "summary"} <= by_id(playground).keys() | by_id(counter).keys(), rule
    assert headings(saved) - {"Which version breaks which law?"} <= headings(playground) | headings(counter), rule


def test_its_folder_gets_the_new_lessons_and_keeps_it(tmp_path, monkeypatch):
    monkeypatch.setenv("JUPYTER_DATA_DIR", str(tmp_path / "signatures"))
    mine = tmp_path / "lessons" / "06_playground.ipynb"
    mine.parent.mkdir()
    nbformat.write(saved_playground(), mine)
    before = mine.read_bytes()
    lay_out(mine.parent)
    assert mine.read_bytes() == before
    assert {"07_counter", "08_text"} <= {path.stem for path in mine.parent.iterdir()}
