"""The examples that a walkthrough offers."""

from collections.abc import Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from ...pictures.player.quiz import questions
from ...records.cases import RECORDS, SOLVES, fixtures, name_in_records
from ...runs.merge_notation import with_arrows
from ...schedules.reading import named_replicas, read_schedule
from ...types import Family, find
from .typed_steps import one_line, write_steps

# Two records have states instead of schedules. These are ours, for each of their cases that a wrong version fails.
OUR_SCHEDULES = {
    "gaps stay in the cloud": "add a x; add a y; add a z; delta a b 1; delta a b 3; a -> b",
    "cloud entries for a fresh replica compact from zero": "add a x; delta a b 1",
    "a silent member blocks": "add a x; a -> c; rem a x; a -> b; ack b a; purge a; c -> a",
    "departed member stale report is ignored": "add a x; ack c a; depart c; rem a x; a -> b; ack b a; purge a",
    "observer outside membership is ignored": "add a x; observe obs a; rem a x; a -> b; ack b a; purge a",
}
_DIFFERENCES = {  # where our schedule gives another result than the table of cases
    "gaps stay in the cloud": (
        "They also use our add, which can reuse a dot that has stayed in the cloud. "
        "A version can fail here for that reason alone, although it passes the case in the table."
    ),
}


class Example(NamedTuple):
    """Steps on one line, their replicas, what the reader should know about them, and any wrong clocks."""

    steps: str
    replicas: Sequence[str]
    remark: str = ""
    clocks: Mapping[str, Any] = {}
    accepted: Sequence[str] = ()  # the names that need no further click to take part


def example(schedule: Any, replicas: Sequence[str], family: Family) -> Example:
    """Return a schedule as an example. A text keeps its wording if it means the same without its line breaks."""
    events, replicas = read_schedule(schedule, replicas, family.events)
    wording = one_line(schedule) if isinstance(schedule, str) else ""
    return Example(write_steps(events, family, wording), replicas)


def further_example(schedule: Any, family: Family, order: Sequence[str]) -> Example:
    """Return the example for a schedule, or for the name of a question of the lessons that has one.

    Of the replicas in a schedule, those in `order` come first, so that they keep their lanes and colours.
    """
    if isinstance(schedule, str) and "schedule" in questions().get(schedule, {}):
        asked = questions()[schedule]
        steps = with_arrows(asked["schedule"], family)
        story = example(steps, asked["replicas"], family)
        return story._replace(clocks=asked.get("clocks", {}))
    named = named_replicas(schedule, family.events)
    known = [name for name in order if name in named]
    new = [name for name in named if name not in order]
    return example(schedule, [*known, *new], family)


def published_examples(data_type: str | Family) -> Iterator[tuple[str, Example]]:
    """Yield the examples for the first variant of a data type's published cases, with labels that give no result."""
    name = name_in_records(data_type)
    if name not in RECORDS:
        return
    family = find(data_type)
    for case in fixtures(name):
        if case.variant > 1:
            continue
        if name not in SOLVES:
            schedule, replicas = case.args
            yield f"{case.record}: {case.case}", example(schedule, replicas, family)
        elif case.case in OUR_SCHEDULES:
            steps = OUR_SCHEDULES[case.case]
            replicas = sorted(named_replicas(steps, family.events))
            remark = f"These steps are ours, because {case.record} gives this case as states."
            if case.case in _DIFFERENCES:
                remark += f" {_DIFFERENCES[case.case]}"
            yield f"Our steps for {case.record}: {case.case}", Example(steps, replicas, remark)
