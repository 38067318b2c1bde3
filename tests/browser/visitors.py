"""A visitor of a web page, in Chromium, Firefox or WebKit, who taps and types as on a phone."""

import json
import time
from math import dist
from pathlib import Path
from typing import Any, Protocol

from playwright.sync_api import Browser, Error

from tests.browser.servers import PLAIN_HOST

# Nothing but the test's own server can be reached: everything else goes to a proxy that does not exist.
NOWHERE = "127.0.0.1:1"
# A function that returns where an element is on the screen, and its zoom. WebKit's own boxes leave out the zoom.
BOX = """(element => {
  let zoom = 1;
  for (let one = element; one; one = one.parentElement) zoom *= getComputedStyle(one).zoom;
  const scale = "currentCSSZoom" in element ? 1 : zoom;
  const { x, y, width, height } = element.getBoundingClientRect();
  return { ...new DOMRect(x * scale, y * scale, width * scale, height * scale).toJSON(), zoom };
})"""
# A function that cancels the next tap if it misses because the element has moved, as it does when the site's bar shows
# a message. If the element is covered, or moves only after it was pressed, the tap is not cancelled.
# A tap also misses if it follows the last one so soon that the browser takes them for a double tap.
_AIM_AT = """(element => {
  window.aim?.abort();
  const aim = (window.aim = new AbortController());
  const place = () => JSON.stringify(element.getBoundingClientRect());
  const aimedAt = place();
  const check = event => {
    aim.hasMissed ||= event.detail > 1;
    aim.hasMissed ||= !element.contains(event.target) && place() != aimedAt;
    if (!aim.hasMissed) return aim.abort();
    event.preventDefault();
    event.stopImmediatePropagation();
  };
  for (const type of ["mousedown", "mouseup", "click", "dblclick"]) {
    addEventListener(type, check, { capture: true, signal: aim.signal });
  }
})"""
# Stops watching, so that no later click is cancelled, and returns whether the tap has missed.
_HAS_MISSED = "(window.aim?.abort(), window.aim?.hasMissed)"
_SOME_FRAMES = "(async () => { for (let count = 0; count < 10; count++) await new Promise(requestAnimationFrame) })()"
# A point in the first element with a text or a title, which is scrolled to the middle of the window.
POINT = """(() => {
  const text = one => `${one.innerText} ${one.title}`.replace(/[\\u2066-\\u2069]/g, "");
  const all = [...document.querySelectorAll(%s)].filter(one => text(one).includes(%s));
  const found = all.find(one => one.checkVisibility({ visibilityProperty: true }));
  if (!found) return null;
  found.scrollIntoView({ block: "center", behavior: "instant" });
  const box = %s(found);
  (%s)(found);
  return [box.x + box.width / 2, box.y + box.height * %s];
})()"""
KEYS = {  # WebDriver's codes
    "Tab": "\ue004",
    "Enter": "\ue007",
    "Control": "\ue009",
    "Escape": "\ue00c",
    "End": "\ue010",
    "Home": "\ue011",
    "ArrowLeft": "\ue012",
    "ArrowRight": "\ue014",
    "ArrowDown": "\ue015",
}


def key_presses(keys: str) -> dict:
    """Return WebDriver's actions that press keys together, as in "Control+a"."""
    values = [KEYS.get(key, key) for key in keys.split("+")]
    moves = [{"type": "keyDown", "value": value} for value in values]
    moves += [{"type": "keyUp", "value": value} for value in reversed(values)]
    return {"type": "key", "id": "keyboard", "actions": moves}


class Window(Protocol):
    """What a browser has to offer."""

    def goto(self, address: str) -> None: ...
    def run(self, code: str) -> Any: ...
    def tap_at(self, x: float, y: float) -> None: ...
    def press(self, keys: str) -> None: ...
    def screenshot(self, path: Path) -> None: ...
    def close(self) -> None: ...


class Visitor:
    """Somebody who looks for texts on a page, and taps them."""

    def __init__(self, window: Window):
        self.window = window

    def wait(self, code: str, seconds: float = 120) -> Any:
        """Wait until a JavaScript expression is true, and return its value."""
        end = time.monotonic() + seconds
        while not (found := self.window.run(code)):
            assert time.monotonic() < end, f"not in {seconds} seconds: {code}"
            time.sleep(0.3)  # each look makes the browser lay out the page
        return found

    def see(self, text: str, seconds: float = 120) -> None:
        self.wait(f"document.body?.innerText.replace(/[\\u2066-\\u2069]/g, '').includes({json.dumps(text)})", seconds)

    def tap(self, text: str, where: str = "a, button, label, summary", down: float = 0.5) -> None:
        """Tap the first element that has a text, or a title with it, at a part of its height."""
        point = POINT % (json.dumps(where), json.dumps(text), BOX, _AIM_AT, down)
        for _ in range(5):
            self.window.tap_at(*self._when_at_rest(point))
            if not self.window.run(_HAS_MISSED):
                return
        raise AssertionError(f"{text!r} moves away from each tap")

    def _when_at_rest(self, point: str) -> list[float]:
        """Wait until a point stays in its place for some frames, and return it."""
        before, now = None, self.wait(point)
        # After a run, the page still scrolls to the result. Firefox centres on half a pixel one way, then the other.
        while not before or dist(before, now) > 1:
            self.window.run(_SOME_FRAMES)
            before, now = now, self.wait(point)
        return now

    def write(self, text: str) -> None:
        """Type a text of letters, digits and spaces, where the cursor is."""
        for letter in text:
            self.window.press(letter)


class Chromium:
    """A phone with Chromium."""

    def __init__(self, browser: Browser):
        proxy = {"server": NOWHERE, "bypass": f"127.0.0.1,{PLAIN_HOST}"}
        screen = {"width": 390, "height": 800}
        self.context = browser.new_context(has_touch=True, proxy=proxy, viewport=screen, reduced_motion="reduce")
        self.new_tab()

    def new_tab(self) -> int:
        """Open an empty tab, switch to it, and return its number. The first tab has 0."""
        self.page = self.context.new_page()
        self.page.on("dialog", lambda dialog: dialog.accept())
        return len(self.context.pages) - 1

    def switch_to(self, tab: int) -> None:
        self.page = self.context.pages[tab]
        self.page.bring_to_front()

    def goto(self, address: str) -> None:
        self.page.goto(address, wait_until="domcontentloaded")

    def run(self, code: str) -> Any:
        try:
            return self.page.evaluate(code)
        except Error:  # the page was left meanwhile
            return None

    def tap_at(self, x: float, y: float) -> None:
        self.page.touchscreen.tap(x, y)

    def press(self, keys: str) -> None:
        self.page.keyboard.press("Space" if keys == " " else keys)

    def screenshot(self, path: Path) -> None:
        self.page.screenshot(path=path)

    def close(self) -> None:
        self.context.close()
