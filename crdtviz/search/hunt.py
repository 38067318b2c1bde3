"""`hunt`: try every schedule within limits."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from contextlib import suppress
from inspect import Parameter, signature
from typing import Any

from ..base.aliases import formerly
from ..base.errors import ScheduleError, check_integer, check_seconds, pick
from ..base.guard import Outcome
from ..base.words import amount
from ..runs.clocks import with_clocks
from ..runs.laws import LAWS
from ..runs.trace import Trace
from ..schedules.reading import check_replicas
from ..types import Family, find
from .advice import shared_state, with_advice
from .exhaustive import Progress, deepest, shortest
from .found import Found, explained, nothing_found
from .replay import confirmed
from .shrink import with_distinct_values
from .stopping import Tally, within_limits
from .swarm import Names
from .trial import Subject
from .user_classes import check_class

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
    tally: Tally | None = None,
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
    tally: a new Tally, in which the hunt records how far it has come. It can be read after a Ctrl+C.

    An exception or an infinite loop in your class counts as a counterexample. Raises ScheduleError for a class that
    cannot be tested: it lacks a method, fails on the simplest schedule, is nondeterministic, or loses data when it
    is copied. An error in `progress` is raised as it is.
    """
    family, replicas, elements = find(family), check_replicas(replicas), check_replicas(elements, "elements")
    if max_events is not None:
        check_integer(max_events, "max_events", "hunt", 0)
    check_seconds(seconds)
    family = with_clocks(family, clocks, replicas)
    version = family.version(version)
    check_law(family, version, law)
    subject = Subject(family, version, law)
    nothing = nothing_found(subject, replicas)
    unbounded = max_events is None
    scope = family, version, law, replicas, elements
    report = with_four_arguments(progress)
    tally = tally or Tally()

    def search() -> Found:
        if not family.knows(version):
            check_class(family, version, replicas, elements, law)
        if max_events is None:
            path, tried, most = deepest(*scope, report, tally=tally)
        else:
            most = max_events
            path, tried = shortest(*scope, most, report, tally=tally)
        found = nothing._replace(most=most, tried=tried)
        if path is None:
            return found._replace(note="Longer ones lead to no new state." if unbounded else "")
        schedule = with_distinct_values(family, version, path, replicas, elements, law)
        return found._replace(schedule=schedule, how=SHORTEST)

    found = within_limits(family, version, search, nothing, seconds, unbounded, tally=tally)
    if found.schedule is not None:
        found = confirmed(subject, found, elements, seconds, passed_first=True)
        return with_advice(found, subject, Names([replicas], [elements]), seconds, omit_advice)
    if found.outcome is not Outcome.PASSED:
        return found
    names = bounds(family, replicas, elements)
    tried = f"(Tried with {names}, without late states.)"
    if unbounded:
        tried = f"{amount(found.tried, 'schedule')} with {names} were tried."
    notes = tried, found.note, shared_state(family, version, replicas, elements)
    return found._replace(note=" ".join(filter(None, notes)))


def with_four_arguments(progress: Progress) -> Progress:
    """Return a function of four arguments that calls `progress` with as many as it takes."""
    if not takes_four(progress):
        return lambda *numbers: progress(*numbers[:3])
    fourth = list(signature(progress).parameters.values())[3]
    if fourth.kind is Parameter.KEYWORD_ONLY:
        return lambda *numbers: progress(*numbers[:3], **{fourth.name: numbers[3]})
    return progress


def takes_four(progress: Progress) -> bool:
    """Return whether a function needs a fourth argument, or has exactly four that can be given by position."""
    with suppress(ValueError):  # it has fewer; or no signature is known, for example because it is written in C
        _, _, _, fourth, *more = signature(progress).parameters.values()
        if fourth.default is Parameter.empty:
            return fourth.kind is not Parameter.VAR_KEYWORD
        return not more and fourth.kind is not Parameter.KEYWORD_ONLY
    return False


def check_law(family: Family, version: type, law: str) -> None:
    """Raise ScheduleError unless a version can be tested for a law."""
    if pick(law, LAWS, "law") == "own" and not family.knows(version):
        raise ScheduleError(f'{version.__name__} has no known invariant; use the law "shows" or "agrees"')


def bounds(family: Family, replicas: Sequence[str], elements: Sequence[str]) -> str:
    """Count the names in a hunt: "2 replicas and 1 element"."""
    if any(role.endswith(("element", "value")) for roles in family.events.values() for role in roles):
        return f"{amount(len(replicas), 'replica')} and {amount(len(elements), 'element')}"
    return amount(len(replicas), "replica")


def with_more_values(family: Family, version: type, found: Found, elements: Sequence[str]) -> Found:
    """Return a find in which each write writes another value, if it fails then too."""
    if found.error or not found.schedule:
        return found
    schedule = with_distinct_values(family, version, found.schedule, found.replicas, elements, found.law)
    return explained(found._replace(schedule=schedule), Trace(family, version, schedule, found.replicas))
