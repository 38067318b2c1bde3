"""`hunt`: try every schedule within limits."""

from collections.abc import Collection, Mapping, Sequence
from functools import partial
from typing import Any

from ..base.errors import ScheduleError, check_integer, check_seconds, pick
from ..base.messages import combined
from ..base.words import amount
from ..runs.clocks import with_clocks
from ..runs.properties import LAWS
from ..schedules.reading import check_replicas
from ..types import Family, find
from ..types.family import Version
from ..types.operations import Logged
from ..types.subclasses import kind_of
from ..user_code.guard import Outcome, as_callback
from .exhaustive import Progress, deepest, shortest
from .found import Found, for_users, nothing_found
from .reliance import reliance
from .replay import report
from .stopping import Tally, within_limits
from .swarm import Names
from .trial import Subject
from .user_classes import check_class

SHORTEST = "The shortest counterexample breaks it"  # … after 3 steps:


def hunt(
    family: str | Family,
    version: Version,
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
    version: "broken", "attempt", "fixed", a class of your own, or a function that stands for the rule.
    law: the property: "shows" (every replica shows the right state), "own" (no event violates the invariant of the data
        type, visibly or not) or "agrees" (replicas that received the same updates show the same state).
    replicas, elements, max_events: every schedule within these limits is tried. A timestamp is the number of its event,
        the one before that, or 0; where events have an element and a value, the latest so far, or the next one. With
        `max_events=None`, longer and longer schedules are tried until the time limit;
        `most` is the length up to which all passed.
    seconds: the time limit for the search. If it is reached, `error` says so; with `max_events=None`, only if not even
        the schedules of one step were finished. Then the last schedule is run alone, for at most 5 seconds, to tell a
        slow class from an infinite loop.
    progress: called as `progress(3, 20, 80, 500)` while schedules of 3 events are tried: 20 of 80 situations are done,
        and 500 schedules have been tried.
    clocks: which replicas have a wrong clock, as for `Trace`. A timestamp is then the number of its event, and what a
        replica shows is right if it would also be so with right clocks.
    omit_advice: kinds of advice to leave out of `note`: "intended" (the class may have other semantics), "other-type"
        (it may fit another data type), "package" (an adapter may ignore what a package returns), "fewer-events" (it may
        need no decrement) and "reliance" (what a class that passes relies on).
    tally: a new Tally, in which the hunt records how far it has come. It can be read after a Ctrl+C.

    `seconds=math.inf` switches the limit off. No limit can end a loop that catches every interrupt with a bare
    `except:`, or a long call into native code. Outside the main thread, the same holds for a call that waits, such as
    `time.sleep`. On Windows, no limit ends a call that waits for a lock.

    An exception or an infinite loop in your class counts as a counterexample. Raises ScheduleError for a class that
    cannot be tested: it lacks a method, fails on the simplest schedule, is nondeterministic, or loses data when it
    is copied. An error in `progress` is raised as it is.
    """
    family, replicas, elements = find(family), check_replicas(replicas), check_replicas(elements, "elements")
    if max_events is not None:
        max_events = check_integer(max_events, "max_events", "hunt", 0)
    check_seconds(seconds)
    version = family.version(version)
    family = with_clocks(family.for_version(version), clocks, replicas)
    check_law(family, version, law)
    subject = Subject(family, version, law)
    unbounded = max_events is None
    tally = tally or Tally()
    search = partial(try_all, subject, replicas, elements, max_events, as_callback(progress), tally)
    found = within_limits(subject, search, nothing_found(subject, replicas), seconds, unbounded, tally=tally)
    if found.schedule is not None:
        names_used = Names([replicas], [elements])
        return for_users(report(subject, found, names_used, seconds, omit_advice, True))
    if found.outcome is not Outcome.PASSED:
        return for_users(found)
    names = bounds(family, replicas, elements)
    if not issubclass(version, Logged) or "repeated" in version.network:
        names += ", without late states"
    tried = f"(Tried with {names}.)"
    if unbounded:
        steps = amount(found.most, "step")
        schedules = amount(found.tried, "schedule")
        tried = f"{schedules} were tried with {names}. That covers every such schedule of up to {steps}."
    relies = "" if "reliance" in omit_advice else reliance(subject, replicas, elements, found.most)
    note = combined(tried, found.note, relies, separator=" ")
    return for_users(found._replace(note=note))


def try_all(
    subject: Subject,
    replicas: tuple[str, ...],
    elements: Sequence[str],
    most: int | None,
    progress: Progress,
    tally: Tally,
) -> Found:
    """Do the search of a hunt, without a time limit. A find is not yet confirmed or described."""
    family, version, law, _ = subject
    if not family.knows(version):
        check_class(family, version, replicas, elements, law)
    found = nothing_found(subject, replicas)
    if most is None:
        path, most = deepest(subject, replicas, elements, progress, tally)
        found = found._replace(note="Longer ones lead to no new state.")
    else:
        path = shortest(subject, replicas, elements, most, progress, tally)
    if path is not None:
        found = found._replace(schedule=path, how=SHORTEST, note="")
    return found._replace(most=most, tried=tally.tried)


def check_law(family: Family, version: type, law: str) -> None:
    """Raise ScheduleError unless a version can be tested for a law."""
    if pick(law, LAWS, "law") == "own" and not kind_of(family, version).has_invariant:
        raise ScheduleError(f'{version.__name__} has no known invariant; use the law "shows" or "agrees"')


def bounds(family: Family, replicas: Sequence[str], elements: Sequence[str]) -> str:
    """Count the names in a hunt: "2 replicas and 1 element"."""
    if family.item_roles:
        return f"{amount(len(replicas), 'replica')} and {amount(len(elements), 'element')}"
    return amount(len(replicas), "replica")
