"""Read a lesson: its sections, with their text, questions, programs and results, in order.

Slides and worksheets are made from it, so that no question or program is written twice.
"""

import ast
import re
from collections.abc import Container
from contextlib import redirect_stdout
from functools import cache
from io import StringIO
from itertools import takewhile
from pathlib import Path
from typing import Any, NamedTuple

import nbformat
from IPython.core.inputtransformer2 import TransformerManager
from markupsafe import Markup

from crdtviz import Player, Walkthrough
from crdtviz.base.words import capitalized
from crdtviz.pictures.player.pages import says_correct
from crdtviz.pictures.player.quiz import questions
from crdtviz.widgets.shared.panel import WIDGET_VIEW

from .course import ROOT

FURTHER = "Going further"  # the heading that ends the main path
WHY = "Why the fix works"  # the heading of the section that explains a lesson
EXERCISES = "nbval-ignore-output"  # the tag of cells in which learners write or play
ANCHOR = re.compile(r'<a name="[^"]*"></a>\n\n')  # before a heading that the lesson links to
# Folded text, as (summary, answer)
FOLDED = re.compile(r"<details><summary>(.*?)</summary>(.*?)</details>", re.DOTALL)
VERDICT = re.compile(r"^Correct(?:[.!]+|$)")  # as a sentence of its own; slides and worksheets show a tick instead


class Code(NamedTuple):
    """What the code of a cell contains: the names of the functions and classes that it calls, and its strings."""

    called: set[str]
    strings: list[str]

    def calls(self, *names: str) -> bool:
        """Return whether the code calls any of these."""
        return not self.called.isdisjoint(names)

    def mentions(self, names: Container[str]) -> list[str]:
        """Return the strings of the code that are among these names, in the order in which they are written."""
        return [string for string in self.strings if string in names]


def parse_cell(code: str) -> ast.Module:
    """Return the syntax tree of a cell, which may have IPython's magic commands."""
    return ast.parse(TransformerManager().transform_cell(code))


def called_name(call: ast.Call) -> str:
    """Return the name of the function or class that is called, without its module."""
    _, _, name = ast.unparse(call.func).rpartition(".")
    return name


@cache
def read_code(code: str) -> Code:
    """Return what the code of a cell contains, without running it."""
    tree = parse_cell(code)
    called = set()
    strings = {}  # by line and column
    for node in ast.walk(tree):
        if isinstance(node, ast.Call):
            called.add(called_name(node))
        elif isinstance(node, ast.Constant) and isinstance(node.value, str):
            strings[node.lineno, node.col_offset] = node.value
    return Code(called, [strings[place] for place in sorted(strings)])


class Piece(NamedTuple):
    """A part of a section.

    kind: "text" (Markdown), "question" (with a schedule, as for a Player), "quiz", "exercise" (a cell to change),
        "picture" (a page to click: Laws or Dots) or "result" (a cell to read, and what it shows).
    text: the Markdown text, the name of the question, or the code.
    code: the code of the cell, or "". A cell can ask several questions.
    html: what the cell shows, as stored in the notebook: a page, a figure, or "".
    """

    kind: str
    text: str
    code: str = ""
    html: str = ""

    def calls(self, *names: str) -> bool:
        """Return whether its cell calls any of these functions or classes."""
        return read_code(self.code).calls(*names)


class Section(NamedTuple):
    """A section of a lesson: its heading ("" before the first one), and its pieces."""

    heading: str
    pieces: list[Piece]


class Lesson(NamedTuple):
    """A lesson: the sections of its main path, and the optional part after them."""

    name: str
    title: str
    sections: list[Section]
    further: Section


def options(asked: dict[str, Any]) -> list[dict[str, Any]]:
    """Return the answers to a question: each with its letter, its box, the reply, and whether it is right."""
    boxes = asked.get("boxes") or [""] * len(asked["options"])
    return [
        {"letter": letter, "text": text, "box": box, "right": says_correct(said)}
        | {"reply": VERDICT.sub("", said).strip()}
        for letter, (text, said), box in zip("ABCDEFGH", asked["options"], boxes)
    ]


