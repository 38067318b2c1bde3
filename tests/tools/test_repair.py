"""An installation finishes what an interrupted one has left, and keeps what works."""

import os
import shutil
import subprocess
import sys

import pytest

from tests import REPOSITORY
from tests.project.repository import make
from tests.project.requirements import installed_in
from tests.tools.wheels import write_wheel
from tools.install import repair


def install(folder, *names):
    """Install into the environment of a folder, as make does. Return what is printed."""
    command = [folder / ".venv/bin/python", "-m", "tools.install", folder / "constraints.txt"]
    command += ["--no-index", "--find-links", folder, *names]
    environment = os.environ | {"PIP_CONFIG_FILE": os.devnull}
    done = subprocess.run(command, cwd=REPOSITORY, env=environment, capture_output=True, text=True)
    assert done.returncode == 0, done.stderr
    return done.stdout + done.stderr


@pytest.fixture(scope="module")
def working(tmp_path_factory):
    """A folder whose environment has tea, the milk that it needs, and a package of the user's own."""
    folder = tmp_path_factory.mktemp("working")
    write_wheel(folder, "tea", 1, "milk")
    write_wheel(folder, "milk", 1)
    write_wheel(folder, "own", 1)
    (folder / "constraints.txt").touch()
    subprocess.run([sys.executable, "-m", "venv", "--without-pip", folder / ".venv"], check=True)
    install(folder, "tea", "own")
    return folder


def without_pip(packages):
    for folder in packages.glob("pip*"):
        shutil.rmtree(folder)


def with_half_of_pip(packages):
    shutil.rmtree(packages / "pip/_vendor")
    shutil.rmtree(next(packages.glob("pip-*.dist-info")))


def while_pip_removes_itself(packages):
    (packages / "pip").rename(packages / "~ip")


def with_half_of_a_dependency(packages):
    (packages / "milk.py").unlink()
    (packages / "milk-1.dist-info/INSTALLER").unlink()


def during_an_upgrade(packages):
    (packages / "milk.py").unlink()
    (packages / "milk-1.dist-info").rename(packages / "~ilk-1.dist-info")


@pytest.mark.slow
@pytest.mark.parametrize(
    "leave", [without_pip, with_half_of_pip, while_pip_removes_itself, with_half_of_a_dependency, during_an_upgrade]
)
def test_the_next_installation_repairs_the_environment(working, tmp_path, leave):
    folder = shutil.copytree(working, tmp_path / "copy", symlinks=True)
    (packages,) = folder.glob(".venv/lib/*/site-packages")
    leave(packages)
    assert install(folder, "tea") == ""
    subprocess.run([folder / ".venv/bin/python", "-c", "import tea, milk, own"], check=True)
    assert installed_in(folder / ".venv") == installed_in(working / ".venv")


@pytest.mark.parametrize(("built_for", "is_emptied"), [("clone", False), ("link", False), ("elsewhere", True)])
def test_make_empties_an_environment_only_if_it_was_built_for_another_folder(tmp_path, built_for, is_emptied):
    clone = tmp_path / "clone"
    (clone / ".venv/bin").mkdir(parents=True)
    (tmp_path / "link").symlink_to(clone)
    for name in ("Makefile", "pyproject.toml", "crdtviz", "binder"):
        (clone / name).symlink_to(REPOSITORY / name)
    (clone / ".venv/bin/python").symlink_to(sys.executable)
    (clone / ".venv/.installed").write_text(f"{tmp_path / built_for}\n")
    assert ("rm -rf .venv" in make("-n", "lab", folder=clone)) == is_emptied


def test_an_environment_of_conda_or_the_system_is_left_alone(tmp_path, monkeypatch):
    folders = {tmp_path / name for name in ("tea-1.dist-info", "~ilk", "pip")}
    for folder in folders:
        folder.mkdir()
    monkeypatch.setattr(sys, "base_prefix", sys.prefix)
    monkeypatch.setattr(repair.sysconfig, "get_path", lambda _: str(tmp_path))
    repair.repair()
    assert set(tmp_path.iterdir()) == folders
