"""Confirm a counterexample before it is shown: it fails every time, and not only because the search made copies."""

from collections.abc import Collection
from functools import partial

from ..base.errors import ScheduleError
from ..base.messages import Message, combined
from ..runs.storage import clock_readings
from ..runs.trace import Trace
from ..runs.verdicts import shown_steps
from ..schedules.events import Event
from ..schedules.writing import plot, worded
from ..types.operations import sends_operations
from ..user_code.copies import LiteralFreezer
from ..user_code.guard import Case, Outcome, goes_wrong, guarded, never_fails
from ..user_code.surroundings import stopped_clock
from .advice import with_advice
from .found import Found, explained
from .shrink import with_distinct_values
from .stopping import within_limits
from .swarm import Names
from .trial import Subject, Trial, failure
from .user_classes import check_repeatable

LOSSY = (
    "Let __getstate__ return all that a replica stores, also updates that still wait for earlier ones, "
    "and let __setstate__ restore it."
)
READABLE = 20  # steps; a longer counterexample keeps its values, because each new one needs another run
LOOP_SECONDS = 1  # for an infinite loop on live objects, where it will probably not end either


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
    if sends_operations(version):  # also if it cannot be run again
        found = found._replace(schedule=tuple(map(worded, found.case.schedule)))
    case = found.case
    elements = names.elements[0]

    def replay() -> Found:
        law = found.law
        if law == subject.law and never_fails(subject.fails, case) and failure(subject, case):
            law = "isolated"  # a trial differs from a Trace only in that it makes no copies
        tested = subject._replace(law=law)
        check_repeatable(tested, case, elements, passed_first=exhaustive, error=found.error)
        if law == subject.law:
            check_copies(subject, case, found.error)
        clearest = case
        if len(case.schedule) <= READABLE and not found.error:
            clearest = with_distinct_values(tested, case, elements)
        trace = subject.trace(clearest)
        if trace.judge and law == "shows" and not found.error:
            trace = with_fault_last(subject, trace)
        confirmed = found.at(trace.case)._replace(law=law, error="", line="")
        confirmed = explained(confirmed, trace)
        if law == "simultaneous":  # its steps go wrong only with a stopped clock
            with stopped_clock(clock_readings(family, version, case)):
                return confirmed._replace(steps=(*shown_steps(subject.trace(case)),))
        return confirmed

    if found.outcome is Outcome.ENDLESS_LOOP:
        check_copies(subject, case, found.error, seconds=LOOP_SECONDS)
    else:
        found = within_limits(subject, replay, found, seconds)
    return with_advice(found, subject._replace(law=found.law), names, seconds, omit_advice)


def with_fault_last(subject: Subject, trace: Trace) -> Trace:
    """Swap the last two merges of a text's counterexample, if that makes it easier to follow.

    Of two screens with opposite orders, the later one counts as wrong. That should be the one that differs from the
    fixed version, because its step is more likely to be at fault.
    """
    last = len(trace)
    kinds = [event[0] for event in trace.schedule[-2:]]
    if kinds != ["merge", "merge"] or trace.has_fixed_order(last):
        return trace
    *start, first, second = trace.schedule
    case = Case([*start, second, first], trace.replicas)
    swapped = guarded(subject.trace, case).value
    if swapped and swapped.wrong(last) and swapped.has_fixed_order(last):
        return swapped
    return trace


class Live(Trial):
    """A trial in which not even the states that arrive late depend on how a class saves itself."""

    def start(self) -> None:
        self.network.freezer = LiteralFreezer()
        super().start()


class CopiedTogether(Trial):
    """A trial that copies all replicas at once before each event. What they share, their copies share as well."""

    def play(self, event: Event) -> None:
        with self.users_code:
            self.network.world = self.network.freezer.copy(self.network.world)
        super().play(event)


def check_copies(subject: Subject, case: Case, error: str = "", seconds: float = 10) -> None:
    """Raise ScheduleError if live objects pass a counterexample because they keep data that a copy loses.

    error: what stopped the copies, if anything did.
    seconds: for a run on live objects. One that takes longer does not refute the counterexample.
    """
    fails = partial(goes_wrong, failure, subject, case, False, seconds=seconds)
    if never_fails(fails, Live) and fails(CopiedTogether):
        untested = Message(f"{subject.version.__name__} was not tested:", "untested")
        steps = plot(case.schedule)
        evidence = f"copying loses data. These steps fail on copies, but not on the objects themselves: {steps}."
        raise ScheduleError(combined(untested, evidence, error, LOSSY, separator=" "))
