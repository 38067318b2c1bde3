"""An instructor walks a class through the three versions, in JupyterLab on a projector."""

import re
from contextlib import closing

import pytest
from playwright.sync_api import expect

from tests.browser.conftest import require
from tests.browser.firefox import FIREFOX, Firefox
from tests.browser.lab import PATIENCE, LateKernel
from tests.browser.players import document
from tests.browser.screens import LEGIBLE, MEASURE, VIEWS, choose, smallest, whole
from tests.browser.visitors import Visitor
from tests.browser.walkthrough import EXECUTE, FILLS, comparison, edit, fills, leave, run_it, shows_its_steps, what_if
from tests.cases import everyday
from tests.notebooks.lessons import LESSONS, cell_of
from tests.notebooks.pictures import on_main_path, player_of
from tests.notebooks.replay import nbval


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


def stored(path):
    (output,) = on_main_path(path, "Walkthrough(").outputs
    return f"<!DOCTYPE html><meta charset=utf-8>{output.data['text/html']}"


@pytest.mark.slow
@pytest.mark.everyday
def test_through_a_teachers_day_the_picture_fits_the_steps(page, lab):
    name = lab.add("class.ipynb", lab.read(LESSONS[2].stem))
    page.open(LESSONS[0].stem, width=1366, height=768)  # it stays open, and has the same headings
    page.raw.evaluate("async path => { await jupyterapp.commands.execute('docmanager:open', {path}) }", name)
    page.wait_open(name, "light")
    area, keyboard = comparison(page), page.raw.keyboard
    field, steps = area.get_by_role("textbox"), area.locator(".crdtviz:visible [name=step]")
    page.notebook.get_by_role("link", name="compare the three versions").click()
    expect(area).to_be_in_viewport()

    # before the cell has run; a clicker's key for a black screen is JupyterLab's for a new cell
    cells = page.notebook.locator(".jp-Cell").count()
    area.get_by_role("button", name="Full screen").click()
    fills(page, 3)
    for key in ("PageDown", "ArrowRight", "b", "ArrowDown", "PageUp"):
        keyboard.press(key)
    expect(steps.nth(2)).to_be_checked()
    run_it(page)
    fills(page, 3)
    expect(steps.nth(2)).to_be_checked()
    leave(page)
    assert page.notebook.locator(".jp-Cell").count() == cells

    assert page.findings(".jp-OutputArea:has(.crdtviz-walkthrough, .cases)") == []
    original = field.input_value()
    shows_its_steps(page, original)
    is_refused(page, "write mia Park; noah sings")

    # a rehearsal, with the phones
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
    rehearsed = "write mia Park; mia -> noah; noah -> pia"
    shows_its_steps(page, rehearsed)
    expect(area.get_by_role("radio", name="Phones")).to_be_checked()
    game = page.cell("Vectors(")
    game.locator(".cm-content").press("Control+Enter")
    expect(game.get_by_title("mia writes Lake")).to_be_visible()

    # after a reload, the widgets of the same kernel are back
    page.command("docmanager:save")
    page.open(name, width=1366, height=768)
    area.scroll_into_view_if_needed()
    shows_its_steps(page, rehearsed)
    edit(page, "write noah Lake; noah -> mia")
    for tap in ("mia writes Lake", "noah writes Zoo", "mia merges noah's copy", "mia writes Pool"):
        game.get_by_title(tap).click()
    expect(page.notebook.locator(".crdtviz-solved-vectors")).to_be_attached()

    page.switch(name, width=1366, height=768)  # closes the tab, and opens it again
    area.scroll_into_view_if_needed()
    shows_its_steps(page, "write noah Lake; noah -> mia")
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
    page.raw.evaluate(EXECUTE, cell_of(LESSONS[2], "Workshop").partition("\nWorkshop(")[0])
    area.get_by_role("checkbox", name="yours").check()
    fills(page, 4)
    is_refused(page, "write mia Park; noah dances")
    keyboard.press("PageUp")
    expect(area.get_by_text("✗ Step 2:")).to_be_in_viewport()
    fills(page, 4)
    whole(page.raw)

    examples = area.get_by_role("combobox", name="Example")
    examples.focus()
    examples.select_option(area.get_by_text("stale incoming").get_attribute("value"))
    expect(steps.first).to_be_checked()
    for _ in range(steps.count()):
        keyboard.press("ArrowRight")
    expect(area.locator(".rule.bad .version:visible")).to_have_text(["attempt"])
    leave(page)

    published = field.input_value()
    page.raw.evaluate("jupyterapp.shell.currentWidget.sessionContext.restartKernel()")
    says_that_the_kernel_was_restarted(page)
    shows_its_steps(page, published)
    expect(area.locator(".graph:visible")).to_have_count(4)

    steps.nth(1).check(force=True)
    run_it(page)
    shows_its_steps(page, published)
    expect(steps.nth(1)).to_be_checked()

    area.locator(".what:visible").click()
    keyboard.press("Control+Enter")
    expect(field).to_have_value(original)
    edit(page, rehearsed)
    page.command("docmanager:save")
    page.command("kernelmenu:shutdown")
    shows_its_steps(page, rehearsed)
    field.fill(original)
    field.press("Enter")
    expect(area.get_by_text("Waiting for the kernel")).to_be_visible()
    expect(area.locator(".stage:visible")).not_to_have_css("opacity", "1")
    expect(area.get_by_role("button", name="run the cell again")).to_be_visible()

    page.open(name)
    shows_its_steps(page, original)
    expect(page.notebook.get_by_text("Loading widget").locator("visible=true")).to_have_count(0)
    run_it(page)
    replayed = nbval(lab.root / name)
    assert replayed.returncode == 0, replayed.stdout[-2000:]


