"""In JupyterLab on a laptop's screen, the verdict of an exercise and its cause are seen without scrolling."""

import pytest
from playwright.sync_api import expect

from crdtviz import FAMILIES, Workshop
from tests.browser.lab import tiny
from tests.browser.measures import HEIGHT, MOST
from tests.cases import slow_except

WITH_RULES = ["lww_element_set", "or_set", "mv_register", "causal_context", "tombstone_gc", "counter", "text"]


@pytest.mark.slow
def test_the_results_of_typical_wrong_answers_fit_on_the_screen_with_their_first_hint(tab, lab):
    tries = [(family, version) for family in WITH_RULES for version in ("broken", "attempt")]
    cells = [f"Workshop({family!r}, FAMILIES[{family!r}].versions[{version!r}])" for family, version in tries]
    tab.switch(lab.add("tries.ipynb", tiny("from crdtviz import *", *cells)), width=1366, height=768)
    tab.run_all()
    measured = 0
    for source in cells:
        cell = tab.cell(source)
        cell.scroll_into_view_if_needed()
        expect(cell.locator(".crdtviz-verdict")).to_contain_text("Not yet")
        if cell.locator(".stage").count():
            measured += 1
            assert cell.evaluate(HEIGHT) <= MOST, source
    assert measured > len(WITH_RULES)
    assert tab.findings(".crdtviz-verdict") == []


@pytest.mark.everyday
@pytest.mark.parametrize("family", slow_except(WITH_RULES, "or_set"))
def test_the_player_shows_the_cause_and_leaves_the_symptom_to_the_card(plain, family):
    workshop = Workshop(family, FAMILIES[family].versions["broken"])
    plain.set_content(workshop.report.html())
    told = plain.locator(".step:last-child .bad .told")
    expect(told.get_by_text("Why?")).to_be_visible()
    assert told.locator("b").bounding_box()["width"] <= 1


@pytest.mark.everyday
def test_the_phones_agree_with_the_card_at_once(chromium):
    workshop = Workshop("or_set", lambda self, replica, element, counter: counter)
    with chromium.new_context(reduced_motion="no-preference") as profile:
        page = profile.new_page()
        page.set_content(workshop.report.html())
        assert page.evaluate("document.getAnimations().length") == 0
