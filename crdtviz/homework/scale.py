"""The parts of an exam, and the points that each earns."""

from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

from ..schedules.events import Event

# What a class has to do, and its weight. Most of it needs merges, because these are what the homework is about. The
# short schedules show whether the usual cases work, and the published and long ones whether unusual ones do as well.
# Random schedules seldom test what a rule says about concurrent changes, and a hunt always does.
PARTS = {
    "alone": (9, "One replica, without merges"),
    "together": (27, "Two replicas, short schedules"),
    "published": (10, "Published test cases"),
    "long": (27, "Three replicas, long schedules"),
    "hunt": (27, "`crdtviz hunt` finds no steps that go wrong"),
}
CHANGED = 0.8  # of a point, if all is right except that a merge changes its source: on a network, that is only a copy


class Test(NamedTuple):
    """A schedule to run. It is passed if every replica shows the right state after every step."""

    part: str
    replicas: Sequence[str]
    schedule: Sequence[Event]
    weight: float  # among the tests of its part
    title: str = ""


def shares(tests: Sequence[Test]) -> dict[str, int]:
    """Return the most points that each part can earn: 100 in all, also for a data type without published cases."""
    tested = {"hunt", *(test.part for test in tests)}
    weights = {part: weight for part, (weight, _) in PARTS.items() if part in tested}
    most = {part: 100 * weight // sum(weights.values()) for part, weight in weights.items()}
    return most | {"hunt": most["hunt"] + 100 - sum(most.values())}


def points(tests: Sequence[Test], results: Mapping[int, float], right: bool = False) -> dict[str, int]:
    """Return the points that each part earns.

    results: what each test earned, from 0 to 1. One that is left out earns nothing.
    right: whether a hunt has found nothing.
    """
    earned = {}
    for part, most in shares(tests).items():
        if part == "hunt":
            earned[part] = most if right else 0
            continue
        weights = {number: test.weight for number, test in enumerate(tests) if test.part == part}
        passed = sum(weight * results.get(number, 0) for number, weight in weights.items())
        exact = most * passed / sum(weights.values())
        earned[part] = int(round(exact, 9))  # a sum of floats can be 23.999… in place of 24
    return earned


def total(result: dict[str, Any]) -> int:
    """Return the points of all parts of a result together."""
    return int(sum(result["parts"].values()))


def not_marked(reason: str) -> dict[str, Any]:
    """Return the result for a submission that could not be tested."""
    return {"parts": {}, "remarks": [f"Not marked: {reason}"], "doubts": [], "unmarked": reason}


def too_slow(what: str) -> dict[str, Any]:
    """Return the result for a submission whose tests, or search, did not end in time."""
    return not_marked(f"{what} took too long; the option --seconds raises the limit") | {"slow": True}