@pytest.mark.slow
def test_ticking_a_version_keeps_the_step_that_an_example_or_an_edit_has_shown(page):
    page.open(LESSONS[2].stem, width=1366, height=768)
    run_it(page)
    area = comparison(page)
    steps = area.locator(".crdtviz:visible [name=step]")
    graphs = area.locator(".graph:visible")
    broken = area.get_by_role("checkbox", name="broken")

    steps.nth(3).check(force=True)
    area.get_by_role("combobox", name="Example").select_option("The opening story")
    expect(steps.first).to_be_checked()
    broken.uncheck()
    expect(graphs).to_have_count(2)
    expect(steps.first).to_be_checked()

    steps.nth(1).check(force=True)
    edit(page, "write mia Park; mia -> noah; write noah Zoo")
    broken.check()
    expect(graphs).to_have_count(3)
    expect(steps.last).to_be_checked()


@pytest.mark.slow
def test_an_untrusted_notebook_has_the_table_and_no_button(tab, lab):
    tab.switch(lab.untrusted(LESSONS[2].name), kernel=False)
    expect(comparison(tab)).to_contain_text("text version")
    assert comparison(tab).get_by_role("button").count() == 0
    table = tab.notebook.locator(".cases")
    expect(table.get_by_text("6 of 9")).to_be_visible()
    table.locator("summary").first.click()
    expect(table.get_by_text("Expected:", exact=True).first).to_be_visible()


@pytest.mark.parametrize(("allowed", "buttons"), [("*", 1), ("'none'", 0)])
def test_there_is_a_button_only_where_full_screen_is_possible(chromium, allowed, buttons):
    with chromium.new_context() as profile:
        page = profile.new_page()
        page.set_content(f'<iframe allow="fullscreen {allowed}"></iframe>')
        page.frames[1].set_content(stored(LESSONS[0]))
        assert page.frames[1].get_by_role("button", name="Full screen").count() == buttons


def test_without_command_links_a_sentence_says_how_to_run_the_cell(context, plain):
    with context.new_page() as with_scripts:
        for page in (with_scripts, plain):
            page.set_content(stored(LESSONS[0]))
            expect(page.get_by_text("run this cell")).to_be_visible()


