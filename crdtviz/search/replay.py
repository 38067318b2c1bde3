"""Confirm a counterexample before it is shown: it fails every time, and not only because the search made copies."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial

from ..base.errors import ScheduleError
from ..base.guard import Outcome, goes_wrong
from ..base.messages import Message, combined
from ..runs.run import users_code
from ..schedules.events import Event
from ..schedules.writing import plot
from .found import Found, explained
from .stopping import within_limits
from .trial import Subject, Trial, failure
from .user_classes import check_repeatable

LIVE = 2  # seconds for a run on live objects; one that takes longer does not refute a counterexample
LOSSY = (
    "Let __getstate__ return all that a replica stores, also updates that still wait for earlier ones, "
    "and let __setstate__ restore it."
)


def confirmed(
    subject: Subject,
    found: Found,
    elements: Sequence[str],
    seconds: float,
    passed_first: bool,
) -> Found:
    """Run a find again as its regression test will, and describe it. Raises ScheduleError if it is not confirmed.

    passed_first: as for `check_repeatable`.
    """
    family, version, _, _ = subject
    schedule, replicas = case = found.case

    def replay() -> Found:
        law = found.law
        if law == subject.law and not subject.fails(case) and failure(subject, case):
            law = "isolated"  # a trial differs from a Trace only in that it makes no copies
        check_repeatable(
            family, version, replicas, schedule, law, elements, passed_first=passed_first, error=found.error
        )
        check_copies(subject, found)
        return explained(found._replace(law=law, error="", line=""), subject.trace(case))

    if found.outcome is not Outcome.ENDLESS_LOOP:
        return within_limits(family, version, replay, found, seconds)
    check_copies(subject, found)
    return found


class CopiedTogether(Trial):
    """A trial that copies all replicas at once before each event. What they share, their copies share as well."""

    def play(self, event: Event) -> None:
        with users_code(self.schedule, self.replicas):
            self.network.world = self.network.freezer.copy(self.network.world)
        super().play(event)


def check_copies(subject: Subject, found: Found) -> None:
    """Raise ScheduleError if live objects pass a counterexample because they keep data that a copy loses."""
    fails = partial(goes_wrong, failure, subject, found.case, False, seconds=LIVE)
    if found.law == subject.law and not fails(Trial) and fails(CopiedTogether):
        untested = Message(f"{subject.version.__name__} was not tested:", "untested")
        steps = plot(found.case.schedule)
        evidence = f"copying loses data. These steps fail on copies, but not on the objects themselves: {steps}."
        raise ScheduleError(combined(untested, evidence, found.error, LOSSY, separator=" "))
