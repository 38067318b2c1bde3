"""Run a student's class under limits that also hold for endless loops that catch every exception.

Python ends a method that runs too many lines, so the same happens in every run and on every machine. If that does not
help, a watchdog ends the process. The process notes what it is running: the next one then leaves that out.
"""

import faulthandler
import os
import signal
import sys
from collections.abc import Callable
from contextlib import suppress
from functools import wraps
from inspect import getattr_static
from math import inf
from pathlib import Path
from time import monotonic
from traceback import walk_tb
from types import FrameType, FunctionType
from typing import Any, NoReturn

from ..base.errors import OURS
from ..runs.storage import CONTAINERS, containers, refill
from ..user_code.copies import Freezer
from ..user_code.tracebacks import describe
from .memory_limit import MEMORY, MemoryLimit

LINES = 20_000  # that one call may run; usually there are fewer than a hundred
# The bytes that one call may take: at first, and once that was not enough. To fill more would take too long.
SPARE, LESS_SPARE = 256 << 20, 16 << 20
PATIENCE = 5  # code that waits, or does not get the processor, may take so many times its processor time
OUR_TYPES = "crdtviz.models.", "crdtviz.types.playlist"  # the modules with classes that solve homework
OUR_HELPERS = "crdtviz.models.common"  # any class may use these


class EndlessLoop(Exception):
    """Raised in a method that runs too many lines."""


class Stopped(Exception):
    """Raised in place of code that ended an earlier process."""


def refuse() -> NoReturn:
    """Take the place of `os.fork`: the copy of the process would go on with the tests."""
    raise OSError("a class cannot copy its process here")


