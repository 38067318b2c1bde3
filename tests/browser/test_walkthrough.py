"""An instructor walks a class through the three versions, in JupyterLab on a projector."""

from contextlib import closing

import pytest
from playwright.sync_api import expect

from tests.browser.conftest import require
from tests.browser.firefox import FIREFOX, Firefox
from tests.browser.lab import PATIENCE, LateKernel, go_to
from tests.browser.players import document
from tests.browser.screens import LEGIBLE, MEASURE, VIEWS, smallest
from tests.browser.visitors import Visitor
from tests.browser.walkthrough import FILLS, comparison, edit, run_it
from tests.notebooks.lessons import LESSONS
from tests.notebooks.pictures import on_main_path, player_of


def stored(path):
    (output,) = on_main_path(path, "Walkthrough(").outputs
    return f"<!DOCTYPE html><meta charset=utf-8>{output.data['text/html']}"


@pytest.mark.slow
def test_ticking_a_version_keeps_the_step_that_an_example_or_an_edit_has_shown(page):
    page.open(LESSONS[2].stem, width=1366, height=768)
    run_it(page)
    area = comparison(page)
    steps = area.locator(".crdtviz:visible [name=step]")
    graphs = area.locator(".graph:visible")
    broken = area.get_by_role("checkbox", name="broken")

    go_to(steps.nth(3))
    area.get_by_role("combobox", name="Example").select_option("The opening story")
    expect(steps.first).to_be_checked()
    broken.uncheck()
    expect(graphs).to_have_count(2)
    expect(steps.first).to_be_checked()

    go_to(steps.nth(1))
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


@pytest.mark.everyday
@pytest.mark.parametrize(("allowed", "buttons"), [("*", 1), ("'none'", 0)])
def test_there_is_a_button_only_where_full_screen_is_possible(chromium, allowed, buttons):
    with chromium.new_context() as profile:
        page = profile.new_page()
        page.set_content(f'<iframe allow="fullscreen {allowed}"></iframe>')
        page.frames[1].set_content(stored(LESSONS[0]))
        assert page.frames[1].get_by_role("button", name="Full screen").count() == buttons


@pytest.mark.slow
def test_without_command_links_a_sentence_says_how_to_run_the_cell(context, plain):
    with context.new_page() as with_scripts:
        for page in (with_scripts, plain):
            page.set_content(stored(LESSONS[0]))
            expect(page.get_by_text("run this cell")).to_be_visible()


@pytest.mark.slow
@pytest.mark.parametrize("client", ["lab", "notebooks"])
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


@pytest.mark.everyday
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


@pytest.mark.everyday
def test_before_the_first_step_a_graph_has_all_its_boxes_but_not_their_contents(plain):
    plain.set_content(document([player_of(LESSONS[2])]))
    places = "all => all.map(box => JSON.stringify(box.getBoundingClientRect()))"
    empty = plain.locator(".outline rect:visible").evaluate_all(places)
    texts = plain.locator(".plot text:visible").all_text_contents()
    assert {text for text in texts if not text.startswith("step ")} == {"mia", "noah", "pia"}
    plain.locator("[name=step]").last.check(force=True)
    assert empty == plain.locator(".state:visible").evaluate_all(places) != []
