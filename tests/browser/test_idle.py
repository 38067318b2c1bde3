"""An open lesson leaves the browser idle, although pictures animate in cells that are out of view."""

import json
from collections.abc import Iterator
from contextlib import closing

import pytest
from playwright.sync_api import Browser, expect

from tests.browser.lab import SECOND, Lab, LabPage, tiny
from tests.browser.walkthrough import comparison
from tests.cases import everyday
from tests.notebooks.execute import CORE

pytestmark = pytest.mark.slow
CLICK_AND_LEAVE = """async control => {
  control.click();
  await new Promise(resolve => addEventListener('animationstart', resolve, {once: true}));
  control.closest('.jp-WindowedPanel-outer').scrollTop = 0;
}"""


@pytest.fixture(scope="module")
def animated(chromium: Browser, lab: Lab) -> Iterator[LabPage]:
    """A tab with animations, which the other tests turn off."""
    with chromium.new_context() as profile, closing(LabPage(profile, lab)) as tab:
        yield tab
    lab.shutdown_kernels(tab.opened)


def draws_frames(tab: LabPage) -> bool:
    """Return whether the page keeps drawing frames. A few are for JupyterLab, which polls its server."""
    browser = tab.raw.context.browser
    browser.start_tracing(page=tab.raw, categories=["disabled-by-default-devtools.timeline.frame"])
    tab.raw.wait_for_timeout(SECOND)
    events = json.loads(browser.stop_tracing())["traceEvents"]
    return sum(event["name"] == "BeginMainThreadFrame" for event in events) > 3


def becomes_idle(tab: LabPage) -> bool:
    return any(not draws_frames(tab) for _ in range(20))


@pytest.mark.parametrize("name", [everyday(path.stem) if path.stem == "07_counter" else path.stem for path in CORE])
def test_a_lesson_becomes_idle_after_it_has_opened(animated, name):
    animated.switch(name, width=1366, height=768, kernel=False)
    assert becomes_idle(animated)


@pytest.mark.everyday
def test_a_lesson_becomes_idle_if_the_reader_scrolls_away_during_a_step(animated):
    animated.switch("03_mv_register", width=1366, height=768, kernel=False)
    animated.notebook.get_by_role("link", name="compare the three versions").click()
    comparison(animated).get_by_role("radio", name="Phones").check(force=True)
    comparison(animated).locator("[name=step]").nth(3).evaluate(CLICK_AND_LEAVE)
    assert becomes_idle(animated)


def test_a_notebook_without_a_walkthrough_becomes_idle_if_the_reader_scrolls_away_from_a_game(animated, lab):
    notebook = tiny("from crdtviz import BreakIt\n\nBreakIt('or_set', 'fixed', ['ana', 'ben'], ['milk'])")
    notebook.cells[0].source += "\n\nA line of text." * 150
    animated.switch(lab.add("idle_game.ipynb", notebook))
    animated.run_all()
    button = animated.notebook.get_by_role("button", name="Add milk").first
    button.scroll_into_view_if_needed()
    expect(button).to_be_in_viewport()
    button.evaluate(CLICK_AND_LEAVE)
    assert becomes_idle(animated)
