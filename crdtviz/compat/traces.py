"""Released attributes of `Trace` that the package no longer needs."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from functools import cached_property

from ..base.limits import TooLong, at_most
from ..runs import run, world
from ..runs.trace import Trace


def blame(self: Trace, error: BaseException, schedule: Sequence) -> None:
    """Attach to an error the events that led to it, and the replicas of this run."""
    run.blame(error, schedule, replicas=self.replicas)


@contextmanager
def time_limit(self: Trace) -> Iterator[None]:
    """Raise TimeoutError if a block takes longer than `seconds`."""
    try:
        with at_most(self.seconds):
            yield
    except TooLong as error:
        step = len(getattr(error, "schedule", ()))
        raise TimeoutError(f"step {step} did not end in {self.seconds} seconds") from error


def identities(self: Trace, k: int) -> list[str]:
    """Return what replicas called themselves after each reset up to event k."""
    return world.identities(self.schedule[:k])


def repaired(self: Trace) -> dict:
    """What each replica would show after k events if the fixed rule had applied from event `at` on, by (at, k)."""
    shown = {}
    for k in range(1, len(self) + 1):
        for at in range(1, k + 1):
            views = {name: self.repaired_view(at, k, name) for name in self.replicas}
            shown[at, k] = views
    return shown


def restore_attributes() -> None:
    """Give Trace its former attributes."""
    all_repairs = cached_property(repaired)
    all_repairs.__set_name__(Trace, "repaired")
    former = {
        "blame": blame,
        "breaches": property(lambda self: self.violations),
        "identities": identities,
        "look": Trace.record,
        "mended": all_repairs,
        "repaired": all_repairs,
        "right_texts": Trace.judged_views,
        "time_limit": time_limit,
    }
    for name, value in former.items():
        setattr(Trace, name, value)
