"""Write to the terminal: one line for an error or a warning, and a line that shows how far a hunt has come."""

import os
import sys
import warnings
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from time import monotonic
from typing import Any

from ..base.errors import ScheduleWarning
from ..base.words import amount, plain_spaces, printable
from ..search.exhaustive import Progress


@contextmanager
def status_line(stream: Any) -> Iterator[Callable[[str], None]]:
    """Show one line on a terminal. The next line replaces it, and it is removed when the block ends."""
    width = 0

    def show(line: str) -> None:
        nonlocal width
        print(f"\r{line:<{width}}", end="", file=stream, flush=True)
        width = max(width, len(line))

    if stream is None or not stream.isatty():
        yield lambda _: None
        return
    try:
        yield show
    finally:
        print(f"\r{'':<{width}}\r", end="", file=stream, flush=True)


@contextmanager
def progress_line(stream: Any) -> Iterator[Progress]:
    """Show on a terminal how far a hunt has come."""
    last = 0.0
    with status_line(stream) as write:

        def show(length: int, done: int, total: int, tried: int) -> None:
            nonlocal last
            if monotonic() - last > 0.2:
                write(f"Schedules of {amount(length, 'step')}: {100 * done // total} % done, {tried:,} tried")
                last = monotonic()

        yield show


@contextmanager
def progress_bar(stream: Any) -> Iterator[Callable[[int, int], None]]:
    """Show on a terminal how many of all items are done."""
    with status_line(stream) as write:
        yield lambda done, total: write(f"[{'#' * (30 * done // total):<30}] {done} of {total}")


@contextmanager
def warnings_on(stream: Any) -> Iterator[None]:
    """Print each ScheduleWarning that a block issues as one line, unless it ends with an error."""
    with warnings.catch_warnings(record=True) as caught:
        warnings.simplefilter("always", ScheduleWarning)
        yield
    for warning in caught:
        if issubclass(warning.category, ScheduleWarning) and stream is not None:
            print(printable(f"crdtviz: warning: {warning.message}"), file=stream)


def drop_output() -> None:
    """Discard the remaining output, so that Python does not fail on it again when it exits."""
    os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())


def complain(message: str, status: int = 2) -> int:
    """Print one line on stderr, and return the exit status."""
    print(printable(f"crdtviz: {plain_spaces(message)}"), file=sys.stderr)
    return status
