"""Choose the states that a figure of a single step shows."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from ...base.errors import ScheduleError, is_integer
from ...base.words import short
from ...runs.trace import Trace
from .model import StateGraph

Moment = tuple[int, str]  # a number of steps and a replica; in each version, it stands for the state of that replica


class Focus(NamedTuple):
    """The one step to draw, and the moments whose states are drawn with it. They are the same for all versions."""

    step: int
    moments: frozenset[Moment]

    def states(self, graph: StateGraph) -> list[int]:
        """Return the states to draw in the graph of one version."""
        return sorted({graph.places[k][name] for k, name in self.moments})


def figure_graphs(traces: Sequence[Trace], step: int | None) -> list[StateGraph]:
    """Return the graphs for a figure. Raises ScheduleError unless `step` is None or a step of the schedule."""
    last = len(traces[0])
    if step is not None:
        if last == 0:
            raise ScheduleError("step: the schedule has no steps")
        if not is_integer(step) or not 1 <= step <= last:
            raise ScheduleError(f"step: choose a step of the schedule, from 1 to {last}, not {short(step)}")
    return [StateGraph(trace) for trace in traces]


def focus_on(graphs: Sequence[StateGraph], k: int) -> Focus:
    """Return what to draw of step k: all that it involves in any version."""
    moments = [moment for graph in graphs for moment in involved(graph, k)]
    return Focus(k, frozenset(moments))


def involved(graph: StateGraph, k: int) -> Iterator[Moment]:
    """Yield the moments before and after step k, and earlier ones that are needed to see its shape."""
    for move in graph.moves_in(k):
        yield k - 1, move.replica
        yield k, move.replica
    source, at = graph.trace.parties(k)
    before, after = graph.places[k - 1][at], graph.places[k][at]
    earlier = set()
    if source:
        then = graph.trace.source_step(k)
        yield then, source
        sent = graph.places[then][source]
        if sent != before:  # the state in which their paths split
            earlier = origins(graph, before, k) & origins(graph, sent, k)
    elif after != before:  # an update can lead to the same state as an earlier one
        earlier = {after}
    for state in earlier:
        yield graph.states[state].step, graph.states[state].replica


def origins(graph: StateGraph, state: int, k: int) -> set[int]:
    """Return the states from which one of the steps before step k leads to a state."""
    return {move.start for move in graph.moves if move.end == state and move.step < k}
