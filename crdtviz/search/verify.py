"""The full search as public functions: `seek` returns its result, and `verify` asserts that nothing was found."""

from collections.abc import Collection, Sequence

from ..base.errors import ScheduleError
from ..types import Family
from ..types.family import Version
from .exhaustive import Progress
from .found import Found, for_users
from .judge import Judge


def seek(
    family: str | Family,
    version: Version,
    replicas: Sequence[str] = (),
    elements: Sequence[str] = (),
    seconds: float = 60,
    progress: Progress = lambda *_: None,
    *,
    law: str = "shows",
    omit_advice: Collection[str] = (),
) -> Found:
    """Search for a counterexample: in all short schedules of two and three replicas, then in varied random ones.

    replicas, elements: if you name some, no others are used. By default, the search varies their number and spelling.
    seconds: the time limit for each stage of the search, not for all stages together as in `verify`.
    law, progress, omit_advice: as in `hunt`.

    Without a find, `note` says what was tried, and `error` which stages reached a limit. Besides `law`, a find can be
    about an invariant or about how data is stored; its own `law` says which (see `Trace.fails`). To replay it, call
    `Trace(…).fails(found.law)`: a Player and the command `run` do not show violations of the laws about storage.

    The project's page docs/search.md lists the stages. In more detail:

    - The short schedules have the timestamps that `hunt` describes.
    - A merge is repeated 4,096 times; for operations, only on a network that repeats them. Purges are not repeated
      with the law "agrees", or if you name `elements`.
    - Random schedules do not copy replicas. They type 120 characters at the start of a text, at its end, and into one
      gap. On a network that reorders, some keep a replica offline until the end.
    - You get a warning if, in one random schedule, your class uses the clock, randomness, `id` or `hash`, or stores
      other data in a second run. Ids from a counter in your module are unique here, although they would collide on
      different machines.
    - The replicas share the order in which Python goes through a set of strings, which differs between processes. A
      class that breaks ties by this order can pass with the law "agrees", and its score can change from run to run. To
      test for this, run a schedule that has a tie with PYTHONHASHSEED=1, 2 and so on, and compare the output.
    - Shrinking a random schedule plays a limited number of events, so a very long one may keep some needless steps.
    - The note on a find says if its states violate a merge law, if a merge changes its source, or if an update does not
      include the state before it. For your own class, these checks compare only views. The note also says if a class
      with deltas passes 100 short random schedules under causal delivery.
    - A find is run again before it is returned, on copies and on the objects themselves. If it does not fail every
      time, or only because a copy loses data, ScheduleError is raised. With native objects, a late state is a copy in
      both runs.
    """
    judge = Judge(
        family,
        version,
        law,
        replicas,
        elements,
        keep_names=True,
        seconds=seconds,
        progress=progress,
        omit_advice=omit_advice,
    )
    return for_users(judge.verdict())


def verify(
    family: str | Family,
    cls: Version,
    *,
    law: str = "shows",
    replicas: Sequence[str] = (),
    elements: Sequence[str] = (),
    seconds: float | None = None,
) -> Found:
    """Assert that the search of `seek` runs to its end and finds nothing. The result says what was tried.

    law, replicas, elements: as in `seek`.
    seconds: the time limit for all stages together, not for each as in `seek`. By default, each may take a minute.
        Telling a slow class from an infinite loop, or explaining a counterexample, can take longer.

    Raises AssertionError for a counterexample, with its steps and a regression test; for a search that reached a limit;
    and for a class that cannot be tested. Raises ScheduleError for invalid arguments.
    """
    __tracebackhide__ = True  # pytest then shows the user's line
    judge = Judge(family, cls, law, replicas, elements, keep_names=True, total=seconds)
    try:
        found = for_users(judge.verdict())
    except ScheduleError as error:
        raise AssertionError(str(error)) from None
    if found.schedule is not None:
        raise AssertionError(found.as_test())
    if found.error:
        raise AssertionError(f"{found.error} {found.note}".strip())
    return found
