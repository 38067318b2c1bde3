"""A notebook as a student would save it."""

import re
from pathlib import Path

import nbformat


def saved_playground(solved=True):
    """The notebook, with the lesson's own solution in place of the starter code if it is `solved`."""
    notebook = nbformat.read(Path(__file__).with_name("saved_06_playground.json"), as_version=4)
    if solved:
        cells = by_id(notebook)
        (starter,) = re.findall(r"class Counter:.*?\n\n\n", cells["counter"].source, flags=re.S)
        (fix,) = re.findall(r"```python\n(.*?)```", cells["counter-hints"].source, flags=re.S)
        cells["counter"].source = cells["counter"].source.replace(starter, f"# my own counter\n{fix}\n\n")
    return notebook


def by_id(notebook):
    return {cell.id: cell for cell in notebook.cells}
