"""Undo what an interrupted pip has left in a virtual environment, so that the next installation can finish its work.

Packages that were installed completely stay as they are.
"""

from __future__ import annotations

import shutil
import subprocess
import sys
import sysconfig
from pathlib import Path


def repair() -> None:
    """Make pip install unfinished packages again, and restore pip itself if it is one of them."""
    # Other package managers, such as conda, need not write INSTALLER, so their packages would look unfinished.
    if sys.prefix == sys.base_prefix:
        return
    packages = Path(sysconfig.get_path("purelib"))
    for backup in packages.glob("~*"):  # the old version of a package that was being upgraded
        shutil.rmtree(backup, ignore_errors=True)
    for metadata in packages.glob("*.dist-info"):
        # pip considers a package installed as soon as this folder exists, but writes INSTALLER after all other files.
        if not (metadata / "INSTALLER").exists():
            shutil.rmtree(metadata)
    _restore_pip(packages)


def _restore_pip(packages: Path) -> None:
    """Install Python's own copy of pip, unless a complete pip is there. A new environment has none."""
    code = packages / "pip"
    metadata = list(packages.glob("pip-*.dist-info"))
    if metadata and (code / "__main__.py").exists():
        return
    for folder in [*metadata, code]:
        shutil.rmtree(folder, ignore_errors=True)
    done = subprocess.run([sys.executable, "-m", "ensurepip", "--default-pip"], capture_output=True, text=True)
    if done.returncode != 0:
        sys.exit(done.stdout + done.stderr)
