"""Whatever a teacher does with the comparison of lesson 03, its picture fits its steps."""

import re
from contextlib import closing
from itertools import pairwise

import pytest
from playwright.sync_api import expect

from tests.browser.lab import LabPage, go_to
from tests.browser.screens import choose, whole
from tests.browser.walkthrough import EXECUTE, comparison, edit, fills, leave, run_it, shows_its_steps, what_if
from tests.notebooks.lessons import LESSONS, cell_of
from tests.notebooks.replay import nbval

pytestmark = pytest.mark.everyday
STEPS = ".crdtviz:visible [name=step]"
REHEARSED = "write mia Park; mia -> noah; noah -> pia"


@pytest.fixture
def name(lab, request):
    """The name of a copy of the lesson, which the test may save."""
    return lab.add(f"{request.node.name}.ipynb", lab.read(LESSONS[2].stem))


@pytest.fixture
def page(tab, name):
    """The shared tab with that copy, after a click on "What if"."""
    tab.switch(name, width=1366, height=768)
    run_it(tab)
    return tab


def is_refused(page, text):
    area = comparison(page)
    area.get_by_role("textbox").fill(text)
    page.raw.keyboard.press("Enter")
    colour = area.get_by_text("✗ Step 2:").evaluate("message => getComputedStyle(message).color")
    red, green, blue, *_ = map(float, re.findall(r"[\d.]+", colour))
    assert red > 2 * max(green, blue)
    expect(area.locator(".stage:visible")).not_to_have_css("opacity", "1")
    expect(area.get_by_role("textbox")).to_have_value(text)


def says_that_the_kernel_was_restarted(page):
    note = "controls => getComputedStyle(controls, '::before').content.includes('What if')"
    page.raw.wait_for_function(note, arg=comparison(page).locator(".crdtviz-controls").element_handle())


def start_the_game(page):
    game = page.cell("Vectors(")
    game.locator(".cm-content").press("Control+Enter")
    expect(game.get_by_title("mia writes Lake")).to_be_visible()


def win_the_game(page):
    for tap in ("mia writes Lake", "noah writes Zoo", "mia merges noah's copy", "mia writes Pool"):
        page.cell("Vectors(").get_by_title(tap).click()
    expect(page.notebook.locator(".crdtviz-solved-vectors").first).to_be_attached()


def add_your_rule(page):
    page.raw.evaluate(EXECUTE, cell_of(LESSONS[2], "Workshop").partition("\nWorkshop(")[0])
    comparison(page).get_by_role("checkbox", name="yours").check()
    expect(comparison(page).locator(".graph:visible")).to_have_count(4)


def choose_the_published_example(area):
    examples = area.get_by_role("combobox", name="Example")
    examples.focus()
    examples.select_option(area.get_by_text("stale incoming").get_attribute("value"))
    expect(area.locator(STEPS).first).to_be_checked()


def test_a_teacher_presents_edits_and_saves_a_lesson_and_nbval_still_passes(tab, lab, name):
    tab.switch(LESSONS[0].stem, width=1366, height=768, kernel=False)  # it stays open, and has the same headings
    tab.opened.add(name)
    tab.raw.evaluate("async path => { await jupyterapp.commands.execute('docmanager:open', {path}) }", name)
    tab.wait_open(name, "light")
    area, keyboard = comparison(tab), tab.raw.keyboard
    steps = area.locator(STEPS)
    tab.notebook.get_by_role("link", name="compare the three versions").click()
    expect(area).to_be_in_viewport()

    # before the cell has run; a clicker's key for a black screen is JupyterLab's for a new cell
    cells = tab.notebook.locator(".jp-Cell").count()
    area.get_by_role("button", name="Full screen").click()
    fills(tab, 3)
    for key in ("PageDown", "ArrowRight", "b", "ArrowDown", "PageUp"):
        keyboard.press(key)
    expect(steps.nth(2)).to_be_checked()
    run_it(tab)
    fills(tab, 3)
    expect(steps.nth(2)).to_be_checked()
    leave(tab)
    expect(tab.notebook.locator(".jp-Cell")).to_have_count(cells)

    edit(tab, REHEARSED)
    start_the_game(tab)
    win_the_game(tab)
    tab.command("docmanager:save")
    replayed = nbval(lab.root / name)
    assert replayed.returncode == 0, replayed.stdout[-2000:]


def test_steps_can_be_typed_pasted_and_chosen(page):
    area = comparison(page)
    field = area.get_by_role("textbox")
    assert page.findings(".jp-OutputArea:has(.crdtviz-walkthrough, .cases)") == []
    original = field.input_value()
    shows_its_steps(page, original)
    is_refused(page, "write mia Park; noah sings")

    area.get_by_role("radio", name="Phones").check()
    edit(page, "write mia Zoo; mia -> pia", "Control+Enter")
    edit(page, original, "Control+Enter")
    page.raw.context.grant_permissions(["clipboard-write"])
    page.raw.evaluate("text => navigator.clipboard.writeText(text)", "write mia Park\r\n\r\nmia -> noah\r\n")
    for key in ("Control+a", "Control+v", "Enter"):
        field.press(key)
    shows_its_steps(page, "write mia Park; mia -> noah")
    menu = area.get_by_role("combobox", name="Then")
    for times in (1, 2):
        menu.select_option("pia merges noah's copy")
        shows_its_steps(page, "write mia Park; mia -> noah" + "; noah -> pia" * times)
    menu.select_option("remove the last step")
    shows_its_steps(page, REHEARSED)
    expect(area.get_by_role("radio", name="Phones")).to_be_checked()


