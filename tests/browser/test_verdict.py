"""In JupyterLab on a laptop's screen, the verdict of an exercise is seen without scrolling."""

import pytest
from playwright.sync_api import expect

from crdtviz import Workshop
from tests.browser.lab import PATIENCE


@pytest.mark.slow
@pytest.mark.parametrize("lesson", ["01_lww_element_set", "03_mv_register", "07_counter"])
def test_the_verdict_comes_into_view_also_below_a_cell_at_the_bottom_of_the_window(page, lab, lesson):
    page.open(lesson, width=1366, height=768)
    page.wait_idle()
    for place, source in enumerate(cell.source for cell in lab.read(lesson).cells):
        if not source.startswith(("from crdtviz import Workshop", "from crdtviz import Exercise")):
            continue
        cell = page.cell(place)
        cell.scroll_into_view_if_needed()
        cell.locator(".cm-content").click()
        cell.evaluate("cell => cell.scrollIntoView({block: 'end'})")
        page.raw.keyboard.press("Control+Enter")
        card = cell.locator(".crdtviz-verdict")
        expect(card).to_contain_text("Not yet", timeout=PATIENCE)
        expect(card).to_be_in_viewport(ratio=1)
    assert page.findings(".crdtviz-verdict") == [] and page.errors == []


def test_the_phones_agree_with_the_card_at_once(chromium):
    workshop = Workshop("or_set", lambda self, replica, element, counter: counter)
    with chromium.new_context(reduced_motion="no-preference") as profile:
        page = profile.new_page()
        page.set_content(workshop.report.html())
        assert page.evaluate("document.getAnimations().length") == 0
