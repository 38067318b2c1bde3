"""The commands find a class wherever Python would: in a package, or in a module of the current folder."""

import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from tests import REPOSITORY, says
from tests.cases import slow, slow_except
from tests.homework.mocks import RIGHT, lay_out

COMMAND = Path(sys.executable).with_name("crdtviz")


@pytest.fixture
def folder(tmp_path):
    """A folder with a copy of the models."""
    shutil.copytree(REPOSITORY / "crdtviz/models", tmp_path / "models")
    return tmp_path


def run(folder, *command):
    return subprocess.run(command, cwd=folder, input="add a milk", capture_output=True, text=True)


@pytest.mark.everyday
@pytest.mark.parametrize("place", ["models/or_set.py", "models.or_set", REPOSITORY / "crdtviz/models/or_set.py"])
def test_a_model_can_be_run_from_its_folder(place, folder):
    assert "a shows milk" in run(folder, COMMAND, "run", "or_set", f"{place}:OrFixed", "-").stdout


@pytest.mark.everyday
@pytest.mark.parametrize("module", ["..or_set", "..", "models.or_set"])
def test_a_file_deep_in_a_package_can_import_from_it(module, folder):
    inner = folder / "models/inner"
    inner.mkdir()
    (inner / "__init__.py").touch()
    (inner / "mine.py").write_text(f"from {module} import OrFixed")
    assert "a shows milk" in run(inner, COMMAND, "run", "or_set", "mine.py:OrFixed", "-").stdout


@pytest.mark.everyday
def test_a_file_that_needs_nothing_of_its_package_does_not_run_it(tmp_path):
    (tmp_path / "__init__.py").write_text("1 / 0")
    (tmp_path / "mine.py").write_bytes(RIGHT)
    for name in ("mine.py:MySet", "mine:MySet"):
        assert "a shows milk" in run(tmp_path, COMMAND, "run", "or_set", name, "-").stdout


@pytest.mark.everyday
def test_a_file_without_its_package_gets_a_remedy_that_works(folder):
    shutil.copy(folder / "models/or_set.py", folder)
    command = COMMAND, "run", "or_set", "or_set.py:OrFixed", "-"
    message = run(folder, *command).stderr
    assert says(message, "common … whole folder")
    assert "their" not in message
    shutil.copytree(folder / "models", folder, dirs_exist_ok=True)
    assert "a shows milk" in run(folder, *command).stdout


@pytest.mark.everyday
def test_the_regression_test_for_a_file_in_a_package_can_import_it(folder):
    test = run(folder, COMMAND, "hunt", "or_set", "models/or_set.py:OrBroken", "--as-test").stdout
    assert "OrBroken" in test
    assert run(folder, sys.executable, "-c", test).returncode == 0


@pytest.mark.everyday
@pytest.mark.parametrize("place", slow_except(["../hw.py", "hw.py", "hw"], "hw.py"))
@pytest.mark.parametrize(
    "options", [["--out", "a.svg"], slow(["--out", "a.html", "--graph"])], ids=["timeline", "graph"]
)
def test_a_file_in_the_current_folder_does_not_replace_a_library(place, options, tmp_path):
    files = {f"here/{name}.py": b"1 / 0" for name in ("timeit", "networkx", "gzip", "logging")}
    lay_out(tmp_path, files | {"hw.py": RIGHT, "here/hw.py": RIGHT})
    done = run(tmp_path / "here", COMMAND, "draw", "or_set", f"{place}:MySet", "--schedule", "-", *options)
    assert (done.returncode, done.stdout, done.stderr) == (0, "", "")


@pytest.mark.everyday
def test_a_file_elsewhere_gets_the_standard_library_and_then_the_current_folder(tmp_path):
    program = b"import timeit\nimport helper\n" + RIGHT
    lay_out(tmp_path, {"hw.py": program, "here/timeit.py": b"1 / 0", "here/helper.py": b""})
    assert "a shows milk" in run(tmp_path / "here", COMMAND, "run", "or_set", "../hw.py:MySet", "-").stdout


@pytest.mark.everyday
@pytest.mark.parametrize("init", ["1 / 0", "raise SystemExit(1)", "def ("])
def test_a_file_can_fall_back_on_a_plain_import_if_its_package_fails(init, tmp_path):
    imports = b"try:\n    from .util import x\nexcept ImportError:\n    from util import x\n"
    files = {
        "__init__.py": init.encode(),
        "util.py": b"x = 1",
        "hw.py": imports + RIGHT,
        "only.py": b"from .hw import *",
    }
    package = lay_out(tmp_path / "sets", files)
    assert "a shows milk" in run(tmp_path, COMMAND, "run", "or_set", "sets/hw.py:MySet", "-").stdout
    assert "__init__.py" in run(package, COMMAND, "run", "or_set", "only.py:MySet", "-").stderr


@pytest.mark.everyday
@pytest.mark.parametrize(
    "command", ["run or_set sets/hw.py:MySet -", "draw or_set sets/hw.py:MySet --schedule - --out a.html"]
)
def test_a_method_can_import_a_neighbour_that_is_named_like_a_library(command, tmp_path):
    program = RIGHT.replace(b"self.counter += 1", b"from mailbox import STEP; self.counter += STEP")
    lay_out(tmp_path, {"sets/hw.py": program, "sets/mailbox.py": b"STEP = 1"})
    assert run(tmp_path, COMMAND, *command.split()).returncode == 0
