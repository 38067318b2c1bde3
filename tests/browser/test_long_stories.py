"""A student's own story is longer than ours. On a laptop, they still see Next together with what it changes."""

import pytest
from playwright.sync_api import expect

from crdtviz import Player
from tests.browser.lab import tiny
from tests.browser.players import TITLES, click_next, document, shown
from tests.browser.screens import choose
from tests.browser.walkthrough import comparison, leave

DESK = (
    "add desk Mia; desk -> gate; desk -> guard; add guard Raj; rem desk Mia; desk -> gate; ack gate desk; purge desk; "
    "gate -> guard; guard -> desk from step 4; ack guard desk; purge desk"
)
SHOPPING = (
    "add ana milk 1; add ben eggs 2; ana -> ben; rem ben milk 3; add cleo tea 4; ben -> cleo; add ana rice 5; "
    "rem cleo eggs 6; cleo -> ana; add ben jam 7; rem ana tea 8; ana -> ben; add cleo soap 9; ben -> cleo; cleo -> ana"
)
STORIES = [pytest.param("tombstone_gc", DESK, id="12 steps"), pytest.param("mv_register", TITLES, id="15 steps")]
# The phones of the replica that acts or, in merge graphs, its tokens
ACTING = ".phone.here:visible, .replica:visible:has-text('{}')"


def run(tab, code):
    """Run a cell with Shift+Enter, beside the list of files. It is in the lower half of the window."""
    notebook = tiny("#\n" * 18, f"from crdtviz import *\n{code}", "6 * 7")
    tab.close_notebooks()
    tab.switch(tab.lab.add("story.ipynb", notebook), width=1366, height=768)
    tab.show_files()
    tab.wait_idle()
    tab.cell(2).locator(".cm-content").click()
    tab.raw.keyboard.press("Shift+Enter")
    expect(tab.cell(2).locator(".crdtviz-panel textarea")).to_be_visible()
    return tab.cell(2).locator(".crdtviz:has(.run):visible")


def type_steps(tab, steps, *, has_new_names=False):
    comparison(tab).get_by_role("textbox").fill(steps)
    tab.raw.keyboard.press("Enter")
    if has_new_names:
        comparison(tab).locator(".crdtviz-new-names").click()
    expect(comparison(tab).locator(".crdtviz-live [name=step]")).to_have_count(steps.count(";") + 2)


def follow(player, family, steps):
    """Click Next through a story, without scrolling. It can only work if the button stays in the window."""
    story = Player(family, steps)
    for k in range(1, len(story.schedule) + 1):
        click_next(player)
        expect(player.locator("[name=step]").nth(k)).to_be_checked()
        acting = player.locator(ACTING.format(story.step(k)["at"]["name"]))
        expect(acting).not_to_have_count(0)
        for replica in acting.all():
            expect(replica).to_be_in_viewport(ratio=0.99)


@pytest.mark.slow
@pytest.mark.parametrize(("family", "steps"), STORIES)
def test_after_each_click_next_and_the_replica_that_acts_are_in_the_window(tab, family, steps):
    player = run(tab, f"Walkthrough({family!r}, {steps!r})")
    expect(player.locator(".corner")).to_be_in_viewport(ratio=1)
    follow(player, family, steps)


@pytest.mark.slow
@pytest.mark.parametrize(("family", "steps"), [("tombstone_gc", DESK), ("mv_register", TITLES)], ids=["12", "15"])
def test_in_a_playground_next_and_the_phones_that_it_changes_fit_on_one_screen(tab, family, steps):
    player = run(tab, f"Playground({family!r}, {steps!r})")
    player.evaluate("player => player.scrollIntoView()")
    click_next(player)  # Replay
    follow(player, family, steps)


@pytest.mark.slow
def test_steps_that_were_typed_fit_too_and_a_short_story_gets_its_graphs_back(tab):
    short = "add ana milk 1; ana -> ben"
    player = run(tab, f"Walkthrough('lww_element_set', {short!r})")
    type_steps(tab, SHOPPING, has_new_names=True)
    expect(player.get_by_role("radio", name="Phones")).to_be_checked()
    click_next(player)  # Replay
    follow(player, "lww_element_set", SHOPPING)
    type_steps(tab, short)
    expect(player.get_by_role("radio", name="Merge graph")).to_be_checked()
    expect(player.get_by_text("do not fit")).to_have_count(0)


@pytest.mark.slow
def test_the_phones_point_to_full_screen_which_shows_the_graphs(tab):
    player = run(tab, f"Walkthrough('tombstone_gc', {DESK!r})")
    expect(player.locator(".views > p")).to_contain_text("Full screen")
    click_next(player)
    player.get_by_role("button", name="Full screen").click()
    expect(player.locator(".plot:visible")).to_have_count(3)
    leave(tab)
    expect(player.get_by_role("radio", name="Phones")).to_be_checked()
    expect(player.locator("[name=step]").nth(1)).to_be_checked()


@pytest.mark.slow
@pytest.mark.parametrize("widget", ["Walkthrough", "Playground"])
def test_next_stays_in_sight_above_graphs_that_the_reader_has_chosen(tab, widget):
    player = run(tab, f"{widget}('mv_register', {TITLES!r})")
    choose(player, "Merge graph")
    player.locator("[name=step]").first.evaluate("step => step.click()")
    player.evaluate("player => player.scrollIntoView({block: 'end'})")
    expect(player.locator(".corner")).not_to_be_in_viewport()
    for k in (1, 2, 3):
        click_next(player)
        expect(player.locator("[name=step]").nth(k)).to_be_checked()
    expect(player.locator(".what:visible")).to_be_in_viewport(ratio=1)
    tab.raw.mouse.wheel(0, -9000)  # the pointer is still over Next
    expect(tab.cell(1)).to_be_in_viewport()


@pytest.mark.slow
@pytest.mark.parametrize("view", ["Merge graph", "Code"])
def test_a_view_that_the_reader_has_chosen_stays_after_an_edit(tab, view):
    player = run(tab, f"Walkthrough('tombstone_gc', {DESK!r})")
    choose(player, view)
    type_steps(tab, f"{DESK}; desk -> guard")
    expect(player.get_by_role("radio", name=view)).to_be_checked()


@pytest.mark.everyday
@pytest.mark.parametrize("width", [940, 1000, 1160])  # a playground, a walkthrough, and full screen
@pytest.mark.parametrize(
    ("family", "steps"),
    [("tombstone_gc", DESK), ("mv_register", TITLES), ("lww_element_set", SHOPPING)],
    ids=["desk", "titles", "shopping"],
)
def test_the_timeline_shows_short_items_whole_and_its_legend_explains_all_signs(plain, family, steps, width):
    story = Player(family, steps, graph="offered", end=True)
    plain.set_content(document([story], width))
    labels = plain.locator(".does b")
    widths = labels.evaluate_all("all => all.map(label => [label.innerText, label.scrollWidth - label.clientWidth])")
    for event, (text, cut_off) in zip(story.schedule, widths, strict=True):
        item = story.family.item(event)
        if item and len(item) <= 5:
            assert item in text and cut_off <= 0, text
    plain.get_by_role("checkbox", name="Legend").check()
    legend = plain.locator(".legend").inner_text()
    assert all(sign in legend for sign in shown(plain, ".does em"))
    assert ("dotted" in legend) == ("ack" in steps)
