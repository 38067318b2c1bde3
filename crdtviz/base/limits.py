"""Run code that users wrote under limits: a time limit, and no access to the terminal."""

from __future__ import annotations

import builtins
import signal
import sys
import threading
from _thread import interrupt_main
from collections.abc import Iterator
from contextlib import contextmanager, redirect_stderr, redirect_stdout
from io import StringIO
from typing import Any


class TooLong(KeyboardInterrupt):
    """Raised in code that exceeds its time limit. Like the stop button, it also ends code that catches Exception."""


@contextmanager
def at_most(seconds: float) -> Iterator[None]:
    """Raise TooLong in code that runs longer than `seconds`.

    Outside the main thread this has no effect, because Python cannot interrupt other threads.
    """
    if sys.platform == "emscripten":  # in a browser, Python cannot start threads
        from .browser import interrupted

        with interrupted(seconds, TooLong):
            yield
        return
    if threading.current_thread() is not threading.main_thread():
        yield
        return
    late, done = threading.Event(), threading.Event()
    before = signal.getsignal(signal.SIGINT)

    def stop(*signalled: Any) -> None:
        if not late.is_set():
            (before if callable(before) else signal.default_int_handler)(*signalled)
        elif not done.is_set():
            raise TooLong

    def ring() -> None:
        while not done.wait(0.5 if late.is_set() else seconds):  # repeated: one can get lost, as in a __del__
            late.set()
            if hasattr(signal, "pthread_kill"):  # this also ends a sleep, but Windows does not have it
                signal.pthread_kill(threading.main_thread().ident or 0, signal.SIGINT)
            else:
                interrupt_main()

    bell = threading.Thread(target=ring, daemon=True)
    signal.signal(signal.SIGINT, stop)
    bell.start()
    try:
        yield
        done.set()  # already here: an interrupt in the next line would wait forever
    finally:
        done.set()
        bell.join()
        signal.signal(signal.SIGINT, before)


@contextmanager
def captured() -> Iterator[StringIO]:
    """Capture what code prints, and make `input` raise EOFError instead of waiting for an answer."""

    def unanswered(*_: object) -> str:
        raise EOFError("input() cannot be answered here")

    asks, builtins.input = builtins.input, unanswered
    try:
        with redirect_stdout(StringIO()) as printed, redirect_stderr(printed):
            yield printed
    finally:
        builtins.input = asks
