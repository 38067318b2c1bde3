"""A click in a comparison does not move its button away from the pointer."""

import pytest
from playwright.sync_api import expect

from tests.browser.walkthrough import comparison
from tests.notebooks.lessons import WITH_VERSIONS

pytestmark = pytest.mark.slow
FIRST, *OTHERS = [path.stem for path in WITH_VERSIONS]


def follow_the_link(tab, lesson):
    tab.switch(lesson, width=1366, height=768, kernel=False)
    tab.notebook.get_by_role("link", name="compare the three versions").click()
    expect(comparison(tab).locator(".corner")).to_be_in_viewport(ratio=1)
    return comparison(tab)


def five_clicks_on_next_reach_step_five(tab):
    area = comparison(tab)
    place = area.locator(".run").bounding_box()
    for _ in range(5):
        tab.raw.mouse.click(place["x"] + 85, place["y"] + 15, delay=80)
    expect(area.locator("[name=step]").nth(5)).to_be_checked()
    assert area.locator(".run").bounding_box() == place


@pytest.mark.parametrize("lesson", [FIRST, *OTHERS])
def test_the_link_shows_the_whole_picture_and_next_stays_in_place(tab, lesson):
    area = follow_the_link(tab, lesson)
    five_clicks_on_next_reach_step_five(tab)
    expect(area).to_be_in_viewport(ratio=0.998)


@pytest.mark.parametrize("lesson", [FIRST, *OTHERS])
def test_the_buttons_stay_in_place_when_only_a_part_of_the_picture_is_in_view(tab, lesson):
    area = follow_the_link(tab, lesson)
    area.evaluate("area => area.closest('.jp-WindowedPanel-outer').scrollBy(0, area.getBoundingClientRect().y - 450)")
    five_clicks_on_next_reach_step_five(tab)
    for name in ("Phones", "Code", "Merge graph", "Legend"):
        button = area.locator(".views label", has_text=name)
        place = button.bounding_box()
        tab.raw.mouse.click(place["x"] + 20, place["y"] + 10, delay=80)
        expect(button.locator("input")).to_be_checked()
        assert button.bounding_box() == pytest.approx(place, abs=4)
