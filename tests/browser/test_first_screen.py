"""Each lesson has something to use on its first screen, on a small laptop in JupyterLab: a picture, or the editors."""

import pytest
from playwright.sync_api import expect

from tests.notebooks.execute import CORE

pytestmark = pytest.mark.slow
ENOUGH = 200  # pixels of a player's height: its question or its buttons, and its timeline


@pytest.mark.parametrize("name", [path.stem for path in CORE if path.stem != "08_text"])
def test_the_first_player_is_in_view_without_scrolling(tab, name):
    tab.switch(name, width=1366, height=768, kernel=False)
    # JupyterLab starts with the list of files open, which makes the lines of text shorter.
    tab.command("application:toggle-left-area")
    tab.raw.locator("#jp-left-stack").wait_for()
    player = tab.notebook.locator(".crdtviz:has([name=step])").first
    player.wait_for()
    window = tab.notebook.bounding_box()
    in_view = window["y"] + window["height"] - player.bounding_box()["y"]
    assert in_view >= ENOUGH


def test_the_editors_of_lesson_08_are_in_view_once_their_cell_has_run(tab):
    tab.switch("08_text", width=1366, height=768)
    tab.command("application:toggle-left-area")
    tab.wait_idle()
    cell = tab.notebook.locator(".jp-CodeCell").first
    expect(cell).to_be_in_viewport(ratio=0.99)
    cell.locator(".cm-content").press("Control+Enter")
    expect(cell.locator(".editors")).to_be_in_viewport(ratio=0.99)
    expect(tab.notebook.locator("h1")).to_be_in_viewport()
