"""Style, types and spelling, as tests: whoever runs `make test` needs no second command."""

import os
import subprocess
import sys
from importlib.metadata import version

import pytest

from tests import REPOSITORY
from tests.project.requirements import pinned_versions
from tools.shared.course import lesson_files


@pytest.mark.parametrize(
    "command", ["ruff check --no-cache", "ruff format --check --no-cache", "mypy", "codespell_lib"]
)
def test_style(command):
    tool = command.split()[0].removesuffix("_lib")
    if version(tool) != pinned_versions()[tool] and not os.environ.get("CI"):
        pytest.skip(f"{tool} does not have the version in binder/constraints.txt, so its rules may differ")
    arguments = command.split()
    if tool != "mypy":
        arguments += [".", *lesson_files()]
    done = subprocess.run([sys.executable, "-m", *arguments], cwd=REPOSITORY, capture_output=True, text=True)
    assert done.returncode == 0, done.stdout + done.stderr
