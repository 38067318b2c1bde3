"""One file pins the versions for make, conda and Binder, and make goes on if one of them is not available."""

import os
import re
import sys
from importlib.metadata import distributions
from pathlib import Path

import pytest
from packaging.requirements import Requirement

from tests import GROUPS, PROJECT, REPOSITORY
from tests.cases import everyday, slow
from tests.project.requirements import (
    CONSTRAINTS,
    DEPENDENCIES,
    RUNTIME,
    conda,
    constraints_in,
    distribution,
    installed_in,
    pinned_versions,
    requirements_of,
)
from tests.project.wheels import write_wheel
from tools import install


def test_the_file_has_only_exact_versions():
    assert not re.search("://|--", CONSTRAINTS.read_text(encoding="utf-8"))
    for constraint in constraints_in(CONSTRAINTS):
        assert re.fullmatch(r"==[\w.]+", str(constraint.specifier))


def test_every_requirement_has_a_pinned_version():
    listed = {constraint.name for constraint in constraints_in(CONSTRAINTS)}
    assert {*map(distribution, requirements_of(GROUPS))} <= listed, "run: make lock ARGS=--no-upgrade"


def test_make_has_installed_the_pinned_versions_that_were_available():
    kept = Path(sys.prefix, "constraints.txt")
    if not kept.exists():
        pytest.skip("make did not create this environment")
    pinned = pinned_versions(kept)
    for name, version in installed_in(kept.parent).items():
        assert version == pinned.get(name, version), f"another version of {name} is installed: run make clean"


def test_a_wheel_asks_for_ranges_and_not_for_what_is_optional():
    for requirement in map(Requirement, DEPENDENCIES):
        assert "==" not in str(requirement.specifier)
        # Lessons use pycrdt where it is installed, and a hub keeps its own kernel.
        assert requirement.name not in ("ipykernel", "pycrdt")


@pytest.mark.parametrize("path", ["environment.yml", "binder/environment.yml"])
def test_conda_and_binder_take_their_versions_from_that_file(path):
    option, *packages = conda(path)[1]
    assert (REPOSITORY / path).parent / option.removeprefix("-c ") == CONSTRAINTS
    assert not [package for package in packages if "=" in package]


def test_conda_installs_what_make_nbval_installs():
    assert "-e .[lessons,nbval]" in conda("environment.yml")[1]


def test_binder_installs_what_the_lessons_need():
    _, *packages = conda("binder/environment.yml")[1]
    assert {*map(distribution, packages)} == {*map(distribution, RUNTIME), "notebook", "pip"}


@pytest.fixture
def mirror(tmp_path, monkeypatch):
    """pip's arguments for a folder with versions 1 and 2 of tea, and of the oat milk that it needs."""
    monkeypatch.setenv("PIP_CONFIG_FILE", os.devnull)
    monkeypatch.setenv("PIP_QUIET", "1")
    for version in (1, 2):
        write_wheel(tmp_path, "tea", version, "Oat.Milk")
        write_wheel(tmp_path, "oat_milk", version)
    (tmp_path / "oat_milk-3.tar.gz").touch()  # it has no wheel, and cannot be built
    return ["--no-index", "--find-links", str(tmp_path), "--target", str(tmp_path / "installed")]


@pytest.mark.parametrize(
    ("tea", "milk"), [slow("1", "1"), everyday("1", "3"), slow("1", "9"), slow("9", "1"), slow("9", "9")]
)
def test_only_a_version_that_is_not_available_is_replaced_and_named(mirror, tmp_path, capsys, tea, milk):
    file = tmp_path / "constraints.txt"
    file.write_text(f"# a comment\noat-milk=={milk} ; python_version >= '3'\ntea=={tea}\n")
    assert install.main(file, [*mirror, "tea"]) == 0
    installed = {distribution(one.name): one.version for one in distributions(path=[mirror[-1]])}
    messages = capsys.readouterr().err
    for name, version in (("tea", tea), ("oat-milk", milk)):
        is_available = version == "1"
        assert installed[name] == ("1" if is_available else "2")
        assert (name in pinned_versions(file)) == is_available
        assert (f"{name}=={version}" in messages) != is_available


@pytest.mark.slow
def test_a_mirror_that_lacks_many_versions_does_not_take_a_run_of_pip_for_each(mirror, tmp_path, capsys):
    names = [f"jam{number}" for number in range(10)]
    for name in names:
        write_wheel(tmp_path, name, 1)
    file = tmp_path / "constraints.txt"
    file.write_text("".join(f"{name}==9\n" for name in names))
    assert install.main(file, [*mirror, *names]) == 0
    assert capsys.readouterr().err.count("==9") == install.MOST_FAILURES
    assert len([*distributions(path=[mirror[-1]])]) == len(names)


@pytest.mark.slow
def test_if_no_version_is_available_pip_says_so_and_the_constraints_stay(mirror, tmp_path, capsys):
    file = tmp_path / "constraints.txt"
    file.write_text("jam==1\n")
    assert install.main(file, [*mirror, "jam"]) != 0
    assert "No matching distribution found for jam" in capsys.readouterr().err
    assert pinned_versions(file) == {"jam": "1"}


@pytest.mark.slow
def test_a_missing_version_of_a_build_tool_is_replaced_too(mirror, tmp_path, capsys):
    project = tmp_path / "project"
    project.mkdir()
    build_system = '[build-system]\nrequires = ["tea"]\nbuild-backend = "backend"\nbackend-path = ["."]'
    (project / "pyproject.toml").write_text(build_system)
    wheel = tmp_path / "oat_milk-1-py3-none-any.whl"
    backend = f"import shutil\ndef build_wheel(to, *_):\n    shutil.copy('{wheel}', to)\n    return '{wheel.name}'"
    (project / "backend.py").write_text(backend)
    file = tmp_path / "constraints.txt"
    file.write_text("tea==9\n")
    assert install.main(file, [*mirror, str(project)]) == 0
    assert "tea==9" in capsys.readouterr().err


def test_the_limits_for_intel_macs_hold_back_no_other_platform():
    limits = [Requirement(requirement) for requirement in PROJECT["dependencies"] if "darwin" in requirement]
    assert limits
    intel_mac = pinned_versions(sys_platform="darwin", platform_machine="x86_64")
    for system, machine in [("linux", "x86_64"), ("darwin", "arm64"), ("win32", "AMD64")]:
        other = pinned_versions(sys_platform=system, platform_machine=machine)
        for limit in limits:
            assert intel_mac[limit.name] in limit.specifier
            assert other[limit.name] not in limit.specifier, "add the opposite limit to [tool.uv] in pyproject.toml"


@pytest.mark.parametrize(
    ("group", "name", "vulnerable"), [("lessons", "jupyterlab", "4.6.6"), ("test", "notebook", "7.6.5")]
)
def test_the_groups_refuse_the_versions_that_hubs_are_warned_of(group, name, vulnerable):
    (requirement,) = [Requirement(one) for one in GROUPS[group] if distribution(one) == name]
    assert vulnerable not in requirement.specifier
