"""After the command in the manual, git shows the changes of a lesson in a few lines."""

import re
import shlex
import shutil
import subprocess

import nbformat
import pytest
from nbformat.v4 import new_code_cell, new_notebook, new_output

from tests import REPOSITORY
from tests.cases import everyday_except
from tests.project.manual import read
from tests.project.repository import git

OUTPUTS = [
    new_output("stream", text="printed\nline\n"),
    new_output("display_data", {"text/plain": "caption ✓", "text/html": "<b>picture</b>" * 1000}),
    new_output("error", ename="KeyError", evalue="failure"),
]
CELL = new_code_cell("variable = 1\nprint(1)", id="first", metadata={"tags": ["by-hand"]}, outputs=OUTPUTS)
LESSON = nbformat.writes(new_notebook(cells=[CELL]))


@pytest.fixture(scope="module")
def clone(tmp_path_factory):
    folder = tmp_path_factory.mktemp("clone")
    shutil.copytree(REPOSITORY / "tests/tools", folder / "tests/tools")
    shutil.copy(REPOSITORY / ".gitattributes", folder)
    (folder / "notebooks").mkdir()
    (folder / "notebooks/lesson.ipynb").write_text(LESSON, encoding="utf-8")
    git(folder, "init")
    git(folder, "add", "notebooks")
    (command,) = re.findall(r"^git (config .*)", read("docs/edit-the-lessons.md"), re.MULTILINE)
    git(folder, *shlex.split(command))
    return folder


def added_lines(clone, lesson):
    (clone / "notebooks/lesson.ipynb").write_text(lesson, encoding="utf-8")
    command = ["git", "diff", "--no-color", "--no-ext-diff"]
    diff = subprocess.check_output(command, cwd=clone / "notebooks", encoding="utf-8")
    return re.findall(r"^\+(?!\+\+)(.*)", diff, re.MULTILINE)


@pytest.mark.parametrize(
    "word", everyday_except(["variable", "first", "by-hand", "printed", "caption", "failure"], "variable")
)
def test_a_changed_source_setting_or_text_is_shown(clone, word):
    (line,) = added_lines(clone, LESSON.replace(word, "changed"))
    assert "changed" in line and "\\n" not in line


def test_a_changed_picture_takes_one_short_line(clone):
    (line,) = added_lines(clone, LESSON.replace("picture", "changed"))
    assert len(line) < 100


def test_a_merge_conflict_stays_visible(clone):
    assert "<<<<<<< HEAD" in added_lines(clone, "<<<<<<< HEAD\n" + LESSON)
