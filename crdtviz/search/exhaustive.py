"""Try every schedule, the shortest first.

This is bounded model checking with the fixed version as the reference: a breadth-first search of all states, in which
each step of a replica and its fixed twin is run once and cached. Any class that can be pickled will do, even with
random tags, because the search needs to know nothing about its data.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence

from ..runs.clocks import stamped
from ..runs.laws import disagree, knowledge
from ..runs.possible import clock, latest, ticks
from ..runs.trace import blame
from ..runs.world import views
from ..schedules.events import Event
from ..types import Family
from .stopping import Tally, TooLarge
from .twins import Twins, astray, key_of

MEMORY = 10**9  # a search stops when it stores more than about so many bytes
SITUATION, OBJECT = 1000, 5  # bytes that it takes to remember a situation, and an object for each of its pickled bytes
Progress = Callable[..., object]


def deepest(
    family: Family,
    version: type,
    law: str,
    replicas: Sequence[str],
    elements: Sequence[str],
    progress: Progress,
    *,
    tally: Tally | None = None,
) -> tuple[tuple[Event, ...] | None, int, int]:
    """Call `shortest` with a growing limit. Return its result and this limit, once nothing new can happen.

    Starting again costs little, because there are many more schedules of the greatest length, and `shortest` only looks
    at the screens after those.
    """
    known = tally or Tally()

    def tell(length: int, at: int, total: int, tried: int) -> None:
        progress(known.done + 1, at if length > known.done else 0, total, max(tried, known.tried))

    while True:
        limit = known.done + 1
        path, tried = shortest(family, version, law, replicas, elements, limit, tell, tally=known)
        if path is not None or tried == known.tried:
            return path, tried, limit
        known.reach(limit, tried)


def shortest(
    family: Family,
    version: type,
    law: str,
    replicas: Sequence[str],
    elements: Sequence[str],
    max_events: int,
    progress: Progress,
    *,
    tally: Tally | None = None,
    start: Sequence[Event] = (),
) -> tuple[tuple[Event, ...] | None, int]:
    """Return the first schedule, shortest first, that violates a law, or None; and how many were tried.

    Every schedule begins with the events `start`, which do not count towards `max_events`. Each of them must change
    a replica.

    If an exception ends the search, it has the schedule that led to it, and `tally` says how far the search came.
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
        nameless = len({*here.values()}) == 1 and roles.isdisjoint({"leaver", "number"})
        alike = nameless and law == "shows" and not family.clocks
        # where there are many other arguments to combine, times can be equal, but do not go back
        steady = {"element", "value", "timestamp"} <= roles and not family.clocks

        def key_of_all(here: dict, path: tuple[Event, ...], known: dict) -> tuple:
            return key_of(here, alike), *known.values(), latest(path, family) if steady else 0

        max_events += len(start)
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
                    if length <= len(start) and event != start[length - 1]:
                        continue
                    if twins.blind and event[0] == "rem":
                        if not family.shows(views(*twins.pairs[here[event[1]]])[0], event[2]):
                            continue  # people remove only what they see
                    path, tried = (*past, event), tried + 1
                    then, wrong = twins.after(here, calls, last=length == max_events and law == "shows")
                    known = knowledge(path, replicas, family.events)[-1] if law == "agrees" else {}
                    if law == "own":
                        before, after = twins.world(here, 0), twins.world(then, 0)
                        wrong = bool(family.violations(version, stamped(event, family), before, after))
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
        if tally:
            tally.reach(len(path) - 1, tried)
        raise
    return None, tried
