"""Count the work that code does. Unlike its time, that is the same on a slow machine and on a busy one."""

from collections.abc import Iterator
from contextlib import contextmanager
from cProfile import Profile
from types import SimpleNamespace


@contextmanager
def counting() -> Iterator[SimpleNamespace]:
    """After this block, `calls` is the number of function calls in it, including those of built-in functions."""
    work = SimpleNamespace()
    with Profile() as profile:
        yield work
    work.calls = sum(entry.callcount for entry in profile.getstats())
