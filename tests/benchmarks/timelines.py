"""Measure how long it takes to draw a timeline, without states, with states, and with fields."""

from statistics import median
from time import process_time
from typing import Any

from crdtviz import Trace, timeline
from crdtviz.pictures.arguments import Traces
from tests import write_figures
from tests.notebooks.cells import Sources, variables
from tests.notebooks.lessons import LESSONS
from tests.runs.random_schedules import at_random

RUNS = 7
STATES = False, True, "fields"


def milliseconds(story: Traces, states: Any) -> float:
    began = process_time()
    timeline(story, states=states)._repr_mimebundle_()
    return 1000 * (process_time() - began)


def row(name: str, stories: list[Traces]) -> str:
    """Draw some equal stories in each way in turn. Return a row of the table."""
    times: dict[object, list[float]] = {states: [] for states in STATES}
    for story, states in zip(stories, STATES * RUNS):
        times[states].append(milliseconds(story, states))
    cells = [f"**{median(measured):.0f}** ms" for measured in times.values()]
    return f"| {name} | {' | '.join(cells)} |"


def main() -> None:
    """Write the table into docs/benchmarks.md, and print it."""
    rows = ["| story | without states | with states | with fields |", "|---|---|---|---|"]
    for path in LESSONS:
        story = variables(Sources(path)["by-hand"])["story"]
        rows.append(row(f"lesson {path.stem[:2]}", [story] * len(STATES) * RUNS))
    schedule = list(at_random("mv_register", 15, seed=1))
    # a trace remembers its causes
    traces = [Trace("mv_register", "broken", schedule) for _ in STATES * RUNS]
    rows.append(row("15 steps with three replicas", traces))
    table = "\n".join(rows)
    write_figures("bench ARGS=timelines", f"\n{table}\n\n")
    print(table)
