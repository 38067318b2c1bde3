"""Tests, and tools for those who change the code. Here is what they share."""

import re
import tomllib
from pathlib import Path

REPOSITORY = Path(__file__).resolve().parents[1]
README, FIGURES = REPOSITORY / "README.md", REPOSITORY / "docs" / "benchmarks.md"
PROJECT = tomllib.loads((REPOSITORY / "pyproject.toml").read_text(encoding="utf-8"))["project"]
GROUPS = PROJECT["optional-dependencies"]


def says(text: str, parts: str) -> bool:
    """Whether a text has some parts in this order: "event 2 … fly … add, rem". The words between them may change."""
    return bool(re.search(".*".join(map(re.escape, parts.split(" … "))), text, re.DOTALL))


def mark(command: str) -> str:
    """The line before and after what `make command` writes into a page."""
    return f"<!-- written by make {command} -->\n"


def write_figures(command: str, text: str) -> None:
    """Write figures into docs/benchmarks.md, in place of those that the command wrote there last."""
    before, _, after = FIGURES.read_text(encoding="utf-8").split(mark(command))
    FIGURES.write_text(mark(command).join([before, text, after]), encoding="utf-8")
