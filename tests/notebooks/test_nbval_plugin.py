"""`make nbval` ignores styles, notices stripped outputs and errors, and shows a changed output line by line."""

import re

import nbformat
import pytest
from nbformat.v4 import new_code_cell, new_notebook, new_output

from crdtviz import Player, Walkthrough, program
from crdtviz.models import OrSet
from crdtviz.pictures.primitives.colours import REPLICAS
from crdtviz.widgets.exercises.source import Program
from crdtviz.widgets.walkthrough.walkthrough import _page
from tests import REPOSITORY, says
from tests.notebooks.execute import EVERY, EXERCISE, KERNELSPEC, RESULTS
from tests.notebooks.replay import nbval, replay_together

pytestmark = pytest.mark.everyday
IMPORTS = "from crdtviz import Player, program\nfrom crdtviz.models import OrFixed, OrSet\n"
WRONG_TAG = "OrFixed.tag = lambda self, replica, element, counter: counter"
POEM = "".join(f"line {number}\n" for number in range(200))


def stored(code: str, forms: dict[str, str]) -> nbformat.NotebookNode:
    return new_code_cell(code, execution_count=1, outputs=[new_output("display_data", forms)])


def changed_program(code: str, shown: Program, old: str) -> nbformat.NotebookNode:
    """A cell with a program, whose stored output has the word `former` in place of `old`."""
    forms = {"text/plain": repr(shown), "text/markdown": shown._repr_markdown_()}
    return stored(code, {form: text.replace(old, "former") for form, text in forms.items()})


def changed_player(old: str, new: str) -> nbformat.NotebookNode:
    """A cell with a player, in whose stored output a pattern is replaced."""
    arguments = "or_set", "add ana milk; ana -> ben", ["ana", "ben"]
    right = Player(*arguments)._repr_mimebundle_()
    forms = {form: re.sub(old, new, text) for form, text in right.items()}
    assert forms != right
    code = f"from crdtviz import Player\nPlayer{arguments}"
    return stored(code, forms)


def changed_second_page(old: str, new: str) -> nbformat.NotebookNode:
    """A cell with two pages that have scripts. In its stored output, the second one is changed."""
    page = _page(Walkthrough("or_set", "add ana milk").player)
    assert old in page
    code = f"display({{'text/html': {page + page!r}}}, raw=True)"
    return stored(code, {"text/html": page + page.replace(old, new)})


def changed_pictures() -> dict[str, nbformat.NotebookNode]:
    return {
        "another size": changed_player("14px", "\n15px"),
        "another class": changed_player(r"\bcz\w{6}", "cz012345"),
        "another colour": changed_player(REPLICAS[0], "#000000"),
        "another script": changed_second_page("<script>", "<script>\nvoid 0;\n"),
        "another item": changed_player("milk", "tea"),
        "another row": changed_player("grid-row:2;--c", "grid-row:7;--c"),
        "another item between two scripts": changed_second_page("milk", "tea"),
    }


def notebook_of(*cells: nbformat.NotebookNode) -> nbformat.NotebookNode:
    return new_notebook(cells=list(cells), metadata={"kernelspec": KERNELSPEC})


def interrupted_by(code: str) -> nbformat.NotebookNode:
    """A notebook whose second cell has some code that never ends, and whose third one leaves a file."""
    return notebook_of(new_code_cell(""), new_code_cell(code), new_code_cell("open('has run', 'w').close()"))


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
def folder(tmp_path_factory):
    return tmp_path_factory.mktemp("nbval")


@pytest.fixture(scope="module")
def cells():
    return changed_pictures() | CELLS  # in this order, because the first of the CELLS changes a model


@pytest.fixture(scope="module")
def replayed(folder, cells):
    notebooks = {"cells": notebook_of(*cells.values()), "dead": interrupted_by("import os; os._exit(1)")}
    return replay_together(folder, notebooks)


@pytest.fixture(scope="module")
def reports(cells, replayed):
    """What nbval reports for each of the cells, or "" if it passes."""
    return dict(zip(cells, replayed.failures("cells"), strict=True))


@pytest.mark.parametrize("name", ["another size", "another class", "another colour", "another script"])
def test_another_style_or_script_passes(reports, name):
    assert reports[name] == ""


@pytest.mark.parametrize(
    ("name", "change"),
    [("another item", "ana adds tea"), ("another row", "grid-row:7"), ("another item between two scripts", "tea")],
)
def test_other_content_fails_with_a_short_report(reports, name, change):
    assert says(reports[name], f"{change} … make notebooks")
    _, *difference = reports[name].splitlines()  # the first line quotes the cell
    assert len("\n".join(difference)) < 2000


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


def test_a_cell_whose_kernel_dies_is_named_and_later_cells_are_not_run(replayed, folder):
    before, dying, after = replayed.cells["dead"]
    assert not before.failure and says(dying.failure, "Cell 1 … kernel died") and after.is_skipped
    assert not (folder / "has run").exists()


@pytest.mark.slow
@pytest.mark.slow
def test_a_cell_that_never_ends_is_named_and_later_cells_are_not_run(tmp_path):
    notebooks = {
        "infinite loop": interrupted_by("while True: pass"),
        "caught interrupt": interrupted_by("try:\n    while True: pass\nexcept KeyboardInterrupt: pass"),
    }
    replayed = replay_together(tmp_path, notebooks, "--nbval-cell-timeout=15")
    for name in notebooks:
        before, endless, after = replayed.cells[name]
        assert not before.failure and says(endless.failure, "Cell 1 … Timeout") and after.is_skipped, name
    assert not (tmp_path / "has run").exists()
