"""Stored outputs outside JupyterLab. The viewers themselves are not available, so each is imitated by what it does.

Sources: ray-project/ray#40317 (a dark page), pydata/xarray#5880 (Bootstrap), #4053 and #6125 (GitHub).
"""

import re

import nbformat
import pytest

from crdtviz import Player, Workshop
from crdtviz.pictures.player.quiz import questions
from tests.browser.accessibility import unreadable
from tests.cases import slow_except
from tests.notebooks.execute import CORE

DARK = "html { color-scheme: dark; background: #1f1f1f; color: #ccc } code { color: #d7ba7d; background: #333 }"
# What Bootstrap 4 and 5 do to elements and class names that our pages have, or had
BOOTSTRAP = """
[hidden] { display: none !important }
.badge:empty { display: none }
legend { font-size: 1.5rem }
label { margin-bottom: 0.5rem }
"""
BOXES = "JSON.stringify([...document.querySelectorAll('section *')].map(one => one.getBoundingClientRect()))"
# The elements that a strict sanitizer keeps, as far as our pages have them
ALLOWED = "div p span b i em s code pre small br ol li table thead tbody tr th td details summary rp"
SANITIZE = """([allowed, attributes]) => {
    document.querySelectorAll("section :is(style, script, svg)").forEach(element => element.remove());
    for (const element of document.querySelectorAll("section *")) {
        for (const name of element.getAttributeNames()) {
            if (!attributes.includes(name)) element.removeAttribute(name);
        }
        if (!allowed.includes(element.localName)) element.replaceWith(...element.childNodes);
    }
}"""
each_lesson = pytest.mark.parametrize("path", slow_except(CORE, CORE[1]), ids=lambda path: path.stem)
with_and_without_hidden = pytest.mark.parametrize("kept", [["hidden"], []], ids=["hidden stays", "hidden is removed"])


def stored(path):
    """The outputs of a lesson that are HTML."""
    outputs = [output for cell in nbformat.read(path, 4).cells for output in cell.get("outputs", [])]
    pages = [output.data["text/html"] for output in outputs if "text/html" in output.get("data", {})]
    assert pages
    return pages


def document(outputs, style=""):
    """A page with a section for each output."""
    sections = "".join(f"<section>{output}</section>" for output in outputs)
    return f'<!DOCTYPE html><html lang="en"><title>Lesson</title><style>{style}</style><main>{sections}</main>'


def sanitize(page, attributes):
    """Remove all styles, controls and drawings from the outputs, and all attributes except some."""
    page.evaluate(SANITIZE, [ALLOWED.split(), attributes])


@pytest.fixture(scope="module")
def viewer(context):
    with context.new_page() as page:
        yield page


@pytest.mark.everyday
@each_lesson
def test_a_dark_page_without_jupyters_variables_can_be_read(viewer, path):
    viewer.set_content(document(stored(path), DARK))
    assert unreadable(viewer, "main") == []


@pytest.mark.slow
def test_on_a_dark_page_an_answer_and_the_result_of_an_exercise_can_be_read(viewer):
    def merge(self, source):
        self.adds = source.adds

    result = Workshop("lww_element_set", merge, ["ana", "ben"], ["milk"]).report.html()
    viewer.set_content(document([Player(ask="who-sees-milk").html(), result], DARK))
    viewer.get_by_role("radio", name="nobody").check(force=True)
    viewer.get_by_text("Show answer").click()
    viewer.locator(".report details").evaluate_all("all => all.forEach(one => one.open = true)")
    assert unreadable(viewer, "main") == []


@pytest.mark.everyday
@each_lesson
def test_bootstrap_hides_and_moves_nothing(viewer, path):
    viewer.set_content(document(stored(path)))
    for step in viewer.locator(".step:last-child [name=step]").all():
        step.evaluate("input => input.checked = true")
    usual = viewer.evaluate(BOXES)
    viewer.add_style_tag(content=BOOTSTRAP)
    assert viewer.evaluate(BOXES) == usual
    assert viewer.locator(":is(form, .cases, .crdtviz-acks):visible").count() == viewer.locator("section").count()


@pytest.mark.everyday
@with_and_without_hidden
@each_lesson
def test_without_styles_a_lesson_is_short_and_gives_no_answer_away(viewer, path, kept):
    viewer.set_content(document(stored(path)))
    asked = viewer.locator(":is(.ask, .quiz) > legend").all_inner_texts()
    sanitize(viewer, kept)
    text = viewer.locator("main").inner_text()
    assert [question for question in asked if question not in text] == []
    replies = [reply for question in questions().values() for _, reply in question["options"]]
    assert [reply for reply in replies if reply in text] == []
    tables = re.compile("The published cases|needs a minimum")  # their marks follow the exercise, and are never hidden
    pictures = viewer.locator("section").filter(has_not_text=tables).all_inner_texts()
    assert "Should be" not in text and "✗" not in "".join(pictures)
    heights = viewer.locator("section").evaluate_all("all => all.map(one => one.offsetHeight)")
    assert 0 < min(heights) and max(heights) < 600


@pytest.mark.everyday
@with_and_without_hidden
def test_without_styles_a_player_is_a_table_and_a_question_with_a_folded_answer(viewer, kept):
    ask = {"question": "Who has <b>tea</b>?", "options": [("Ana", "No, both do."), ("both", "Correct. Ben merged.")]}
    player = Player("or_set", "add ana tea\nana -> ben", ["ana", "ben"], ask=ask)
    viewer.set_content(document([player.html()]))
    sanitize(viewer, kept)
    rows = [row.locator("th, td").all_inner_texts() for row in viewer.get_by_role("row").all()]
    assert rows == [["step", "ana", "ben"], ["1", "adds tea", ""], ["2", "", "merges ana's copy"]]
    folded = viewer.locator("main").inner_text()
    assert "Who has <b>tea</b>?" in folded and "Ana" in folded and "both" in folded
    assert "Ben merged" not in folded and "shows tea" not in folded

    viewer.locator("summary").click()
    unfolded = viewer.locator("main").inner_text()
    assert "Correct. Ben merged." in unfolded and player.words()[-1] in unfolded


def test_a_screen_reader_finds_the_steps_inside_the_element_that_hides_them(viewer):
    viewer.set_content(document([Player("or_set", "add ana tea", ["ana", "ben"]).html()]))
    tree = viewer.context.new_cdp_session(viewer).send("Accessibility.getFullAXTree")
    roles = [node["role"]["value"] for node in tree["nodes"] if not node["ignored"]]
    assert roles.count("radio") == 2 and "table" not in roles
