"""Measure how long it takes to draw each kind of figure."""

from functools import partial
from statistics import median
from time import process_time
from typing import Any

from crdtviz import Trace, draw_merge_graph, timeline
from crdtviz.pictures.arguments import Traces
from tests import write_figures
from tests.notebooks.cells import Sources, variables
from tests.notebooks.lessons import LESSONS
from tests.runs.random_schedules import at_random

RUNS = 7
FIGURES = timeline, partial(timeline, states=True), partial(timeline, states="fields"), draw_merge_graph


def milliseconds(story: Traces, draw: Any) -> float:
    began = process_time()
    draw(story)._repr_mimebundle_()
    return 1000 * (process_time() - began)


def row(name: str, stories: list[Traces]) -> str:
    """Draw some equal stories in each way in turn. Return a row of the table."""
    times: dict[object, list[float]] = {draw: [] for draw in FIGURES}
    for story, draw in zip(stories, FIGURES * RUNS):
        times[draw].append(milliseconds(story, draw))
    cells = [f"**{median(measured):.0f}** ms" for measured in times.values()]
    return f"| {name} | {' | '.join(cells)} |"


def main() -> None:
    """Write the table into docs/benchmarks.md, and print it."""
    rows = ["| story | without states | with states | with fields | merge graph |", "|---|---|---|---|---|"]
    for path in LESSONS:
        story = variables(Sources(path)["by-hand"])["story"]
        rows.append(row(f"lesson {path.stem[:2]}", [story] * len(FIGURES) * RUNS))
    schedule = list(at_random("mv_register", 15, seed=1))
    # a trace remembers its causes
    traces = [Trace("mv_register", "broken", schedule) for _ in FIGURES * RUNS]
    rows.append(row("15 steps with three replicas", traces))
    table = "\n".join(rows)
    write_figures("bench ARGS=timelines", f"\n{table}\n\n")
    print(table)
