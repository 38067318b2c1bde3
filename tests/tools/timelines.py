"""Measure how long it takes to draw a timeline, with and without states."""

from statistics import median
from time import process_time

from crdtviz import Trace, timeline
from crdtviz.pictures.timeline import Traces
from tests import write_figures
from tests.notebooks.cells import Sources, variables
from tests.notebooks.lessons import LESSONS
from tests.runs.random_schedules import at_random

RUNS = 7


def milliseconds(story: Traces, states: bool) -> float:
    began = process_time()
    timeline(story, states=states)._repr_mimebundle_()
    return 1000 * (process_time() - began)


def row(name: str, stories: list[Traces]) -> str:
    """Draw half of some equal stories with states, in turn with the others. Return a row of the table."""
    times: dict[bool, list[float]] = {False: [], True: []}
    for story, states in zip(stories, [False, True] * RUNS):
        times[states].append(milliseconds(story, states))
    without, with_states = map(median, times.values())
    return f"| {name} | **{without:.0f}** ms | **{with_states:.0f}** ms |"


def main() -> None:
    """Write the table into docs/benchmarks.md, and print it."""
    rows = ["| story | without states | with states |", "|---|---|---|"]
    for path in LESSONS:
        story = variables(Sources(path)["by-hand"])["story"]
        rows.append(row(f"lesson {path.stem[:2]}", [story] * 2 * RUNS))
    schedule = list(at_random("mv_register", 15, seed=1))
    traces = [Trace("mv_register", "broken", schedule) for _ in range(2 * RUNS)]  # a trace remembers its causes
    rows.append(row("15 steps with three replicas", traces))
    table = "\n".join(rows)
    write_figures("bench ARGS=timelines", f"\n{table}\n\n")
    print(table)
