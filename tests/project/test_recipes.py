"""With the manual's recipes, a teacher's own lesson and an edited fork survive an upgrade."""

import re
import subprocess
from textwrap import dedent

import nbformat
import pytest
from nbformat.v4 import new_code_cell, new_markdown_cell, new_notebook, new_output

from tests import says
from tests.notebooks.execute import run
from tests.notebooks.replay import nbval
from tests.project.manual import own_lesson, read
from tests.project.repository import git

pytestmark = pytest.mark.slow
MODEL_BUG = "from crdtviz.models import OrSet\nOrSet.merge = lambda self, source: None\n"


def test_an_own_lesson_passes_with_other_html_and_fails_with_another_result(tmp_path):
    sources, conftest = own_lesson()
    (tmp_path / "conftest.py").write_text(conftest, encoding="utf-8")
    path = tmp_path / "my_lesson.ipynb"
    nbformat.write(new_notebook(cells=[new_code_cell(source) for source in sources]), path)
    stored = run(path)
    assert "<style>" in stored
    older = nbformat.reads(stored.replace("<style>", "<p>Older</p><style>"), as_version=4)
    nbformat.write(older, path)
    done = nbval(path, folder=tmp_path)
    assert done.returncode == 0, done.stdout

    walkthrough = next(cell for cell in older.cells if "Walkthrough(" in cell.source)
    walkthrough.source = MODEL_BUG + walkthrough.source
    nbformat.write(older, path)
    report = nbval(path, folder=tmp_path).stdout
    assert says(report, "Walkthrough( … ben shows … failed")
    assert "<style>" not in report


def commit_lesson(folder, title, story, page):
    output = new_output("display_data", {"text/html": page})
    cells = [
        new_markdown_cell(title, id="title"),
        new_markdown_cell(story, id="story"),
        new_code_cell("show()", id="picture", outputs=[output]),
    ]
    nbformat.write(new_notebook(cells=cells), folder / "lesson.ipynb")
    git(folder, "add", ".")
    git(folder, "commit", "--message", title)


def test_a_merged_lesson_has_both_changes_and_no_conflict_in_its_outputs(tmp_path):
    git(tmp_path, "init", "--initial-branch", "main", "original")
    commit_lesson(tmp_path / "original", "# The bus", "Omar adds a stop.", "<p>Omar</p>")
    git(tmp_path, "clone", "-c", "user.name=Ana", "-c", "user.email=ana@example.edu", "original", "fork")
    commit_lesson(tmp_path / "original", "# The night bus", "Omar adds a stop.", "<div>Omar</div>")
    commit_lesson(tmp_path / "fork", "# The bus", "Otto adds a stop.", "<p>Otto</p>")

    (recipe,) = re.findall(r"```sh\n(.*?)```", read("docs/upgrade.md"), re.DOTALL)
    commands = dedent(recipe).replace("URL", "../original")
    subprocess.run(["sh", "-e", "-c", commands], cwd=tmp_path / "fork", check=True)

    merged = nbformat.read(tmp_path / "fork/lesson.ipynb", as_version=4)
    assert [cell.source for cell in merged.cells] == ["# The night bus", "Otto adds a stop.", "show()"]
    assert "<<<" not in nbformat.writes(merged)
