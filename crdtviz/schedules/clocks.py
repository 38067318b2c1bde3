"""Read the text of `--clocks`, and convert its durations to the unit of a schedule's times."""

import re
from collections.abc import Mapping, Sequence
from decimal import Decimal
from fractions import Fraction

from ..base.errors import ScheduleError
from ..base.words import short
from .events import Event, Grammar

UNITS = {"us": "0.000001", "ms": "0.001", "s": "1", "min": "60", "h": "3600", "d": "86400"}  # in seconds
_DURATION = rf"([+-]?\d{{1,15}})(?:(\.\d{{1,9}})? ?({'|'.join(UNITS)}))?"
WRONG_CLOCK = re.compile(rf"\s*(.+?)\s*=\s*{_DURATION}\s?(?:@(\d{{1,19}}))?\s*", re.ASCII)

Clocks = dict[str, tuple[int, int]]  # replica -> how far its clock is ahead, and from which time on
WrittenClocks = Mapping[str, tuple[int | Fraction, int]]  # a Fraction counts in seconds, and an int as the times do


def parse_clocks(text: str) -> WrittenClocks:
    """Parse `phone=-5,tablet=+3@8`: the phone's clock is behind by 5; from time 8 on, the tablet's is ahead by 3.

    `phone=-5min` is 300 seconds behind, which `in_unit_of` converts to the unit of a schedule's times.
    """
    clocks: dict[str, tuple[int | Fraction, int]] = {}
    for part in text.split(","):
        if not (found := WRONG_CLOCK.fullmatch(part)):
            remedy = f"write phone=-5s (units: {', '.join(UNITS)}), or phone=-5s@8 if it is so from time 8 on"
            raise ScheduleError(f"{short(part)} is unclear; {remedy}")
        name, number, decimals, unit, since = found.groups("")
        ahead = Fraction(number + decimals) * Fraction(UNITS[unit]) if unit else int(number)
        clocks[name] = ahead, int(since or 0)
    return clocks


def times_in(schedule: Sequence[Event], grammar: Grammar) -> list[int]:
    """Return the timestamps in a checked schedule."""
    times = []
    for kind, *arguments in schedule:
        roles = grammar.get(kind, ())
        if "timestamp" in roles:
            times.append(arguments[roles.index("timestamp")])
    return times


def unix_ticks(times: Sequence[int]) -> int:
    """Return the ticks in a second for times that are plain numbers. In seconds, today's Unix time has ten digits."""
    latest = max(times, default=0)
    for ticks in (10**9, 10**6, 10**3):
        if latest >= 10**9 * ticks:
            return ticks
    return 1


def in_unit_of(times: Sequence[int], ticks: int, clocks: WrittenClocks) -> Clocks:
    """Convert the clocks that were written with a unit, for times that have so many `ticks` in a second.

    Raises ScheduleError for a duration that is no whole number of ticks.
    """
    converted = {}
    for name, (ahead, since) in clocks.items():
        if isinstance(ahead, Fraction):
            ahead *= ticks
            if ahead.denominator > 1:
                what = f"the duration for {short(name)} is finer than the times of the steps"
                raise ScheduleError(f"{what}; round it to a multiple of {Decimal(1) / ticks:f}s")
            if is_in_seconds(since, times, ticks):
                since *= ticks
        converted[name] = int(ahead), since
    return converted


def is_in_seconds(moment: int, times: Sequence[int], ticks: int) -> bool:
    """Return whether a moment makes sense only in seconds: in ticks, it would be long before all `times`."""
    first = min(filter(None, times), default=0)
    return moment < first and moment * ticks < 10 * max(times)
