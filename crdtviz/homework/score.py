"""Mark a version or a user's class: by the published cases, by the full search, and by random schedules."""

from __future__ import annotations

from contextlib import suppress
from typing import Any

from ..base.copies import Freezer
from ..base.errors import ScheduleError
from ..base.limits import TooLong, at_most
from ..records.cases import RECORDS, answers
from ..runs.laws import LAWS
from ..runs.storage import STORAGE_LAWS
from ..runs.world import copied, play
from ..search.found import Found
from ..search.hunt import SHORTEST
from ..search.random_runs import STORIES, stories
from ..search.trial import Case, Subject, failure
from ..search.verify import seek
from ..types import Family, find


def marks(family: str, version: str | type, seconds: float = 20) -> list[dict[str, Any]]:
    """Score a version or a class of your own in the search of `seek` and on random schedules.

    Returns a list of dictionaries with the keys check, actual, expected, passed, note and points, which are (earned,
    possible). A complete search without a find earns 5 points; otherwise, one for each length up to which every
    schedule of its first stage passes, at most 4. A random schedule earns one if it passes.
    Each stage may take `seconds`.
    """
    data_type, report = find(family), []
    version = data_type.version(version)

    def part(check: str, actual: Any, expected: Any, *points: int, note: str = "") -> None:
        result = {"check": check, "actual": actual, "expected": expected, "passed": actual == expected}
        report.append({**result, "points": points, "note": note})

    for law in ("shows", "own" if data_type.knows(version) else "agrees"):
        try:
            found = seek(family, version, seconds=seconds, law=law)
        except ScheduleError as error:
            found = Found(None, 0, (), str(error))
        passed = found.most if found.schedule is None else max(len(found.schedule) - 1, 0)
        if found.how not in ("", SHORTEST):  # found in a later stage, so all short schedules pass
            passed = 4
        wrong = None if found.schedule is None and not found.error else str(found)
        check = "the search finds no mistake" if law == "shows" else LAWS[law]
        part(check, wrong, None, min(passed, 4) if wrong else 5, 5, note=found.note)
        if found.law in STORAGE_LAWS:
            break  # the next search would find the same
        if not wrong and not data_type.knows(version):
            break  # if every state is right, replicas with the same updates show the same
    right, subject, names = 0, Subject(data_type, version, "shows"), ("a", "b", "c")
    unfinished = "The time limit was reached before all were tried."
    with suppress(TooLong), at_most(seconds):
        for schedule in stories(data_type, names, ("x", "y")):
            # copies take time, and make no difference for a class that has passed the search
            right += not failure(subject, Case(tuple(schedule), names), copies=not report[0]["passed"])
        unfinished = ""
    part(f"{LAWS['shows']} (random schedules)", right, STORIES, right, STORIES, note=unfinished)
    if data_type.bounded:
        with at_most(seconds):
            wrong = growth(data_type, version)
        part("what a replica stores does not grow with each step", wrong, None, int(not wrong), 1)
    return report


def growth(family: Family, version: type) -> str | None:
    """Return how much a replica grows while two of them add and remove the same element again and again, if it does.

    Counters may get longer, so a little growth is none. A program that stops is measured until then.
    """
    names, sizes = ("a", "b"), []
    turn = (("add", "a", "x"), ("merge", "a", "b"), ("add", "b", "x"), ("rem", "b", "x"), ("merge", "b", "a"))
    with suppress(Exception, SystemExit, TooLong):
        world: dict = {name: version(name, names) for name in names}
        for _ in range(100):
            for event in turn:
                play(world, event, family)
                world = copied(world)
            sizes.append(len(Freezer().freeze(world["a"])))
    start, end = sizes[9:10], sizes[-1:]
    if not start or end[0] <= 1.3 * start[0] + 50:
        return None
    return f"it grows from {start[0]:,} to {end[0]:,} bytes in {(len(sizes) - 10) * len(turn)} steps"


def table() -> tuple[str, int]:
    """Return a table of how many published cases each version passes; and 1 if a fixed version fails any, else 0."""
    status, lines = 0, [f"{'family':<17}{'version':<9}{'passed':>8}"]
    for family in RECORDS:
        for version in find(family).versions:
            cases = answers(family, version)
            passed = sum(case["passed"] for case in cases)
            lines.append(f"{family:<17}{version:<9}{f'{passed}/{len(cases)}':>8}")
            status |= version == "fixed" and passed < len(cases)
    return "\n".join(lines), status