@pytest.mark.slow
@pytest.mark.parametrize("client", [everyday("lab"), "notebooks"])
def test_what_if_runs_the_cell_by_keyboard_and_keeps_step_and_view(page, lab, client):
    name = lab.add(f"what_if_{client}.ipynb", lab.read(LESSONS[0].stem))
    page.opened.add(name)
    page.raw.set_viewport_size({"width": 1366, "height": 768})
    kernel = LateKernel(page)
    page.raw.goto(f"{lab.url}/{client.replace('lab', 'lab/workspaces/keys/tree')}/{name}?token={lab.token}")
    page.notebook = page.raw.locator(".jp-Notebook")
    page.notebook.get_by_role("link", name="compare the three versions").click(timeout=PATIENCE)
    area, keyboard = comparison(page), page.raw.keyboard
    area.locator("[name=step]").first.focus()
    back = ["Shift+Tab"] * 4  # past the three buttons, to the views
    for key in ("ArrowRight", "ArrowRight", *back, "ArrowRight", "Tab"):
        keyboard.press(key)
    expect(area.get_by_role("button", name="What if")).to_be_focused()
    expect(area.get_by_text("run this cell")).to_be_hidden()
    assert page.raw.locator(".jupyter-widgets").count() == 0, "nothing runs without a click"

    keyboard.press("Enter")
    expect(area.get_by_role("button", name="Starting")).to_be_visible()
    kernel.arrive()
    expect(area.get_by_role("textbox")).to_be_editable()
    expect(area.locator("[name=step]").nth(2)).to_be_checked()
    expect(area.get_by_role("radio", name="Code")).to_be_checked()
    expect(area).to_be_in_viewport(ratio=0.99)
    keyboard.press("Tab")
    expect(area.get_by_role("combobox", name="Example")).to_be_focused()
    assert page.raw.locator(".jupyter-widgets.crdtviz-panel").count() == 1, "no other cell has run"


@pytest.mark.slow
def test_firefox_fills_the_screen_from_a_plain_page(tmp_path):
    require(FIREFOX, "apt install firefox-esr, or name a browser in FIREFOX")
    (file := tmp_path / "page.html").write_text(stored(LESSONS[2]), encoding="utf-8")
    with closing(Firefox(tmp_path / "profile", 1366, 768)) as window:
        # Only a page with the focus may fill the screen, and in the first tab, the address bar has it.
        window.page = window.ask("browsingContext.create", type="tab")["context"]
        window.goto(file.as_uri())
        Visitor(window).tap("Full screen")
        Visitor(window).wait(f"({FILLS})(3)", seconds=30)
        for view in VIEWS:
            Visitor(window).tap(view, ".views label")
            found = window.run(f"({MEASURE})()")
            assert not found["cut"] and smallest(found) >= LEGIBLE
            assert bool(found["code"]) == (view == "Code")


def test_graphs_shrink_by_up_to_a_fifth_before_the_columns_stack(plain):
    plain.set_content(document([player_of(LESSONS[2])]))
    side_by_side, stacked = [], []
    for width in range(600, 900, 20):
        plain.locator(".crdtviz").evaluate(f"player => player.style.width = '{width}px'")
        graphs = plain.locator(".plot svg:visible").evaluate_all(
            "all => all.map(svg => [svg.getBoundingClientRect().top, svg.getScreenCTM().a])"
        )
        tops, scales = zip(*graphs)
        (side_by_side if len(set(tops)) == 1 else stacked).extend(scales)
    assert 0.795 < min(side_by_side) < 0.84 and min(stacked) >= 1


def test_before_the_first_step_a_graph_has_all_its_boxes_but_not_their_contents(plain):
    plain.set_content(document([player_of(LESSONS[2])]))
    places = "all => all.map(box => JSON.stringify(box.getBoundingClientRect()))"
    empty = plain.locator(".outline rect:visible").evaluate_all(places)
    assert set(plain.locator(".plot text:visible").all_text_contents()) == {"mia", "noah", "pia"}
    plain.locator("[name=step]").last.check(force=True)
    assert empty == plain.locator(".state:visible").evaluate_all(places) != []
