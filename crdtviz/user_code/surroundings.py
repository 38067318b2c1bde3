"""Notice what a user's code takes from outside its arguments, such as the time, and stop the clock for it."""

import builtins
import datetime
import gc
import sys
import time
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator
from contextlib import ExitStack, contextmanager
from traceback import StackSummary, walk_stack
from types import FrameType, SimpleNamespace
from typing import Any, NamedTuple

from ..base.messages import with_backticks
from .tracebacks import place

TIMERS = "time", "time_ns", "monotonic", "monotonic_ns", "perf_counter", "perf_counter_ns"  # of the module `time`
CLOCKS: set[Any] = {getattr(time, name) for name in TIMERS}
CLOCKS |= {datetime.datetime.now, datetime.datetime.utcnow}
CLOCKS |= {datetime.datetime.today, datetime.date.today}
# The modules that make random numbers, and the native functions that supply their randomness.
RANDOM_MODULES = "random", "secrets", "uuid"
RANDOM_SOURCES = {"random", "getrandbits", "urandom", "generate_time_safe", "UuidCreate"}
STOPPED_AT = 1_700_000_000  # seconds


class Use(NamedTuple):
    """A line of a user's code that calls something outside it, and the global variables of that code."""

    line: str
    namespace: dict[str, Any]


def uses(action: Callable[[], object]) -> dict[str, list[Use]]:
    """Call a function, and return where a user's code used "clock", "chance", "id" or "hash" meanwhile."""
    found: dict[str, list[Use]] = defaultdict(list)

    def watch(frame: FrameType, event: str, called: Any) -> None:
        what = _source(called) if event == "c_call" else ""
        if not what or frame.f_code.co_name == "__hash__" or _is_in_display(frame):
            return
        while what == "chance" and frame.f_back and frame.f_globals.get("__name__") in RANDOM_MODULES:
            frame = frame.f_back
        (summary,) = StackSummary.extract([(frame, frame.f_lineno)])
        if line := place(summary):
            found[what].append(Use(with_backticks(line), frame.f_globals))

    if sys.getprofile():  # a profiler is running, and could not be restored
        action()
        return found
    with ExitStack() as afterwards:
        if gc.isenabled():  # other packages may look at the clock while it collects garbage
            gc.disable()
            afterwards.callback(gc.enable)
        sys.setprofile(watch)
        afterwards.callback(sys.setprofile, None)
        action()
    return found


def _is_in_display(frame: FrameType) -> bool:
    """Return whether a frame runs on behalf of IPython's `display`, which has no effect on a replica."""
    modules = (caller.f_globals.get("__name__") for caller, _ in walk_stack(frame))
    return "IPython.core.display_functions" in modules


def _source(called: Any) -> str:
    """Return what a native function reads, as in `uses`; or ""."""
    if called is id or called is hash:
        return called.__name__
    if called.__name__ in RANDOM_SOURCES:
        return "chance"
    return "clock" if called in CLOCKS else ""


class StoppedDatetime(datetime.datetime):
    """Stands in for `datetime` while the clock is stopped."""

    @classmethod
    def now(cls, tz: datetime.tzinfo | None = None) -> Any:
        moment = datetime.datetime.fromtimestamp(STOPPED_AT, tz or datetime.UTC)
        return moment.replace(tzinfo=tz)

    @classmethod
    def today(cls) -> Any:
        return cls.now()

    utcnow = today


def _stopped(value: Any) -> Any:
    """Return a stand-in for a clock, or for a module that has clocks. Any other value is returned as it is."""
    if value is time or value is datetime:
        stand_ins = {name: _stopped(held) for name, held in vars(value).items()}
        return SimpleNamespace(**stand_ins)
    if value is datetime.datetime:
        return StoppedDatetime
    for name in TIMERS:
        if value is getattr(time, name):
            reading = STOPPED_AT * 10**9 if name.endswith("_ns") else float(STOPPED_AT)
            return lambda: reading
    return value


@contextmanager
def stopped_clock(readings: Iterable[Use]) -> Iterator[None]:
    """Stop the clock for the modules in which these readings were made. Other code is not affected."""
    namespaces = [reading.namespace for reading in readings]
    usual_import = builtins.__import__

    def import_stopped(
        name: str,
        globals: Any = None,
        *arguments: Any,
        **options: Any,
    ) -> Any:
        module = usual_import(name, globals, *arguments, **options)
        is_watched = any(globals is namespace for namespace in namespaces)
        return _stopped(module) if is_watched else module

    with ExitStack() as afterwards:

        def replace(namespace: dict[str, Any], name: str, stand_in: Any) -> None:
            if stand_in is not namespace[name]:
                afterwards.callback(namespace.__setitem__, name, namespace[name])
                namespace[name] = stand_in

        for namespace in namespaces:
            for name, value in list(namespace.items()):
                replace(namespace, name, _stopped(value))
        replace(vars(builtins), "__import__", import_stopped)  # for an import inside a function
        yield
