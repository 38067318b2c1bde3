"""What CI tries on the web site: a student's work stays through an update, a reload, a stop and a download."""

import json
import re

import pytest
from playwright.sync_api import expect

from tests.browser.lab import PATIENCE
from tests.browser.site import EXERCISE
from tests.browser.student import CHOSEN, LESSON, LIVE_STEPS, MODEL, SECOND, Student, add_scripts

pytestmark = pytest.mark.everyday
SOLUTION = """from crdtviz import Workshop
from crdtviz.models import joined

def merge(self, source):  # my own solution
    self.adds, self.removes = joined(self.adds, source.adds), joined(self.removes, source.removes)

Workshop("lww_element_set", merge, ["ana", "ben"], ["milk", "eggs"])"""
IS_TICKED = "getComputedStyle(document.querySelector('p a[href*=Your-turn]'), '::after').content.includes('✓')"
# Stores work as release 0.16.0 did: steps without their origin, and answers in localStorage.
AS_IN_0_16 = """async ([lesson, steps]) => {
  const { withFiles } = await import("./live/storage.js");
  const content = await (await fetch(`live/files/${lesson}`)).json();
  for (const cell of content.cells) if (cell.id in steps) cell.metadata.schedule = steps[cell.id];
  await withFiles(async files => files.put(lesson, content));
  const question = content.cells.find(cell => JSON.stringify(cell.outputs ?? "").includes("Show answer"));
  const key = `answers in ${location.pathname}live/notebooks/index.html?path=${lesson}`;
  localStorage.setItem(key, JSON.stringify([`${question.id} 1`]));
}"""
GAME_CELL, PLAYGROUND_CELL = ".jp-CodeCell:has-text('BreakIt(')", ".jp-CodeCell:has-text('Playground(')"


def test_work_survives_an_update_a_reload_a_stop_and_a_download(phone, address, without_python, tmp_path):
    """This is one test, because each start of Python takes long."""
    student = Student(phone, address)
    what_release_0_16_has_saved_comes_back(student)
    steps = type_and_choose_steps(student)
    win_the_game_and_tap_a_step_in_the_playground(student)
    student.open()  # at once
    the_steps_and_the_win_are_back(student, steps)
    the_playground_gets_its_steps_again_after_a_stop(student)
    solve_the_exercise(student)
    file = student.download(tmp_path / "renamed (1).ipynb")
    add_scripts(file)
    elsewhere = Student(phone, without_python)  # for this address, the browser has stored nothing
    the_file_has_the_work_and_its_scripts_do_not_run(elsewhere, file)


def what_release_0_16_has_saved_comes_back(student):
    page = student.window.page
    steps = {"cell-12": "add kim tea at 1; kim -> ana", "cell-14": '[["add", "ana", "milk", 1]]'}
    student.window.goto(student.address)
    page.evaluate(AS_IN_0_16, [LESSON, steps])
    for _ in range(2):  # the first visit converts them
        student.open()
        student.wait(CHOSEN)
        student.wait(f"!{MODEL}.dirty")
    student.tap("What if", ".views button")
    expect(page.locator(LIVE_STEPS)).to_have_count(3, timeout=PATIENCE)
    page.locator(f"{GAME_CELL} .run-cell").click()
    student.see("1 step, and every screen is right")


def type_and_choose_steps(student):
    """Return the steps of the walkthrough."""
    page = student.window.page
    field = page.get_by_role("textbox", name="Steps")
    field.fill("add ana tea at 1")
    field.press("Enter")
    expect(page.locator(LIVE_STEPS)).to_have_count(2)
    page.get_by_role("combobox", name="Then").select_option("ben merges ana's copy")
    expect(page.locator(LIVE_STEPS)).to_have_count(3)
    expect(field).to_have_value(re.compile("ben"))
    steps = field.input_value()
    expect(page.locator(".crdtviz-controls")).not_to_contain_text("not saved", use_inner_text=True)
    student.wait(f"JSON.stringify({MODEL}.toJSON()).includes({json.dumps(steps)})")
    page.get_by_role("combobox", name="Example").select_option(index=1)  # only a look at it
    return steps


def win_the_game_and_tap_a_step_in_the_playground(student):
    page = student.window.page
    game, playground = page.locator(GAME_CELL), page.locator(PLAYGROUND_CELL)
    for choice in ("ana removes milk", "ana merges ben's copy"):
        game.get_by_title(choice).click()
    student.see("Your work is only in this browser")
    game.get_by_role("button", name="Undo").click()
    playground.locator(".run-cell").click()
    playground.get_by_title("ben removes milk").click()
    expect(playground.locator("[name=step]")).to_have_count(4)


def the_steps_and_the_win_are_back(student, steps):
    page = student.window.page
    game, playground = page.locator(GAME_CELL), page.locator(PLAYGROUND_CELL)
    game.locator(".run-cell").click()
    student.see("2 steps, and every screen is right")
    expect(game.locator(".jp-RenderedHTML .crdtviz-solved-game")).to_be_attached()
    playground.locator(".run-cell").click()
    expect(playground.locator("[name=step]")).to_have_count(4)
    student.tap("What if", ".views button")
    expect(page.get_by_role("textbox", name="Steps")).to_have_value(steps)
    expect(page.locator(LIVE_STEPS)).to_have_count(3)


def the_playground_gets_its_steps_again_after_a_stop(student):
    playground = student.window.page.locator(PLAYGROUND_CELL)
    former = playground.locator(".crdtviz-panel").element_handle()
    student.stop_python()
    playground.locator(".run-cell").click()
    former.wait_for_element_state("hidden", timeout=PATIENCE)
    expect(playground.locator("[name=step]")).to_have_count(4, timeout=PATIENCE)


def solve_the_exercise(student):
    student.window.page.locator(f"{EXERCISE} .cm-content").first.fill(SOLUTION)
    student.tap("▶", f"{EXERCISE} button")
    student.see("✓ Solved")
    student.see("Your work is only in this browser")


def the_file_has_the_work_and_its_scripts_do_not_run(student, file):
    student.window.goto(student.address)
    student.choose(file)
    for text in ("my own solution", "✓ Solved", "a stored result"):
        student.see(text)
    student.wait_for_lesson()
    student.wait(IS_TICKED)
    student.tap("nobody", ".jp-Notebook label")  # the questions work
    student.tap("Show answer", ".jp-Notebook label")
    student.see("Correct.")
    student.add(SECOND, "more")
    assert not student.window.run("window.hasRun")
    student.open()
    student.see("a stored result")
    assert not student.window.run("window.hasRun")
    student.tap("All lessons")
    student.see("✓ Solved")


def test_every_link_leads_somewhere(site):
    for page in site.glob("*.html"):
        for link in re.findall(r'href="([^"#?]+)', page.read_text(encoding="utf-8")):
            assert link.startswith(("https://", "mailto:")) or (site / link).exists(), f"{page.name}: {link}"
