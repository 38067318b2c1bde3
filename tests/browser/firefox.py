"""Debian's Firefox, driven by WebDriver BiDi: Playwright needs a Firefox of its own, which it would download."""

import json
import os
import re
import subprocess
import time
from base64 import b64decode
from itertools import count
from pathlib import Path
from typing import Any

from websocket import create_connection

from tests.browser.servers import stop
from tests.browser.visitors import key_presses

FIREFOX = Path(os.environ.get("FIREFOX", "/usr/bin/firefox-esr"))
PREFERENCES = {
    "network.proxy.type": 1,
    "network.proxy.http": "127.0.0.1",
    "network.proxy.http_port": 1,
    "network.proxy.ssl": "127.0.0.1",
    "network.proxy.ssl_port": 1,
    "network.proxy.no_proxies_on": "127.0.0.1",
    "datareporting.policy.dataSubmissionEnabled": False,
    # less work for a machine without a GPU
    "layout.frame_rate": 15,
    "dom.ipc.processPrelaunch.enabled": False,
}


class Firefox:
    """One window of Firefox: see Window in visitors.py."""

    def __init__(self, profile: Path, width: int = 390, height: int = 800):
        profile.mkdir(exist_ok=True)
        lines = [f"user_pref({json.dumps(name)}, {json.dumps(value)});\n" for name, value in PREFERENCES.items()]
        (profile / "user.js").write_text("".join(lines))
        command = [FIREFOX, "--headless", "--no-remote", "--profile", profile, "--remote-debugging-port", "0"]
        log = profile / "log"  # a pipe that nobody reads would fill up, and stop Firefox
        # As root, Firefox refuses a home folder that belongs to somebody else, as in a container of GitHub Actions.
        environment = os.environ | {"HOME": str(profile)}
        self.process = subprocess.Popen(command, env=environment, stdout=log.open("w"), stderr=subprocess.STDOUT)
        end = time.monotonic() + 60
        while not (found := re.search(r"ws://\S+(?=\n)", log.read_text())):
            assert time.monotonic() < end and self.process.poll() is None, f"Firefox did not start:\n{log.read_text()}"
            time.sleep(0.1)
        address = found[0]
        self.socket, self.numbers = create_connection(f"{address}/session", suppress_origin=True, timeout=180), count(1)
        self.ask("session.new", capabilities={})
        self.page = self.ask("browsingContext.getTree")["contexts"][0]["context"]
        self.ask("browsingContext.setViewport", context=self.page, viewport={"width": width, "height": height})

    def ask(self, method: str, **arguments: Any) -> dict:
        """Send a command and return its result."""
        number = next(self.numbers)
        self.socket.send(json.dumps({"id": number, "method": method, "params": arguments}))
        while (answer := json.loads(self.socket.recv())).get("id") != number:
            pass  # an event
        assert answer["type"] == "success", answer
        return answer["result"]

    def goto(self, address: str) -> None:
        self.ask("browsingContext.navigate", context=self.page, url=address, wait="interactive")

    def run(self, code: str) -> Any:
        """The value of a JavaScript expression, as JSON would have it."""
        code = f"(async () => JSON.stringify(await ({code})) ?? 'null')()"
        target = {"context": self.page}
        try:
            found = self.ask("script.evaluate", expression=code, awaitPromise=True, target=target)
        except AssertionError:  # the page was left meanwhile
            return None
        assert found["type"] == "success", found["exceptionDetails"]["text"]
        return json.loads(found["result"]["value"])

    def tap_at(self, x: float, y: float) -> None:
        moves = [{"type": "pointerMove", "x": round(x), "y": round(y)}]
        moves += [{"type": kind, "button": 0} for kind in ("pointerDown", "pointerUp")]
        self.act({"type": "pointer", "id": "finger", "parameters": {"pointerType": "touch"}, "actions": moves})

    def press(self, keys: str) -> None:
        self.act(key_presses(keys))

    def act(self, device: dict) -> None:
        self.ask("input.performActions", context=self.page, actions=[device])

    def screenshot(self, path: Path) -> None:
        path.write_bytes(b64decode(self.ask("browsingContext.captureScreenshot", context=self.page)["data"]))

    def close(self) -> None:
        self.socket.close()
        stop(self.process)
