"""The time limits for a student's code, and how code is interrupted, in any thread. `guard.guarded` applies a limit."""

import signal
import sys
import threading
import time
from _thread import interrupt_main
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Any

RULE_SECONDS = 2  # for one call of a rule in an exercise; a longer one counts as an infinite loop
ADVICE_SECONDS = 5  # for the experiments behind the advice on a class; in an exercise, one call may take a second more
CASE_SECONDS = 3  # for one published case; it usually takes far less, but the machine may be busy
EXERCISE_SECONDS = 300  # for each stage of an exercise's search, which takes seconds on a laptop
TAP_SECONDS = 10  # for what a user's own class does after one tap or edit in a widget
CHECK_SECONDS = 20  # for each stage of `crdtviz check`
# Processor time for the tests of one submission, and again for its search. homework/line_limit.py ends infinite loops.
MARKING_SECONDS = 50

AGAIN = 0.5  # seconds after which an interrupt is repeated: one can get lost, as in a __del__
clock = time.monotonic  # for all time limits; marking counts only the time in which its own process computes
_signal_lock = threading.Lock()


def now() -> float:
    """Return the time in seconds, as time limits count it."""
    return clock()


class TooLong(KeyboardInterrupt):
    """Raised in code that exceeds its time limit. Like the stop button, it also ends code that catches Exception."""


@contextmanager
def at_most(
    seconds: float,
    *,
    error: type[TooLong] = TooLong,
    when: Callable[[], bool] = lambda: True,
) -> Iterator[None]:
    """Raise `error` in code that runs longer than `seconds`, which may be infinite.

    when: a further condition. Once the time is up, it is checked every half second.

    Outside the main thread, a call that waits, such as `time.sleep`, is interrupted only when it returns.
    On Windows, even the main thread is not interrupted while it waits for a lock, event, queue, socket or process.
    """
    if not seconds <= threading.TIMEOUT_MAX:  # NaN too
        yield
    elif sys.platform == "emscripten":  # in a browser, Python cannot start threads
        from .browser import interrupted

        with _lost_interrupts_unreported(), interrupted(seconds, error, when=when):
            yield
    else:
        alarm = Alarm(seconds, error, when=when)
        with _lost_interrupts_unreported():
            try:
                alarm.set()
                yield
            finally:
                alarm.armed = False  # before any call, in which an interrupt could arrive
                alarm.cancel()


@contextmanager
def _lost_interrupts_unreported() -> Iterator[None]:
    """Keep Python from printing a TooLong that arrives where it cannot be raised, as in a __del__. It comes again."""
    former_hook = sys.unraisablehook

    def report(lost: sys.UnraisableHookArgs) -> None:
        if not isinstance(lost.exc_value, TooLong):
            former_hook(lost)

    sys.unraisablehook = report
    try:
        yield
    finally:
        sys.unraisablehook = former_hook


class Alarm(threading.Thread):
    """A thread that raises an error in the thread that created it, after some seconds and then again and again."""

    def __init__(
        self,
        seconds: float,
        error: type[TooLong],
        *,
        when: Callable[[], bool] = lambda: True,
    ) -> None:
        super().__init__(daemon=True)
        self.end = now() + seconds
        self.error = error
        self.when = when
        self.target = threading.get_ident()
        self.uses_signal = threading.current_thread() is threading.main_thread()
        self.former_handler = signal.getsignal(signal.SIGINT)
        self.armed = True
        self.late = False
        self._has_interrupted = False
        self.cancelled = threading.Event()

    def set(self) -> None:
        if self.uses_signal:
            signal.signal(signal.SIGINT, self.handle_signal)
        self.start()

    def cancel(self) -> None:
        try:
            self.cancelled.set()
            if self.is_alive():
                self.join()
        finally:
            if self.uses_signal:
                signal.signal(signal.SIGINT, self.former_handler)

    def run(self) -> None:
        while self.armed and now() < self.end:
            self.cancelled.wait(self.end - now())
        while self.armed:
            if self.when():
                self.late = True
                self.interrupt()
            self.cancelled.wait(AGAIN)

    def interrupt(self) -> None:
        if not self.uses_signal:  # only the main thread receives signals
            from ctypes import c_ulong, py_object, pythonapi

            if self.armed:  # again, because the import may have taken a while
                pythonapi.PyThreadState_SetAsyncExc(c_ulong(self.target), py_object(self.error))
        elif hasattr(signal, "pthread_kill"):  # this also ends a sleep, but Windows does not have it
            signal.pthread_kill(self.target, signal.SIGINT)
        elif not self._has_interrupted:
            self._has_interrupted = True
            interrupt_main()  # safer than a real signal, which can arrive while a limit is being set or cancelled
        else:
            with _signal_lock:  # Windows unsets the handler during a signal, so a second one would end the process
                signal.raise_signal(signal.SIGINT)  # this also ends a sleep

    def handle_signal(self, *signalled: Any) -> None:
        """Raise the error if the time is up. Any other signal is a Ctrl+C, or comes from an outer time limit."""
        if self.late:
            if self.armed:
                raise self.error
        elif callable(self.former_handler):
            self.former_handler(*signalled)
        else:
            raise KeyboardInterrupt