@pytest.fixture
def tab_with_stopped_clock(context, lab):
    """A new tab, in which ipywidgets never stops waiting for a widget.

    Its `get_model` polls for two seconds, and does not look again after its last pause. If the widgets are restored
    during that pause, it reports "model not found" although it has them. That happens mostly on a busy machine.
    """
    with closing(LabPage(context, lab)) as tab:
        tab.raw.add_init_script("{ const start = Date.now(); Date.now = () => start; }")
        yield tab
    lab.shutdown_kernels(tab.opened)


def test_the_widgets_are_back_after_a_reload_and_after_the_lesson_was_closed(tab_with_stopped_clock, name):
    page = tab_with_stopped_clock
    page.open(name, width=1366, height=768)
    run_it(page)
    area = comparison(page)
    edit(page, REHEARSED)
    start_the_game(page)
    page.command("docmanager:save")
    page.open(name, width=1366, height=768)
    area.scroll_into_view_if_needed()
    shows_its_steps(page, REHEARSED)
    edit(page, "write noah Lake; noah -> mia")
    win_the_game(page)

    page.switch(name, width=1366, height=768)
    area.scroll_into_view_if_needed()
    shows_its_steps(page, "write noah Lake; noah -> mia")
    area.get_by_role("button", name="Full screen").click()
    what_if(page)
    edit(page, REHEARSED)
    leave(page)


def test_wide_graphs_keep_apart_in_the_notebook_and_in_full_screen(page):
    area = comparison(page)

    def least_gap():
        graphs = [graph.bounding_box() for graph in area.locator(".step:has(:checked) .plot div:visible").all()]
        return min(right["x"] - left["x"] - left["width"] for left, right in pairwise(graphs))

    edit(page, "write mia Park; mia -> noah; write noah Beach; noah -> pia; write pia Garden; pia -> noah")
    area.get_by_role("radio", name="Merge graph").check()
    assert least_gap() >= 8
    area.get_by_role("button", name="Full screen").click()
    fills(page, 3)
    assert least_gap() >= 10  # more would make the letters too small
    leave(page)


def test_the_controls_work_in_full_screen(page):
    area, keyboard = comparison(page), page.raw.keyboard
    field, steps = area.get_by_role("textbox"), area.locator(STEPS)
    original = field.input_value()
    edit(page, REHEARSED)
    area.get_by_role("button", name="Full screen").click()
    expect(field).to_be_hidden()
    choose(area, "Code")
    what_if(page)
    edit(page, original)
    expect(area.get_by_role("radio", name="Code")).to_be_checked()
    choose(area, "Merge graph")
    fills(page, 3)
    keyboard.press("PageDown")
    expect(field).to_be_hidden()
    keyboard.press("PageUp")
    for key in ("Tab", "Tab", "Enter", "Tab", "Tab", "Space"):  # to "What if", and then to the first version
        keyboard.press(key)
    fills(page, 2)
    expect(steps.nth(5)).to_be_checked()
    keyboard.press("Space")
    fills(page, 3)

    area.get_by_role("checkbox", name="yours").click()
    expect(area).to_contain_text("Run the cell that defines it")
    add_your_rule(page)
    fills(page, 4)
    is_refused(page, "write mia Park; noah dances")
    keyboard.press("PageUp")
    expect(area.get_by_text("✗ Step 2:")).to_be_in_viewport()
    fills(page, 4)
    whole(page.raw)

    choose_the_published_example(area)
    for _ in range(steps.count()):
        keyboard.press("ArrowRight")
    expect(area.locator(".rule.bad .version:visible")).to_have_text(["attempt"])
    leave(page)


def test_a_restart_or_a_shutdown_of_the_kernel_keeps_the_picture(page, name):
    area, keyboard = comparison(page), page.raw.keyboard
    field, steps = area.get_by_role("textbox"), area.locator(STEPS)
    original = field.input_value()
    add_your_rule(page)
    choose_the_published_example(area)
    expect(field).not_to_have_value(original)
    published = field.input_value()
    shows_its_steps(page, published)

    page.raw.evaluate("jupyterapp.shell.currentWidget.sessionContext.restartKernel()")
    says_that_the_kernel_was_restarted(page)
    shows_its_steps(page, published)
    expect(area.locator(".graph:visible")).to_have_count(4)

    go_to(steps.nth(1))
    run_it(page)
    shows_its_steps(page, published)
    expect(steps.nth(1)).to_be_checked()

    area.locator(".what:visible").click()
    keyboard.press("Control+Enter")
    expect(field).to_have_value(original)
    edit(page, REHEARSED)
    page.command("docmanager:save")
    page.command("kernelmenu:shutdown")
    shows_its_steps(page, REHEARSED)
    field.fill(original)
    field.press("Enter")
    expect(area.get_by_text("Waiting for the kernel")).to_be_visible()
    expect(area.locator(".stage:visible")).not_to_have_css("opacity", "1")
    expect(area.get_by_role("button", name="run the cell again")).to_be_visible()

    page.open(name)
    shows_its_steps(page, original)
    expect(page.notebook.get_by_text("Loading widget").locator("visible=true")).to_have_count(0)
    run_it(page)
