"""Notice that one call of a learner's code does not end, however long the whole search may take."""

import sys
import threading
from collections import deque
from collections.abc import Callable
from contextlib import AbstractContextManager
from inspect import isfunction
from types import CodeType, FrameType

from ...base.errors import OURS
from ...user_code.limits import ADVICE_SECONDS, AGAIN, RULE_SECONDS, TooLong, at_most

# Checks during one call, half a second apart. They are counted, so that a pause of the machine is no loop.
CHECKS = round(RULE_SECONDS / AGAIN) + 1
# The advice on a class also tries it on other networks, where even a right one may loop. That limit has to come first.
CHECKS_OF_CLASS = round(ADVICE_SECONDS / AGAIN) + 2


class Stuck(TooLong):
    """Raised in a call that does not end. Like a Ctrl+C, it ends the tests and the search as well."""


def watching_rule(rule: Callable) -> AbstractContextManager[None]:
    """Return a block that raises Stuck in a call of a function that lasts more than about two seconds."""
    return _watching({rule.__code__}, CHECKS)


def watching_class(version: type) -> AbstractContextManager[None]:
    """Return a block that raises Stuck in a call of a learner's method that lasts more than about six seconds."""
    methods = set()
    for ancestor in version.__mro__:
        for member in vars(ancestor).values():
            if isfunction(member) and not member.__code__.co_filename.startswith(OURS):
                methods.add(member.__code__)
    return _watching(methods, CHECKS_OF_CLASS)


def _watching(functions: set[CodeType], most_checks: int) -> AbstractContextManager[None]:
    """Return a block that raises Stuck when `most_checks` checks in a row find this thread in the same call."""
    thread = threading.get_ident()
    calls: deque[FrameType | None] = deque(maxlen=most_checks)

    def is_stuck() -> bool:
        call = None  # the outermost one, because a loop may call other methods, each of which ends
        frame = sys._current_frames().get(thread)
        while frame:
            if frame.f_code in functions:
                call = frame
            frame = frame.f_back
        calls.append(call)
        return call is not None and calls.count(call) == most_checks

    return at_most(AGAIN, error=Stuck, when=is_stuck)
