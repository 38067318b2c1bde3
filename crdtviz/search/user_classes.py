"""Check a user's own class: before a hunt, that it can be judged at all; afterwards, that its failure is real."""

from __future__ import annotations

import gc
import inspect
import sys
import time
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace
from datetime import date, datetime
from traceback import StackSummary
from typing import Any

from ..base.copies import Freezer
from ..base.errors import ScheduleError
from ..base.words import plot, sentence, series, short
from ..runs.clocks import wrong_clock
from ..runs.trace import Trace, following, play, views
from ..schedules.reading import Event
from ..types import KNOWN, Family
from .loading import describe, place

IGNORED = "A method must change self: if the package returns a new object, store it, as in self.set = self.set.add(…)"
SHARED = "Store all data in self, not in the class or a default argument"
RANDOM = "Does it use random numbers, or a client id that is not made from `me`, or store data outside self?"
CLOCKS: set[Any] = {time.time, time.time_ns, time.monotonic, time.monotonic_ns, time.perf_counter, time.perf_counter_ns}
CLOCKS |= {datetime.now, datetime.utcnow, datetime.today, date.today}
IMPLICIT = "replica", "destination", "number"  # roles that are not arguments of the method


def signatures(family: Family) -> dict[str, list[str]]:
    """Return the methods that a class for this data type needs, each with its arguments."""
    needs = {
        kind: [role.split()[-1] for role in roles if role not in IMPLICIT] for kind, roles in family.events.items()
    }
    changes = {kind: ["change"] for kind, roles in family.events.items() if "number" in roles}  # a delta, not a replica
    return needs | changes | {"view": []}


def calls(family: Family) -> dict[str, str]:
    """Return the same as text, by name: `rem(element)`."""
    return {name: f"{name}({', '.join(arguments)})" for name, arguments in signatures(family).items()}


def lacking(version: type, family: Family) -> list[str]:
    """List the methods of a data type that a class lacks, or that have other arguments there: `rem(element)`."""
    needs = signatures(family)
    return [call for name, call in calls(family).items() if not takes(version, name, needs[name])]


def takes(version: type, name: str, arguments: Sequence[str]) -> bool:
    """Return whether a class has a method `name` that accepts these arguments."""
    method = getattr(version, name, None)
    try:
        inspect.signature(method).bind(None, *arguments)  # type: ignore[arg-type]
    except TypeError:
        return False
    except ValueError:  # no signature is known, for example because the method is written in C
        return callable(method)
    return True


def first_schedule(family: Family, replicas: Sequence[str], elements: Sequence[str] = ("x",)) -> list[Event]:
    """Return the simplest schedule: one change and, if there are two replicas, a merge of it."""
    change = next(following({name: family.fixed(name, replicas) for name in replicas}, family, elements, times=[1]))
    return [change, *(("merge", replicas[0], name) for name in replicas[1:2])]


def check_class(
    family: Family, version: type, replicas: Sequence[str], elements: Sequence[str] = ("x",), law: str = "shows"
) -> None:
    """Raise ScheduleError if a class lacks a method, or fails on the simplest schedule, twice in a row.

    Such a class, or the adapter around a package, has to be fixed before a hunt can say anything about it. With the law
    "agrees", the class has semantics of its own, so it only has to show something.
    """
    if missing := [call for name, call in calls(family).items() if not callable(getattr(version, name, None))]:
        raise ScheduleError(f"{version.__name__} lacks methods of this data type: add {', '.join(missing)}")
    untested = f"{version.__name__} was not tested"
    for _ in range(2):
        try:
            trace = Trace(family, version, first_schedule(family, replicas, elements), replicas)
            together = {name: version(name, replicas) for name in replicas}  # in one memory, as in their own tests
            before = {name: views(one, one)[0] for name, one in together.items()}
            play(together, trace.schedule[0], family)
            also = [name for name in replicas[1:] if views(together[name], together[name])[0] != before[name]]
        except Exception as error:
            odd = f" (this data type calls {', '.join(lacking(version, family))})" if lacking(version, family) else ""
            if "__init__()" in str(error):
                odd = " (its arguments are the name of the replica, and a list of all names)"
            restores = getattr(version, "__getstate__", None) is object.__getstate__ or hasattr(version, "__setstate__")
            if isinstance(error, AttributeError) and not restores:
                odd = " (if __getstate__ leaves it out, define __setstate__ to restore it)"
            raise ScheduleError(f"{untested}: {describe(error)}{odd}") from None
        if also:
            when = f"when {sentence(trace.schedule[0])}, {also[0]} changes as well"
            raise ScheduleError(f"{untested}: {when}. {SHARED}")
        if law == "agrees":
            if not any(any(trace.views(k)) for k in range(len(trace) + 1)):
                raise ScheduleError(f"{untested}: after {plot(trace.schedule)}, no replica shows anything. {IGNORED}")
            continue
        for k in range(len(trace) + 1):
            for name in trace.wrong(k):
                seen, right = map(short, trace.screens[k][name])
                when = f"after {plot(trace.schedule[:k])}" if k else "before the first event"
                why = ""
                if k and name != family.parties(trace.schedule[k - 1])[1]:
                    why = f". {SHARED}"
                elif k and trace.view(k, name) == trace.view(k - 1, name):
                    why = f". {IGNORED}"
                elif len({type(item) for screen in trace.screens[k][name] for item in screen}) > 1:
                    why = ". Let view return the items as the methods got them"
                raise ScheduleError(f"{untested}: {when}, {name} shows {seen} instead of {right}{why}")


def check_repeatable(
    family: Family,
    version: type,
    replicas: Sequence[str],
    path: Sequence[Event],
    law: str,
    elements: Sequence[str] = ("x",),
) -> None:
    """Raise ScheduleError unless a class always gives the same results, on the simplest schedule and on `path`."""
    first = first_schedule(family, replicas, elements)
    odd = law == "agrees" or family.knows(version)  # check_class has not tried the simplest schedule with this law
    expected = [odd and Trace(family, version, first, replicas).fails(law), True]
    if not all(
        [Trace(family, version, one, replicas).fails(law) for one in (first, path)] == expected for _ in range(5)
    ):
        why = clock_use(family, version, path, replicas) or RANDOM
        why += f" This failed once: {plot(path)}"
        raise ScheduleError(f"{version.__name__} does not give the same result every time. {why}")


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
        return (
            f"In {names[0]}, this would be right: test {version.__name__} as that data type to see whether all else is."
        )
    if has_no_effect(trace):
        return f"When {sentence(schedule[-1])}, nothing changes in {schedule[-1][1]}. {IGNORED}."
    makers = {event[1] for event in schedule if family.events[event[0]][0] == "replica"}
    if len(makers) > 1 and same_identity(family, version, replicas):
        alike = f"{version.__name__} takes changes by {series(replicas[:2])} for the same change"
        return f"{alike}: if it needs a client id, make one from `me`. {note}".strip()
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
    remedy = "count in self instead, or choose a data type whose methods get a `timestamp`"
    if any("timestamp" in roles for roles in family.events.values()):
        remedy = "use `timestamp` instead; in a package, replace the clock with unittest.mock.patch"
    where = next(filter(None, lines))
    return f"{version.__name__} reads the clock ({where}). If that decides what it shows, {remedy}."
