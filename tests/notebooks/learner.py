"""Do the exercises of a lesson as a learner would, and print what the learner is told. exercises.ipynb uses this."""

import re
from collections.abc import Iterator
from typing import Any

import ipywidgets as w
from IPython.display import display
from IPython.utils.capture import capture_output
from markupsafe import Markup

from crdtviz import Vectors
from crdtviz.widgets.shared import solved
from tests import REPOSITORY
from tests.notebooks.cells import Sources
from tools.shared.lessons import execute

DEFINITION = re.compile(r"^(?:class|def) .*?\n(?=\n\n)", re.DOTALL | re.MULTILINE)
SOLUTION = re.compile(r"<summary>(?:The fix|A solution)</summary>.*?```py(?:thon)?\n(.*?)```", re.DOTALL)


class Learner:
    """A learner who has just opened a lesson, such as "02_or_set". Its cells are named by their ids."""

    def __init__(self, lesson: str):
        self.cells = Sources(REPOSITORY / "notebooks" / f"{lesson}.ipynb")
        solved.done.clear()

    def run(self, cell: str) -> None:
        """Run an exercise as it is in the lesson."""
        _print_result(self.cells[cell])

    def solve(self, cell: str, *, replace: str = "", by: str = "") -> None:
        """Run an exercise with its solution."""
        _print_result(self.solved_code(cell, replace=replace, by=by))

    def solved_code(self, cell: str, *, replace: str = "", by: str = "") -> str:
        """Return an exercise with its function or class replaced by the solution below it, or one text by another."""
        code = self.cells[cell]
        starter = replace or DEFINITION.findall(code)[0]
        return code.replace(starter, by or self.solution(cell))

    def play(self, cell: str, *taps: str) -> None:
        """Run a game or a playground, and tap the buttons that have these tooltips."""
        with capture_output() as shown:
            game = execute(self.cells[cell])
            display(game)
            for tooltip in taps:
                assert "✓" not in game.says.value, "the game has ended too early"
                _buttons(game.phones)[tooltip].click()
        for phone in game.phones.phones.values():
            print(" | ".join(filter(None, map(_text, _visible(phone)))))
        if isinstance(game, Vectors):
            print(_text(game.table))
        print(_text(game.says))
        _print_marks(shown.outputs[-1].data["text/html"])

    def write(self, cell: str, **texts: str) -> None:
        """Run a cell with editors, change the text of each writer, and send the edits both ways."""
        editors = execute(self.cells[cell])
        for name, text in texts.items():
            editors.fields[name].value = text
        for button in editors.buttons.values():
            button.click()
        for name, field in editors.fields.items():
            print(f"{name}: {field.value}")
        print(_text(editors.says))

    def add_step(self, cell: str, step: str) -> None:
        """Run a walkthrough, add a step, and print the text of the picture that the cell then shows."""
        walkthrough = execute(self.cells[cell])
        walkthrough.steps.value += f"; {step}"
        _, sheets, picture = walkthrough.children
        assert walkthrough.player.html().strip() in sheets.value + picture.value
        print(walkthrough)

    def solution(self, cell: str) -> str:
        position = list(self.cells).index(cell)
        below = list(self.cells.values())[position:]
        return SOLUTION.findall("\n".join(below))[0]


def _print_result(code: str) -> None:
    """Run an exercise, and print its verdict with the reason, its counterexample, its first hint and its mark."""
    with capture_output():  # the lines that show the progress
        result = execute(code)
    page = result._repr_mimebundle_()["text/html"]
    (card,) = re.findall(r'<div class="crdtviz-verdict.*?</div>', page, re.DOTALL)
    print(_without_tags(card))
    if not result.solved:
        for number, step in enumerate(result.report.steps, 1):
            print(f"  {number}. {step}")
    if result.report.failed:
        print(f"  {result.report.tests} {result.report.failed[0].name}")
    if result.report.hints:
        print(f"  Hint: {result.report.hints[0]}")
    _print_marks(page)


def _print_marks(page: str) -> None:
    for heading in re.findall(r"href\*='#heading=(.*?)'", page):
        print(f"  Marked as done: {heading}")


def _visible(widget: Any) -> Iterator[Any]:
    """Yield a widget and all that are inside it, unless they are hidden."""
    if "away" not in widget._dom_classes:  # see touch.css
        yield widget
        for child in getattr(widget, "children", ()):
            yield from _visible(child)


def _buttons(box: w.Box) -> dict[str, w.Button]:
    """Return the buttons that can be tapped, by their tooltips."""
    buttons = [widget for widget in _visible(box) if isinstance(widget, w.Button)]
    return {button.tooltip: button for button in buttons if not button.disabled}


def _text(widget: Any) -> str:
    """Return what a widget says. An item on a phone comes with its marks, such as "missing"."""
    if not isinstance(widget, w.Button):
        return _without_tags(getattr(widget, "value", ""))
    marks = [f"({mark})" for mark in widget._dom_classes if mark != "is"]
    return " ".join([widget.description, *marks])


def _without_tags(page: str) -> str:
    page = re.sub("<style>.*?</style>", "", page)
    return Markup(str(page).replace("><", "> <")).striptags()
