"""`make record` adds a release, and changes nothing that earlier releases have recorded."""

import runpy
import subprocess
import sys

import pytest

from crdtviz import __version__
from tests import says
from tests.earlier import releases
from tests.notebooks.execute import EVERY
from tests.notebooks.lessons import code_cells
from tests.project.repository import committed, git
from tools.shared.lessons import run

pytestmark = [pytest.mark.slow, pytest.mark.everyday]
NEW_FUNCTION = """

def greet(name, *, loudly=False):
    pass


__all__ += ["greet"]
"""


def record(folder):
    return subprocess.run([sys.executable, "-m", "tests.earlier.record"], cwd=folder, capture_output=True, text=True)


@pytest.fixture(scope="module")
def clone(tmp_path_factory):
    """A clone in which version 99.0.0 is recorded. It has a new function, and a new comment in an exercise."""
    folder = committed(tmp_path_factory.mktemp("clone"))
    package = folder / "crdtviz/__init__.py"
    code = package.read_text(encoding="utf-8").replace(f'"{__version__}"', '"99.0.0"')
    package.write_text(code + NEW_FUNCTION, encoding="utf-8")
    lesson = folder / "notebooks/02_or_set.ipynb"
    text = lesson.read_text(encoding="utf-8")
    lesson.write_text(text.replace("import Workshop", "import Workshop  # changed"), encoding="utf-8")
    done = record(folder)
    assert done.returncode == 0, done.stderr
    return folder


@pytest.fixture(scope="module")
def recorded(clone):
    return runpy.run_path(str(clone / "tests/earlier/releases.py"))


@pytest.mark.parametrize("part", ["NAMES", "LESSONS", "SOLUTIONS"])
def test_earlier_releases_stay_as_they_are(recorded, part):
    for key, value in getattr(releases, part).items():
        assert recorded[part][key] == value


def test_a_new_name_is_recorded_with_its_arguments(recorded):
    assert recorded["NAMES"]["crdtviz:greet(name, *, loudly=)"] == "99.0.0"


def test_every_lesson_is_recorded_and_no_cell_is_stored_twice(clone, recorded):
    for path in EVERY:
        cells = code_cells(clone / "notebooks" / path.name)
        assert recorded["LESSONS"][f"99.0.0 {path.stem}"] == [cell.source for cell in cells]
    assert len(set(recorded["CELLS"])) == len(recorded["CELLS"])


def test_a_changed_exercise_is_recorded_with_its_solution(recorded):
    new = [code for name, code in recorded["SOLUTIONS"].items() if name.startswith("99.0.0 ")]
    assert any("# changed" in code for code in new)
    for code in new:
        assert code not in releases.SOLUTIONS.values()
        assert run(code).solved


def test_a_version_is_not_recorded_twice(clone):
    git(clone, "add", ".")
    done = record(clone)
    assert done.returncode == 1
    assert says(done.stderr, "99.0.0 … __version__")
    git(clone, "diff", "--exit-code")
