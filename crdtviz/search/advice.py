"""Suggest why a user's class fails, if the cause may be something other than its merge rule.

Some advice has a kind, so that the Workshop and homework feedback can leave it out.
"""

from __future__ import annotations

import gc
import sys
import time
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace
from datetime import date, datetime
from traceback import StackSummary
from typing import Any

from ..base.copies import Freezer
from ..base.messages import Message, combined
from ..base.tracebacks import place
from ..base.words import series
from ..runs.clocks import wrong_clock
from ..runs.possible import first_schedule, following
from ..runs.trace import Trace
from ..runs.world import play
from ..schedules.events import Event
from ..schedules.writing import sentence
from ..types import KNOWN, Family

MEANT = Message(
    "Is this a bug, or what your class should do? If it should, check only that replicas converge: "
    'with --law agrees on the command line, or hunt(…, law="agrees") in Python.',
    "intended",
)
IGNORED = "A method must change self: if the package returns a new object, store it, as in self.set = self.set.add(…)"
SHARED = Message("Store all data in self, not in the class or a default argument", "shared-data")
RANDOM = Message(
    "Does it use random numbers, or a client id that is not made from `me`, or store data outside self?", "random"
)
CLOCKS: set[Any] = {time.time, time.time_ns, time.monotonic, time.monotonic_ns, time.perf_counter, time.perf_counter_ns}
CLOCKS |= {datetime.now, datetime.utcnow, datetime.today, date.today}


def shared_state(family: Family, version: type, replicas: Sequence[str], elements: Sequence[str] = ("x", "y")) -> str:
    """Return a warning if two replicas in one memory still share data after a merge, or else ""."""
    first = first_schedule(family, replicas, elements)
    model = Trace(family, "fixed", first, replicas).model
    for event in following(model, family, elements, [3]):
        if "source" in family.events[event[0]]:
            continue
        world = {name: version(name, replicas) for name in replicas}
        for past in first:
            play(world, past, family)
        freezer = Freezer()
        others = {name: freezer.freeze(world[name]) for name in replicas if name != event[1]}
        with suppress(Exception):  # the hunt reports it
            play(world, event, family)
            for name, before in others.items():
                if freezer.freeze(world[name]) != before:
                    what = f"After a merge, the replicas share data: when {sentence(event)}, {name} changes as well. "
                    return f"{what}That is harmless only if replicas live on different machines."
    return ""


def other_reason(trace: Trace, note: str) -> str:
    """Return a likely reason why a schedule fails though a package is right, and the remedy; or else `note`."""
    family, version, schedule, replicas = trace.family, trace.version, trace.schedule, trace.replicas
    if not schedule:
        return note
    if clock := clock_use(family, version, schedule, replicas):
        return clock
    if family.clocks and not Trace(replace(family, clocks={}), version, schedule, replicas).fails():
        clocks = series([wrong_clock(name, *wrong) for name, wrong in family.clocks.items()])
        return f"Without the wrong clock, this would be right ({clocks})."
    if names := other_semantics(trace):
        remedy = f"test {version.__name__} as that data type to see whether all else is"
        return Message(f"In {names[0]}, this would be right: {remedy}.", "other-type")
    if has_no_effect(trace):
        what = f"When {sentence(schedule[-1])}, nothing changes in {schedule[-1][1]}. "
        return combined(what, Message(f"{IGNORED}.", "package"))
    makers = {event[1] for event in schedule if family.events[event[0]][0] == "replica"}
    if len(makers) > 1 and same_identity(family, version, replicas):
        alike = f"{version.__name__} takes changes by {series(replicas[:2])} for the same change"
        return combined(f"{alike}: if it needs a client id, make one from `me`.", note, separator=" ")
    return note


def has_no_effect(trace: Trace) -> bool:
    """Return whether the last event and all others of its kind change nothing in their replica. Merges do not count."""
    roles, last, freezer = trace.family.events, trace.schedule[-1], Freezer()
    if roles[last[0]][0] != "replica":
        return False
    if "timestamp" in roles[last[0]] and any(
        event[-1] >= last[-1] for event in trace.schedule[:-1] if event[0] != "merge"
    ):
        return False  # an update with an old time need not have an effect
    return all(
        freezer.freeze(before[event[1]]) == freezer.freeze(after[event[1]])
        for event, before, after in zip(trace.schedule, trace.worlds, trace.worlds[1:])
        if event[0] == last[0]
    )


def other_semantics(trace: Trace) -> list[str]:
    """List the alternative semantics of a data type for which a run is right, as `mv_register:once`."""
    return [
        f"{name}:{semantics}"
        for name, family in KNOWN.items()
        for semantics, fixed in family.promises.items()
        if family.base is trace.family.base
        and fixed is not trace.family.fixed
        and not Trace(f"{name}:{semantics}", trace.version, trace.schedule, trace.replicas, trace.family.clocks).fails()
    ]


def same_identity(family: Family, version: type, replicas: Sequence[str]) -> bool:
    """Return whether a class numbers or tags its changes, but in the same way at two replicas.

    Then a second change is new to the replica itself, but the change of another replica is not.
    """
    freezer, world = Freezer(), {name: version(name, replicas) for name in replicas}
    (kind, first, *rest), merge = first_schedule(family, replicas)
    states = []
    with suppress(Exception):
        for event in ((kind, first, *rest), (kind, replicas[1], *rest), merge, (kind, first, *rest)):
            play(world, event, family)
            states.append([freezer.freeze(world[name]) for name in replicas[:2]])
        return states[1][1] == states[2][1] and states[2][0] != states[3][0]
    return False


def clock_use(family: Family, version: type, schedule: Sequence[Event], replicas: Sequence[str]) -> str:
    """Return a message that names the line in which a class reads the clock during a schedule, or else ""."""
    lines: list[str] = []

    def watch(frame: Any, kind: str, called: Any) -> None:
        if kind == "c_call" and called in CLOCKS:
            lines.extend(map(place, StackSummary.extract([(frame, frame.f_lineno)])))

    before, collects = sys.getprofile(), gc.isenabled()
    gc.disable()  # other packages may look at the clock while it collects garbage
    sys.setprofile(watch)
    try:
        with suppress(Exception):
            Trace(family, version, schedule, replicas)
    finally:
        sys.setprofile(before)
        if collects:
            gc.enable()
    if not any(lines):
        return ""
    if any("timestamp" in roles for roles in family.events.values()):
        remedy = "use `timestamp` instead; in a package, replace the clock with unittest.mock.patch"
    else:
        other = Message(", or choose a data type whose methods get a `timestamp`", "other-type")
        remedy = combined("count in self instead", other)
    where = next(filter(None, lines))
    return combined(f"{version.__name__} reads the clock ({where}). If that decides what it shows, ", remedy, ".")
