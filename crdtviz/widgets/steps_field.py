"""The field in which a reader edits the steps of a walkthrough."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import ipywidgets as w

Callback = Callable[[w.Text], object]


class StepsField(w.Textarea, w.Text):
    """A `Textarea`, so that a long schedule wraps. It is also a `Text`, because earlier releases offered one.

    `on_submit` is for earlier programs. The walkthrough itself observes `value`.
    """

    def __init__(self, steps: str):
        super().__init__(steps, description="Steps", rows=2, continuous_update=False)
        self._callbacks = w.CallbackDispatcher()

    def on_submit(self, callback: Callback, remove: bool = False) -> None:
        """Call `callback` with this field whenever the reader sends a changed text. `remove=True` unregisters it."""
        self._callbacks.register_callback(callback, remove=remove)

    def set_state(self, sync_data: dict[str, Any]) -> None:
        """Receive a change from the browser. Unlike a `Text`, a `Textarea` sends no separate message for Enter."""
        super().set_state(sync_data)
        if "value" in sync_data:
            self._callbacks(self)
