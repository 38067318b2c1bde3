"""A teacher's own notebook in JupyterLab: the lesson from the manual, other output in a cell, and prices."""

import subprocess
import sys

import nbformat
import pytest
from playwright.sync_api import expect

from tests.browser.lab import tiny
from tests.project.manual import own_lesson

pytestmark = pytest.mark.slow

TWO_EXERCISES = """print("Two tries:")
display(Workshop("or_set", same_tag_again))
display(Player("or_set", "add ana honey"))
Workshop("or_set", lambda self, replica, element, counter: (replica, counter))"""


def test_nbval_replays_the_lesson_of_the_manual_and_no_exercise_erases_output(page, lab):
    cells, _ = own_lesson()
    page.open(lab.add("own_lesson.ipynb", tiny(*cells, TWO_EXERCISES)))
    page.run_all()
    outputs = page.output(len(cells) + 1)
    expect(outputs).to_contain_text(["Two tries", "Not yet", "honey", "Solved"])
    expect(outputs).to_have_count(4)
    page.command("docmanager:save")
    assert all(cell.outputs for cell in lab.read("own_lesson").cells[1:])
    command = [sys.executable, "-m", "pytest", "--nbval", "own_lesson.ipynb"]
    done = subprocess.run(command, cwd=lab.root, capture_output=True, text=True, timeout=300)
    assert done.returncode == 0, done.stdout[-3000:]


WAITS_FOR_A_FILE = """import os, time
from crdtviz.widgets.exercises.workshop import meanwhile
print("Before")
with meanwhile([], "Searching"):
    while not os.path.exists("go_on"):
        time.sleep(0.05)"""


def test_the_progress_is_shown_and_then_removed(page, lab):
    page.open(lab.add("progress.ipynb", tiny(WAITS_FOR_A_FILE)))
    page.run_all(wait=False)
    expect(page.output(1)).to_have_text(["Before", "Searching"])
    (lab.root / "go_on").touch()
    expect(page.output(1)).to_have_text(["Before"])


def test_a_class_from_a_cell_is_listed(page, lab):
    first = "class Cart:\n    def size(self):\n        return 1"
    second = "@dataclass\nclass Cart:\n    size: int = 2"
    imports = "from dataclasses import dataclass\nfrom crdtviz import program"
    cells = imports, f"%time pass\n{first}\nOld = Cart", second, "print(program(Old))", "print(program(Cart))"
    page.open(lab.add("classes.ipynb", tiny(*cells)))
    page.run_all()
    expect(page.output(4)).to_have_text(first)
    expect(page.output(5)).to_have_text(second)


PRICES = r"""from crdtviz import *
from crdtviz.pictures.player.figure import SvgFigure
from crdtviz.pictures.timelines.plain_figure import PlainSheet
text = r"$5 or $6 \(a\) \[b\]"
steps = [("write", "ana", "$5"), ("write", "$b$", "$6"), ("merge", "ana", "$b$"), ("write", "$b$", text)]
asked = {"question": text, "options": [(text, f"Correct: {text}")]}

def tag(self, replica, element, counter):
    raise ValueError("$5 or $6")"""
OUTPUTS = [
    'Player("mv_register", steps, ask=asked)',
    'Walkthrough("mv_register", steps, versions={text: "fixed"})',
    'SvgFigure(PlainSheet([Trace("mv_register", "fixed", steps)]))',
    'Playground("mv_register", steps)',
    'BreakIt("or_set", "broken", ["$a$", "ben"], [text])',
    'Workshop("or_set", tag)',
    'Cases("or_set", {text: tag})',
    'Exercise("numbers", text)',
    "Quiz(asked)",
    "program(tag)",
]


def test_no_output_sets_text_as_a_formula(page, lab):
    notebook = tiny(PRICES, *OUTPUTS)
    notebook.cells.append(nbformat.v4.new_code_cell("%%html\n<p>$x^2$</p>"))  # shows that MathJax has run
    page.open(lab.add("prices.ipynb", notebook))
    page.run_all()
    expect(page.cell(len(notebook.cells) - 1).locator("mjx-container")).to_have_count(1)
    for place, code in enumerate(OUTPUTS, 2):
        page.cell(place).scroll_into_view_if_needed()
        expect(page.cell(place).locator(".jp-OutputArea"), code).to_contain_text("$5")
        assert page.cell(place).locator("mjx-container").count() == 0, code
    expect(page.cell(3).locator(".widget-checkbox")).to_have_text(r"$5 or $6 \(a\) \[b\]")
