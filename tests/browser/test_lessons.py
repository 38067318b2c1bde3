"""Each lesson in JupyterLab on a small laptop. It is opened once, and then used as a learner would use it."""

import pytest
from playwright.sync_api import expect

from crdtviz.pictures.graphs.model import StateGraph
from tests.browser.lab import PATIENCE, go_to, step_through
from tests.browser.measures import HEIGHT, MOST, PLACES, SMALLEST, WAIT_UNTIL_AT_REST
from tests.browser.players import click_next
from tests.browser.screens import LEGIBLE, SCREENS, VIEWS, choose, smallest, whole
from tests.browser.walkthrough import EXECUTE, comparison, fills, leave, run_it, what_if
from tests.cases import slow_except
from tests.notebooks.answers import worked
from tests.notebooks.execute import CORE
from tests.notebooks.invited import INVITED, changed_cell
from tests.notebooks.lessons import LESSONS, WITH_VERSIONS
from tests.notebooks.pictures import player_of, walkthrough_at_what_if

ENOUGH = 200  # pixels of a player's height: its question or its buttons, and its timeline
HAS_OUTPUT = """([place, text]) => {
  const cell = jupyterapp.shell.currentWidget.content.widgets[place];
  return JSON.stringify(cell.model.outputs.toJSON()).includes(text);
}"""


@pytest.mark.everyday
@pytest.mark.parametrize("path", slow_except(CORE, *LESSONS), ids=lambda path: path.stem)
def test_a_lesson_works_from_its_first_screen_to_its_verdicts(tab, path):
    tab.switch(path.stem, width=1366, height=768)
    # JupyterLab starts with the list of files open, which makes the lines of text shorter.
    tab.command("application:toggle-left-area")
    expect(tab.raw.locator("#jp-left-stack")).to_be_visible()
    expect(tab.notebook.locator("h1")).to_be_in_viewport(ratio=0.99)
    if path.stem == "08_text":
        the_editors_are_in_view_once_their_cell_has_run(tab)
    if path not in WITH_VERSIONS:  # the two lessons with which one can begin
        the_first_player_is_in_view_without_scrolling(tab)
    if path in WITH_VERSIONS:
        the_comparison_fits_the_window_from_its_first_step(tab, path)
        it_still_fits_with_the_controls_after_an_edit_and_after_full_screen(tab, path)
    tab.command("application:toggle-left-area")
    expect(tab.raw.locator("#jp-left-stack")).to_be_hidden()
    if path in WITH_VERSIONS:
        full_screen_shows_all_columns_also_with_a_fourth_and_after_an_edit(tab, path)
        tab.raw.set_viewport_size({"width": 1366, "height": 768})
        each_verdict_comes_into_view_below_a_cell_at_the_bottom_of_the_window(tab, path)
    if path.stem in INVITED:
        the_invited_change_redraws_the_timeline(tab, path)
    if path in LESSONS:
        the_verdict_on_problem_2_is_in_view_after_shift_enter(tab, path)
    tab.lab.shutdown_kernels(tab.opened)


def the_invited_change_redraws_the_timeline(tab, path):
    ids = [cell.id for cell in tab.lab.read(path.stem).cells]
    cell = tab.cell(ids.index("by-hand"))
    cell.scroll_into_view_if_needed()
    figure = cell.locator(".jp-RenderedImage img")
    stored = figure.get_attribute("src")
    cell.locator(".cm-content").click()
    tab.raw.keyboard.press("Control+a")
    tab.raw.keyboard.insert_text(changed_cell(path.stem))
    tab.raw.keyboard.press("Shift+Enter")
    change = INVITED[path.stem]
    tab.raw.wait_for_function(HAS_OUTPUT, arg=[ids.index("by-hand"), f"{change.step}. {change.sentence}"])
    expect(figure).to_be_visible()
    expect(figure).not_to_have_attribute("src", stored)


def the_verdict_on_problem_2_is_in_view_after_shift_enter(tab, path):
    place = [cell.id for cell in tab.lab.read(path.stem).cells].index("design")
    answer = next(cell.source for cell in worked(path).cells if cell.id == "design")
    cell = tab.cell(place)
    cell.scroll_into_view_if_needed()
    cell.locator(".cm-content").click()
    tab.raw.keyboard.press("Control+a")
    tab.raw.keyboard.insert_text(answer)
    tab.raw.keyboard.press("Shift+Enter")
    if path.stem == "04_causal_context":
        verdict = cell.locator(".crdtviz-verdict.solved")
    else:
        verdict = cell.locator(".step:last-child").get_by_text("Should be")
    expect(verdict).to_be_in_viewport(ratio=0.99, timeout=PATIENCE)


def the_first_player_is_in_view_without_scrolling(tab):
    player = tab.notebook.locator(".crdtviz:has([name=step])").first
    player.wait_for()
    window = tab.notebook.bounding_box()
    in_view = window["y"] + window["height"] - player.bounding_box()["y"]
    assert in_view >= ENOUGH, "the first player has to be on the first screen: shorten the text above it"


def the_editors_are_in_view_once_their_cell_has_run(tab):
    tab.wait_idle()
    cell = tab.notebook.locator(".jp-CodeCell").first
    tab.notebook.locator("h2").first.evaluate("heading => heading.scrollIntoView()")
    expect(cell).to_be_in_viewport(ratio=0.99)
    cell.locator(".cm-content").press("Control+Enter")
    expect(cell.locator(".editors")).to_be_in_viewport(ratio=0.99)
    expect(tab.notebook.locator("h2").first).to_be_in_viewport()


