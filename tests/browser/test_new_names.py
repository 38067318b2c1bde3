"""With the keyboard alone, a typing mistake in a name is corrected, and Anna joins Ana."""

import pytest
from playwright.sync_api import expect

from tests.browser.lab import tiny

pytestmark = pytest.mark.slow

START = '"or_set", "add Ana tea", ["Ana", "Ben"]'


def tab_to(page, target, key, presses=30):
    """Press a key that moves the focus until a control has it."""
    for _ in range(presses + 1):
        if target.evaluate("control => control == document.activeElement"):
            return
        page.raw.keyboard.press(key)
    raise AssertionError(f"{key} does not reach {target}")


@pytest.mark.parametrize("confirm", ["Enter", "Space"])
@pytest.mark.parametrize(
    ("widget", "send", "to_button"), [("Walkthrough", "Enter", "Tab"), ("Playground", "Shift+Enter", "Shift+Tab")]
)
def test_a_mistake_is_corrected_and_a_similar_name_joins(page, widget, send, to_button, confirm):
    page.open(page.lab.add("names.ipynb", tiny(f"from crdtviz import {widget}\n{widget}({START})")))
    page.run_all()
    cell, keys = page.cell(1), page.raw.keyboard
    field, button = cell.locator("textarea"), cell.locator(".crdtviz-new-names")
    steps = cell.locator(".crdtviz:visible [name=step]")
    expect(field).to_be_editable()
    field.focus()

    keys.press("Control+End")
    keys.type("; Ana -> Bne")
    keys.press(send)
    expect(button).to_have_text("Add Bne")
    expect(steps).to_have_count(2)
    keys.press("Backspace")
    keys.press("Backspace")
    keys.type("en")
    keys.press(send)
    expect(steps).to_have_count(3)
    expect(button).to_be_hidden()

    keys.press("Control+End")
    keys.type("; Ana -> Anna")
    keys.press(send)
    expect(button).to_have_text("Add Anna")
    tab_to(page, button, to_button)
    keys.press(confirm)
    expect(steps).to_have_count(4)
    expect(button).to_be_hidden()
    expect(cell.locator(".crdtviz:visible").last).to_contain_text("Anna merges Ana's copy")
    expect(field).to_be_focused()
    assert page.findings(".jp-OutputArea") == []


def test_in_full_screen_tab_goes_on_from_the_field(page):
    page.open(page.lab.add("names.ipynb", tiny(f"from crdtviz import Walkthrough\nWalkthrough({START})")))
    page.run_all()
    cell, keys = page.cell(1), page.raw.keyboard
    field, button = cell.locator("textarea"), cell.locator(".crdtviz-new-names")
    steps = cell.locator(".crdtviz:visible [name=step]")
    cell.get_by_role("button", name="Full screen").click()
    expect(field).to_be_hidden()
    cell.get_by_role("button", name="What if").click()
    field.fill("add Ana tea; Ana -> Tom")
    keys.press("Enter")
    expect(button).to_have_text("Add Tom")
    tab_to(page, button, "Tab", presses=2)
    keys.press("Enter")
    expect(steps).to_have_count(3)

    field.fill("add Ana tea; Ana -> Tom; Tom -> Ben")
    keys.press("Enter")
    expect(steps).to_have_count(4)
    keys.press("ArrowLeft")
    expect(steps.nth(2)).to_be_checked()
