"""What a class does with a lesson, in Safari's engine. test_site.py also solves an exercise in it."""

import pytest

from tests.browser.lab import tiny
from tests.browser.measures import FIND, IS_AT_TOP, IS_FOUND_IN_VIEW
from tests.browser.site import READY
from tests.browser.visitors import BOX, Visitor

pytestmark = pytest.mark.parametrize("window", ["webkit"], indirect=True)

AREA = "document.querySelector('.jp-OutputArea:has(.crdtviz-walkthrough)')"
PLAYER = f"{AREA}.querySelector('.crdtviz')"  # a live picture comes before the stored one
SENTENCE = f"{PLAYER}.querySelector('.step:has(:checked) .what')"
STEP = f"[...{PLAYER}.querySelectorAll('[name=step]')].findIndex(step => step.checked)"
FIELD = ".crdtviz-controls textarea"
FRAME = f"{AREA}.closest('.jp-WindowedPanel-outer').getBoundingClientRect()"
IS_WHOLE = f"""((area, frame) => frame.top <= area.top && area.bottom <= frame.bottom)(
  {AREA}.getBoundingClientRect(), {FRAME}
)"""
PATIENCE = 30  # seconds
# With the word "merge" in its labels, this timeline would fit the screen only if it were not zoomed.
LONG_STORY = (
    "write mia Park; write noah Beach; mia -> noah; noah -> pia; write pia Garden; pia -> noah; write noah Lake; "
    "noah -> mia; write mia Roof; write pia Hall; mia -> pia; write pia Cafe; pia -> noah; write noah Zoo; noah -> mia"
)


class Teacher(Visitor):
    """Somebody who shows a notebook's walkthrough."""

    def open(self, lab, name, theme="light"):
        lab.set_theme(theme)
        self.window.goto(lab.address_of(name))
        self.wait(f"{READY} && !document.getElementById('jupyterlab-splash')")

    def follow_the_link(self):
        self.wait("document.querySelector('[data-projector]') != null")
        self.tap("compare the three versions")
        self.wait(IS_WHOLE, PATIENCE)

    def see_at_the_top(self, target: str) -> None:
        heading = f"document.querySelector('[data-jupyter-id={target}]')"
        self.wait(f"{heading} && ({IS_AT_TOP})({heading})", PATIENCE)

    def click_next(self):
        """Click in the corner of the timeline or, if that is scrolled away, of the notebook's window."""
        timeline = self.window.run(f"{BOX}({PLAYER}.querySelector('.run'))")
        top = max(timeline["top"], self.window.run(f"{FRAME}.top"))
        self.window.tap_at(timeline["left"] + 85 * timeline["zoom"], top + 15 * timeline["zoom"])

    def see_step(self, number):
        self.wait(f"{STEP} == {number}", PATIENCE)
        self.window.wait_until_painted(SENTENCE)


@pytest.fixture
def teacher(window, lab):
    running = {session["path"] for session in lab.ask("GET", "/api/sessions")}
    yield Teacher(window)
    started = {session["path"] for session in lab.ask("GET", "/api/sessions")} - running
    lab.shutdown_kernels(started)


@pytest.mark.everyday
def test_a_teacher_presents_a_lesson(teacher, window, lab):
    teacher.open(lab, "03_mv_register.ipynb")
    a_link_the_table_of_contents_and_the_search_of_the_browser_arrive(teacher, window)
    the_comparison_steps_by_mouse_and_by_key_and_fills_the_screen(teacher, window)
    in_full_screen_tab_goes_on_from_the_field(teacher, window)


def a_link_the_table_of_contents_and_the_search_of_the_browser_arrive(teacher, window):
    teacher.tap("fix the program")
    teacher.see_at_the_top("Your-turn")
    teacher.wait("document.querySelector('[data-jupyter-id=What-this-leaves-out]') != null")  # the last heading
    window.run("void jupyterapp.commands.execute('toc:show-panel')")
    teacher.tap("Problems", ".jp-tocItem-content")
    teacher.see_at_the_top("Problems")
    assert window.run(FIND % "Mattern")
    teacher.wait(IS_FOUND_IN_VIEW, PATIENCE)
    window.run("void jupyterapp.commands.execute('application:toggle-left-area')")


def the_comparison_steps_by_mouse_and_by_key_and_fills_the_screen(teacher, window):
    teacher.follow_the_link()
    teacher.click_next()
    teacher.see_step(1)
    for key, step in [("ArrowRight", 2), ("ArrowRight", 3), ("ArrowLeft", 2)]:
        window.press(key)
        teacher.see_step(step)
    teacher.wait(IS_WHOLE, PATIENCE)

    teacher.tap("Full screen")
    teacher.wait("document.querySelector('.crdtviz-full') != null", PATIENCE)
    window.press("ArrowRight")
    teacher.see_step(3)
    window.press("Escape")
    teacher.wait("document.querySelector('.crdtviz-full') == null", PATIENCE)
    teacher.see_step(3)


def in_full_screen_tab_goes_on_from_the_field(teacher, window):
    teacher.tap("Full screen", ".views button")
    teacher.wait("document.querySelector('.crdtviz-full') != null", PATIENCE)
    teacher.tap("What if", ".views button")
    teacher.tap("", FIELD)
    window.press("Control+End")
    teacher.write("; write tom Zoo")
    window.press("Enter")
    teacher.see("correct it", PATIENCE)
    window.press("Tab")
    window.press("Tab")
    teacher.wait("document.activeElement.matches('.crdtviz-new-names')", PATIENCE)


@pytest.mark.slow
def test_steps_are_edited_with_the_names_of_the_lesson_and_the_menu_keeps_its_keys(teacher, window, lab):
    teacher.open(lab, "01_lww_element_set.ipynb", theme="dark")
    teacher.follow_the_link()
    teacher.tap("What if", ".views button")
    teacher.tap("", FIELD)
    window.press("Control+a")
    teacher.write("Ana adds tea at 1; Ben merges Ana")
    window.press("Enter")
    teacher.see("ben merges ana's copy", PATIENCE)
    teacher.see_step(2)

    teacher.tap("What if", ".views button")
    window.press("Tab")
    window.press("ArrowDown")
    teacher.wait("document.activeElement.matches('.crdtviz-controls select')", PATIENCE)


@pytest.mark.slow
def test_a_long_story_keeps_its_sentence_in_sight_and_its_labels_whole(teacher, window, lab):
    code = f"from crdtviz import Walkthrough\nWalkthrough('mv_register', {LONG_STORY!r})"
    teacher.open(lab, lab.add("webkit.ipynb", tiny(code)))
    teacher.tap("", ".jp-CodeCell .jp-InputPrompt")
    window.press("Control+Enter")
    teacher.tap("Merge graph")
    teacher.wait(f"{PLAYER}.querySelector('[value=graph]').checked", PATIENCE)
    window.run(f"{PLAYER}.scrollIntoView({{block: 'end'}})")
    teacher.wait(f"{PLAYER}.querySelector('.corner').getBoundingClientRect().bottom < {FRAME}.top", PATIENCE)
    teacher.click_next()
    teacher.see_step(1)

    teacher.tap("Full screen", ".views button")
    teacher.wait("document.querySelector('.crdtviz-full') != null", PATIENCE)
    labels = f"[...{PLAYER}.querySelectorAll('.does b')]"
    teacher.wait(f"{labels}.every(label => label.scrollWidth <= label.clientWidth + 1)", PATIENCE)  # rounded
