"""Report a search that ends early: at its time or memory limit, by an error in the class, or by an interrupt."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import dataclass
from time import monotonic

from ..base.errors import ScheduleError
from ..base.limits import TooLong, at_most
from ..base.tracebacks import describe, users_line
from ..base.words import amount
from ..runs.trace import Trace, blamed
from ..schedules.events import Event
from ..types import Family
from .found import Found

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
        self.done, self.tried = max(self.done, done), max(self.tried, tried)

    def attach(self, interrupt: KeyboardInterrupt) -> None:
        """Store this tally on a Ctrl+C. Raising a subclass instead would change the exit status of scripts."""
        vars(interrupt).update(done=self.done, tried=self.tried)

    @classmethod
    def of(cls, interrupt: KeyboardInterrupt) -> Tally:
        """Return how far a search had come at a Ctrl+C."""
        return cls(getattr(interrupt, "done", 0), getattr(interrupt, "tried", 0))

    def __str__(self) -> str:
        known = []
        if self.done:
            known.append(f"no schedule of up to {amount(self.done, 'step')} breaks it")
        if self.tried:
            known.append(f"{amount(self.tried, 'schedule')} tried")
        return "; ".join(known)


def watched(
    family: Family,
    version: type,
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
    unbounded: whether the search is meant to reach a limit. Only an infinite loop is an error then.
    tally: where the search records how far it has come.
    copied: whether the search copies replicas between events, as a Trace does.
    """
    tally = tally or Tally(nothing.most, nothing.tried)
    try:
        with at_most(seconds):
            return search()
    except TooLarge as error:
        known = nothing._replace(most=tally.done, tried=tally.tried)
        return known._replace(note=str(error)) if unbounded else known._replace(error=str(error))
    except TooLong as error:
        known = nothing._replace(most=tally.done, tried=tally.tried)
        schedule, replicas = blamed(error), getattr(error, "replicas", ()) or nothing.replicas
        if not ends(family, version, schedule, replicas):
            return known._replace(schedule=schedule, replicas=replicas, error=STUCK)
        if not copied and not ends(family, version, schedule, replicas, law="isolated"):
            note = "It does end if the replicas are copied between steps: the objects share data."
            return known._replace(schedule=schedule, replicas=replicas, error=STUCK, law="isolated", note=note)
        return known if unbounded else known._replace(error=SLOW)
    except KeyboardInterrupt as error:
        tally.attach(error)
        raise
    except ScheduleError:
        raise
    except (Exception, SystemExit) as error:  # users' code can raise anything
        return nothing._replace(schedule=blamed(error), error=f"It stopped: {describe(error)}", line=users_line(error))


def ends(
    family: Family, version: type, schedule: Sequence[Event], replicas: Sequence[str], *, law: str = "shows"
) -> bool:
    """Return False if the last event of a schedule takes longer than ALONE seconds, and those before it do not."""

    def within(seconds: float, events: Sequence[Event]) -> bool:
        try:
            with at_most(seconds), suppress(Exception, SystemExit):
                Trace(family, version, events, replicas).fails(law)
        except TooLong:
            return False
        return True

    began = monotonic()
    if schedule and not within(ALONE, schedule[:-1]):
        return True  # the class is slow
    return within(2 * (monotonic() - began) + ALONE, schedule)
