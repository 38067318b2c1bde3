"""Search for the shortest schedule on which a version differs from the fixed one.

This is bounded model checking with the fixed version as the reference: a breadth-first search of all states, in which
each step of a replica and its fixed twin is run once and cached. Random schedules follow. Any class that can be pickled
will do, even with random tags, because the search needs to know nothing about its data.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import suppress
from inspect import signature
from itertools import islice
from random import Random
from time import monotonic
from typing import Any

from ..base.aliases import formerly
from ..base.errors import ScheduleError, check_integer, pick
from ..base.limits import TooLong, at_most
from ..base.words import amount, plot, series, short, steps
from ..runs.clocks import stamped, with_clocks
from ..runs.laws import LAWS, disagree, knowledge
from ..runs.trace import Trace, blame, following, play, views
from ..schedules.reading import Event, check_replicas
from ..types import Family, find
from .found import Found, explained
from .loading import describe, users_line
from .regression import name_of_type, name_of_version
from .shrink import retold, shrink
from .twins import Twins, astray, key_of
from .user_classes import check_class, check_repeatable, other_reason, shared_state

STORIES, LENGTH = 200, 20  # random schedules, and the events in each
DEEP = 7  # up to so many steps, every schedule of two replicas and one element is tried
SHRUNK = 10  # so many failing schedules are shrunk, the shortest first: it takes time
SHORTEST = "The shortest counterexample breaks it"  # … after 3 steps:
MEANT = (
    "Is this a bug, or what your class should do? If it should, check only that replicas converge: "
    'with --law agrees on the command line, or hunt(…, law="agrees") in Python.'
)
LOOP = "If it always stops there, look for an infinite loop."
SLOW = "That schedule alone ends soon, so this is no infinite loop: the search was slow. Give it more seconds."
STUCK = "That schedule alone does not end either: look for an infinite loop."
ALONE = 5  # seconds for the schedule at which a search reached its time limit, to tell a slow class from a loop
MEMORY = 10**9  # a search stops when it stores more than about so many bytes
SITUATION, OBJECT = 1000, 5  # bytes that it takes to remember a situation, and an object for each of its pickled bytes
Progress = Callable[..., object]


class TooLarge(Exception):
    """Raised when a search would need too much memory."""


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

    arguments, end = 4 if takes_four(progress) else 3, monotonic() + seconds

    def tell(*now: int) -> None:
        progress(*now[:arguments])
        if max_events is None and monotonic() > end:  # in another thread, nothing else ends the search
            raise TooLong

    def search() -> Found:
        if own:
            check_class(family, version, replicas, elements, law)
        if max_events is None:
            path, tried, most = deepest(family, version, law, replicas, elements, tell)
        else:
            most = max_events
            path, tried = shortest(family, version, law, replicas, elements, most, tell)
        found = nothing._replace(most=most, tried=tried)
        if path is None:
            note = shared_state(family, version, replicas, elements) if own else ""
            over = "Longer ones lead to no new state." if max_events is None else ""
            return found._replace(note=" ".join(filter(None, [over, note])))
        check_repeatable(family, version, replicas, path, law, elements)
        schedule = retold(family, version, path, replicas, elements, law)
        trace = Trace(family, version, schedule, replicas)
        note = MEANT if own and not family.bounded and not trace.fails("agrees") else ""  # right by other semantics?
        note = other_reason(trace, note) if own else note
        return explained(found._replace(schedule=schedule, how=SHORTEST, note=note), trace)

    # `tell` ends a search without a greatest length; only a call that does not return is interrupted, a second later
    found = watched(family, version, search, nothing, seconds + (max_events is None), unbounded=max_events is None)
    if max_events is None and found.schedule is None and not found.error:
        named = any(role.endswith(("element", "value")) for roles in family.events.values() for role in roles)
        limits = [amount(len(replicas), "replica"), *[amount(len(elements), "element")] * named]
        note = f"{amount(found.tried, 'schedule')} with {series(limits)} were tried. {found.note}".strip()
        return found._replace(note=note)
    return found


def takes_four(progress: Progress) -> bool:
    """Return whether a function has exactly four arguments."""
    with suppress(ValueError):  # no signature is known, for example because the function is written in C
        return len(signature(progress).parameters) == 4
    return False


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


def deepest(
    family: Family, version: type, law: str, replicas: Sequence[str], elements: Sequence[str], progress: Progress
) -> tuple[tuple[Event, ...] | None, int, int]:
    """Call `shortest` with a growing limit. Return its result and this limit, once nothing new can happen.

    Starting again costs little, because there are many more schedules of the greatest length, and `shortest` only looks
    at the screens after those.
    """
    before = done = 0

    def tell(length: int, at: int, total: int, tried: int) -> None:
        progress(done + 1, at if length > done else 0, total, max(tried, before))

    while True:
        try:
            path, tried = shortest(family, version, law, replicas, elements, done + 1, tell)
        except BaseException as error:
            known = vars(error)
            known.update(done=max(done, known.get("done", 0)), tried=max(before, known.get("tried", 0)))
            raise
        if path is not None or tried == before:
            return path, tried, done + 1
        before, done = tried, done + 1


def shortest(
    family: Family,
    version: type,
    law: str,
    replicas: Sequence[str],
    elements: Sequence[str],
    max_events: int,
    progress: Progress,
) -> tuple[tuple[Event, ...] | None, int]:
    """Return the first schedule, shortest first, that violates a law, or None; and how many were tried.

    An exception carries the schedule that led to it as `schedule`, and as `done`, up to which length all were tried.
    """
    roles = {role for arguments in family.events.values() for role in arguments}
    # by its own rules, a class may show what the fixed version does not, and the other way round
    twins, tried = Twins(family, elements, blind=law == "agrees"), 0
    path: tuple[Event, ...] = ()
    try:
        here = {name: twins.number((version(name, replicas), family.fixed(name, replicas))) for name in replicas}
        if law == "agrees":
            wrong = disagree(twins.world(here, 0), knowledge(path, replicas, family.events)[-1])
        else:
            wrong = astray(twins.pairs[number] for number in here.values())
        if wrong:
            return (), 0
        # replicas that start with the same bytes and are never told a name cannot know which one they are
        alike = (law, len({*here.values()}), roles & {"leaver", "number"}) == ("shows", 1, set()) and not family.clocks
        # where there are many other arguments to combine, times can be equal, but do not go back
        steady = {"element", "value", "timestamp"} <= roles and not family.clocks

        def key_of_all(here: dict, path: tuple[Event, ...], known: dict) -> tuple:
            return key_of(here, alike), *known.values(), *[latest(path, family)] * steady

        seen, layer = {key_of_all(here, path, {})}, [(path, here)]
        for length in range(1, max_events + 1):
            nearer, layer = layer, []
            times = clock(length) if "timestamp" in roles else ()
            times = times[:1] if family.clocks else times
            for done, (past, here) in enumerate(nearer):
                progress(length, done, len(nearer), tried)
                if steady:
                    times = ticks(past, family)
                for event, calls in twins.able(here, times):
                    if twins.blind and event[0] == "rem":
                        if not family.shows(views(*twins.pairs[here[event[1]]])[0], event[2]):
                            continue  # people remove only what they see
                    path, tried = (*past, event), tried + 1
                    then, wrong = twins.after(here, calls, last=length == max_events and law == "shows")
                    known = knowledge(path, replicas, family.events)[-1] if law == "agrees" else {}
                    if law == "own":
                        wrong = bool(
                            family.violations(
                                version, stamped(event, family), twins.world(here, 0), twins.world(then, 0)
                            )
                        )
                    if law == "agrees":
                        wrong = disagree(twins.world(then, 0), known)
                    if wrong:
                        return path, tried
                    if length < max_events and (key := key_of_all(then, path, known)) not in seen:
                        seen.add(key)
                        layer.append((path, then))
                if len(seen) * SITUATION + twins.stored * OBJECT > MEMORY:
                    raise TooLarge("The search stopped there because it would need too much memory.")
    except BaseException as error:  # also an interrupt: an endless loop shows where it began
        blame(error, path)
        vars(error).update(done=len(path[1:]), tried=tried)  # one less than the path, but not below 0
        raise
    return None, tried


def latest(path: Sequence[Event], family: Family) -> int:
    """Return the latest timestamp in a schedule, or 0."""
    return max((family.roles(event).get("timestamp", 0) for event in path), default=0)


def ticks(path: Sequence[Event], family: Family) -> tuple[int, ...]:
    """Return the timestamps that can follow a schedule if clocks agree, but are coarse: the next one, or the latest."""
    now = latest(path, family)
    return (now + 1, now) if now else (1,)


def clock(number: int) -> tuple[int, ...]:
    """Return the timestamps to try for an event: they can be equal or go back, and 0 catches `if not time`."""
    return tuple(dict.fromkeys((number, max(number - 1, 1), 0)))


@formerly(names="replicas")
def stories(family: Family, replicas: Sequence[str], elements: Sequence[str]) -> Iterator[list[Event]]:
    """Yield STORIES random schedules of LENGTH events, the same in every run. Few elements, so that much repeats."""
    # with timestamps, a remove has an effect even if it comes before the add
    chance, timed = Random(0), "timestamp" in family.events.get("rem", ())
    for _ in range(STORIES):
        model, schedule = {name: family.fixed(name, replicas) for name in replicas}, []
        for k in range(LENGTH):
            able: dict[str, list[Event]] = {}
            for event in following(model, family, elements, times=clock(k + 1), blind=timed):
                able.setdefault(event[0], []).append(event)
            # first choose a kind, then an event of that kind
            schedule.append(chance.choice(able[chance.choice([*able])]))
            play(model, schedule[-1], family)
        yield schedule


@formerly(names="replicas")
def roam(
    family: str | Family,
    version: str | type,
    replicas: Sequence[str] = ("a", "b", "c"),
    elements: Sequence[str] = ("x", "y"),
) -> tuple[Event, ...] | None:
    """Return a short schedule on which a version shows a wrong state or raises an exception; or None.

    It is found among random schedules, so it can be longer than those a hunt can reach, and much is missed. Half of
    them have only two replicas: what goes wrong there is easier to follow.
    """
    family, found = find(family), []
    for some in (replicas[:2], replicas):
        for long in islice(stories(family, some, elements), STORIES // 2):
            if (wrong := until_wrong(family, version, long, replicas)) is not None:
                found.append(wrong)
    short = [shrink(family, [version], wrong, replicas) for wrong in sorted(found, key=len)[:SHRUNK]]
    return retold(family, version, min(short, key=len), replicas, elements) if short else None


@formerly(names="replicas")
def seek(
    family: str | Family,
    version: str | type,
    replicas: Sequence[str] = (),
    elements: Sequence[str] = ("x", "y"),
    seconds: float = 60,
    progress: Progress = lambda *_: None,
) -> Found:
    """Hunt for a short counterexample, then for a longer one, then for a violation that no replica shows.

    The longer ones are all schedules of two replicas and one element up to 7 events, and then random ones. By default,
    two replicas take part, and a third in half of the random ones. Each search may take `seconds`, and calls `progress`
    as `hunt` does.
    """
    family = find(family)
    version = family.version(version)
    found = hunt(family, version, "shows", replicas or ("a", "b"), elements, seconds=seconds, progress=progress)
    if found.schedule is not None or found.error:
        return found
    try:
        return seek_longer(family, version, found, replicas, elements, seconds, progress)
    except KeyboardInterrupt as error:  # it says what is known of all schedules, not of those with one element
        vars(error).update(done=found.most, tried=found.tried)
        raise


def seek_longer(
    family: Family,
    version: type,
    found: Found,
    replicas: Sequence[str],
    elements: Sequence[str],
    seconds: float,
    progress: Progress,
) -> Found:
    """Do what `seek` does after its first hunt, which `found` nothing."""
    deeper = hunt(family, version, "shows", found.replicas[:2], elements[:1], DEEP, seconds, progress)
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


def until_wrong(
    family: str | Family, version: str | type, schedule: Sequence[Event], replicas: Sequence[str]
) -> Sequence[Event] | None:
    """Return a schedule up to the first wrong state or exception; None if there is neither."""
    try:
        trace = Trace(family, version, schedule, replicas)
    except ScheduleError:
        raise
    except (Exception, SystemExit) as error:
        return getattr(error, "schedule", ())
    return next((schedule[:k] for k in range(len(trace) + 1) if trace.wrong(k)), None)


@formerly(names="replicas")
def fails(family: str | Family, version: str | type, schedule: Sequence[Event], replicas: Sequence[str]) -> bool:
    """Return whether a version ever shows a wrong state or raises an exception."""
    return until_wrong(family, version, schedule, replicas) is not None
