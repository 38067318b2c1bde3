"""The lessons, with their text, code and solutions."""

import re
from pathlib import Path

import nbformat

from tests.notebooks.cells import Sources, code_cell_with
from tests.notebooks.execute import EVERY, NOTEBOOKS

LESSONS = [path for path in EVERY if path.stem[:2] in ("01", "02", "03", "04", "05")]
WITH_VERSIONS = [path for path in EVERY if path.match("0[1-578]_*")]  # broken, attempt and fixed
COUNTER = Sources(NOTEBOOKS / "07_counter.ipynb")
TEXT = Sources(NOTEBOOKS / "08_text.ipynb")


def prose(path):
    return "\n\n".join(cell.source for cell in nbformat.read(path, as_version=4).cells if cell.cell_type == "markdown")


def cell_of(path, name):
    """The source of a lesson's exercise."""
    return code_cell_with(path, f"import {name}").source


def solution(cell):
    """Return the code in a cell of text."""
    (code,) = re.findall(r"```python\n(.*?)```", cell, flags=re.S)
    return code


def read(path: Path) -> nbformat.NotebookNode:
    return nbformat.read(path, as_version=nbformat.NO_CONVERT)


def code_cells(path: Path) -> list[nbformat.NotebookNode]:
    return [cell for cell in read(path).cells if cell.cell_type == "code"]
