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


def compose(page, word):
    """Type a word as a phone's keyboard does, which replaces all of it at each letter."""
    session = page.context.new_cdp_session(page)
    for length in range(1, len(word) + 1):
        session.send(
            "Input.imeSetComposition", {"text": word[:length], "selectionStart": length, "selectionEnd": length}
        )
    session.send("Input.insertText", {"text": word})
    session.detach()


RIGHT, SELECT = "ArrowRight", "Shift+ArrowRight"
# The first text, the keys of each writer after Home, what both see in the end, and how many letters were ever typed
AT_THE_CURSOR = {
    "words": ("tea", [*"two "], [*"the "], "the two tea", 11),
    "inside a word": ("tttt", [RIGHT, RIGHT, *"to"], [RIGHT, RIGHT, *"ti"], "tttitott", 8),
    "Backspace": ("aaaa", [RIGHT, RIGHT, "Backspace"], [RIGHT, RIGHT, "-"], "a-aa", 5),
    "Delete": ("aaaa", [RIGHT, RIGHT, "Delete"], [RIGHT, RIGHT, "-"], "aa-a", 5),
    "paste": ("ab", [SELECT, SELECT, "Control+c", "End", "Control+v"], ["End", "-"], "ab-ab", 5),
    "selection": ("tea!", [*[SELECT] * 3, *"two"], [*[SELECT] * 3, *"the"], "thetwo!", 10),
    "Enter in a selection": ("tea", [SELECT, "Enter", "End", "m"], ["s"], "steam", 5),
    "emoji": ("aa🙂", [RIGHT, *"ab"], [RIGHT, *"ac"], "aacaba🙂", 7),
    "phone": ("ttt", [RIGHT, "compose tto"], [RIGHT, "compose tti"], "tttittott", 9),
    "selection on a phone": ("tea", ["Control+a", "compose two"], ["Control+a", "compose the"], "thetwo", 9),
}


@pytest.mark.parametrize(("text", "anas", "bens", "result", "letters"), AT_THE_CURSOR.values(), ids=AT_THE_CURSOR)
def test_letters_are_inserted_and_deleted_at_the_cursor(tab, lab, text, anas, bens, result, letters):
    tab.switch(lab.add("cursor.ipynb", tiny(f'from crdtviz import Editors\nEditors("fixed", "{text}")')))
    tab.run_all()
    fields = tab.notebook.locator(".editors input")
    expect(fields).to_have_count(2)
    for field, keys in zip(fields.all(), [anas, bens], strict=True):
        field.press("Home")
        for key in keys:
            if key.startswith("compose "):
                compose(tab.raw, key.removeprefix("compose "))
            else:
                tab.raw.keyboard.press(key)

    # A click can overtake the last keys, so the writers send until they have the result.
    for _ in range(20):
        for button in tab.notebook.locator(".editors button").all():
            button.click()
        tab.wait_idle()
        if [field.input_value() for field in fields.all()] == [result] * 2:
            break
    for field in fields.all():
        expect(field).to_have_value(result)
    expect(tab.notebook.locator(".tree").first.locator("small")).to_have_count(letters)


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
    ana.press("Home")
    tab.raw.keyboard.type("hot ")
    expect(tab.notebook.locator(".tree").first.locator("b")).to_have_count(7)
    ben.press("End")
    tab.raw.keyboard.type("s only")
    tab.notebook.get_by_role("button", name="Send to ben").click()
    expect(ben).to_have_value("hot teas only")
