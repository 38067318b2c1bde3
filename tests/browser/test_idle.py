"""An open lesson leaves the browser idle, although pictures animate in cells that are out of view."""

import json
from collections.abc import Iterator
from contextlib import closing

import pytest
from playwright.sync_api import Browser

from tests.browser.lab import SECOND, Lab, LabPage
from tests.notebooks.execute import CORE

pytestmark = pytest.mark.slow
# Both scripts start an animation in a cell that is out of view. There, it starts only when something is measured.
STEP_AND_MEASURE = """step => {
  step.checked = true;
  return step.offsetHeight;
}"""
BLINK_AND_MEASURE = """cursor => {
  cursor.style.animationName = cursor.style.animationName == 'cm-blink' ? 'cm-blink2' : 'cm-blink';
  return cursor.offsetHeight;
}"""


@pytest.fixture(scope="module")
def animated(chromium: Browser, lab: Lab) -> Iterator[LabPage]:
    """A tab with animations, which the other tests turn off."""
    with chromium.new_context() as profile, closing(LabPage(profile, lab)) as tab:
        yield tab
    lab.shutdown_kernels(tab.opened)


def draws_frames(tab: LabPage) -> bool:
    """Return whether the page draws more than a few frames in a second. Those are for JupyterLab's polls."""
    browser = tab.raw.context.browser
    browser.start_tracing(page=tab.raw, categories=["disabled-by-default-devtools.timeline.frame"])
    tab.raw.wait_for_timeout(SECOND)
    events = json.loads(browser.stop_tracing())["traceEvents"]
    return sum(event["name"] == "BeginMainThreadFrame" for event in events) > 3


def becomes_idle(tab: LabPage) -> bool:
    """Wait for a second without frames."""
    return any(not draws_frames(tab) for _ in range(20))


@pytest.mark.parametrize("name", [path.stem for path in CORE])
def test_a_lesson_becomes_idle_after_it_has_opened(animated, name):
    animated.switch(name, width=1366, height=768, kernel=False)
    assert becomes_idle(animated)


def test_a_lesson_becomes_idle_after_an_animation_in_a_picture_that_is_out_of_view(animated):
    animated.switch("03_mv_register", width=1366, height=768, kernel=False)
    picture = animated.notebook.locator(".crdtviz", has=animated.raw.locator("[name=step]")).nth(1)
    picture.locator("[name=step]").nth(1).evaluate(STEP_AND_MEASURE)
    assert becomes_idle(animated)


def test_a_lesson_becomes_idle_after_a_cursor_has_blinked_in_an_editor_that_is_out_of_view(animated):
    animated.switch("05_tombstone_gc", width=1366, height=768, kernel=False)
    animated.notebook.locator(".jp-CodeCell .cm-cursorLayer").last.evaluate(BLINK_AND_MEASURE)
    assert becomes_idle(animated)
