"""The last row of a class can read a comparison in full screen. test_walkthrough.py has what needs a kernel."""

import pytest
from playwright.sync_api import expect

from crdtviz import Player
from crdtviz.widgets.walkthrough.walkthrough import EDITED, _page
from tests.browser.players import TITLES
from tests.browser.screens import LEGIBLE, MEASURE, SCREENS, VIEWS, choose, smallest, whole
from tests.browser.walkthrough import FILLS
from tests.notebooks.lessons import LESSONS, WITH_VERSIONS
from tests.notebooks.pictures import on_main_path, player_of
from tools.shared.lessons import execute

# The sizes of the graphs that are too tall or too wide to be as large as their captions
SMALLER = {"three-way concurrency": 12.5, "gaps stay in the cloud": 15.5, "Noah merges before he writes": 16}
# Measures each step, from the first to the last. One call does it all: drawing each step would take much longer.
EACH_STEP = f"""async () => {{
  const steps = [...document.getElementsByName("step")], found = [];
  steps[0].click();
  for (const step of steps) {{
    await Promise.resolve();  // the page's observers react to the change
    found.push({{...({MEASURE})(), chosen: step.checked}});
    document.activeElement.dispatchEvent(new KeyboardEvent("keydown", {{key: "PageDown", bubbles: true}}));
  }}
  return found;
}}"""


@pytest.fixture
def screen(chromium):
    with chromium.new_context(viewport={"width": 1366, "height": 768}, reduced_motion="reduce") as profile:
        page = profile.new_page()
        errors = []
        page.on("pageerror", lambda error: errors.append(error))
        yield page
        assert errors == []


def present(page, player):
    page.goto("about:blank")
    page.set_content(f"<!DOCTYPE html>{_page(player)}")
    page.get_by_role("button", name="Full screen").click()
    expect(page.get_by_role("button", name="Exit")).to_be_visible()


def step_through(page):
    """Check that all steps are whole and in the same place, and return the measurements of the first."""
    steps = page.evaluate(EACH_STEP)
    for number, step in enumerate(steps):
        assert step["chosen"] and not step["cut"] and not step["wrapped"], number
        assert step["places"] == pytest.approx(steps[0]["places"], abs=1), number
    return steps[0]


@pytest.mark.slow
@pytest.mark.parametrize("path", WITH_VERSIONS, ids=lambda path: path.stem)
def test_every_example_is_large_and_stays_in_place_in_all_views(screen, path):
    walkthrough = execute(on_main_path(path, "Walkthrough(").source)
    labels = [label for label in walkthrough.example.options if label != EDITED]
    for label in labels:
        walkthrough.example.value = label
        present(screen, walkthrough.player)
        least = next((size for name, size in SMALLER.items() if name in label), LEGIBLE)
        for view in VIEWS:
            choose(screen, view)
            found = step_through(screen)
            assert bool(found["code"]) == (view == "Code")
            assert bool(found["graphs"]) == (view == "Merge graph")
            assert min(found["text"] + found["code"]) >= LEGIBLE, label
            assert smallest(found) >= least, label


@pytest.mark.everyday
@pytest.mark.parametrize("versions", [None, ["broken"]])
def test_tall_graphs_stay_legible_and_scroll_to_the_replica_that_acts(screen, versions):
    steps = f"{TITLES}; write pia Town; pia -> mia"
    player = Player("mv_register", steps, versions=versions, graph=True, code=True)
    present(screen, player)
    for k in range(1, len(player.schedule) + 1):
        screen.keyboard.press("PageDown")
        name = player.step(k)["at"]["name"]
        tokens = screen.locator(f".replica:visible:has-text('{name}')")
        expect(tokens).to_have_count(len(player.traces))
        for part in tokens.all() + screen.locator(".caption:visible").all():
            expect(part).to_be_in_viewport(ratio=0.99)
    assert smallest(screen.evaluate(MEASURE)) >= 12.5


@pytest.mark.slow
@pytest.mark.parametrize(("width", "height"), SCREENS[1:])
def test_the_last_step_of_every_lesson_can_be_read_on_a_smaller_and_a_larger_screen(screen, width, height):
    screen.set_viewport_size({"width": width, "height": height})
    for path in WITH_VERSIONS:
        present(screen, player_of(path))
        assert screen.evaluate(FILLS, 3), path.stem
        screen.locator("[name=step]").last.evaluate("step => step.click()")
        for view in VIEWS:
            choose(screen, view)
            assert smallest(whole(screen)) >= LEGIBLE * width / 1366, path.stem


@pytest.mark.everyday
@pytest.mark.parametrize(("width", "height"), [(1024, 768), (1920, 1080)])
def test_other_screens_are_in_proportion(screen, width, height):
    screen.set_viewport_size({"width": width, "height": height})
    present(screen, player_of(LESSONS[4]))
    for view in VIEWS:
        choose(screen, view)
        assert smallest(whole(screen)) >= LEGIBLE * width / 1366


