"""The prose of the notebooks: short sentences, links that lead somewhere, and few words on the main path."""

import re

import nbformat
import pytest

from tests import README
from tests.notebooks.execute import NOTEBOOKS

EVERY = sorted(NOTEBOOKS.glob("*.ipynb"))
PAGES = [NOTEBOOKS / "TEACHING.md", README]
LONGEST = 30  # words in a sentence
LIMIT = 500_000  # bytes of a notebook, with its stored figure
MAIN_PATH = 1000  # words at most


def cells(path, kind):
    return [cell for cell in nbformat.read(path, as_version=4).cells if cell.cell_type == kind]


def sentences(text):
    """The sentences of a markdown text: no code blocks, tables, headings or tags; a list item ends its sentence."""
    text = re.sub(r"```.*?```", "", text, flags=re.S)
    text = re.sub(r"<[^>]+>", "\n\n", text)
    text = re.sub(r"\[([^\]]*)\]\([^)]*\)", r"\1", text)
    lines = [line for line in text.splitlines() if not line.lstrip().startswith(("|", "#"))]
    blocks = re.split(r"\n\s*\n|\n\s*(?:[-*>]|\d+\.)\s", "\n" + "\n".join(lines))
    return [part for block in blocks for part in re.split(r"(?<=[.?!:;])[\s*_”\"]+", block.replace("\n", " ")) if part]


@pytest.mark.parametrize("path", EVERY, ids=lambda path: path.stem)
def test_no_sentence_is_longer_than_a_breath(path):
    text = "\n\n".join(cell.source for cell in cells(path, "markdown"))
    long = [sentence for sentence in sentences(text) if len(sentence.split()) > LONGEST]
    assert long == []


@pytest.mark.parametrize("path", [*EVERY, *PAGES], ids=lambda path: path.stem)
def test_links_lead_somewhere(path):
    text = (
        path.read_text(encoding="utf-8")
        if path in PAGES
        else "\n".join(cell.source for cell in cells(path, "markdown"))
    )
    for target in re.findall(r"\]\(([^)]*)\)", text):
        if target.startswith("http"):
            assert re.fullmatch(r"https://[\w.-]+(/[\w.~%#?=&-]+)*/?", target), target
        else:
            assert (path.parent / target.split("#")[0]).exists(), target


@pytest.mark.parametrize("path", EVERY, ids=lambda path: path.stem)
def test_a_notebook_loads_over_a_slow_network(path):
    assert path.stat().st_size < LIMIT


@pytest.mark.parametrize("name", ["01", "02", "03", "04", "05"])
def test_the_main_path_is_short(name):
    (path,) = [path for path in EVERY if path.stem.startswith(name)]
    every = nbformat.read(path, as_version=4).cells
    end = next(place for place, cell in enumerate(every) if cell.source.startswith("## Further on"))
    words = sum(len(cell.source.split()) for cell in every[:end] if cell.cell_type == "markdown")
    players = sum("Player(" in cell.source for cell in every[:end] if cell.cell_type == "code")
    assert words <= MAIN_PATH and players <= 4, (words, players)
