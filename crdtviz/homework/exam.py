"""The schedules that homework is marked with, and what each part of them is worth."""

from collections.abc import Iterator, Mapping, Sequence
from itertools import islice
from random import Random
from typing import Any, NamedTuple

from ..records.cases import RECORDS, SOLVES, fixtures
from ..runs.trace import Trace
from ..schedules.events import Event
from ..search.random_runs import random_schedules, until_wrong
from ..search.user_classes import calls
from ..types import Family, find, without_network
from ..types.roles import refusal

# What a class has to do, and its weight. Most of it needs merges, because these are what the homework is about. The
# short schedules show whether the usual cases work, and the published and long ones whether unusual ones do as well.
# Random schedules seldom test what a rule says about concurrent changes, and a hunt always does.
PARTS = {
    "alone": (8, "One replica, without merges"),
    "together": (24, "Two replicas: a few steps, then both merge"),
    "published": (20, "Published test cases"),
    "long": (24, "Three replicas: many steps, then all merge"),
    "hunt": (24, "`crdtviz hunt` finds no steps that go wrong"),
}
NAMES, ELEMENTS = ("ana", "ben", "eva"), ("milk", "eggs")
RANDOM = (  # part, number of schedules, replicas, and how many steps they have before all merge
    ("alone", 50, NAMES[:1], range(1, 5)),
    ("together", 200, NAMES[:2], range(1, 8)),
    ("long", 100, NAMES, range(11, 21)),
)
CHANGED = 0.75  # of a point, if all is right except that a merge changes its source: on a network, that is only a copy


class Test(NamedTuple):
    """A schedule to run. It is passed if every replica shows the right state after every step."""

    part: str
    replicas: Sequence[str]
    schedule: Sequence[Event]
    title: str = ""


def exam(family: str) -> list[Test]:
    """Return the tests for a data type: the same in every run, and mixed, so that a part of the list is a fair sample.

    An empty class passes none of them.
    """
    data_type = find(family)
    empty = type("Empty", (), {name: lambda *_: None for name in ("__init__", *calls(data_type))})
    empty.view = lambda self: []  # type: ignore[attr-defined]
    tests = [
        test for test in candidates(family) if until_wrong(data_type, empty, test.schedule, test.replicas) is not None
    ]
    Random(0).shuffle(tests)
    return tests


def candidates(family: str) -> Iterator[Test]:
    """Yield the tests for a data type, and some that an empty class would pass."""
    data_type = find(family)
    for part, number, replicas, lengths in RANDOM:
        for k, schedule in enumerate(islice(random_schedules(data_type, replicas, ELEMENTS), number)):
            yield Test(part, replicas, exchanged(data_type, schedule[: lengths[k % len(lengths)]], replicas))
    name = without_network(family)
    if name in RECORDS and name not in SOLVES:
        for case in fixtures(name):
            yield Test("published", case.args[1], case.args[0], case.case)


def exchanged(family: Family, schedule: Sequence[Event], replicas: Sequence[str]) -> list[Event]:
    """Return a schedule after which every replica merges all others."""
    model = Trace(family, "fixed", schedule, replicas).model
    merges = [("merge", source, to) for source in replicas for to in replicas]
    return [*schedule, *(merge for merge in merges if not refusal(merge, model, family))]


def shares(tests: Sequence[Test]) -> dict[str, int]:
    """Return the most points that each part can earn: 100 in all, also for a data type without published cases."""
    tested = {"hunt", *(test.part for test in tests)}
    weights = {part: weight for part, (weight, _) in PARTS.items() if part in tested}
    most = {part: 100 * weight // sum(weights.values()) for part, weight in weights.items()}
    return most | {"hunt": most["hunt"] + 100 - sum(most.values())}


def points(tests: Sequence[Test], results: Mapping[int, float], right: bool = False) -> dict[str, int]:
    """Return the points that each part earns.

    results: what each test earned, from 0 to 1.
    right: whether a hunt has found nothing.
    """
    earned = {}
    for part, most in shares(tests).items():
        if part == "hunt":
            earned[part] = most if right else 0
            continue
        own = [result for number, result in results.items() if tests[number].part == part]
        earned[part] = int(most * sum(own) / len(own)) if own else 0
    return earned


def total(result: dict[str, Any]) -> int:
    """Return the points of all parts of a result together."""
    return int(sum(result["parts"].values()))


def not_marked(tests: Sequence[Test], reason: str) -> dict[str, Any]:
    """Return the result for a submission that could not be tested. Its points are never shown."""
    return {"parts": points(tests, {}), "remarks": [f"Not marked: {reason}"], "unmarked": reason}


def too_slow(tests: Sequence[Test], what: str) -> dict[str, Any]:
    """Return the result for a submission whose tests, or search, did not end in time."""
    return not_marked(tests, f"{what} took too long; the option --seconds raises the limit") | {"slow": True}
