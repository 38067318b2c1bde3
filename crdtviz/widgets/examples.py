"""The examples that a walkthrough offers, and their steps as one line of text."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from contextlib import suppress
from typing import Any, NamedTuple

from ..base.errors import ScheduleError
from ..base.words import series, short
from ..pictures.player.quiz import questions
from ..records.cases import RECORDS, SOLVES, fixtures
from ..records.table import Cases
from ..runs.arrows import with_arrows
from ..schedules.events import Event
from ..schedules.formats import without_comment
from ..schedules.reading import named_replicas, parse_text, read_schedule
from ..schedules.refusals import how_to_write
from ..schedules.spelling import same_name
from ..schedules.writing import show_schedule
from ..types import Family, find
from ..types.family import Versions
from .playground.edits import own_or_typed

# Two records have states instead of schedules. These are ours, for each of their cases that a wrong version fails.
OUR_SCHEDULES = {
    "gaps stay in the cloud": "add a x; add a y; add a z; delta a b 1; delta a b 3; a -> b",
    "cloud entries for a fresh replica compact from zero": "add a x; delta a b 1",
    "a silent member blocks": "add a x; a -> c; rem a x; a -> b; ack b a; purge a; c -> a",
    "departed member stale report is ignored": "add a x; ack c a; depart c; rem a x; a -> b; ack b a; purge a",
    "observer outside membership is ignored": "add a x; observe obs a; rem a x; a -> b; ack b a; purge a",
}
QUOTED_OR_SEMICOLON = re.compile(r"""("(?:\\.|[^"\\])*"|(?<!\w)'[^']*')|;\s*""")


class Example(NamedTuple):
    """Steps on one line, their replicas, and what the reader should know about them."""

    steps: str
    replicas: Sequence[str]
    remark: str = ""


def as_lines(steps: str, family: Family) -> str:
    """Return steps that are separated by semicolons as a schedule with one step per line."""
    lines = QUOTED_OR_SEMICOLON.sub(lambda found: found[1] or "\n", steps)
    return own_or_typed(lines, family)


def example(schedule: Any, replicas: Sequence[str], family: Family) -> Example:
    """Write a schedule on one line. A text keeps its wording if it means the same without its line breaks."""
    events, replicas = read_schedule(schedule, replicas, family.events)
    if isinstance(schedule, str):
        steps = _one_line(schedule)
        with suppress(ScheduleError):
            if read_steps(steps, replicas, family) == (events, replicas):
                return Example(steps, replicas)
    lines = with_arrows(show_schedule(events), family).splitlines()
    return Example("; ".join(lines), replicas)


def _one_line(text: str) -> str:
    lines = [without_comment(line).strip() for line in text.splitlines()]
    return "; ".join(filter(None, lines))


def further_example(schedule: Any, family: Family) -> Example:
    """Return the example for a schedule, or for the name of a question of the lessons that has one."""
    if isinstance(schedule, str) and "schedule" in questions().get(schedule, {}):
        asked = questions()[schedule]
        steps = with_arrows(asked["schedule"], family)
        return example(steps, asked["replicas"], family)
    return example(schedule, named_replicas(schedule, family.events), family)


def published_examples(name: str | Family, versions: Versions) -> Iterator[tuple[str, Example]]:
    """Yield the examples for the first variant of a data type's published cases, with their labels.

    If a case is a schedule, its label names the `versions` that fail it.
    """
    if not isinstance(name, str) or name not in RECORDS:
        return
    family = find(name)
    cases = [case for case in fixtures(name) if case.variant == 1]
    if name not in SOLVES:
        table = Cases(name, versions)
        for case, row in zip(cases, table.rows):
            failing = [label for label, difference in zip(table.versions, row.cells) if difference]
            result = f" (✗ {', '.join(failing)})" if failing else ""
            schedule, replicas = case.args
            yield f"{case.record}: {case.case}{result}", example(schedule, replicas, family)
        return
    for case in cases:
        failing = [version for version, answer in case.actual.items() if answer != case.expected]
        if failing:
            steps = OUR_SCHEDULES[case.case]
            replicas = sorted(named_replicas(steps, family.events))
            names = series([f"“{version}”" for version in failing])
            remark = f"These steps are ours. {case.record} gives this case as states, and it fails for {names}."
            yield f"Our steps for {case.record}: {case.case}", Example(steps, replicas, remark)


def read_steps(
    steps: str,
    known: Sequence[str],
    family: Family,
) -> tuple[list[Event], tuple[str, ...]]:
    """Return the events on a line, and who takes part. Raises ScheduleError if they are invalid.

    New names are added to the `known` replicas, or replace them if the steps name none of these.
    """
    events = parse_text(as_lines(steps, family), family.events)
    if not events:
        raise ScheduleError(f"there are no steps; {how_to_write(family.events)}")
    named = named_replicas(events, family.events)
    new = [name for name in named if name not in known]
    for name in new:
        if similar := [other for other in known if same_name(name, other, idle=False)]:
            remedy = "correct the spelling, or give a new replica a clearly different name"
            raise ScheduleError(f"{short(name)} looks like {short(similar[0])}; {remedy}")
    if new and new == named:
        known = []
    return read_schedule(events, [*known, *new], family.events)
