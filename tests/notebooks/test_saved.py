"""A learner's lesson 06 from when it had the counter: it is kept, and it still runs.

`saved_06_playground.json` is that lesson as the web site published it. `tests/browser/test_site.py` opens it there.
"""

import nbformat
import pytest

from crdtviz.cli.copies import lay_out
from tests.notebooks.saved import by_id, saved_playground
from tools.shared.course import lesson_files
from tools.shared.lessons import run


@pytest.mark.slow
def test_its_counter_is_still_judged(monkeypatch):
    monkeypatch.setattr("crdtviz.widgets.shared.solved.done", set())
    starter = run(by_id(saved_playground(solved=False))["counter"].source)
    assert not starter.solved and starter.report.steps and not starter.mark
    mine = run(by_id(saved_playground())["counter"].source)
    assert mine.solved and "#Build-a-counter" in mine.mark


def test_its_folder_gets_the_new_lessons_and_keeps_it(tmp_path, monkeypatch):
    monkeypatch.setenv("JUPYTER_DATA_DIR", str(tmp_path / "signatures"))
    mine = tmp_path / "lessons" / "06_playground.ipynb"
    mine.parent.mkdir()
    nbformat.write(saved_playground(), mine)
    before = mine.read_bytes()
    lay_out(lesson_files(), mine.parent)
    assert mine.read_bytes() == before
    assert {"07_counter", "08_text"} <= {path.stem for path in mine.parent.iterdir()}
