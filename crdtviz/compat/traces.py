"""Released attributes of `Trace` that the package no longer needs."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from functools import cached_property
from operator import attrgetter
from typing import Any

from ..base.limits import TooLong, at_most
from ..runs import run, world


class FormerTrace:
    """A base class of Trace."""

    look = run.Run.record
    right_texts = run.Run.judged_views
    breaches = property(attrgetter("violations"))
    mended = cached_property(attrgetter("repaired"))

    def blame(self: Any, error: BaseException, schedule: Sequence) -> None:
        """Attach to an error the events that led to it, and the replicas of this run."""
        run.blame(error, schedule, replicas=self.replicas)

    @contextmanager
    def time_limit(self: Any) -> Iterator[None]:
        """Raise TimeoutError if a block takes longer than `seconds`."""
        try:
            with at_most(self.seconds):
                yield
        except TooLong as error:
            step = len(getattr(error, "schedule", ()))
            raise TimeoutError(f"step {step} did not end in {self.seconds} seconds") from error

    def identities(self: Any, k: int) -> list[str]:
        """Return what replicas called themselves after each reset up to event k."""
        k = run.step_number(k, self.schedule)
        return world.identities(self.schedule[:k])

    @cached_property
    def repaired(self: Any) -> dict:
        """What each replica would show after k events with the fixed rule from event `at` on, by (at, k)."""
        shown = {}
        for k in range(1, len(self) + 1):
            for at in range(1, k + 1):
                views = {name: self.repaired_view(at, k, name) for name in self.replicas}
                shown[at, k] = views
        return shown
