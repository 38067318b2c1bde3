"""What all lessons have in common: folded code, an engineer's test to step through, and one notation for merges."""

import re

import nbformat
import pytest

from crdtviz import Player
from crdtviz.pictures.player.quiz import questions
from tests.notebooks.cells import code_cell_with
from tests.notebooks.execute import CORE
from tests.notebooks.lessons import WITH_VERSIONS, prose
from tools.shared.lessons import FOLDED, lesson, run

each_notebook = pytest.mark.parametrize("path", CORE, ids=lambda path: path.stem)
each_lesson = pytest.mark.parametrize("path", WITH_VERSIONS, ids=lambda path: path.stem)

SHOWS = re.compile(r"\b(Player|Walkthrough|Cases|Quiz|Laws|Dots|draw_merge_graph|program|Markdown)\(")
TEACHES = re.compile(r"^(assert|class) |\b(hunt|seek)\(", flags=re.M)  # a test, class or search that the text discusses


def code_cells(path):
    return [cell for cell in nbformat.read(path, as_version=4).cells if cell.cell_type == "code"]


def text_cells(path):
    return [cell for cell in nbformat.read(path, as_version=4).cells if cell.cell_type == "markdown"]


def is_folded(cell):
    return cell.metadata.get("jupyter", {}).get("source_hidden", False)


def her_test(path):
    """Return the cell with the engineer's test."""
    return code_cell_with(path, "\nassert ")


@each_notebook
def test_code_that_only_shows_a_question_a_picture_or_a_listing_is_folded(path):
    for cell in code_cells(path):
        if SHOWS.search(cell.source) and not TEACHES.search(cell.source):
            assert is_folded(cell), cell.source


@each_notebook
def test_a_folded_cell_says_what_it_is_and_has_a_stored_result(path):
    """JupyterLab shows its first line, and a learner would not think of running it."""
    for cell in filter(is_folded, code_cells(path)):
        first_line = cell.source.splitlines()[0]
        assert first_line.startswith("# the code "), cell.source
        assert cell.outputs, cell.source


@each_notebook
def test_a_solution_has_a_cell_of_its_own(path):
    """A double click on a hint or a paragraph shows the source of its whole cell."""
    for cell in text_cells(path):
        for fold in FOLDED.finditer(cell.source):
            if fold[1] in ("The fix", "A solution"):
                assert cell.source.strip() == fold[0], f"the solution shares the cell {cell.id} with other text"


@each_notebook
def test_a_double_click_on_a_hint_does_not_show_the_next_one(path):
    for cell in text_cells(path):
        hints = [summary for summary, _ in FOLDED.findall(cell.source) if summary.startswith("Hint")]
        assert len(hints) <= 1, f"the cell {cell.id} has several hints"


@each_lesson
def test_the_engineers_test_is_open_and_ends_with_a_player_of_its_schedule(path):
    cell = her_test(path)
    assert not is_folded(cell)
    player = run(cell.source)
    exec(cell.source, names := {})
    (trace,) = player.traces
    assert trace.name == "attempt"
    assert player.schedule == Player(trace.family, names["test"], trace.replicas).schedule


@each_lesson
def test_no_later_question_repeats_steps_of_the_engineers_test(path):
    cells = code_cells(path)
    test = her_test(path)
    shown = run(test.source).schedule
    for cell in cells[cells.index(test) :]:
        for name in re.findall(r'ask="(.*?)"', cell.source):
            asked = Player(ask=name).schedule
            assert asked != shown[: len(asked)], name


@each_notebook
def test_a_comment_in_a_listing_is_not_read_as_the_title(path):
    assert prose(path).startswith(f"# {lesson(path.stem).title}\n")


@each_notebook
def test_learners_see_a_merge_only_as_an_arrow_or_a_join(path):
    """`merge ana ben` and `merge(a, b)` would go in opposite directions."""
    seen = [prose(path)]
    for cell in code_cells(path):
        seen.append(cell.source)
        for name in re.findall(r'"([\w-]+)"', cell.source):
            asked = questions().get(name, {})
            seen += [asked.get("question", ""), str(asked.get("options", ""))]
    text = "\n".join(seen)
    assert re.findall(r"(?<![.\w])merge\((?!self)\w+, ", text) == []
    assert re.findall(r"(?:^|[`\"]|; |\\n)(?:merge \w+ \w+|deliver \w+ \w+ \d+)(?:$|[`\";\\])", text, flags=re.M) == []


@pytest.mark.everyday
@each_lesson
def test_the_playground_of_a_lesson_is_the_simple_one(path):
    cell = code_cell_with(path, "Playground(")
    assert run(cell.source).simple
