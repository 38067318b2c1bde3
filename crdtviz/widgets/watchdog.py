"""Notice that one call of a learner's code does not end, however long the whole search may take."""

from __future__ import annotations

import sys
import threading
from collections.abc import Callable
from contextlib import AbstractContextManager
from inspect import isfunction
from types import CodeType, FrameType

from ..base.limits import AGAIN, TooLong, at_most
from ..base.tracebacks import OURS
from ..search import advice

# Checks during one call, half a second apart. They are counted, so that a pause of the machine is no loop.
CHECKS = 5
# The advice on a class also tries it on other networks, where even a right one may loop. That limit has to come first.
CHECKS_OF_CLASS = round(advice.SECONDS / AGAIN) + 2


class Stuck(TooLong):
    """Raised in a call that does not end. Like a Ctrl+C, it ends the tests and the search as well."""


def watching_rule(rule: Callable) -> AbstractContextManager[None]:
    """Return a block that raises Stuck in a call of a function that lasts more than about two seconds."""
    watchdog = _Watchdog({rule.__code__}, CHECKS)
    return at_most(AGAIN, error=Stuck, when=watchdog.is_stuck)


def watching_class(version: type) -> AbstractContextManager[None]:
    """Return a block that raises Stuck in a call of a learner's method that lasts more than about six seconds."""
    methods = set()
    for ancestor in version.__mro__:
        for member in vars(ancestor).values():
            if isfunction(member) and not member.__code__.co_filename.startswith(OURS):
                methods.add(member.__code__)
    watchdog = _Watchdog(methods, CHECKS_OF_CLASS)
    return at_most(AGAIN, error=Stuck, when=watchdog.is_stuck)


class _Watchdog:
    """Counts how often it finds the thread that created it in the same call of one of some functions."""

    def __init__(self, functions: set[CodeType], most_checks: int) -> None:
        self._functions = functions
        self._most_checks = most_checks
        self._thread = threading.get_ident()
        self._call: FrameType | None = None
        self._checks = 0

    def is_stuck(self) -> bool:
        call = self._outermost_call()
        if call is not self._call:
            self._call = call
            self._checks = 0
        self._checks += 1
        return call is not None and self._checks >= self._most_checks

    def _outermost_call(self) -> FrameType | None:
        """Return the frame of the running call. A loop may call other methods, each of which ends."""
        call = None
        frame = sys._current_frames().get(self._thread)
        while frame:
            if frame.f_code in self._functions:
                call = frame
            frame = frame.f_back
        return call