def cause(player: Player) -> str:
    """Return why the last screen of a question is wrong, or ""."""
    return capitalized(player.verdict(player.traces[0], len(player.schedule)).cause)


def as_html(output: Any) -> str:
    """Return the page or figure in a stored output as HTML, or ""."""
    if "image/png" in output.data:
        image = Markup('<img alt="{}" src="data:image/png;base64,{}">')
        return image.format(output.metadata.get("image/png", {}).get("alt", ""), output.data["image/png"])
    return str(output.data.get("text/html", ""))


def pieces(cell: Any) -> list[Piece]:
    """Return the pieces of a code cell: each of its questions, or the cell itself."""
    code = cell.source
    html = "".join(as_html(output) for output in cell.outputs if "data" in output)
    content = read_code(code)
    asked = content.mentions(questions())
    # A walkthrough names questions only to use their schedules.
    if asked and content.calls("Player", "Quiz") and not content.calls("Walkthrough"):
        return [Piece("question" if "schedule" in questions()[name] else "quiz", name, code, html) for name in asked]
    if content.calls("Laws", "Dots"):
        return [Piece("picture", code, code, html)]
    return [Piece("exercise" if EXERCISES in cell.metadata.get("tags", []) else "result", code, code, html)]


def execute(code: str) -> Any:
    """Run the code of a cell, and return the value of its last line."""
    *before, last = ast.parse(code).body
    names: dict[str, Any] = {}
    if not isinstance(last, ast.Expr):
        exec(code, names)
        return None
    exec(compile(ast.Module(before, []), "lesson", "exec"), names)
    return eval(compile(ast.Expression(last.value), "lesson", "eval"), names)


def run(code: str) -> Any:
    """Run the code of a cell without printing, and return its last value. For a walkthrough, return its Player."""
    with redirect_stdout(StringIO()):
        value = execute(code)
    return value.player if isinstance(value, Walkthrough) else value


def printed(code: str) -> str:
    """Run the code of a cell, and return what it prints."""
    with redirect_stdout(StringIO()) as out:
        execute(code)
    return out.getvalue().strip()


def _split_at_headings(text: str) -> list[str]:
    """Split Markdown before its title and before the heading of each section. A comment in a listing is neither."""
    parts = [""]
    in_listing = False
    for line in text.splitlines(keepends=True):
        if line.startswith("```"):
            in_listing = not in_listing
        if line.startswith(("# ", "## ")) and not in_listing:
            parts.append("")
        parts[-1] += line
    return parts


def read_notebook(path: Path) -> nbformat.NotebookNode:
    """Read a lesson, and drop any outputs of exercises and widgets that were saved with it."""
    notebook: nbformat.NotebookNode = nbformat.read(path, as_version=4)
    notebook.metadata.pop("widgets", None)
    for cell in notebook.cells:
        if cell.cell_type != "code":
            continue
        if EXERCISES in cell.metadata.get("tags", []):
            cell.outputs = []
            cell.execution_count = None
        else:
            cell.outputs = [output for output in cell.outputs if WIDGET_VIEW not in output.get("data", {})]
    return notebook


@cache
def lesson(name: str) -> Lesson:
    """Return a lesson by its name, such as `01_lww_element_set`."""
    notebook = read_notebook(ROOT / "notebooks" / f"{name}.ipynb")
    title, sections = "", [Section("", [])]
    for cell in notebook.cells:
        if cell.cell_type == "code":
            sections[-1].pieces.extend(pieces(cell))
            continue
        for part in _split_at_headings(ANCHOR.sub("", cell.source)):
            first, _, rest = part.partition("\n")
            if first.startswith("# "):
                title, part = first[2:], rest
            elif first.startswith("## "):
                sections.append(Section(first[3:], []))
                part = rest
            if part.strip():
                sections[-1].pieces.append(Piece("text", part.strip()))
    main = list(takewhile(lambda section: section.heading != FURTHER, sections))
    optional = [piece for section in sections[len(main) :] for piece in section.pieces]
    return Lesson(name, title, main, Section(FURTHER, optional))