@pytest.mark.everyday
def test_a_single_graph_stands_beside_its_code_and_caption(screen):
    steps = player_of(LESSONS[2]).schedule
    present(screen, Player("mv_register", steps, versions=["attempt"], graph=True, code=True))
    assert smallest(step_through(screen)) >= LEGIBLE
    graph = screen.locator(".plot svg:visible").bounding_box()
    assert graph["height"] > 0.7 * 768
    for part in (".listing", ".caption"):
        text = screen.locator(f"{part}:visible").bounding_box()
        assert text["x"] + text["width"] <= graph["x"]


@pytest.mark.everyday
def test_code_shrinks_until_a_long_line_is_whole(screen):
    def tag(self, replica, element, count):
        return (replica, count)  # this comment makes the line too long for the usual size of the letters in a rule

    present(screen, Player("or_set", "add a x", versions=["fixed", tag], graph=True, code=True))
    choose(screen, "Code")
    assert 12 < smallest(step_through(screen)) < LEGIBLE


@pytest.mark.everyday
def test_a_run_that_is_too_long_for_graphs_keeps_its_code_above_the_phones(screen):
    steps = [("write", "ab"[number % 2], f"x{number}") for number in range(40)]
    present(screen, Player("mv_register", steps, graph=True, code=True))
    assert screen.locator("[name=view]").count() == 0
    expect(screen.locator(".listing:visible")).to_have_count(3)
    expect(screen.locator(".run")).to_be_in_viewport(ratio=0.99)


@pytest.mark.everyday
def test_the_bar_works_by_keyboard_and_a_clicker_only_steps(screen):
    present(screen, player_of(LESSONS[2]))
    for key in ("Tab", "Space", "ArrowRight", "ArrowDown"):
        screen.keyboard.press(key)
    expect(screen.get_by_role("radio", name="Code")).to_be_checked()
    expect(screen.locator("[name=step]").nth(2)).to_be_checked()
    for key in ("Enter", "Enter", "Tab", "Space"):
        screen.keyboard.press(key)
    expect(screen.locator(".legend")).to_be_visible()
    whole(screen)
    for key in ("Tab", "Enter"):
        screen.keyboard.press(key)
    expect(screen.locator(":fullscreen")).to_have_count(0)


@pytest.mark.everyday
def test_a_key_does_not_repeat_a_click_on_the_bar(screen):
    present(screen, player_of(LESSONS[2]))
    choose(screen, "Code")
    screen.keyboard.press("Space")
    expect(screen.get_by_role("radio", name="Code")).to_be_checked()


@pytest.mark.everyday
def test_after_full_screen_the_view_stays_below_one_row_of_buttons(screen):
    present(screen, player_of(LESSONS[2]))
    choose(screen, "Code")
    screen.keyboard.press("Escape")
    expect(screen.get_by_role("button")).to_have_text(["What if", "Full screen"])
    expect(screen.locator(".listing:visible")).to_have_count(3)
    switch = screen.get_by_role("radiogroup", name="View").bounding_box()
    for button in screen.get_by_role("button").all():
        assert button.bounding_box()["y"] == pytest.approx(switch["y"], abs=1)


@pytest.mark.everyday
def test_captions_beside_tall_graphs_have_no_broken_words(screen):
    steps = "add door tom; add door eva; door -> laptop; rem door tom; door -> laptop; ack laptop door; rem door eva"
    screen.set_viewport_size({"width": 1280, "height": 600})  # so low that the captions move beside the graphs
    present(screen, Player("tombstone_gc", f"{steps}; purge door", graph=True, code=True, end=True))
    screen.add_style_tag(content=".caption { overflow-wrap: normal }")  # a word that is too long now sticks out
    screen.add_style_tag(content=".columns { --graph-width: 1000px }")  # make the captions as narrow as possible
    captions = screen.locator(".caption:visible")
    expect(captions.first).to_contain_text("acknowledgement")
    graph = screen.locator(".plot:visible").first.bounding_box()
    assert captions.first.bounding_box()["y"] < graph["y"] + graph["height"] / 2
    assert not captions.evaluate_all("all => all.some(one => one.scrollWidth > one.clientWidth)")


@pytest.mark.everyday
def test_a_saved_page_has_the_same_views_and_scrolls_on_a_phone(screen):
    screen.set_content(player_of(LESSONS[2]).page())
    for view in VIEWS:
        choose(screen, view)
        assert smallest(whole(screen)) >= LEGIBLE
    screen.set_viewport_size({"width": 390, "height": 800})
    expect(screen.locator("[data-projector]")).to_have_count(0)
    for view in VIEWS:
        choose(screen, view)
        assert smallest(screen.evaluate(MEASURE)) >= 12


@pytest.mark.everyday
def test_a_saved_page_scrolls_if_its_graphs_would_be_too_small(screen):
    steps = [("write", "a", f"x{number}") for number in range(16)]
    screen.set_content(Player("mv_register", steps, graph=True).page())
    assert smallest(screen.evaluate(MEASURE)) >= 12


@pytest.mark.everyday
def test_full_screen_scrolls_on_an_upright_phone(screen):
    screen.set_viewport_size({"width": 390, "height": 800})
    present(screen, player_of(LESSONS[2]))
    assert smallest(screen.evaluate(MEASURE)) >= 12
    screen.mouse.wheel(0, 3000)
    expect(screen.locator(".plot:visible").last).to_be_in_viewport()
