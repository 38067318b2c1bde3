"""A student's notebook next to the lessons is not replayed, changed or published, unless a command names it."""

import re
import shutil
import subprocess
import sys
from pathlib import Path
from zipfile import ZipFile

import nbformat
import pytest
from nbformat.v4 import new_code_cell, new_markdown_cell, new_notebook

from crdtviz.cli.lab import COURSE
from tests import says
from tests.notebooks.replay import nbval
from tests.project.repository import committed, git

pytestmark = pytest.mark.everyday
OTHERS = ["02_or_set-Copy1", "Untitled", "mine/03_mv_register", "my_02"]
ADDED = "99_added"
LESSONS = {*COURSE, ADDED}


@pytest.fixture(scope="module")
def fork(tmp_path_factory):
    """A clone with a lesson that a teacher has added, and with a student's untidy notebooks."""
    folder = committed(tmp_path_factory.mktemp("fork"))
    git(folder, "remote", "add", "origin", "https://github.com/ana/crdtviz")
    lab = folder / "crdtviz/cli/lab.py"
    code = lab.read_text(encoding="utf-8")
    lab.write_text(code.replace("COURSE = (", f'COURSE = (\n    "{ADDED}",'), encoding="utf-8")
    shutil.copy(folder / "notebooks/00_start_here.ipynb", folder / f"notebooks/{ADDED}.ipynb")
    (folder / "notebooks/mine").mkdir()
    cells = [new_markdown_cell("# Teh answer"), new_code_cell("import os;print( 1 )")]  # codespell:ignore
    for name in OTHERS:
        nbformat.write(new_notebook(cells=cells), folder / f"notebooks/{name}.ipynb")
    return folder


def python(folder, *arguments):
    done = subprocess.run([sys.executable, *arguments], cwd=folder, capture_output=True, text=True)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


@pytest.mark.slow
@pytest.mark.parametrize(
    ("arguments", "replayed"),
    [
        ([], {*LESSONS, "exercises"}),
        (["notebooks"], LESSONS),
        (["notebooks/my_02.ipynb"], {"my_02"}),
        (["notebooks", "notebooks/my_02.ipynb"], {*LESSONS, "my_02"}),
        (["notebooks/mine"], {"mine/03_mv_register"}),
    ],
)
def test_nbval_replays_the_lessons_or_what_is_named(fork, arguments, replayed):
    report = nbval("--collect-only", *arguments, folder=fork).stdout
    assert set(re.findall(r"notebooks/(\S+)\.ipynb::", report)) == replayed
    assert says(report, "Untitled.ipynb … COURSE") == (ADDED in replayed)


def test_the_remedy_for_a_named_notebook_names_it_too(fork):
    report = nbval("notebooks/my_02.ipynb", folder=fork).stdout
    assert "make notebooks ARGS=my_02" in report


def test_only_lessons_get_links_and_that_needs_no_installed_package(fork):
    links = python(fork, "-S", "-m", "tools.shared.links")
    assert set(re.findall(r"\?path=(\S+)\.ipynb", links)) == LESSONS


@pytest.mark.slow
def test_only_lessons_get_pages(fork, tmp_path):
    printed = python(fork, "-m", "tools.site.handouts", tmp_path)
    assert {path.stem for path in tmp_path.iterdir()} == {*LESSONS, "index"}
    assert says(printed, "my_02.ipynb … COURSE")


def test_a_wheel_has_only_lessons(fork, tmp_path):
    python(fork, "-m", "pip", "wheel", "--no-deps", "--wheel-dir", tmp_path, ".")
    (file,) = tmp_path.glob("*.whl")
    with ZipFile(file) as wheel:
        notebooks = {name for name in wheel.namelist() if Path(name).suffix == ".ipynb"}
    assert notebooks == {f"crdtviz/notebooks/{name}.ipynb" for name in LESSONS}


def test_the_checks_of_style_leave_other_notebooks_alone(fork):
    report = python(fork, "-m", "pytest", "-v", "tests/project/test_style.py", "-k", "not mypy")
    assert "test_style[ruff check" in report and "FAILED" not in report
