"""`make nbval` notices stripped outputs and errors in ignored cells, and shows a changed output line by line."""

import re
from xml.etree import ElementTree

import nbformat
import pytest
from nbformat.v4 import new_code_cell, new_notebook, new_output

from crdtviz import program
from crdtviz.models import OrSet
from crdtviz.widgets.exercises.source import Program
from tests import REPOSITORY, says
from tests.notebooks.execute import EVERY, EXERCISE, KERNELSPEC, RESULTS
from tests.notebooks.replay import nbval

pytestmark = [pytest.mark.slow, pytest.mark.everyday]
IMPORTS = "from crdtviz import Player, program\nfrom crdtviz.models import OrFixed, OrSet\n"
WRONG_TAG = "OrFixed.tag = lambda self, replica, element, counter: counter"
POEM = "".join(f"line {number}\n" for number in range(200))


def stored(code: str, forms: dict[str, str]) -> nbformat.NotebookNode:
    return new_code_cell(code, execution_count=1, outputs=[new_output("display_data", forms)])


def changed_program(code: str, shown: Program, old: str) -> nbformat.NotebookNode:
    """A cell with a program, whose stored output has the word `former` in place of `old`."""
    forms = {"text/plain": repr(shown), "text/markdown": shown._repr_markdown_()}
    return stored(code, {form: text.replace(old, "former") for form, text in forms.items()})


CELLS = {
    "silent": new_code_cell(IMPORTS + WRONG_TAG),
    "empty": new_code_cell(""),
    "exercise": new_code_cell("print('Not yet')", metadata={"tags": [EXERCISE]}),
    "unknown magic": new_code_cell("%matplotlb inline\nprint('Not yet')", metadata={"tags": [EXERCISE]}),
    "unknown cell magic": new_code_cell("# NBVAL_IGNORE_OUTPUT\nget_ipython().run_cell_magic('tme', '', 'pass')"),
    "intended error": new_code_cell("1 / 0", metadata={"tags": [EXERCISE, "raises-exception"]}),
    "stripped player": new_code_cell("Player('or_set', 'add ana milk', versions='fixed')"),
    "stripped print": new_code_cell("print('Test passed.')"),
    "stripped but counted": new_code_cell("1 + 1", execution_count=1),
    "program": changed_program("program(OrSet)", program(OrSet), "def merge"),
    "string": stored(f"poem = {POEM!r}\npoem", {"text/plain": repr(POEM.replace("line 77", "former"))}),
}


@pytest.fixture(scope="module")
def reports(tmp_path_factory):
    """What nbval reports for each of the cells, or "" if it passes."""
    folder = tmp_path_factory.mktemp("nbval")
    nbformat.write(new_notebook(cells=[*CELLS.values()], metadata={"kernelspec": KERNELSPEC}), folder / "cells.ipynb")
    nbval("-c", REPOSITORY / "pyproject.toml", "--junit-xml", folder / "report.xml", folder / "cells.ipynb")
    cases = ElementTree.parse(folder / "report.xml").iter("testcase")
    return {name: case.findtext("failure", "") for name, case in zip(CELLS, cases, strict=True)}


@pytest.mark.parametrize("name", ["stripped player", "stripped print", "stripped but counted"])
def test_a_cell_whose_output_was_stripped_fails_with_the_remedy(reports, name):
    assert says(reports[name], f"{CELLS[name].source} … make notebooks")
    assert len(reports[name].splitlines()) <= 2


@pytest.mark.parametrize("name", ["silent", "empty", "exercise", "intended error"])
def test_a_cell_that_has_nothing_to_store_passes(reports, name):
    assert reports[name] == ""


@pytest.mark.parametrize(("name", "magic"), [("unknown magic", "%matplotlb"), ("unknown cell magic", "%%tme")])
def test_an_unknown_magic_command_fails_although_the_output_is_ignored(reports, name, magic):
    assert says(reports[name], f"UsageError … {magic}")


def test_without_a_path_the_lessons_and_the_exercises_are_replayed_and_nothing_else():
    listed = nbval("--collect-only", folder=REPOSITORY)
    files = set(re.findall(r"^(\S+?)::", listed.stdout, re.MULTILINE))
    assert {REPOSITORY / file for file in files} == {*EVERY, RESULTS} and listed.returncode == 0


@pytest.mark.parametrize("name", ["program", "string"])
def test_a_changed_text_is_compared_line_by_line(reports, name):
    (removed,) = re.findall(r"^-(?!--).*", reports[name], re.MULTILINE)
    assert "former" in removed
    assert max(map(len, reports[name].splitlines())) <= 130


@pytest.mark.parametrize(
    ("code", "limit", "cause"),
    [
        ("import os; os._exit(1)", 2000, "kernel died"),
        ("while True: pass", 15, "Timeout"),
        ("try:\n    while True: pass\nexcept KeyboardInterrupt: pass", 15, "Timeout"),
    ],
    ids=["dead kernel", "infinite loop", "caught interrupt"],
)
def test_a_cell_that_never_ends_is_named_and_later_cells_are_not_run(tmp_path, code, limit, cause):
    cells = [new_code_cell(""), new_code_cell(code), new_code_cell("open('has run', 'w').close()")]
    nbformat.write(new_notebook(cells=cells, metadata={"kernelspec": KERNELSPEC}), tmp_path / "cells.ipynb")
    done = nbval("-c", REPOSITORY / "pyproject.toml", f"--nbval-cell-timeout={limit}", tmp_path / "cells.ipynb")
    assert says(done.stdout, f"Cell 1 … {cause} … 1 failed, 1 passed, 1 skipped")
    assert not (tmp_path / "has run").exists()
