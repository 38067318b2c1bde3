"""The commands of the README work on every Python that it promises, without a compiler."""

import re
import subprocess
import sys

import pytest

from tests import GROUPS, README, REPOSITORY
from tests.project.pythons import NEWEST, OLDEST, oldest_python
from tests.project.repository import committed, make
from tests.project.requirements import CONSTRAINTS, TEST, distribution, installed_in, not_as_listed, requirements_of

PYTHONS = [OLDEST, NEWEST]
PLATFORMS = ["x86_64-unknown-linux-gnu", "aarch64-unknown-linux-gnu", "x86_64-apple-darwin", "aarch64-apple-darwin"]
WINDOWS = "x86_64-pc-windows-msvc"
ONLY_WHEELS = "--only-binary", ":all:"


def resolve(requirements, python, platform, *flags):
    """Let uv choose versions. It reads only the package index."""
    command = [sys.executable, "-m", "uv", "pip", "compile", "-", "--no-python-downloads"]
    command += ["--python-version", python, "--python-platform", platform, *flags]
    return subprocess.run(command, cwd=REPOSITORY, input="\n".join(requirements), capture_output=True, text=True)


def check_wheels(requirements, python, platform):
    """Fail if make would need a package whose version is not pinned, or whose pinned version has no wheel."""
    flags = *ONLY_WHEELS, "--constraint", CONSTRAINTS
    done = None
    if python != OLDEST:  # the first Python updates uv's copy of the index, and the others use it
        done = resolve(requirements, python, platform, "--offline", *flags)
    if not done or done.returncode:
        done = resolve(requirements, python, platform, *flags)
    assert done.returncode == 0, done.stderr
    chosen = set(re.findall(r"^\S+==\S+", done.stdout, re.MULTILINE))
    assert chosen and chosen <= set(CONSTRAINTS.read_text(encoding="utf-8").split())


@pytest.mark.slow
@pytest.mark.parametrize("platform", PLATFORMS)
@pytest.mark.parametrize("python", PYTHONS)
def test_every_group_has_wheels(python, platform):
    check_wheels(requirements_of(GROUPS), python, platform)


@pytest.mark.slow
@pytest.mark.parametrize("python", PYTHONS)
def test_the_lessons_and_nbval_have_wheels_for_windows(python):
    check_wheels(requirements_of(["lessons", "nbval", "build"]), python, WINDOWS)


@pytest.mark.slow
@pytest.mark.parametrize("platform", [*PLATFORMS, WINDOWS])
def test_without_constraints_the_newest_versions_have_wheels(platform):
    # pip and uvx choose a version before they know whether its dependencies have wheels
    newest = resolve(requirements_of(["lessons", "nbval"]), NEWEST, platform)
    assert newest.returncode == 0, newest.stderr
    done = resolve(newest.stdout.splitlines(), NEWEST, platform, *ONLY_WHEELS)
    assert done.returncode == 0, done.stderr


@pytest.mark.slow
def test_a_missing_wheel_is_noticed():
    assert resolve(["matplotlib==3.10.8"], "3.14", PLATFORMS[0], *ONLY_WHEELS).returncode == 0
    assert resolve(["matplotlib==3.10.8"], "3.15", PLATFORMS[0], *ONLY_WHEELS).returncode != 0


def test_these_are_the_versions_that_the_readme_names():
    assert f"Python {NEWEST} or {OLDEST}" in README.read_text(encoding="utf-8")


def test_no_version_of_python_leaves_out_a_library_and_so_its_tests():
    assert [asked for asked in requirements_of(GROUPS) if re.search("python_(full_)?version", asked)] == []


@pytest.mark.slow
def test_a_fresh_clone_works_on_the_oldest_python_and_each_command_adds_only_what_it_needs(tmp_path, monkeypatch):
    monkeypatch.setenv("JUPYTER_DATA_DIR", str(tmp_path / "signatures"))
    monkeypatch.setenv("PIP_ONLY_BINARY", ":all:")  # as if there were no compiler
    clone = committed(tmp_path / "clone")
    environment = clone / ".venv"

    make("lab", f"PYTHON={oldest_python(tmp_path / 'oldest')}", "ARGS=--version", folder=clone)
    assert (clone / ".venv/lib" / f"python{OLDEST}").exists()
    assert set(installed_in(environment)).isdisjoint({"nbval", "pytest", "playwright", "mypy"})

    make(".venv/.installed-nbval", folder=clone)
    (path_file,) = clone.glob(".venv/lib/*/site-packages/*crdtviz*.pth")
    path_file.unlink()  # as on macOS, where Python skips it if it is marked as hidden
    report = make("nbval", "ARGS=-v", folder=clone)
    assert "PASSED notebooks/01_lww_element_set" in report and "PASSED tests/notebooks/exercises" in report
    assert set(installed_in(environment)).isdisjoint({"playwright", "mypy"})

    report = make("test", "ARGS=-m 'not slow' tests/search/test_libraries.py", folder=clone)
    assert "passed" in report
    # these tests depend on Python's messages, which change
    paths = (
        "tests/widgets/exercises/test_hints.py tests/widgets/exercises/test_true_hints.py tests/cli/test_packages.py"
    )
    make("test", f"ARGS=-m 'slow or not slow' {paths}", folder=clone)
    assert {*map(distribution, TEST)} <= set(installed_in(environment))
    assert not_as_listed(environment, python_full_version=f"{OLDEST}.0") == set()
