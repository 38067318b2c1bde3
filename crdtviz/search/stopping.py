"""Report a search that ends early: at its time or memory limit, by an error in the class, or by an interrupt."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Any

from ..base.messages import Message, combined
from ..base.words import amount
from ..runs.run import Run
from ..runs.storage import growth_before
from ..schedules.events import Event
from ..user_code.guard import Case, guarded
from ..user_code.limits import now
from ..user_code.tracebacks import describe, loop_line, users_line
from .found import EndlessLoop, Found
from .trial import Subject

LOOP = "If it always stops there, look for an infinite loop."
SLOW = "The search reached its time limit because it was slow: give it more seconds."
STUCK = "The last step does not end within the time limit: look for an infinite loop."
ALONE = 5  # seconds for the schedule at which a search reached its time limit, to tell a slow class from a loop


class TooLarge(Exception):
    """Raised when a search would need too much memory."""


@dataclass
class Tally:
    """How far a search has come: every schedule of up to `done` events has passed, and `tried` schedules were run."""

    done: int = 0
    tried: int = 0

    def reach(self, done: int, tried: int) -> None:
        """Record progress. A search that starts again does not lower what is known."""
        self.done = max(self.done, done)
        self.tried = max(self.tried, tried)

    def __str__(self) -> str:
        known = []
        if self.done:
            known.append(f"no schedule of up to {amount(self.done, 'step')} breaks it")
        if self.tried:
            known.append(f"{amount(self.tried, 'schedule')} tried")
        return "; ".join(known)


def within_limits(
    subject: Subject,
    search: Callable[[], Found],
    nothing: Found,
    seconds: float,
    unbounded: bool = False,
    *,
    tally: Tally | None = None,
    copied: bool = True,
) -> Found:
    """Return the result of a search, or what ended it: a limit, or an error in the class.

    nothing: the result if nothing is found.
    unbounded: whether the search is meant to reach a limit. That is an error only if `tally.done` is still 0.
    tally: where the search records how far it has come.
    copied: whether the search copies replicas between events, as a Trace does.
    """
    tally = tally or Tally(nothing.most, nothing.tried)

    def known(**fields: Any) -> Found:
        return nothing._replace(schedule=None, most=tally.done, tried=tally.tried, **fields)

    try:
        result = guarded(search, seconds=seconds)
    except TooLarge as error:
        return known(note=str(error)) if unbounded else known(error=str(error))
    if not result.failed:
        return result.value
    case = result.origin
    if not result.timed_out:
        error_text = combined(Message("It stopped: ", "stopped"), describe(result.error))
        return nothing.at(case)._replace(error=error_text, line=users_line(result.error))
    line = loop_line(result.error)
    stuck = EndlessLoop(*known(error=STUCK, line=line)).at(case)
    if case.replicas:  # otherwise, the time was up in our own code
        if not ends(subject, case, copies=True):
            return stuck
        if not copied and not ends(subject, case, copies=False):
            note = "It does end if the replicas are copied between steps: the objects share data."
            return stuck._replace(law="isolated", note=note)
    if unbounded and tally.done:
        return known()
    if growth := growth_before(result.error):
        what = f"The search reached its time limit while it repeated some steps, and {growth}"
        advice = Message(" If the data stops growing later, give the search more seconds.", "slow")
        return known(error=combined(f"{what}: look for data that each repetition adds.", advice))
    return known(error=Message(SLOW, "slow"))


def ends(subject: Subject, case: Case, *, copies: bool) -> bool:
    """Return False if the last event of a schedule takes longer than ALONE seconds, and those before it do not."""
    schedule, replicas = case

    def times_out(events: Sequence[Event], seconds: float) -> bool:
        run = Run(subject.family, subject.version, replicas, events, copies)
        return guarded(run.run_schedule, seconds=seconds).timed_out

    began = now()
    if schedule and times_out(schedule[:-1], ALONE):
        return True  # the class is slow
    return not times_out(schedule, 2 * (now() - began) + ALONE)
