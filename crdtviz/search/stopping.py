"""Report a search that ends early: at its time or memory limit, by an error in the class, or by an interrupt."""

from __future__ import annotations

from collections.abc import Callable, Sequence

from ..base.errors import ScheduleError
from ..base.limits import TooLong, at_most
from ..base.tracebacks import describe, users_line
from ..runs.trace import Trace
from ..schedules.events import Event
from ..schedules.writing import plot
from ..types import Family
from .found import Found

LOOP = "If it always stops there, look for an infinite loop."
SLOW = "That schedule alone ends soon, so this is no infinite loop: the search was slow. Give it more seconds."
STUCK = "That schedule alone does not end either: look for an infinite loop."
ALONE = 5  # seconds for the schedule at which a search reached its time limit, to tell a slow class from a loop


class TooLarge(Exception):
    """Raised when a search would need too much memory."""


def watched(
    family: Family,
    version: type,
    search: Callable[[], Found],
    nothing: Found,
    seconds: float,
    unbounded: bool = False,
) -> Found:
    """Return the result of a search, or what ended it: a limit, or an error in the class.

    An `unbounded` search is meant to reach its time limit, so only an infinite loop is an error then.
    """
    try:
        with at_most(seconds):
            return search()
    except (TooLong, TooLarge) as error:
        schedule: tuple[Event, ...] = getattr(error, "schedule", ())
        most, tried = getattr(error, "done", nothing.most), getattr(error, "tried", nothing.tried)
        known = nothing._replace(most=most, tried=tried)
        if isinstance(error, TooLarge):
            return known._replace(note=str(error)) if unbounded else known._replace(error=str(error))
        why = f"The search reached its time limit while trying: {plot(schedule)}."
        if not ends(family, version, schedule, nothing.replicas):
            return known._replace(error=f"{why} {STUCK}")
        return known if unbounded else known._replace(error=f"{why} {SLOW}")
    except ScheduleError:
        raise
    except (Exception, SystemExit) as error:  # users' code can raise anything
        schedule, line = getattr(error, "schedule", ()), users_line(error)
        return nothing._replace(schedule=schedule, error=f"It stopped: {describe(error)}", line=line)


def ends(family: Family, version: type, schedule: Sequence[Event], replicas: Sequence[str]) -> bool:
    """Return whether a schedule ends soon if nothing else runs. An exception ends it too."""
    try:
        with at_most(ALONE):
            Trace(family, version, schedule, replicas)
    except TooLong:
        return False
    except (Exception, SystemExit):
        pass
    return True
