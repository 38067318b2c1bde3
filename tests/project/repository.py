"""List the project's files, copy them into a new repository, and run make there."""

import os
import shutil
import subprocess
from pathlib import Path

import pytest

from tests import REPOSITORY
from tools.shared.course import other_notebooks


def files() -> list[str]:
    """The project's files, without students' notebooks and what git ignores, such as environments and caches."""
    if not (REPOSITORY / ".git").exists() or not shutil.which("git"):
        pytest.skip("this is not a clone, or git is missing, so the project's files are not known")
    listed = ["git", "ls-files", "--cached", "--others", "--exclude-standard"]
    names = subprocess.run(listed, cwd=REPOSITORY, capture_output=True, text=True, check=True).stdout.splitlines()
    others = other_notebooks()
    return [name for name in names if (REPOSITORY / name).exists() and REPOSITORY / name not in others]


def outside_make() -> dict[str, str]:
    """The environment without the flags and arguments of `make test`, which would reach another make."""
    return {k: v for k, v in os.environ.items() if not k.startswith("MAKE") and k not in ("MFLAGS", "ARGS")}


def make(*arguments: str, folder: Path = REPOSITORY) -> str:
    done = subprocess.run(["make", *arguments], cwd=folder, env=outside_make(), capture_output=True, text=True)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


def git(folder, *arguments):
    author = "-c", "user.name=Ana", "-c", "user.email=ana@example.edu", "-c", "commit.gpgsign=false"
    subprocess.run(["git", *author, *arguments], cwd=folder, check=True, capture_output=True)


def committed(folder):
    """Make a folder a repository with the project's files, as they are now, and return it."""
    for name in files():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(REPOSITORY / name, folder / name)
    git(folder, "init")
    git(folder, "add", "--force", ".")
    git(folder, "commit", "--message", "Copy the project")
    return folder