class Guard:
    """The limits for one process.

    folder: where it writes what it is running ("running"), and where it was when the watchdog ended it ("trace").
    ended: what ended earlier processes, as {what was running: sentence}.
    copies: whether a merge gets a copy of its source.
    lacking: the names that are not defined because an import or another statement failed, each with that error.
    needed: the error of such a statement that a method has needed, or "".
    doubt: why the points may be unfair if the class fails, or "".
    errors: how many calls have raised one.
    """

    def __init__(self, folder: Path, ended: dict[str, str]):
        self.running, self.trace = (folder / "running").open("wb", buffering=0), (folder / "trace").open("w")
        self.ended, self.freezer = ended, Freezer()
        self.copies, self._counts = True, True
        self.contents: list[tuple[Any, bytes]] = []  # the class's lists, sets and dictionaries, as they were at first
        self.lacking: dict[str, str] = {}
        self.needed = self.doubt = ""
        self.errors = 0
        self._folder = str(folder)
        self._memory = MemoryLimit()
        self._spare = SPARE
        self._modules: set[str] = set()  # whose code the methods have run
        self._is_in_method = False
        self._seconds, self._since = inf, monotonic()  # of the last call of `within`
        if hasattr(os, "fork"):
            os.fork = refuse
        if hasattr(signal, "SIGPROF"):  # Windows has no timer for processor time
            faulthandler.register(signal.SIGPROF, self.trace, chain=True)  # afterwards, the signal ends the process

    def within(self, seconds: float) -> None:
        """End the process unless this is called again, or a method returns, within some seconds of processor time."""
        self._seconds, self._since = seconds, monotonic()
        if hasattr(signal, "SIGPROF"):
            signal.setitimer(signal.ITIMER_PROF, 0 if seconds == inf else seconds)
        if seconds == inf:
            faulthandler.cancel_dump_traceback_later()
        else:
            faulthandler.dump_traceback_later(PATIENCE * seconds, exit=True, file=self.trace)

    def count_lines(self, counts: bool) -> None:
        """Set whether the lines and the memory of a method are limited. At first, they are."""
        self._counts = counts
        sys.settrace(None)

    def enter(self, what: str) -> None:
        """Note what runs next. Raises Stopped if it ended an earlier process."""
        if what in self.ended:
            raise Stopped(self.ended[what])
        self.running.seek(0)
        self.running.write(what.encode(errors="replace").ljust(200))

    def obstacle_behind(self, error: BaseException) -> str:
        """Return the cause of an error if it is a failed import, the system or a failed statement; or else ""."""
        if isinstance(error, (ImportError, OSError)):
            return describe(error)
        if isinstance(error, NameError):
            return self.lacking.get(error.name or "") or self.lacking.get("*", "")
        return ""

    def get_ipython(self) -> None:
        """Take the place of IPython's function of this name, by which its commands are run."""
        if self._is_in_method:
            self.doubt = "A method has a command of IPython, which was not run."

    def has_run_our_type(self) -> bool:
        """Return whether the class has inherited or called a method of one of our data types."""
        return any(module.startswith(OUR_TYPES) for module in self._modules - {OUR_HELPERS})

    def limit(self, version: type, names: list[str]) -> None:
        """Put the limits on some methods of a class, and remember the data that it shares between all replicas."""
        self.version = version
        attributes = vars(version).items()
        self.shared = {name: held for name, held in attributes if isinstance(held, CONTAINERS)}
        for _, held in containers(version):
            with suppress(TypeError):  # what cannot be copied stays as it is
                self.contents.append((held, self.freezer.freeze(held)))
        for name in names:
            method = getattr_static(version, name, None)  # a static method must not become an ordinary one
            if isinstance(method, FunctionType):
                setattr(version, name, self.limited(name, method))

    def renew(self) -> None:
        """Remove what earlier replicas stored in the class or in default arguments, as if the program started again."""
        for name, held in self.shared.items():
            if vars(self.version).get(name) is not held:
                setattr(self.version, name, held)
        for held, first in self.contents:  # in place, because a class may ask whether a value `is` one of them
            with suppress(TypeError):
                if self.freezer.freeze(held) == first:
                    continue
            refill(held, self.freezer.thaw(first))

    def limited(self, name: str, method: Callable[..., Any]) -> Callable[..., Any]:
        """Return a method with limits."""

        @wraps(method)
        def call(*given: Any, **named: Any) -> Any:
            if self._is_in_method:  # called by another method, whose limits apply
                return method(*given, **named)
            try:
                self.enter(name)
                if self._counts:
                    return self._counted(name, method, given, named)
                return method(*given, **named)
            except Exception as error:
                self._note(error)
                raise

        return call

    def _counted(self, name: str, method: Callable, given: tuple, named: dict) -> Any:
        """Call a method with limits on its lines and memory."""
        is_merge = name == "merge" and len(given) == 2 and isinstance(given[1], self.version)
        if is_merge and self.copies:
            replica, source = given
            given = replica, self.freezer.copy(source)
        self._is_in_method = True
        self._memory.allow(self._spare)
        sys.settrace(self._line_counter(name))
        try:
            result = method(*given, **named)
        finally:
            sys.settrace(lambda *_: None)  # to turn tracing off and on for each call would double the time
            self._memory.allow(MEMORY)
            self._is_in_method = False
        if monotonic() > self._since + 1:  # not after every call, because the watchdog starts a thread
            self.within(self._seconds)
        if is_merge and isinstance(result, self.version) and result is not given[0]:
            self.doubt = "merge returns another object, but the tests expect it to change self."
        return result

    def _line_counter(self, name: str) -> Callable:
        """Return a function for `sys.settrace` that raises EndlessLoop in a method after too many lines.

        Imports have no limits: they can run many lines, and how many depends on the version of Python.
        """
        lines = 0
        importing = False

        def count(*_: Any) -> Any:
            nonlocal lines
            lines += 1
            if lines > LINES:
                raise EndlessLoop(f"{name} ran more than {LINES:,} lines")
            return count

        def follow_import(frame: FrameType, event: str, *_: Any) -> Any:
            nonlocal importing
            importing = event != "return"
            return follow_import

        def on_call(frame: FrameType, event: str, *_: Any) -> Any:
            if importing:
                return None
            if frame.f_code.co_filename == "<frozen importlib._bootstrap>":
                self._memory.allow(MEMORY)
                return follow_import(frame, event)
            self._modules.add(str(frame.f_globals.get("__name__")))
            return count()

        return on_call

    def _note(self, error: Exception) -> None:
        """Note what an error in a method means for the marking."""
        self.errors += 1
        self.needed = self.needed or self.obstacle_behind(error)
        *_, (frame, _) = walk_tb(error.__traceback__)
        own_places = OURS, self._folder, "<string>"  # the last one has the methods that a dataclass gets
        is_from_library = not frame.f_code.co_filename.startswith(own_places)
        if isinstance(error, MemoryError):
            self._spare = LESS_SPARE
        elif isinstance(error, Stopped):
            self.doubt = f"{error}. That can depend on the computer."
        elif is_from_library and not self.doubt:
            self.doubt = f"This error comes from a library, so it may depend on the computer: {describe(error)}."
