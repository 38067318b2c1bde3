"""Mark a version or a user's class: by the published cases, by the full search, and by random schedules."""

from math import inf
from typing import Any

from ..base.errors import ScheduleError
from ..records.cases import RECORDS, answers
from ..runs.properties import LAWS
from ..runs.storage import STORAGE_LAWS
from ..search.found import Found
from ..search.hunt import check_law
from ..search.judge import Judge
from ..search.random_runs import STORIES, random_schedules
from ..search.trial import Subject, failure
from ..types import find
from ..types.family import Version
from ..user_code.guard import Case, Outcome, goes_wrong, guarded
from ..user_code.limits import CHECK_SECONDS
from .growth import SETTLED, growth, measure

_TURN = (  # the steps that are repeated to measure growth
    ("add", "a", "x"),
    ("merge", "a", "b"),
    ("add", "b", "x"),
    ("rem", "b", "x"),
    ("merge", "b", "a"),
)


def marks(
    family: str,
    version: Version,
    seconds: float = CHECK_SECONDS,
    *,
    law: str = "shows",
) -> list[dict[str, Any]]:
    """Score a version or a class of your own in the search of `seek` and on random schedules.

    Returns a list of dictionaries with the keys check, actual, expected, passed, note and points, which are (earned,
    possible). A complete search without a find earns 5 points; otherwise, one for each length up to which every
    schedule of its first stage passes, at most 4. A random schedule earns one if it passes.
    Each stage may take `seconds`. A part that reached a limit before it found a mistake has `"unfinished": True`.
    If the random schedules reach the limit for a class that is known to be wrong, each remaining one gets a 200th of
    `seconds`, so that an endless loop costs only the schedules in which it occurs.
    With another `law` than "shows", only that law is tested.
    """
    data_type, report = find(family), []
    version = data_type.version(version)
    data_type = data_type.for_version(version)
    check_law(data_type, version, law)
    laws = [law]
    if law == "shows":
        laws.append("own" if data_type.knows(version) else "agrees")

    def part(
        check: str,
        actual: Any,
        expected: Any,
        *points: int,
        note: str = "",
        unfinished: bool = False,
    ) -> None:
        result = {"check": check, "actual": actual, "expected": expected, "passed": actual == expected}
        if unfinished:
            result["unfinished"] = True
        report.append({**result, "points": points, "note": note})

    for tested in laws:
        try:
            judge = Judge(family, version, tested, seconds=seconds)
            found = judge.verdict()
            passed = judge.tally.done
            unfinished = found.outcome is Outcome.UNFINISHED
        except ScheduleError as error:
            found, passed, unfinished = Found(None, 0, (), str(error)), 0, False
        wrong = None if found.outcome is Outcome.PASSED else str(found)
        check = "the search finds no mistake" if tested == "shows" else LAWS[tested]
        earned = min(passed, 4) if wrong else 5
        part(check, wrong, None, earned, 5, note=str(found.note), unfinished=unfinished)
        if found.law in STORAGE_LAWS:
            break  # the next search would find the same
        if not wrong and not data_type.knows(version):
            break  # if every state is right, replicas with the same updates show the same
    passes, note = _try_random_schedules(Subject(data_type, version, law), report[0], seconds)
    right = sum(passes)
    unfinished = len(passes) < STORIES and all(passes)
    part(f"{LAWS[law]} (random schedules)", right, STORIES, right, STORIES, note=note, unfinished=unfinished)
    if data_type.bounded:
        measured, ending = measure(data_type, version, Case(_TURN, ("a", "b")), seconds)
        wrong = None
        if sizes := growth(measured):
            steps = (len(measured) - SETTLED) * len(_TURN)
            wrong = f"it grows from {sizes[0]:,} to {sizes[1]:,} bytes in {steps} steps"
        unmeasured = not wrong and len(measured) < 2 * SETTLED
        if unmeasured:
            cause = "The time limit was reached" if ending.timed_out else "The class stopped with an error"
            wrong = f"{cause} before this could be measured."
        check = "what a replica stores does not grow with each step"
        part(check, wrong, None, int(not wrong), 1, unfinished=unmeasured and ending.timed_out)
    return report


def _try_random_schedules(
    subject: Subject,
    search: dict[str, Any],
    seconds: float,
) -> tuple[list[bool], str]:
    """Return whether each random schedule passes, as far as they were tried, and a note if the time ran out.

    search: the first part of the marks.
    """
    names = "a", "b", "c"
    cases = [Case(schedule, names) for schedule in random_schedules(subject.family, names, ("x", "y"))]
    copies = not search["passed"]  # copies take time, and make no difference for a class that has passed the search
    passes: list[bool] = []

    def try_the_rest(seconds_for_each: float) -> None:
        for case in cases[len(passes) :]:
            passes.append(not goes_wrong(failure, subject, case, copies, seconds=seconds_for_each))

    if not guarded(try_the_rest, inf, seconds=seconds).timed_out:
        return passes, ""
    if search["passed"] or search.get("unfinished"):  # the class may only be slow
        return passes, "The time limit was reached before all were tried."
    try_the_rest(seconds / STORIES)  # an endless loop must not cost the schedules that come after it
    return passes, "A schedule that reached its time limit counts as failed."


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
