"""Debian's WebKitGTK, which has Safari's engine. It runs on a virtual screen, and is driven by WebDriver."""

import json
import os
import subprocess
import time
from base64 import b64decode
from contextlib import ExitStack
from io import BytesIO
from pathlib import Path
from typing import Any
from urllib.error import HTTPError
from urllib.request import ProxyHandler, Request, build_opener

from PIL import Image

from tests.browser.servers import free_port, stop
from tests.browser.visitors import BOX, NOWHERE, key_presses

DRIVER = Path("/usr/bin/WebKitWebDriver")
XVFB = Path("/usr/bin/Xvfb")
# Set in the environment, because WebDriver's setting `noProxy` sometimes crashes WebKitGTK 2.50 as it starts.
PROXY = {"http_proxy": f"http://{NOWHERE}", "https_proxy": f"http://{NOWHERE}", "no_proxy": "127.0.0.1"}
LEAST_CONTRAST = 100  # between a text and its background, of 255 levels of grey
# In Safari, a click focuses these controls only if they have a tabindex. Otherwise, the focus goes to the nearest
# element around them that has one. WebKitGTK lacks this rule, so this script applies it to the next click.
FOCUS_AS_IN_SAFARI = """(() => {
  const controls = ":is(a, button, [type=radio], [type=checkbox], [type=reset]):not([tabindex])";
  const redirect = ({target}) => {
    if (!target.matches(controls)) return;
    target.blur();
    target.closest("[tabindex]")?.focus({preventScroll: true});
  };
  const stop = () => removeEventListener("focusin", redirect, true);
  addEventListener("focusin", redirect, true);
  addEventListener("mouseup", () => setTimeout(stop), {capture: true, once: true});
})()"""


class WebKit:
    """One window of WebKit, with Safari's rule for the focus: see Window in visitors.py."""

    def __init__(self, home: Path):
        with ExitStack() as started:
            self._start_driver(home, started)
            session = self._ask("POST", "/session", {"capabilities": {}})
            self._address += f"/session/{session['sessionId']}"
            started.callback(self._ask, "DELETE", "")
            self._resize(1366, 768)
            self._tabs = [self._ask("GET", "/window")]
            self._started = started.pop_all()

    def _start_driver(self, home: Path, started: ExitStack) -> None:
        command = [XVFB, "-displayfd", "1", "-screen", "0", "1440x900x24"]
        screen = started.enter_context(subprocess.Popen(command, stdout=subprocess.PIPE, text=True))
        started.callback(stop, screen)
        display = screen.stdout.readline().strip()

        home.mkdir(exist_ok=True)
        environment = os.environ | PROXY | {"DISPLAY": f":{display}", "GDK_BACKEND": "x11", "HOME": str(home)}
        port = free_port()
        driver = started.enter_context(subprocess.Popen([DRIVER, f"--port={port}"], env=environment))
        started.callback(stop, driver)
        self._address = f"http://127.0.0.1:{port}"
        end = time.monotonic() + 60
        while not self._is_ready():
            assert time.monotonic() < end and driver.poll() is None, "WebKit's driver did not start"
            time.sleep(0.1)

    def _is_ready(self) -> bool:
        try:
            return self._ask("GET", "/status")["ready"]
        except OSError:
            return False

    def _ask(self, method: str, path: str, body: dict | None = None) -> Any:
        """Send a command and return its result."""
        data = None if body is None else json.dumps(body).encode()
        request = Request(self._address + path, data, {"Content-Type": "application/json"}, method=method)
        try:
            with build_opener(ProxyHandler({})).open(request, timeout=180) as answer:
                return json.load(answer)["value"]
        except HTTPError as error:
            raise AssertionError(error.read().decode()) from None

    def _resize(self, width: int, height: int) -> None:
        """Give the page a size. The window is higher, because it has a toolbar."""
        toolbar = self.run("outerHeight - innerHeight")
        self._ask("POST", "/window/rect", {"width": width, "height": height + toolbar})

    def new_tab(self) -> int:
        """Open an empty tab, switch to it, and return its number. The first tab has 0."""
        opened = self._ask("POST", "/window/new", {"type": "window"})  # with the type "tab", it would take no input
        self._tabs.append(opened["handle"])
        self.switch_to(-1)
        return len(self._tabs) - 1

    def switch_to(self, tab: int) -> None:
        self._ask("POST", "/window", {"handle": self._tabs[tab]})

    def goto(self, address: str) -> None:
        self._ask("POST", "/url", {"url": address})

    def run(self, code: str) -> Any:
        """Return the value of a JavaScript expression."""
        return self._ask("POST", "/execute/sync", {"script": f"return ({code})", "args": []})

    def tap_at(self, x: float, y: float) -> None:
        self.run(FOCUS_AS_IN_SAFARI)
        moves = [
            {"type": "pointerMove", "x": round(x), "y": round(y)},
            {"type": "pointerDown", "button": 0},
            {"type": "pause", "duration": 300},  # WebKit drops a click if the page replaces the text meanwhile
            {"type": "pointerUp", "button": 0},
        ]
        self._act({"type": "pointer", "id": "mouse", "actions": moves})

    def press(self, keys: str) -> None:
        self._act(key_presses(keys))

    def _act(self, device: dict) -> None:
        self._ask("POST", "/actions", {"actions": [device]})

    def _png(self) -> bytes:
        return b64decode(self._ask("GET", "/screenshot"))

    def screenshot(self, path: Path) -> None:
        path.write_bytes(self._png())

    def wait_until_painted(self, element: str) -> None:
        """Wait until a screenshot has an element's text. WebKit can omit it although its box and style are right."""
        end = time.monotonic() + 30
        while self._contrast(element) < LEAST_CONTRAST:
            assert time.monotonic() < end, f"not painted: {element}"
            time.sleep(0.3)

    def _contrast(self, element: str) -> int:
        box = self.run(f"{BOX}({element})")
        screen = Image.open(BytesIO(self._png())).convert("L")
        left, top, right, bottom = (round(box[side]) for side in ("left", "top", "right", "bottom"))
        if top < 0 or bottom > screen.height:
            return 0
        darkest, lightest = screen.crop((left, top, right, bottom)).getextrema()
        return lightest - darkest

    def close(self) -> None:
        self._started.close()
