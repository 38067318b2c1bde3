"""Style, types and spelling, as tests: whoever runs `make test` needs no second command."""

import subprocess
import sys

import pytest

from tests import REPOSITORY


@pytest.mark.parametrize(
    "command", ["ruff check --no-cache", "ruff format --check --no-cache", "mypy", "codespell_lib"]
)
def test_style(command):
    done = subprocess.run([sys.executable, "-m", *command.split()], cwd=REPOSITORY, capture_output=True, text=True)
    assert done.returncode == 0, done.stdout + done.stderr
