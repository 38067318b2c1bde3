"""Several lessons in one window: links arrive, and sharing style sheets changes no picture."""

import pytest
from playwright.sync_api import expect

from tests.browser.lab import OPEN, PATIENCE, play, tiny
from tests.browser.walkthrough import comparison, edit, run_it, shows_its_steps

pytestmark = pytest.mark.slow
LARGE_SHEETS = """() => [...document.querySelectorAll('body style')]
  .filter(sheet => !sheet.disabled && sheet.textContent.length > 5000)
  .map(sheet => sheet.textContent)"""
LOOKS = """notebook => [...notebook.querySelectorAll('.crdtviz *')].map(part => {
  const {display, visibility, color, background, font, width, height} = getComputedStyle(part);
  return [display, visibility, color, background, font, width, height].join();
})"""
STOP_SHARING = """() => {
  for (const copy of document.querySelectorAll('.crdtviz-sheet')) copy.remove();
  for (const sheet of document.querySelectorAll('.jp-OutputArea style')) sheet.disabled = false;
}"""
# One call, because JupyterLab may draw further cells between two calls.
BEFORE_AND_AFTER = f"""notebook => {{
  const looks = {LOOKS};
  const stopSharing = {STOP_SHARING};
  const before = looks(notebook);
  stopSharing();
  return [before, looks(notebook)];
}}"""
WATCH_EDITORS_SHEET = """() => {
  window.editorsSheet = [...document.head.querySelectorAll('style')].find(one => one.textContent.includes('.ͼ1 '));
  window.writes = 0;
  new MutationObserver(changes => writes += changes.length).observe(editorsSheet, {childList: true});
}"""


def test_links_arrive_even_while_a_lesson_opens(page, lab):
    page.open(lab.add("empty.ipynb", tiny()), width=1366, height=768)
    page.opened |= {"01_lww_element_set.ipynb", "03_mv_register.ipynb"}
    page.raw.evaluate(OPEN, "03_mv_register.ipynb")
    page.notebook.get_by_role("link", name="problems", exact=True).click(timeout=PATIENCE)
    expect(page.notebook.get_by_role("heading", name="Problems")).to_be_in_viewport()
    page.notebook.get_by_role("link", name="instructions").click()
    expect(page.notebook.get_by_role("heading", name="Try other steps")).to_be_in_viewport()


def test_a_second_lesson_repeats_no_large_sheet_and_looks_as_with_its_own(page):
    page.open("01_lww_element_set")
    page.raw.evaluate(WATCH_EDITORS_SHEET)
    page.opened.add("04_causal_context.ipynb")
    page.raw.evaluate(OPEN, "04_causal_context.ipynb")
    page.wait_open("04_causal_context.ipynb", "light")
    page.wait_idle()
    expect(comparison(page).locator("[data-projector]")).to_be_attached()
    sheets = page.raw.evaluate(LARGE_SHEETS)
    assert len(sheets) == len(set(sheets)) > 0

    assert page.raw.evaluate("writes") < 5, "the editors' sheet must not be written again for each cell"
    page.raw.evaluate("editorsSheet.textContent += '.cm-editor {opacity: 0.9}'")
    expect(page.notebook.locator(".cm-editor").first).to_have_css("opacity", "0.9")

    with_shared_sheets, with_own_sheets = page.notebook.evaluate(BEFORE_AND_AFTER)
    assert with_own_sheets == with_shared_sheets


def test_a_picture_works_after_all_others_were_closed_or_cleared(tab):
    tab.switch("01_lww_element_set", kernel=False)
    tab.switch("02_or_set", kernel=False)
    tab.raw.evaluate("jupyterapp.shell.currentWidget.content.widgets.slice(2).forEach(c => c.model.outputs?.clear())")
    expect(tab.notebook.locator(".crdtviz")).to_have_count(1)
    play(tab.notebook.locator(".crdtviz"))


def test_edited_steps_can_be_found_after_shift_enter(tab):
    steps = "write mia Zoo; mia -> noah"
    tab.switch("03_mv_register", width=1366, height=768)
    area = comparison(tab)
    run_it(tab)
    edit(tab, steps)
    expect(area.get_by_text("not saved")).to_be_in_viewport()
    area.locator(".crdtviz:visible [name=step]").last.press("Shift+Enter")
    expect(area.get_by_role("status").filter(has_text="Your own steps")).to_be_in_viewport()
    area.get_by_role("combobox", name="Example").select_option("Your own steps")
    shows_its_steps(tab, steps)
