"""Try every schedule, the shortest first.

This is bounded model checking with the fixed version as the reference: a breadth-first search of all states, in which
each step of a replica and its fixed twin is run once and cached. Any class that can be pickled will do, even with
random tags, because the search needs to know nothing about its data.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence

from ..runs.clocks import stamped
from ..runs.laws import Knowledge, disagree
from ..runs.possible import clock, latest, ticks
from ..runs.run import UsersCode, blame
from ..schedules.events import Event
from ..types import Family
from ..types.text_judge import TextJudge
from .stopping import Tally, TooLarge
from .twins import Twins, key_of, shows_wrong_view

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

    def report(length: int, at: int, total: int, tried: int) -> None:
        at = at if length > known.done else 0
        progress(known.done + 1, at, total, max(tried, known.tried))

    while True:
        limit, before = known.done + 1, known.tried
        path, tried = shortest(family, version, law, replicas, elements, limit, report, tally=known)
        if path is not None or tried == before:
            return path, tried, limit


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

    `tally` records how far the search has come, also if an exception ends it.
    """
    # by its own rules, a class may show what the fixed version does not, and the other way round
    twins = Twins(family, elements, blind=law == "agrees")
    tally = tally or Tally()
    path: tuple[Event, ...] = ()
    tried = 0

    def received() -> dict:
        return Knowledge(replicas, family).follow(path)[-1]

    with UsersCode(path, replicas):
        here = {}
        for name in replicas:
            pair = version(name, replicas), family.fixed(name, replicas)
            here[name] = twins.number(pair)
        if law == "agrees":
            wrong = disagree(twins.world(here, 0), received(), display=family.display)
        else:
            wrong = shows_wrong_view(twins.pairs, display=family.display)
    if wrong:
        return (), 0
    # replicas that start with the same bytes and are never told a name cannot know which one they are
    nameless = len(twins.pairs) == 1 and family.all_roles.isdisjoint({"leaver", "number"})
    alike = nameless and law == "shows" and not family.clocks
    # where there are many other arguments to combine, times can be equal, but do not go back
    steady = {"element", "value", "timestamp"} <= family.all_roles and not family.clocks

    def key_of_all(here: dict, known: dict, judge: TextJudge | None) -> tuple:
        now = latest(path, family) if steady else 0
        return key_of(here, alike), *known.values(), now, judge and judge.key()

    max_events += len(start)
    known: dict = {}
    judge = later = None
    if family.display.judge and law == "shows":  # a replica may differ from its twin: the earlier screens decide
        judge = later = family.display.judge()
    seen, layer = {key_of_all(here, known, judge)}, [(path, here, judge)]
    for length in range(1, max_events + 1):
        shorter, layer = layer, []
        last = length == max_events and law == "shows" and not judge
        times = clock(length) if family.timed else ()
        times = times[:1] if family.clocks else times
        for done, (past, here, judge) in enumerate(shorter):
            progress(length, done, len(shorter), tried)
            if steady:
                times = ticks(past, family)
            following = twins.able(here, times)
            try:  # not `UsersCode`, because `path` changes
                for event, calls in following:
                    if length <= len(start) and event != start[length - 1]:
                        continue
                    if twins.blind and event[0] == family.removal:
                        replica, _ = twins.pairs[here[event[1]]]
                        if not family.shows(family.view(replica), event[2]):
                            continue  # people remove only what they see
                    path, tried = (*past, event), tried + 1
                    then, wrong = twins.after(here, calls, last)
                    if law == "own":
                        before, after = twins.world(here, 0), twins.world(then, 0)
                        wrong = bool(family.violations(version, stamped(event, family), before, after))
                    elif law == "agrees":
                        known = received()
                        wrong = disagree(twins.world(then, 0), known, display=family.display)
                    elif judge:
                        later = judge.copy()
                        world = twins.world(then, 0)
                        views = {name: family.view(world[name]) for name in replicas}
                        later.follow(length, event, received(), views, fixed={})
                        wrong = bool(later.mistakes)
                    if wrong:
                        return path, tried
                    if length < max_events and (key := key_of_all(then, known, later)) not in seen:
                        seen.add(key)
                        layer.append((path, then, later))
            except BaseException as error:
                blame(error, path, replicas=replicas)
                raise
            finally:
                tally.reach(0, tried)
            if len(seen) * SITUATION + twins.stored * OBJECT > MEMORY:
                raise TooLarge("The search stopped there because it would need too much memory.")
        tally.reach(length, tried)
    return None, tried
