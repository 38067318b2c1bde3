"""The editors of lesson 08 in JupyterLab, with real key presses."""

import pytest
from playwright.sync_api import expect

from tests.browser.lab import tiny

pytestmark = pytest.mark.slow


@pytest.mark.parametrize(("theme", "width"), [("light", 1366), ("dark", 390)])
def test_fast_typing_pasting_and_replacing_lose_nothing(page, lab, theme, width):
    notebook = tiny('from crdtviz import Editors\nEditors("fixed", "tea")')
    page.open(lab.add(f"editors_{theme}.ipynb", notebook), theme, width)
    page.run_all()
    editors, keyboard = page.notebook.locator(".crdtviz-panel"), page.raw.keyboard
    ana, ben = editors.get_by_label("ana", exact=True), editors.get_by_label("ben", exact=True)

    def exchange(text):
        editors.get_by_role("button", name="Send to ben").click()
        editors.get_by_role("button", name="Send to ana").click()
        expect(ana).to_have_value(text)
        expect(ben).to_have_value(text)

    ana.press("Home")
    keyboard.type("a very hot ")  # without any pause; in command mode, these keys would change the notebook
    ben.press("End")
    keyboard.type(" for two!")
    keyboard.press("Backspace")
    exchange("a very hot tea for two")

    ana.press("End")
    for key in ["Shift+ArrowLeft"] * 3 + ["Control+x", "Home", "Control+v", "Space"]:
        ana.press(key)
    ben.press("Home")
    ben.press("Shift+ArrowRight")
    keyboard.type("A")
    exchange("two A very hot tea for ")

    assert editors.evaluate(
        "one => one.scrollWidth <= one.clientWidth && one.getBoundingClientRect().right < innerWidth"
    )
    assert page.findings(".crdtviz-panel") == []
    editors.get_by_role("button", name="Start again").click()
    expect(ana).to_have_value("tea")
    expect(editors.locator(".tree").last.locator("b")).to_have_count(3)


SLOW = """import time
from crdtviz import Editors

def place(self, new):
    time.sleep(0.5 if new.letter == "s" else 0)
    return self.right_of(new.after)

Editors(place, "tea")"""


def test_a_click_that_overtakes_some_keys_loses_nothing(tab, lab):
    tab.switch(lab.add("slow_editors.ipynb", tiny(SLOW)))
    tab.run_all()
    ana, ben = tab.notebook.locator(".editors input").all()
    ana.fill("hot tea")
    expect(tab.notebook.locator(".tree").first.locator("b")).to_have_count(7)
    ben.press("End")
    tab.raw.keyboard.type("s only")
    tab.notebook.get_by_role("button", name="Send to ben").click()
    expect(ben).to_have_value("hot teas only")
