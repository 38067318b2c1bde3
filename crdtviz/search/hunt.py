"""The public searches: `hunt` tries every schedule within limits, and `seek` goes on with longer and random ones."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from contextlib import suppress
from inspect import signature
from time import monotonic
from typing import Any

from ..base.aliases import formerly
from ..base.errors import ScheduleError, check_integer, pick
from ..base.limits import TooLong
from ..base.messages import without_kinds
from ..base.words import amount, short, steps
from ..runs.clocks import with_clocks
from ..runs.laws import LAWS
from ..runs.trace import Trace
from ..schedules.reading import check_replicas
from ..types import Family, find
from .advice import MEANT, other_reason, shared_state
from .exhaustive import Progress, deepest, shortest
from .found import Found, explained
from .random_runs import STORIES, roam
from .regression import name_of_type, name_of_version
from .shrink import retold
from .stopping import Tally, watched
from .user_classes import check_class, check_repeatable

DEEP = 7  # up to so many steps, every schedule of two replicas and one element is tried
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

    An exception in your class counts as a counterexample. Raises ScheduleError for a class that cannot be tested: it
    lacks a method, fails on the simplest schedule, or is nondeterministic.
    """
    family, replicas, elements = find(family), check_replicas(replicas), check_replicas(elements, "elements")
    if max_events is not None:
        check_integer(max_events, "max_events", "hunt", 0)
    if isinstance(seconds, bool) or not isinstance(seconds, (int, float)) or not seconds > 0:
        raise ScheduleError(f"hunt: seconds must be a positive number, not {short(seconds)}")
    family = with_clocks(family, clocks, replicas)
    version = family.version(version)
    nothing = Found(None, 0, replicas, family=name_of_type(family), version=name_of_version(version, family), law=law)
    nothing = nothing._replace(clocks=dict(family.clocks))
    own = not family.knows(version)
    if pick(law, LAWS, "law") == "own" and own:
        raise ScheduleError(f'{version.__name__} has no known invariant; use the law "shows" or "agrees"')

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
        note = MEANT if own and not family.bounded and not trace.fails("agrees") else ""  # right by other semantics?
        note = without_kinds(other_reason(trace, note), *omit_advice) if own else note
        return explained(found._replace(schedule=schedule, how=SHORTEST, note=note), trace)

    if max_events is not None:
        return watched(family, version, search, nothing, seconds, tally=tally)
    # `tell` ends this search; only a call that does not return is interrupted, a second later
    found = watched(family, version, search, nothing, seconds + 1, unbounded=True, tally=tally)
    if found.schedule is not None or found.error:
        return found
    limits = amount(len(replicas), "replica")
    if any(role.endswith(("element", "value")) for roles in family.events.values() for role in roles):
        limits += f" and {amount(len(elements), 'element')}"
    return found._replace(note=f"{amount(found.tried, 'schedule')} with {limits} were tried. {found.note}".strip())


def takes_four(progress: Progress) -> bool:
    """Return whether a function has exactly four arguments."""
    with suppress(ValueError):  # no signature is known, for example because the function is written in C
        return len(signature(progress).parameters) == 4
    return False


@formerly(names="replicas")
def seek(
    family: str | Family,
    version: str | type,
    replicas: Sequence[str] = (),
    elements: Sequence[str] = ("x", "y"),
    seconds: float = 60,
    progress: Progress = lambda *_: None,
    *,
    omit_advice: Collection[str] = (),
) -> Found:
    """Hunt for a short counterexample, then for a longer one, then for a violation that no replica shows.

    The longer ones are all schedules of two replicas and one element up to 7 events, and then random ones. By default,
    two replicas take part, and a third in half of the random ones. Each search may take `seconds`. `progress` and
    `omit_advice` are as in `hunt`.
    """
    family = find(family)
    version = family.version(version)
    found = hunt(
        family,
        version,
        "shows",
        replicas or ("a", "b"),
        elements,
        seconds=seconds,
        progress=progress,
        omit_advice=omit_advice,
    )
    if found.schedule is not None or found.error:
        return found
    try:
        return seek_longer(family, version, found, replicas, elements, seconds, progress, omit_advice=omit_advice)
    except KeyboardInterrupt as error:  # it says what is known of all schedules, not of those with one element
        Tally(found.most, found.tried).attach(error)
        raise


def seek_longer(
    family: Family,
    version: type,
    found: Found,
    replicas: Sequence[str],
    elements: Sequence[str],
    seconds: float,
    progress: Progress,
    *,
    omit_advice: Collection[str] = (),
) -> Found:
    """Do what `seek` does after its first hunt, which `found` nothing."""
    deeper = hunt(
        family, version, "shows", found.replicas[:2], elements[:1], DEEP, seconds, progress, omit_advice=omit_advice
    )
    tried = found.tried + deeper.tried
    if deeper.schedule:
        deeper = varied(family, version, deeper, elements)
        how = f"No schedule of up to {found.most} steps breaks it. But a longer one does,"
        return deeper._replace(replicas=found.replicas, how=how, tried=tried)
    longer = found._replace(replicas=check_replicas(replicas or ("a", "b", "c")), tried=tried + STORIES)

    def search() -> Found:
        long = roam(family, version, longer.replicas, elements)
        if long is None:
            return longer
        trace = Trace(family, version, long, longer.replicas)  # raises what the class raises there
        check_repeatable(family, version, longer.replicas, long, "shows", elements)
        how = "A random schedule, reduced to the steps it needs, breaks it"
        return explained(longer._replace(schedule=long, how=how), trace)

    longer = watched(family, version, search, longer, seconds)
    if family.knows(version):  # a mistake that no screen shows yet can be easier to follow
        unseen = hunt(family, version, "own", found.replicas[:2], elements[:1], DEEP, seconds, progress)
        if unseen.schedule:
            how = "Every screen is right in every schedule tried. But there is a mistake that no screen shows,"
            if longer.schedule:
                how = f"A screen is wrong only after {steps(longer.schedule)}. But there is a mistake"
            return varied(family, version, unseen, elements)._replace(how=how)
    if longer.schedule is not None or longer.error:
        return longer
    return found._replace(
        note=f"{STORIES} longer random schedules do not break it either. {found.note}".strip(), tried=longer.tried
    )


def varied(family: Family, version: type, found: Found, elements: Sequence[str]) -> Found:
    """Return a find in which each write writes another value, if it fails then too."""
    if found.error or not found.schedule:
        return found
    schedule = retold(family, version, found.schedule, found.replicas, elements, found.law)
    return explained(found._replace(schedule=schedule), Trace(family, version, schedule, found.replicas))


def go_on(found: Found, family: str, version: str | type, seconds: float, progress: Progress) -> Found:
    """Try longer and longer schedules after a search that `found` nothing. Return what is known from both."""
    try:
        longer = hunt(family, version, max_events=None, seconds=seconds, progress=progress)
    except KeyboardInterrupt as error:
        tally = Tally.of(error)
        tally.reach(found.most, found.tried)
        tally.attach(error)
        raise
    if longer.schedule is not None:
        return longer
    note = "" if longer.error else f"{longer.note} {found.note}"
    return longer._replace(most=max(found.most, longer.most), tried=max(found.tried, longer.tried), note=note)
