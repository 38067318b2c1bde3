"""Replay notebooks with nbval, as a user would."""

import os
import re
import subprocess
import sys
from collections import defaultdict
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import NamedTuple
from xml.etree import ElementTree

import nbformat
import pytest

from tests import REPOSITORY
from tests.notebooks.execute import NOTEBOOKS
from tests.project.manual import read


def nbval(*arguments: Path | str, folder: Path = NOTEBOOKS) -> subprocess.CompletedProcess[str]:
    """Run a plain `pytest --nbval`, by default in the folder of the lessons."""
    command = [sys.executable, "-m", "pytest", "--nbval", "-p", "no:cacheprovider", "-q", *map(str, arguments)]
    inherited = {key: value for key, value in os.environ.items() if not key.startswith("PYTEST_")}
    return subprocess.run(command, cwd=folder, capture_output=True, text=True, env=inherited, timeout=600)


class ReplayedCell(NamedTuple):
    """What became of a code cell."""

    failure: str  # nbval's report, or ""
    is_skipped: bool
    properties: dict[str, str]  # what plugins have noted


class Replay(NamedTuple):
    """One run of nbval, which many tests can read. Starting it takes much longer than most cells."""

    printed: str
    cells: dict[str, list[ReplayedCell]]  # by the name of their notebook

    def failures(self, notebook: str) -> list[str]:
        return [cell.failure for cell in self.cells[notebook]]


def replay(*arguments: Path | str, folder: Path = NOTEBOOKS) -> Replay:
    """Run nbval, and read the result of each cell."""
    cells = defaultdict(list)
    with TemporaryDirectory() as scratch:
        report = Path(scratch, "report.xml")
        done = nbval(f"--junit-xml={report}", *arguments, folder=folder)
        assert done.returncode in (pytest.ExitCode.OK, pytest.ExitCode.TESTS_FAILED), done.stdout + done.stderr
        for case in ElementTree.parse(report).iter("testcase"):
            *_, name, _ = case.attrib["classname"].split(".")  # as in notebooks.02_or_set.ipynb
            failure = case.findtext("failure") or case.findtext("error", "")
            properties = {noted.attrib["name"]: noted.attrib["value"] for noted in case.iter("property")}
            cells[name].append(ReplayedCell(failure, case.find("skipped") is not None, properties))
    return Replay(done.stdout, dict(cells))


def replay_together(folder: Path, notebooks: dict[str, nbformat.NotebookNode], *options: str) -> Replay:
    """Write some notebooks into a folder, and replay them with our plugin."""
    for name, notebook in notebooks.items():
        nbformat.write(notebook, folder / f"{name}.ipynb")
    return replay("-c", REPOSITORY / "pyproject.toml", "--rootdir", folder, *options, ".", folder=folder)


def added_for_nbval() -> list[str]:
    """The packages that the manual tells users of pip to install before they run nbval."""
    page = read("docs/install.md")
    (packages,) = re.findall(r"pip install .*?(nbval.*)", page)
    return packages.split()
