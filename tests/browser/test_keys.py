"""Jupyter's keys work after a click on any kind of control."""

import re

import pytest
from playwright.sync_api import expect

from tests.browser.lab import tiny

pytestmark = pytest.mark.slow
QUESTION = 'Player(ask="who-sees-milk")'
WALKTHROUGH = 'Walkthrough("or_set", "add ana milk; ana -> ben; rem ben milk")'
# The code of a cell, and what the reader clicks in its output
CONTROLS = [
    pytest.param(WALKTHROUGH, [".step:last-child .head b"], id="step"),
    pytest.param(WALKTHROUGH, ["[value=code]"], id="view"),
    pytest.param(WALKTHROUGH, ["[name=legend]"], id="legend"),
    pytest.param(WALKTHROUGH, ["[name=view]", ".more"], id="storage"),
    pytest.param(WALKTHROUGH, [".plot"], id="graph"),
    pytest.param(WALKTHROUGH, ["[name=what-if]"], id="what if"),
    pytest.param(WALKTHROUGH, [".widget-checkbox input"], id="version"),
    pytest.param(WALKTHROUGH, [".widget-dropdown label"], id="menu"),
    pytest.param(WALKTHROUGH, [".widget-checkbox input", ".crdtviz-live .head b"], id="live picture"),
    pytest.param('Playground("or_set")', [".adds button"], id="phone"),
    pytest.param('Playground("or_set")', [".jupyter-widget-Collapse-header"], id="fold"),
]
ANSWERS = [
    pytest.param(QUESTION, [".ask label"], id="answer"),
    pytest.param(QUESTION, [".ask label", ".reveal"], id="show answer"),
    pytest.param(QUESTION, [".ask label", ".reveal", ".reply"], id="text of the reply"),
    pytest.param('Quiz("later-time")', [".quiz label"], id="quiz"),
    pytest.param("Laws()", [".designs label:last-of-type"], id="design"),
    pytest.param("Dots()", [".deltas label"], id="delta"),
    pytest.param("Dots()", ["[type=reset]"], id="start again"),
]
ACTIVE = re.compile("jp-mod-active")


def run(tab, code):
    """Open a notebook with this code and one more cell, run the code, and return its cell."""
    tab.close_notebooks()
    tab.switch(tab.lab.add("keys.ipynb", tiny(f"from crdtviz import *\n{code}", "6 * 7")), width=1366, height=900)
    tab.run_all()
    return tab.cell(1)


def saves(tab):
    def is_saving(answer):
        return answer.request.method == "PUT" and "/api/contents/" in answer.url

    with tab.raw.expect_response(is_saving) as saving:
        tab.raw.keyboard.press("Control+s")
    assert saving.value.ok


@pytest.mark.parametrize(("code", "clicks"), CONTROLS)
def test_ctrl_s_saves_and_shift_enter_runs_the_cell(tab, code, clicks):
    cell = run(tab, code)
    prompt = cell.locator(".jp-InputPrompt")
    number = prompt.inner_text()
    for selector in clicks:
        cell.locator(f"{selector}:visible").first.click()
    expect(cell).to_have_class(ACTIVE)
    saves(tab)
    tab.raw.keyboard.press("Shift+Enter")
    expect(tab.cell(2)).to_have_class(ACTIVE)
    expect(prompt).not_to_have_text(number)


@pytest.mark.parametrize(("code", "clicks"), ANSWERS)
def test_after_an_answer_shift_enter_keeps_it_and_selects_the_next_cell(tab, code, clicks):
    cell = run(tab, code)
    for selector in clicks:
        cell.locator(f"{selector}:visible").first.click()
    text, chosen = cell.inner_text(), cell.locator("input:checked").count()
    next_prompt = tab.cell(2).locator(".jp-InputPrompt")
    number = next_prompt.inner_text()
    saves(tab)
    tab.raw.keyboard.press("Shift+Enter")
    expect(tab.cell(2)).to_have_class(ACTIVE)
    tab.raw.keyboard.press("Shift+Enter")
    expect(next_prompt).not_to_have_text(number)  # so the keyboard has followed
    assert (cell.inner_text(), cell.locator("input:checked").count()) == (text, chosen)


def test_ctrl_enter_still_runs_a_question(tab):
    cell = run(tab, QUESTION)
    prompt = cell.locator(".jp-InputPrompt")
    number = prompt.inner_text()
    cell.locator(".ask label").first.click()
    tab.raw.keyboard.press("Control+Enter")
    expect(prompt).not_to_have_text(number)


def test_the_folded_tools_of_a_playground_open_by_keyboard(tab):
    cell = run(tab, 'Playground("or_set")')
    cell.get_by_role("button", name="New schedule").focus()
    for key in ("Tab", "Tab", "Enter"):
        tab.raw.keyboard.press(key)
    expect(cell.get_by_role("button", name="More tools")).to_have_attribute("aria-expanded", "true")
    tab.raw.keyboard.press("Tab")
    expect(cell.get_by_role("button", name="Shrink")).to_be_focused()


@pytest.mark.parametrize(
    ("code", "field", "typed", "result"),
    [
        pytest.param(WALKTHROUGH, "Steps", "; add ben jam", "ben adds jam", id="steps"),
        pytest.param('Playground("or_set", "add ben tea")', "The schedule", "\nadd ben jam", "adds jam", id="schedule"),
        pytest.param("Editors()", "ana", "Q", "Q", id="editor"),
    ],
)
def test_in_a_text_field_ctrl_s_saves_and_shift_enter_sends_the_text(tab, code, field, typed, result):
    output = run(tab, code).locator(".jp-OutputArea")
    output.get_by_role("textbox", name=field).click()
    tab.raw.keyboard.press("Control+End")
    tab.raw.keyboard.type(typed)
    saves(tab)
    tab.raw.keyboard.press("Shift+Enter")
    expect(output).to_contain_text(result, use_inner_text=True)
    expect(output.get_by_role("textbox", name=field)).to_be_focused()


@pytest.mark.parametrize(("code", "field"), [(WALKTHROUGH, "Steps"), ('Playground("or_set")', "The schedule")])
def test_phones_are_asked_not_to_change_the_steps_that_are_typed(tab, code, field):
    textbox = run(tab, code).get_by_role("textbox", name=field)
    expect(textbox).to_have_attribute("autocapitalize", "off")
    expect(textbox).to_have_attribute("autocorrect", "off")


@pytest.mark.parametrize("full_screen", [False, True])
def test_after_saving_the_arrow_keys_still_step_and_letters_change_no_cells(tab, full_screen):
    cell = run(tab, WALKTHROUGH)
    if full_screen:
        cell.get_by_role("button", name="Full screen").click()
        expect(cell.get_by_role("button", name="Exit")).to_be_visible()
    cell.locator(".head b").nth(1).click()
    saves(tab)
    for key in ("x", "Shift+M", "ArrowDown"):
        tab.raw.keyboard.press(key)
    expect(cell.locator("[name=step]").nth(2)).to_be_checked()
    tab.raw.keyboard.press("Escape")
    expect(tab.raw.locator(":fullscreen")).to_have_count(0)
    expect(tab.notebook.locator(".jp-Cell")).to_have_count(3)


def test_typing_right_after_what_if_changes_no_cells(tab):
    cell = run(tab, WALKTHROUGH)
    expect(cell.get_by_role("textbox", name="Steps")).to_be_visible()
    cell.get_by_role("button", name="What if").click()
    tab.raw.keyboard.type("rem ana milk")
    saves(tab)
    assert [one.cell_type for one in tab.lab.read("keys").cells] == ["markdown", "code", "code"]
