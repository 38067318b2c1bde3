"""Read which packages the project asks for."""

import re

import yaml

from tests import GROUPS, REPOSITORY

TEST = [requirement for requirement in GROUPS["nbval"] + GROUPS["test"] if requirement != "crdtviz[nbval]"]


def conda(path: str) -> tuple[list[str], list[str]]:
    """What an environment file asks of conda, and what of pip."""
    asked = yaml.safe_load((REPOSITORY / path).read_text())["dependencies"]
    (pip,) = [entry["pip"] for entry in asked if isinstance(entry, dict)]
    return [entry for entry in asked if isinstance(entry, str)], pip


def distribution(requirement: str) -> str:
    return re.split(r"[=<>!~ \[]", requirement)[0].lower().replace("_", "-")