def is_inside_the_window(tab):
    """Check that all of the comparison can be seen at once, with its controls if they are open, and can be read."""
    area = comparison(tab)
    expect(area).to_be_in_viewport(ratio=0.998)
    expect(area.locator("[data-projector]:visible")).to_have_count(1)
    player = area.locator(".crdtviz:visible").element_handle()
    tab.raw.wait_for_function(f"player => ({SMALLEST})(player) >= 12", arg=player)


def the_comparison_fits_the_window_from_its_first_step(tab, path):
    tab.notebook.get_by_role("link", name="compare the three versions").click()
    area = comparison(tab)
    player = area.locator(".crdtviz:visible")
    expect(player.locator(".corner")).to_be_in_viewport(ratio=1)
    player.evaluate(WAIT_UNTIL_AT_REST)
    click_next(player)
    expect(player.locator("[name=step]").nth(1)).to_be_checked()
    is_inside_the_window(tab)

    graphs = [StateGraph(trace) for trace in player_of(path).traces]
    go_to(player.locator("[name=step]").first)
    for k, _ in step_through(player):
        assert player.locator(".say svg:visible").evaluate_all(PLACES) == [graph.places[k] for graph in graphs]
    expect(player.locator(".version:visible")).to_have_text(["broken", "attempt", "fixed"], use_inner_text=True)
    expect(player.locator(".lane:visible")).to_have_count(len(graphs[0].trace.replicas))
    choose(player, "Phones")
    expect(player.locator(".phones:visible")).to_have_count(3)
    is_inside_the_window(tab)
    choose(player, "Code")
    expect(player.locator(".listing:visible")).to_have_count(3)
    expect(player.locator(".at-fault:visible")).to_have_count(2)
    is_inside_the_window(tab)
    choose(player, "Merge graph")


def it_still_fits_with_the_controls_after_an_edit_and_after_full_screen(tab, path):
    area = comparison(tab)
    field, steps = area.get_by_role("textbox"), area.locator(".crdtviz:visible [name=step]")
    examples = area.get_by_role("combobox", name="Example")
    expect(examples).to_have_count(0)  # as the lesson says, "What if" brings the menu
    run_it(tab)
    expect(examples).to_be_visible()
    expect(steps.last).to_be_checked()
    is_inside_the_window(tab)
    original = field.input_value()
    field.fill(walkthrough_at_what_if(path).steps.value)
    field.press("Enter")
    expect(area.locator(".crdtviz-live [name=step]").last).to_be_checked()
    is_inside_the_window(tab)
    area.get_by_role("button", name="Full screen").click()
    fills(tab, 3)
    leave(tab)
    is_inside_the_window(tab)
    examples.select_option(index=0)
    expect(field).to_have_value(original)
    expect(steps.first).to_be_checked()


def full_screen_shows_all_columns_also_with_a_fourth_and_after_an_edit(tab, path):
    area = comparison(tab)
    exercise = next(cell.source for cell in tab.lab.read(path.stem).cells if "import Workshop" in cell.source)
    tab.raw.evaluate(EXECUTE, exercise.partition("\nWorkshop(")[0])
    field, steps = area.get_by_role("textbox"), area.locator(".crdtviz:visible [name=step]")
    text, count = field.input_value(), steps.count()
    # Another screen only scales the picture. test_projector.py measures each lesson on each of them.
    for width, height in SCREENS if path == LESSONS[4] else SCREENS[:1]:
        tab.raw.set_viewport_size({"width": width, "height": height})
        area.get_by_role("button", name="Full screen").click()
        fills(tab, 3)
        for _ in range(count):
            tab.raw.keyboard.press("PageDown")
        expect(steps.last).to_be_checked()
        for view in VIEWS:
            choose(area, view)
            assert smallest(whole(tab.raw)) >= LEGIBLE * width / 1366
        what_if(tab)
        area.get_by_role("checkbox", name="yours").check()
        fills(tab, 4)
        field.fill(f"{text}; {text.partition(';')[0].replace('tom', 'max')}")
        field.press("Enter")
        expect(steps).to_have_count(count + 1)
        expect(steps.last).to_be_checked()
        fills(tab, 4)
        leave(tab)
        area.get_by_role("checkbox", name="yours").uncheck()
        area.get_by_role("combobox", name="Example").select_option(index=0)
        expect(steps).to_have_count(count)


def each_verdict_comes_into_view_below_a_cell_at_the_bottom_of_the_window(tab, path):
    tab.wait_idle()
    for place, source in enumerate(cell.source for cell in tab.lab.read(path.stem).cells):
        if not source.startswith(("from crdtviz import Workshop", "from crdtviz import Exercise")):
            continue
        cell = tab.cell(place)
        cell.scroll_into_view_if_needed()
        cell.locator(".cm-content").click()
        cell.evaluate("cell => cell.scrollIntoView({block: 'end'})")
        tab.raw.keyboard.press("Control+Enter")
        card = cell.locator(".crdtviz-verdict")
        expect(card).to_contain_text("Not yet", timeout=PATIENCE)
        expect(card).to_be_in_viewport(ratio=1)
        if "Workshop" in source:
            expect(cell.locator(".step:last-child .worlds .phones").first).to_be_in_viewport(ratio=1)
            cell.evaluate(WAIT_UNTIL_AT_REST)
            assert cell.evaluate(HEIGHT) <= MOST
    assert tab.errors == []
