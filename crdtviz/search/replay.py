"""Confirm a counterexample before it is shown: it fails every time, and not only because the search made copies."""

from __future__ import annotations

from collections.abc import Collection
from functools import partial

from ..base.errors import ScheduleError
from ..base.guard import Outcome, goes_wrong
from ..base.messages import Message, combined
from ..runs.trace import Trace
from ..schedules.events import Event
from ..schedules.writing import plot
from .advice import with_advice
from .found import Found, explained
from .shrink import with_distinct_values
from .stopping import within_limits
from .swarm import Names
from .trial import Subject, Trial, failure
from .user_classes import check_repeatable

LIVE = 1  # seconds for a run on live objects; one that takes longer does not refute a counterexample
LOSSY = (
    "Let __getstate__ return all that a replica stores, also updates that still wait for earlier ones, "
    "and let __setstate__ restore it."
)


def report(
    subject: Subject,
    found: Found,
    names: Names,
    seconds: float,
    omit_advice: Collection[str],
    exhaustive: bool,
) -> Found:
    """Run a find again as its regression test will, describe it, and add advice.

    exhaustive: whether a hunt has found it, after `check_class` has accepted the class with these replicas.

    Raises ScheduleError if the find is not confirmed.
    """
    family, version, _, _ = subject
    schedule, replicas = case = found.case
    elements = names.elements[0]

    def replay() -> Found:
        law = found.law
        if law == subject.law and not subject.fails(case) and failure(subject, case):
            law = "isolated"  # a trial differs from a Trace only in that it makes no copies
        check_repeatable(family, version, replicas, schedule, law, elements, passed_first=exhaustive, error=found.error)
        check_copies(subject, found)
        clearest = schedule
        if exhaustive and not found.error:
            clearest = with_distinct_values(family, version, schedule, replicas, elements, law)
        trace = Trace(family, version, clearest, replicas)
        confirmed = found.at(trace.case)._replace(law=law, error="", line="")
        return explained(confirmed, trace)

    if found.outcome is Outcome.ENDLESS_LOOP:
        check_copies(subject, found)
    else:
        found = within_limits(family, version, replay, found, seconds)
    return with_advice(found, subject._replace(law=found.law), names, seconds, omit_advice)


class CopiedTogether(Trial):
    """A trial that copies all replicas at once before each event. What they share, their copies share as well."""

    def play(self, event: Event) -> None:
        with self.users_code:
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
