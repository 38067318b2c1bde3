"""Find the cells of a lesson that tests rely on. If an edit has removed one, the message says so."""

from pathlib import Path

import nbformat

REMEDY = "Put it back, or remove what uses it in tests/ too."


class Sources(dict):
    """The source of each cell of a lesson, by its id."""

    def __init__(self, path: Path):
        super().__init__((cell.id, cell.source) for cell in nbformat.read(path, as_version=4).cells)
        self.path = path

    def __missing__(self, cell: str) -> str:
        raise LookupError(f"{self.path.name} has to have a cell with the id {cell}. {REMEDY}")


def code_cell_with(path: Path, code: str) -> nbformat.NotebookNode:
    """Return the only cell of a lesson that contains some code."""
    cells = nbformat.read(path, as_version=4).cells
    found = [cell for cell in cells if cell.cell_type == "code" and code in cell.source]
    assert found, f"{path.name} has to have a cell with `{code}`. {REMEDY}"
    assert len(found) == 1, f"{path.name} may have only one cell with `{code}`."
    return found[0]


def variables(code):
    """Run the code of a cell, and return its variables."""
    names = {}
    exec(code, names)
    return names
