"""The supported versions of Python, and how a test gets the oldest."""

import shutil
import subprocess
import sys
from pathlib import Path

from tests import PROJECT, REPOSITORY

OLDEST = PROJECT["requires-python"].removeprefix(">=")
NEWEST = (REPOSITORY / ".python-version").read_text(encoding="utf-8").strip()


def oldest_python(folder: Path) -> Path:
    """Create an empty environment with the oldest Python in a folder, and return its interpreter."""
    command = [sys.executable, "-m", "uv", "venv", "--python", OLDEST, folder]  # uv finds that Python, or downloads it
    done = subprocess.run(command, capture_output=True, text=True)
    if done.returncode and shutil.which("micromamba"):  # some networks reach only package indexes
        command = ["micromamba", "create", "--yes", "--override-channels", "--channel", "conda-forge"]
        done = subprocess.run([*command, "--prefix", folder, f"python={OLDEST}"], capture_output=True, text=True)
    assert done.returncode == 0, f"this test needs Python {OLDEST}:\n{done.stderr}"
    return folder / "bin/python"
