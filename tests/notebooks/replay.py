"""Replay notebooks with nbval, as a user would."""

import os
import re
import subprocess
import sys
from pathlib import Path

from tests.notebooks.execute import NOTEBOOKS
from tests.project.manual import read


def nbval(*arguments: Path | str, folder: Path = NOTEBOOKS) -> subprocess.CompletedProcess[str]:
    """Run a plain `pytest --nbval`, by default in the folder of the lessons."""
    command = [sys.executable, "-m", "pytest", "--nbval", "-p", "no:cacheprovider", "-q", *map(str, arguments)]
    inherited = {key: value for key, value in os.environ.items() if not key.startswith("PYTEST_")}
    return subprocess.run(command, cwd=folder, capture_output=True, text=True, env=inherited, timeout=600)


def added_for_nbval() -> list[str]:
    """The packages that the manual tells users of pip to install before they run nbval."""
    page = read("docs/install.md")
    (packages,) = re.findall(r"pip install .*?(nbval.*)", page)
    return packages.split()
