"""Public bug reports, each as a schedule."""

import re
from typing import NamedTuple

from .cases import read

GITHUB = "https://github.com/"


class Report(NamedTuple):
    """A public bug report as a schedule: one event per line of text, and the names of the replicas.

    differs: why the fixed version shows something else than the report or its maintainers call right, if it does.
    """

    source: str
    family: str
    fit: str
    what_happened: str
    schedule: list[str]
    replicas: list[str]
    differs: str = ""


def project(source: str) -> str:
    """Return the repository that a source names, as `owner/name`."""
    return "/".join(re.split(r"[^\w.-]", source)[:2])


def links(source: str) -> list[tuple[str, str]]:
    """Return (label, URL) for each issue that a source names, or for its repository if it names no issue."""
    name = project(source)
    threads = [(f"{name}#{n}", f"{GITHUB}{name}/issues/{n}") for n in re.findall(r"#(\d+)", source)]
    return threads or [(name, GITHUB + name)]


def reports() -> list[Report]:
    """Return the public bug reports in their published order."""
    return [Report(**one) for one in read("reports.json")]
