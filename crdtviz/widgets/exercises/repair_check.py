"""Check an answer to problem 2(b) of lesson 01 or 03: a class that shows the right views, and stores little.

A class may store its data in any form. To measure it, we write a replica as text, and count the words and numbers.
"""

import re
from collections import Counter
from collections.abc import Callable, Sequence
from functools import partial
from itertools import product
from typing import NamedTuple

from ...base.words import series
from ...pictures.fields.values import written
from ...runs.trace import Trace
from ...schedules.events import Event
from ...search.shrink import endless
from ...user_code.guard import guarded, users_call
from ...user_code.limits import EXERCISE_SECONDS
from ...user_code.tracebacks import describe
from .reasons import crash
from .report import Report
from .workshop import Workshop

_ITEMS = [f"item{number}" for number in range(20)]
_WRITERS = [f"writer{number}" for number in range(24)]
_LEVELS = 20  # of nested data
_UNCHANGED = "This class still has the fault that part (a) asks you to find. Repair it, and run the cell again."
_TOO_MUCH = "Your class shows the right results, but it stores too much."


class Repair(NamedTuple):
    """A problem in which students repair a colleague's design.

    fault, faulty_views: the answer to part (a), and what that design shows after it.
    requirement: what a repair may store, as the end of a sentence.
    excess: returns the evidence that a class stores more than that, or an empty list.
    """

    family: str
    replicas: Sequence[str]
    elements: Sequence[str]
    fault: str
    faulty_views: list[list[str]]
    requirement: str
    excess: Callable[[type], list[str]]


class _Unmarked(Workshop):
    """A Workshop that marks no other exercise of the course as solved."""

    def exercise(self, version: type) -> str:
        return ""


def check_repair(problem: Repair, design: type) -> Report:
    """Return the verdict on a class: first on what it shows, and then on what it stores."""
    views = guarded(users_call, _views_after_fault, problem, design, seconds=2, quiet=True).value
    if views == problem.faulty_views:  # as after "Run All Cells", where a counterexample would answer part (a)
        return Report(reason=_UNCHANGED)
    report = _Unmarked(problem.family, design, problem.replicas, problem.elements).report
    if not report.solved:
        return report
    result = guarded(users_call, problem.excess, design, seconds=EXERCISE_SECONDS, quiet=True)
    if result.failed:
        return Report(reason=crash(describe(result.error)))
    if result.value:
        allowed = f"The problem allows only {problem.requirement}."
        return Report(reason=_TOO_MUCH, remarks=[allowed, *result.value])
    report.remarks.insert(0, f"Your class also stores only {problem.requirement}.")
    return report


def _views_after_fault(problem: Repair, design: type) -> list[list]:
    return Trace(problem.family, design, problem.fault).views(-1)


def _stored(
    family: str,
    design: type,
    schedule: Sequence[Event],
    replicas: Sequence[str],
) -> str:
    """Return what the first replica stores after a schedule, as text."""
    trace = Trace(family, design, schedule, replicas)
    replica = trace.worlds[-1][replicas[0]]
    return written(replica, levels=_LEVELS).text


def _words(text: str) -> Counter[str]:
    return Counter(re.findall(r"\w+", text))


# Lesson 01


def _older_updates(design: type) -> list[str]:
    """Return the evidence that a replica keeps something of an update that a later one has replaced."""
    for older, later, writer in product(["add", "rem"], ["rem", "add"], ["ana", "ben"]):
        both, alone = _with_and_without(design, older, later, writer, _ITEMS)
        surplus = _words(both) - _words(alone)
        if surplus.total() >= len(_ITEMS):  # less than one word for each item may be a clock, or the like
            both, alone = _with_and_without(design, older, later, writer, ["tea"])
            calls = [f'`{writer}.{older}("tea", 10)`', f'`ana.{later}("tea", 20)`']
            if writer == "ben":
                calls.append("`ana.merge(ben)`")
            return [
                f"After {series(calls)}, Ana stores `{both}`.",
                f"Without the first call, she stores `{alone}`. The older update should leave nothing behind.",
            ]
    return []


def _with_and_without(
    design: type,
    older: str,
    later: str,
    writer: str,
    items: Sequence[str],
) -> list[str]:
    """Return what Ana stores once she has two updates of each item, and what she stores without the older ones."""
    first: list[Event] = [(older, writer, item, 10) for item in items]
    rest: list[Event] = [(later, "ana", item, 20) for item in items]
    if writer == "ben":
        rest.append(("merge", "ben", "ana"))
    stored = partial(_stored, "lww_element_set", design, replicas=["ana", "ben"])
    return [stored(first + rest), stored(rest)]


# Lesson 03


def _after_rounds(design: type, writers: Sequence[str], rounds: int) -> str:
    """Return what a replica stores after some rounds, in each of which all write concurrently and then exchange."""
    first, *others = writers
    schedule: list[Event] = []
    titles = endless(["Park", "Beach", "Lake", "Zoo"])
    for _ in range(rounds):
        schedule += [("write", name, next(titles)) for name in writers]
        schedule += [("merge", name, first) for name in others]
        schedule += [("merge", first, name) for name in others]
    return _stored("mv_register", design, schedule, writers)


def _more_than_tags(design: type) -> list[str]:
    """Return the evidence that a state grows with the number of writes, or with writers times values."""

    def size(writers: Sequence[str], rounds: int) -> int:
        return _words(_after_rounds(design, writers, rounds)).total()

    two = ["mia", "noah"]
    if size(two, 40) - size(two, 20) >= 20:
        growth = "Your class stores more after each write, although the old values are replaced."
    elif size(_WRITERS, 2) > 3 * size(_WRITERS[:12], 2):
        growth = (
            "With twice as many concurrent writers, a replica should store about twice as much. Yours stores more "
            "than three times as much. Check whether each value stores something about every writer."
        )
    else:
        return []
    example = _after_rounds(design, two, 2)
    return [growth, f"After two rounds of concurrent writes by Mia and Noah, Mia stores `{example}`."]


REPAIRS = {
    "one-pair": Repair(
        family="lww_element_set",
        replicas=["ana", "ben"],
        elements=["tea", "jam"],
        fault="add ana tea 1; ana -> ben; add ana tea 2; rem ben tea 2; ana -> ben; ben -> ana",
        faulty_views=[["tea"], []],
        requirement="one pair for each item",
        excess=_older_updates,
    ),
    "one-vector": Repair(
        family="mv_register",
        replicas=["mia", "noah"],
        elements=["Park", "Beach"],
        fault="write mia Park; write noah Beach; mia -> noah; write mia Pool; mia -> noah",
        faulty_views=[["Pool"], ["Beach", "Park", "Pool"]],
        requirement="a single vector and the values with their tags",
        excess=_more_than_tags,
    ),
}
