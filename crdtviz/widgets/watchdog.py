"""Notice that one call of a learner's rule does not end, however long the whole search may take."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import AbstractContextManager
from typing import Any

from ..base.limits import AGAIN, TooLong, at_most

CHECKS = 5  # during one call, half a second apart. They are counted, so that a pause of the machine is no loop.


class Stuck(TooLong):
    """Raised in a call that does not end. Like a Ctrl+C, it ends the tests and the search as well."""


class Watchdog:
    """Makes calls and, while it is `watching`, raises Stuck in one that lasts more than about two seconds."""

    def __init__(self) -> None:
        self._running = False
        self._checks = 0

    def call(self, function: Callable, arguments: tuple) -> Any:
        """Call a function, and return its result."""
        self._checks = 0
        self._running = True
        try:
            return function(*arguments)
        finally:
            self._running = False

    def watching(self) -> AbstractContextManager[None]:
        """Return a block in which the calls are checked."""
        return at_most(AGAIN, error=Stuck, when=self._is_stuck)

    def _is_stuck(self) -> bool:
        self._checks += 1
        return self._running and self._checks >= CHECKS
