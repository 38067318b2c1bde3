"""Read which packages the project asks for."""

from collections.abc import Iterable
from importlib.metadata import distributions
from pathlib import Path

import yaml
from packaging.requirements import Requirement
from packaging.utils import canonicalize_name

from tests import GROUPS, PROJECT, REPOSITORY

CONSTRAINTS = REPOSITORY / "binder" / "constraints.txt"
DEPENDENCIES = [requirement for requirement in PROJECT["dependencies"] if ";" not in requirement]  # on all platforms
RUNTIME = DEPENDENCIES + GROUPS["lessons"]
TEST = [requirement for requirement in GROUPS["nbval"] + GROUPS["test"] if requirement != "crdtviz[nbval]"]


def conda(path: str) -> tuple[list[str], list[str]]:
    """What an environment file asks of conda, and what of pip."""
    asked = yaml.safe_load((REPOSITORY / path).read_text())["dependencies"]
    (pip,) = [entry["pip"] for entry in asked if isinstance(entry, dict)]
    return [entry for entry in asked if isinstance(entry, str)], pip


def distribution(requirement: str) -> str:
    return canonicalize_name(Requirement(requirement).name)


def requirements_of(groups: Iterable[str]) -> list[str]:
    """The requirements of the package and of some groups. One that refers to another group adds nothing of its own."""
    added = [one for group in groups for one in GROUPS[group] if distribution(one) != "crdtviz"]
    return PROJECT["dependencies"] + added


def constraints() -> list[Requirement]:
    lines = CONSTRAINTS.read_text(encoding="utf-8").splitlines()
    return [Requirement(line) for line in lines if not line.startswith("#")]


def pinned_versions(**environment: str) -> dict[str, str]:
    """The version of each package in binder/constraints.txt, here or with another `python_full_version`."""
    versions = {}
    for constraint in constraints():
        if not constraint.marker or constraint.marker.evaluate(environment):
            versions[constraint.name] = str(constraint.specifier).removeprefix("==")
    return versions


def installed_in(environment: Path) -> dict[str, str]:
    """The version of each package in an environment, including those that make puts into folders of their own."""
    folders = [*environment.glob("lib/*/site-packages"), environment / "published", environment / "site"]
    return {distribution(found.name): found.version for found in distributions(path=[*map(str, folders)])}


def not_as_listed(environment: Path, **markers: str) -> set[str]:
    """The packages of an environment whose versions are not those of binder/constraints.txt."""
    pinned = pinned_versions(**markers)
    others = {name for name, version in installed_in(environment).items() if pinned.get(name) != version}
    return others - {"crdtviz"}
