"""What matplotlib says about the machine fails no lesson, and is stored in none."""

import nbformat
import pytest
from nbformat.v4 import new_code_cell, new_notebook

from tests import REPOSITORY
from tests.notebooks.execute import KERNELSPEC, run
from tests.notebooks.replay import nbval

pytestmark = pytest.mark.slow


@pytest.fixture
def lesson(tmp_path, monkeypatch):
    """A lesson that prints nothing, on a machine where matplotlib cannot write its cache."""
    (tmp_path / "file").touch()
    monkeypatch.setenv("MPLCONFIGDIR", str(tmp_path / "file" / "matplotlib"))
    cells = [new_code_cell("import matplotlib.pyplot", execution_count=1)]
    nbformat.write(new_notebook(cells=cells, metadata={"kernelspec": KERNELSPEC}), tmp_path / "lesson.ipynb")
    return tmp_path / "lesson.ipynb"


def test_nbval_passes_with_our_plugin_and_fails_without_it(lesson):
    assert "stderr" in nbval(lesson, folder=lesson.parent).stdout
    replayed = nbval("-c", REPOSITORY / "pyproject.toml", lesson)
    assert replayed.returncode == 0, replayed.stdout


def test_make_notebooks_stores_no_notice(lesson):
    (cell,) = nbformat.reads(run(lesson), as_version=4).cells
    assert cell.outputs == [] and cell.execution_count == 1
