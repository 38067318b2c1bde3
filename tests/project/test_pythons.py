"""The commands of the README work on every Python that it promises, without a compiler."""

import shutil
import subprocess
import sys
from importlib.metadata import distributions

import pytest

from tests import GROUPS, README
from tests.cases import left_out
from tests.project.repository import committed, make
from tests.project.requirements import TEST, distribution

PYTHONS = ["3.11", "3.12", "3.13", "3.14", "3.15"]
PLATFORMS = ["x86_64-unknown-linux-gnu", "aarch64-unknown-linux-gnu", "x86_64-apple-darwin", "aarch64-apple-darwin"]
WITHOUT_DEPENDENCIES = ["site", "published"]  # make installs these groups with --no-deps


def resolve(requirements, python, platform, *flags):
    """Let uv choose versions among those that have wheels. It reads only the package index."""
    command = [sys.executable, "-m", "uv", "pip", "compile", "-", "--only-binary", ":all:", "--no-python-downloads"]
    command += ["--python-version", python, "--python-platform", platform, *flags]
    return subprocess.run(command, input="\n".join(requirements), capture_output=True, text=True)


def check_wheels(requirements, python, platform, *flags):
    """Fail if a requirement has no wheel. The first Python updates uv's copy of the index, and the others use it."""
    if python != PYTHONS[0] and resolve(requirements, python, platform, "--offline", *flags).returncode == 0:
        return
    done = resolve(requirements, python, platform, *flags)
    assert done.returncode == 0, done.stderr


def requirements_of(groups):
    """The requirements of some groups. One that refers to another group adds nothing of its own."""
    return [one for group in groups for one in GROUPS[group] if distribution(one) != "crdtviz"]


def installed_in(clone):
    """The names of the packages in the environment of a clone."""
    folders = [str(folder) for folder in clone.glob(".venv/lib/*/site-packages")]
    return {distribution(found.name) for found in distributions(path=folders)}


@pytest.mark.slow
@pytest.mark.parametrize("platform", PLATFORMS)
@pytest.mark.parametrize("python", PYTHONS)
def test_every_group_has_wheels(python, platform):
    # if these groups have wheels together, each has them alone
    together = [group for group in GROUPS if group not in WITHOUT_DEPENDENCIES]
    check_wheels(requirements_of(together), python, platform)
    check_wheels(requirements_of(WITHOUT_DEPENDENCIES), python, platform, "--no-deps")


@pytest.mark.slow
@pytest.mark.parametrize("python", PYTHONS)
def test_the_lessons_and_nbval_have_wheels_for_windows(python):
    check_wheels(requirements_of(["pinned", "nbval"]), python, "x86_64-pc-windows-msvc")


@pytest.mark.slow
def test_a_missing_wheel_is_noticed():
    assert resolve(["automerge==1.0.0rc1"], "3.12", PLATFORMS[0]).returncode == 0
    assert resolve(["automerge==1.0.0rc1"], "3.13", PLATFORMS[0]).returncode != 0


def test_these_are_the_versions_that_the_readme_names():
    assert f"Python {PYTHONS[0]} to {PYTHONS[-1]}" in README.read_text(encoding="utf-8")


def test_the_oldest_python_leaves_out_no_library():
    assert left_out(python_version=PYTHONS[0]) == set()


@pytest.mark.slow
@pytest.mark.skipif(not shutil.which("micromamba"), reason="micromamba is missing, which installs the newest Python")
def test_a_fresh_clone_works_on_the_newest_python_and_each_command_adds_only_what_it_needs(tmp_path, monkeypatch):
    monkeypatch.setenv("JUPYTER_DATA_DIR", str(tmp_path / "signatures"))
    monkeypatch.setenv("PIP_ONLY_BINARY", ":all:")  # as if there were no compiler
    create = ["micromamba", "create", "--yes", "--quiet", "--override-channels", "--channel", "conda-forge"]
    subprocess.run([*create, "--prefix", tmp_path / "newest", f"python={PYTHONS[-1]}"], check=True)
    clone = committed(tmp_path / "clone")

    make("lab", f"PYTHON={tmp_path / 'newest/bin/python'}", "ARGS=--version", folder=clone)
    assert (clone / ".venv/lib" / f"python{PYTHONS[-1]}").exists()
    assert installed_in(clone).isdisjoint({"nbval", "pytest", "playwright", "mypy"})

    make(".venv/.installed-nbval", folder=clone)
    (path_file,) = clone.glob(".venv/lib/*/site-packages/*crdtviz*.pth")
    path_file.unlink()  # as on macOS, where Python skips it if it is marked as hidden
    report = make("nbval", "ARGS=-v", folder=clone)
    assert "PASSED notebooks/01_lww_element_set" in report and "PASSED tests/notebooks/exercises" in report
    assert installed_in(clone).isdisjoint({"playwright", "mypy"})

    report = make("test", "ARGS=tests/search/test_libraries.py", folder=clone)
    assert "passed" in report
    # hints depend on Python's messages, which change
    hints = "tests/widgets/test_hints.py tests/widgets/test_true_hints.py"
    make("test", f"ARGS=-m 'slow or not slow' {hints}", folder=clone)
    missing = {*map(distribution, TEST)} - installed_in(clone)
    assert missing == left_out(python_version=PYTHONS[-1])
