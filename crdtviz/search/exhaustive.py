"""Try every schedule, the shortest first.

This is bounded model checking with the fixed version as the reference: a breadth-first search of all states, in which
each step of a replica and its fixed twin is run once and cached. Any class that can be pickled will do, even with
random tags, because the search needs to know nothing about its data.
"""

from collections.abc import Callable, Sequence

from ..runs.run import UsersCode, blame
from ..schedules.events import Event
from .spaces import Path, space_for
from .stopping import Tally, TooLarge
from .trial import Subject

MEMORY = 10**9  # a search stops when it stores more than about so many bytes
SITUATION, OBJECT = 1000, 5  # bytes that it takes to remember a situation, and an object for each of its pickled bytes
Progress = Callable[..., object]


def deepest(
    subject: Subject,
    replicas: Sequence[str],
    elements: Sequence[str],
    progress: Progress,
    known: Tally,
) -> tuple[Path | None, int]:
    """Call `shortest` with a growing limit. Return its result and this limit, once nothing new can happen.

    Starting again costs little, because there are many more schedules of the greatest length, and `shortest` only looks
    at the screens after those.
    """

    def report(length: int, at: int, total: int, tried: int) -> None:
        at = at if length > known.done else 0
        progress(known.done + 1, at, total, max(tried, known.tried))

    while True:
        limit, before = known.done + 1, known.tried
        path = shortest(subject, replicas, elements, limit, report, known)
        if path is not None or known.tried == before:
            return path, limit


def shortest(
    subject: Subject,
    replicas: Sequence[str],
    elements: Sequence[str],
    max_events: int,
    progress: Progress,
    tally: Tally,
    *,
    start: Sequence[Event] = (),
    allows: Callable[[Path], bool] | None = None,
) -> Path | None:
    """Return the first schedule, shortest first, that violates a law, or None.

    Every schedule begins with the events `start`, which do not count towards `max_events`. Each of them must change
    a replica. `allows` can narrow the search further: it says whether to try a schedule.

    `tally` records how far the search has come, also if an exception ends it.
    """
    space = space_for(subject)(subject, replicas, elements)
    with UsersCode((), replicas):
        first = space.first()
    if first.wrong:
        return ()
    seen = {space.key(first)}
    layer = [first]
    tried = 0
    longest = len(start) + max_events
    for length in range(1, longest + 1):
        shorter, layer = layer, []
        last = length == longest
        for done, here in enumerate(shorter):
            progress(length, done, len(shorter), tried)
            path = here.path
            try:  # not `UsersCode`, because `path` changes
                for event, calls in space.moves(here):
                    if length <= len(start) and event != start[length - 1]:
                        continue
                    path = *here.path, event
                    if allows and not allows(path):
                        continue
                    tried += 1
                    then = space.after(here, path, calls, last)
                    if then.wrong:
                        return path
                    if not last and (key := space.key(then)) not in seen:
                        seen.add(key)
                        layer.append(then)
            except BaseException as error:
                blame(error, path, replicas=replicas)
                raise
            finally:
                tally.reach(0, tried)
            if len(seen) * SITUATION + space.twins.stored * OBJECT > MEMORY:
                raise TooLarge("The search stopped there because it would need too much memory.")
        tally.reach(length, tried)
    return None
