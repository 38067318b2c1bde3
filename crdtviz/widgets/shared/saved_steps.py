"""Let the web site save the steps of a panel, and bring them back once Python has started again.

The other side is tools/site/live/schedules.js. Students' browsers store what a panel shows here, so every later release
has to read these settings, and has to compute the same `start` for the same call.
"""

import json
from collections.abc import Callable
from hashlib import sha256
from typing import Any, NamedTuple
from uuid import uuid4

import ipywidgets as w

from .panel import cell_request

_KERNEL = uuid4().hex  # tells the site when Python has restarted, so that the panels need their steps again


class Saved(NamedTuple):
    """Steps that the site has saved."""

    steps: str
    settings: dict[str, Any]  # what else the panel needs to show them; empty if release 0.16.0 or before saved them
    has_same_code: bool  # whether they were made with the cell's present code, and the same arguments
    accepts_names: bool  # whether the user has accepted their new names, although the settings do not say so


class SavedSteps(w.Box):
    """Two hidden fields: one in which a panel shows its steps to the site, and one in which it gets saved ones.

    arguments: the panel's arguments that decide how it starts. They can be defined in other cells.
    restore: the function that gets saved steps.
    """

    def __init__(self, arguments: list, restore: Callable[[Saved], None]):
        self._code = cell_request().get("content", {}).get("code", "")
        self._start = sha256(json.dumps(arguments).encode()).hexdigest()[:16]
        self._restore = restore
        self._is_restoring = False
        self._shown = w.Text()
        self._received = w.Text()
        self._received.observe(self._receive, "value")
        super().__init__([self._shown, self._received], layout={"display": "none"})
        self.add_class("crdtviz-saved")

    def show(self, steps: str, is_own: bool, **settings: Any) -> None:
        """Tell the site the present steps. It saves them only if they are the user's own, and not an example."""
        origin = {"code": self._code, "start": self._start, "settings": settings}
        is_edit = is_own and not self._is_restoring  # another tab may have saved newer steps meanwhile
        self._shown.value = json.dumps({"steps": steps, "origin": origin, "isEdit": is_edit, "kernel": _KERNEL})

    def _receive(self, change: dict) -> None:
        if not change["new"]:
            return
        self._received.value = ""  # the same steps can come again
        message = json.loads(change["new"])
        origin = message["origin"]
        has_same_code = origin["code"] == self._code and origin.get("start", self._start) == self._start
        accepts_names = "settings" not in origin and not message.get("unconfirmed")
        self._is_restoring = True
        try:
            self._restore(Saved(message["steps"], origin.get("settings", {}), has_same_code, accepts_names))
        finally:
            self._is_restoring = False
