"""The row of dots and the four laws in a real browser, without scripts: what a tap or a key shows."""

import pytest

from crdtviz import Dots, Laws
from tests.browser.accessibility import serious_findings
from tests.browser.players import THEMES, document, shown
from tests.cases import slow


def deliver(page, *numbers):
    for number in numbers:
        page.locator("label:visible", has_text=f"A{number}").click()


def context(page):
    return shown(page, ".moment:visible p b")


@pytest.mark.everyday
def test_deltas_arrive_in_the_order_of_the_taps_and_the_last_can_be_taken_back(plain):
    plain.set_content(document([Dots()]))
    deliver(plain, 4, 2)
    assert context(plain) == ["{}", "{(ana, 2), (ana, 4)}"]
    deliver(plain, 1)
    assert context(plain) == ["{ana: 2}", "{(ana, 4)}"]
    assert shown(plain, ".moment:visible small") == ["vector", "gap", "cloud"]
    deliver(plain, 1)
    assert context(plain) == ["{}", "{(ana, 2), (ana, 4)}"]
    plain.get_by_role("button", name="Start again").click()
    assert context(plain) == ["{}", "{}"] and plain.locator("label:visible").count() == 4


def test_deltas_can_be_delivered_with_the_keyboard(plain):
    plain.set_content(document([Dots()]))
    for key in ("Tab", "Tab", "Space", "Tab", "Space"):  # the second delta, and then the first of the others
        plain.keyboard.press(key)
    assert context(plain) == ["{ana: 2}", "{}"]


@pytest.mark.everyday
@pytest.mark.parametrize("width", [252, slow(900)])
def test_no_delta_moves_under_the_finger(plain, width):
    plain.set_content(document([Dots()], width))
    places = set()
    for number in (2, 4, 3, 1):
        places.add(frozenset(str(label.bounding_box()) for label in plain.locator("label:visible").all()))
        deliver(plain, number)
    assert len(places) == 1


def test_a_law_that_fails_ends_in_two_boxes(plain):
    plain.set_content(document([Laws()]))
    assert len(shown(plain, ".goal:visible")) == 4
    plain.get_by_text("keep the longer", exact=True).click()
    assert len(shown(plain, ".goal:visible")) == 5 and shown(plain, ".fails p b") == ["✗ Associative"]


@pytest.mark.slow
@pytest.mark.parametrize("scheme", ["light", "dark"])
def test_everybody_can_use_them_on_a_phone(chromium, scheme):
    with chromium.new_context() as profile:
        page = profile.new_page()
        page.set_content(f'<html lang="en"><main style="{THEMES[scheme]}">{document([Dots("broken"), Laws()], 252)}')
        deliver(page, 3)
        page.get_by_text("keep duplicates", exact=True).click()
        assert serious_findings(page) == []
        assert page.locator(".crdtviz").evaluate_all("all => all.every(one => one.scrollWidth <= 252)")
