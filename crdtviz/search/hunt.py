"""`hunt`: try every schedule within limits."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from contextlib import suppress
from inspect import signature
from time import monotonic
from typing import Any

from ..base.aliases import formerly
from ..base.errors import ScheduleError, check_integer, pick
from ..base.limits import TooLong
from ..base.words import amount, short
from ..runs.clocks import with_clocks
from ..runs.laws import LAWS
from ..runs.trace import Trace
from ..schedules.reading import check_replicas
from ..types import Family, find
from .advice import advised, shared_state
from .exhaustive import Progress, deepest, shortest
from .found import Found, explained, nothing_found
from .shrink import retold
from .stopping import Tally, watched
from .swarm import Names
from .user_classes import check_class, check_repeatable

SHORTEST = "The shortest counterexample breaks it"  # … after 3 steps:


@formerly(names="replicas", most="max_events", tell="progress")
def hunt(
    family: str | Family,
    version: str | type,
    law: str = "shows",
    replicas: Sequence[str] = ("a", "b"),
    elements: Sequence[str] = ("x", "y"),
    max_events: int | None = 5,
    seconds: float = 60,
    progress: Progress = lambda *_: None,
    clocks: Mapping[str, Any] | None = None,
    *,
    omit_advice: Collection[str] = (),
) -> Found:
    """Find the shortest schedule on which a version violates a property; by default, shows a wrong state.

    family: a data type, such as "or_set".
    version: "broken", "attempt" or "fixed", or a class of your own.
    law: the property: "shows" (every replica shows the right state), "own" (no event violates the invariant of the data
        type, visibly or not) or "agrees" (replicas that received the same updates show the same state).
    replicas, elements, max_events: every schedule within these limits is tried. A timestamp is the number of its event,
        the one before that, or 0; where events have an element and a value, the latest so far, or the next one. With
        `max_events=None`, longer and longer schedules are tried until the time limit;
        `most` is the length up to which all passed.
    seconds: the time limit for the search. If it is reached, `error` says so, except with `max_events=None`. Then the
        last schedule is run alone, for at most 5 seconds, to tell a slow class from an infinite loop.
    progress: called as `progress(3, 20, 80)` while schedules of 3 events are tried: 20 of 80 situations are done. A
        function of four arguments also gets the number of schedules tried.
    clocks: which replicas have a wrong clock, as for `Trace`. A timestamp is then the number of its event, and what a
        replica shows is right if it would also be so with right clocks.
    omit_advice: kinds of advice to leave out of `note`: "intended" (the class may have other semantics), "other-type"
        (it may fit another data type) and "package" (an adapter may ignore what a package returns).

    An exception or an infinite loop in your class counts as a counterexample. Raises ScheduleError for a class that
    cannot be tested: it lacks a method, fails on the simplest schedule, or is nondeterministic.
    """
    family, replicas, elements = find(family), check_replicas(replicas), check_replicas(elements, "elements")
    if max_events is not None:
        check_integer(max_events, "max_events", "hunt", 0)
    check_seconds(seconds)
    family = with_clocks(family, clocks, replicas)
    version = family.version(version)
    check_law(family, version, law)
    nothing, own = nothing_found(family, version, law, replicas), not family.knows(version)
    arguments = 4 if takes_four(progress) else 3
    end, tally = monotonic() + seconds, Tally()

    def tell(*now: int) -> None:
        progress(*now[:arguments])
        if max_events is None and monotonic() > end:  # in another thread, nothing else ends the search
            raise TooLong

    def search() -> Found:
        if own:
            check_class(family, version, replicas, elements, law)
        if max_events is None:
            path, tried, most = deepest(family, version, law, replicas, elements, tell, tally=tally)
        else:
            most = max_events
            path, tried = shortest(family, version, law, replicas, elements, most, tell, tally=tally)
        found = nothing._replace(most=most, tried=tried)
        if path is None:
            note = shared_state(family, version, replicas, elements) if own else ""
            over = "Longer ones lead to no new state." if max_events is None else ""
            return found._replace(note=" ".join(filter(None, [over, note])))
        check_repeatable(family, version, replicas, path, law, elements)
        schedule = retold(family, version, path, replicas, elements, law)
        trace = Trace(family, version, schedule, replicas)
        return explained(found._replace(schedule=schedule, how=SHORTEST), trace)

    if max_events is None:  # `tell` ends this search; only a call that does not return is interrupted, a second later
        found = watched(family, version, search, nothing, seconds + 1, unbounded=True, tally=tally)
        tried = f"{amount(found.tried, 'schedule')} with {bounds(family, replicas, elements)} were tried."
    else:
        found = watched(family, version, search, nothing, seconds, tally=tally)
        tried = f"(Tried with {bounds(family, replicas, elements)}, without late states.)"
    if found.schedule is None and not found.error:
        return found._replace(note=f"{tried} {found.note}".strip())
    return advised(found, family, version, Names([replicas], [elements]), seconds, omit_advice)


def takes_four(progress: Progress) -> bool:
    """Return whether a function has exactly four arguments."""
    with suppress(ValueError):  # no signature is known, for example because the function is written in C
        return len(signature(progress).parameters) == 4
    return False


def check_law(family: Family, version: type, law: str) -> None:
    """Raise ScheduleError unless a version can be tested for a law."""
    if pick(law, LAWS, "law") == "own" and not family.knows(version):
        raise ScheduleError(f'{version.__name__} has no known invariant; use the law "shows" or "agrees"')


def check_seconds(seconds: float) -> None:
    """Raise ScheduleError unless a value can be a time limit."""
    if isinstance(seconds, bool) or not isinstance(seconds, (int, float)) or not seconds > 0:
        raise ScheduleError(f"seconds must be a positive number, not {short(seconds)}")


def bounds(family: Family, replicas: Sequence[str], elements: Sequence[str]) -> str:
    """Count the names in a hunt: "2 replicas and 1 element"."""
    if any(role.endswith(("element", "value")) for roles in family.events.values() for role in roles):
        return f"{amount(len(replicas), 'replica')} and {amount(len(elements), 'element')}"
    return amount(len(replicas), "replica")


def varied(family: Family, version: type, found: Found, elements: Sequence[str]) -> Found:
    """Return a find in which each write writes another value, if it fails then too."""
    if found.error or not found.schedule:
        return found
    schedule = retold(family, version, found.schedule, found.replicas, elements, found.law)
    return explained(found._replace(schedule=schedule), Trace(family, version, schedule, found.replicas))


def go_on(found: Found, family: str, version: str | type, seconds: float, progress: Progress) -> Found:
    """Try longer and longer schedules after a search that `found` nothing. Return what is known from both."""
    try:
        longer = hunt(family, version, found.law, max_events=None, seconds=seconds, progress=progress)
    except KeyboardInterrupt as error:
        tally = Tally.of(error)
        tally.reach(found.most, found.tried)
        tally.attach(error)
        raise
    if longer.schedule is not None:
        return longer
    note = "" if longer.error else f"{found.note} Then {longer.note}"
    return longer._replace(most=max(found.most, longer.most), tried=max(found.tried, longer.tried), note=note)
