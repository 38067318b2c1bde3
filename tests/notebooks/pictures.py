"""Get the pictures of a lesson by running their cells."""

import re
from itertools import takewhile

import nbformat

from tests.notebooks.lessons import WITH_VERSIONS, prose
from tools.shared.lessons import execute, run


def on_main_path(path, code):
    """The one cell of the main path that has some code."""
    cells = takewhile(lambda cell: "## Going further" not in cell.source, nbformat.read(path, as_version=4).cells)
    (cell,) = [cell for cell in cells if cell.cell_type == "code" and code in cell.source]
    return cell


def player_of(path):
    code = "Walkthrough(" if path in WITH_VERSIONS else "graph=True"
    return run(on_main_path(path, code).source)


def step_of_figure(path):
    """The one step that the figure shows, or None if it shows all."""
    found = re.search(r"step=(\d+)", on_main_path(path, "draw_merge_graph(").source)
    return int(found[1]) if found else None


def questions(path):
    return re.findall(r"<summary>(What if [^?]*\?)", prose(path))


def walkthrough_at_what_if(path, number=0):
    walkthrough = execute(on_main_path(path, "Walkthrough(").source)
    walkthrough.example.value = questions(path)[number]
    return walkthrough
