"""One file pins the versions for make, conda and Binder."""

import re

import pytest
from packaging.requirements import Requirement

from tests import GROUPS, PROJECT, REPOSITORY
from tests.project.requirements import (
    CONSTRAINTS,
    DEPENDENCIES,
    RUNTIME,
    conda,
    constraints,
    distribution,
    pinned_versions,
    requirements_of,
)


def test_the_file_has_only_exact_versions():
    assert not re.search("://|--", CONSTRAINTS.read_text(encoding="utf-8"))
    for constraint in constraints():
        assert re.fullmatch(r"==[\w.]+", str(constraint.specifier))


def test_every_requirement_has_a_pinned_version():
    listed = {constraint.name for constraint in constraints()}
    assert {*map(distribution, requirements_of(GROUPS))} <= listed, "run: make lock ARGS=--no-upgrade"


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
    ("group", "name", "vulnerable"),
    [("lessons", "jupyter-server", "2.20.0"), ("lessons", "tornado", "6.6.2"), ("test", "notebook", "7.6.5")],
)
def test_the_groups_refuse_the_versions_that_hubs_are_warned_of(group, name, vulnerable):
    (requirement,) = [Requirement(one) for one in GROUPS[group] if distribution(one) == name]
    assert vulnerable not in requirement.specifier
