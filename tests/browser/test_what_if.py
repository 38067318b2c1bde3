"""The button "What if" brings the controls: with a late kernel, in an older lesson, or in a changed JupyterLab."""

import subprocess

import nbformat
import pytest
from playwright.sync_api import expect

from tests import REPOSITORY
from tests.browser.lab import PATIENCE, LateKernel
from tests.browser.walkthrough import comparison, edit, fills, leave, run_it, what_if

pytestmark = pytest.mark.slow
RELEASE = "d9603ab"  # 0.7.0


def open_copy(page, lesson, width):
    """Open a copy of a lesson, without waiting for anything."""
    page.open(page.lab.add("late.ipynb", page.lab.read(lesson)), width=width, height=768, wait=False)


def saved_outputs(page, code):
    """Save the notebook, and return the outputs of the first cell that has this code."""
    with page.raw.expect_response(lambda answer: answer.request.method == "PUT" and "/contents/" in answer.url):
        page.raw.locator(".jp-NotebookPanel [data-jp-item-name=save]").click()
    cells = [cell for cell in page.lab.read("late").cells if cell.cell_type == "code" and code in cell.source]
    return str(cells[0].outputs)


@pytest.mark.parametrize("width", [1366, 800])
def test_the_controls_come_with_the_kernel_and_until_then_the_picture_steps_and_is_saved(page, width):
    kernel = LateKernel(page)
    open_copy(page, "01_lww_element_set", width)
    area = comparison(page)
    area.get_by_role("button", name="What if").click(timeout=PATIENCE)
    area.locator(".head i").nth(2).click()
    assert "crdtviz-walkthrough" in saved_outputs(page, "Walkthrough(")
    expect(area.get_by_text("Waiting for the kernel")).to_be_visible()
    area.get_by_role("button", name="Starting").click()
    assert "crdtviz-walkthrough" in saved_outputs(page, "Walkthrough(")

    kernel.arrive()
    expect(area.get_by_role("textbox")).to_be_editable()
    expect(area.locator(".crdtviz:visible")).to_have_count(1)
    expect(area.locator("[name=step]").nth(2)).to_be_checked()
    assert "crdtviz-walkthrough" in saved_outputs(page, "Walkthrough(")
    assert len(kernel.held) == 1


def test_the_button_of_another_panel_waits_for_the_kernel_too(page):
    kernel = LateKernel(page)
    open_copy(page, "05_tombstone_gc", 800)
    page.notebook.get_by_role("button", name="run the cell").first.click(timeout=PATIENCE)
    assert "crdtviz-acks" in saved_outputs(page, "Acknowledgements(")
    kernel.arrive()
    expect(page.notebook.get_by_label("has left")).to_be_visible()


def test_no_other_cell_runs_if_the_reader_has_moved_on(page):
    kernel = LateKernel(page)
    open_copy(page, "01_lww_element_set", 1366)
    comparison(page).get_by_role("button", name="What if").click(timeout=PATIENCE)
    exercise = page.cell("Workshop(")
    exercise.locator(".cm-content").click()
    kernel.arrive()
    expect(comparison(page).get_by_text("did not run")).to_be_visible()
    run_it(page)
    expect(exercise.locator(".jp-OutputArea-output")).to_have_count(0)


def test_if_the_toolbar_does_not_tell_that_the_kernel_is_late_a_second_click_runs_the_cell(page):
    kernel = LateKernel(page)
    page.open("01_lww_element_set", width=1366, height=768)
    page.raw.locator("[data-status=initializing]").first.evaluate("indicator => indicator.dataset.status = 'other'")
    area = comparison(page)
    what_if(page)
    expect(area.locator(".jp-OutputArea-child")).to_have_count(0)
    area.locator(".head i").nth(2).click()
    expect(area.locator(".views").get_by_text("Ctrl+Enter")).to_be_visible()
    kernel.arrive()
    page.wait_idle()
    area.get_by_role("button", name="Starting").click()
    expect(area.get_by_role("textbox")).to_be_editable()
    expect(area.locator(".crdtviz:visible")).to_have_count(1)
    expect(area.locator("[name=step]").nth(2)).to_be_checked()


def test_if_command_links_do_nothing_a_sentence_says_how_to_run_the_cell(tab):
    tab.switch("01_lww_element_set")
    tab.wait_idle()
    area = comparison(tab)
    area.evaluate("area => area.addEventListener('click', event => event.stopPropagation())")
    what_if(tab)
    expect(area.locator(".views").get_by_text("Ctrl+Enter")).to_be_visible()
    tab.raw.keyboard.press("Control+Enter")
    expect(area.get_by_role("textbox")).to_be_editable()


@pytest.mark.parametrize("width", [1366, 800, 390])
def test_the_controls_stay_open_and_show_all_steps(tab, width):
    tab.switch("05_tombstone_gc", width=width, height=768)
    run_it(tab)
    what_if(tab)
    field = comparison(tab).get_by_role("textbox")
    expect(field).to_be_in_viewport(ratio=1)
    assert field.evaluate("field => field.scrollWidth <= field.clientWidth && field.scrollHeight <= field.clientHeight")
    expect(comparison(tab).get_by_text("not saved")).to_be_visible()


def test_a_long_run_gets_its_own_style_and_a_short_one_can_follow(tab):
    tab.switch("03_mv_register", width=800, height=768)
    run_it(tab)
    for steps, columns in [(12, 8), (2, 3), (11, 8)]:
        edit(tab, "; ".join(f"write mia v{number}" for number in range(steps)))
        expect(comparison(tab).locator(".head b:visible")).to_have_count(columns)


def test_a_lesson_of_an_earlier_release_works_beside_a_new_one(page, lab):
    name = "03_mv_register.ipynb"
    shown = subprocess.run(["git", "show", f"{RELEASE}:notebooks/{name}"], cwd=REPOSITORY, capture_output=True)
    if shown.returncode:
        pytest.skip(f"this clone lacks the commit {RELEASE}")
    old = lab.add("old.ipynb", nbformat.reads(shown.stdout.decode(), as_version=4))
    page.open(old, width=1366, height=768)
    page.opened.add(name)
    for path in (name, old):  # each is used while the page has the other's styles and scripts
        page.raw.evaluate("async path => { await jupyterapp.commands.execute('docmanager:open', {path}) }", path)
        page.wait_open(path, "light")
        area = comparison(page)
        area.get_by_role("button", name="Full screen").click()
        fills(page, 3)
        page.raw.keyboard.press("PageDown")
        leave(page)
        run_it(page)
        expect(area.locator("[name=step]").nth(1)).to_be_checked()
        edit(page, "write mia Zoo; mia -> pia")
        expect(area).to_be_in_viewport(ratio=0.99)
