"""A teacher may add a banner and sections to the lessons, and remove some. The pages of the web site still fit."""

import shutil

import nbformat
import pytest
from nbformat.v4 import new_code_cell, new_markdown_cell, new_output, new_raw_cell

from tests import says
from tests.notebooks.execute import CORE, client
from tools.shared.lessons import lesson
from tools.site import build, handouts, jupyterlite

BANNER = "# CS 451\n\nQuestions? [Write to me](mailto:teacher@example.edu)."
SECTION = "## For next week\n\nRead chapter 5."


@pytest.fixture
def fork(tmp_path, monkeypatch):
    """A project with two lessons. Each has a banner first, and a new section in place of Going further."""
    (tmp_path / "notebooks").mkdir()
    for path in CORE[:2]:
        notebook = nbformat.read(path, as_version=4)
        cells = [new_markdown_cell(BANNER)]
        for cell in notebook.cells:
            if "## Going further" in cell.source:
                break
            cells.append(cell)
        notebook.cells = [*cells, new_markdown_cell(SECTION)]
        nbformat.write(notebook, tmp_path / "notebooks" / path.name)
    for module in ("tools.site.build", "tools.site.handouts", "tools.site.jupyterlite"):
        monkeypatch.setattr(f"{module}.ROOT", tmp_path)
        monkeypatch.setattr(f"{module}.LESSONS", [path.stem for path in CORE[:2]])
    return tmp_path


@pytest.mark.everyday
def test_the_pages_have_the_additions_and_keep_their_titles(fork):
    handouts.main(fork, live=True)
    build.write_start_page(fork)
    title = lesson(CORE[1].stem).title
    page = (fork / f"{CORE[1].stem}.html").read_text(encoding="utf-8")
    assert says(page, f"<title>{title}</title> … CS 451 … mailto:teacher@example.edu … Read chapter 5.")
    start = (fork / "index.html").read_text(encoding="utf-8")
    assert says(start, "an add and a remove … minutes") and "CS 451" not in start


@pytest.mark.everyday
def test_a_page_has_the_cells_and_outputs_that_our_lessons_do_not_use(fork):
    outputs = [
        new_output("stream", name="stdout", text="Printed"),
        new_output("stream", name="stderr", text="A warning"),
        new_output("error", ename="KeyError", evalue="x", traceback=["KeyError: x"]),
        new_output("display_data", {"image/svg+xml": "<svg/>"}),
        new_output("display_data", {"text/html": "<legend>Only HTML</legend>"}),
    ]
    path = fork / "notebooks" / CORE[1].name
    notebook = nbformat.read(path, as_version=4)
    notebook.cells += [new_raw_cell("Raw text"), new_code_cell("pass", outputs=outputs)]
    notebook.nbformat_minor = 4  # its cells have no ids
    for cell in notebook.cells:
        del cell["id"]
    nbformat.write(notebook, path)
    handouts.main(fork, live=True)
    assert says((fork / f"{CORE[1].stem}.html").read_text(encoding="utf-8"), "Printed … Only HTML")


def published(fork, name):
    """Lesson 01 as a page and as a live notebook."""
    handouts.main(fork / name, live=True)
    jupyterlite.add_lessons(fork / name / "live")
    return [path.read_text(encoding="utf-8") for path in sorted((fork / name).rglob("01_*"))]


@pytest.mark.slow
@pytest.mark.filterwarnings("error::UserWarning")  # nbconvert warns of an output that it cannot show
def test_a_lesson_that_was_run_and_saved_is_published_without_results_and_widgets(fork):
    path = fork / "notebooks" / CORE[1].name
    shutil.copy(CORE[1], path)  # with its game, which is under Going further
    before = published(fork, "before")
    nbformat.write(client(nbformat.read(path, as_version=4), fork).execute(), path)
    after = published(fork, "after")
    assert len(after) == 2
    for part in ("only in a running notebook", "jupyter.widget-view", "crdtviz-verdict", "crdtviz-walkthrough"):
        assert part in path.read_text(encoding="utf-8")
        assert [text.count(part) for text in after] == [text.count(part) for text in before], part
