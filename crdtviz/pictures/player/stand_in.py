"""A player or an SVG in place of a timeline figure, for notebooks in a browser that has not loaded matplotlib."""

from typing import Any, Literal

from ...types.family import Versions
from ..arguments import Traces, figure_traces
from ..replicas import Recorded
from ..timelines.content import alt_text
from ..timelines.states_figure import TimelineSheet
from .graph import svg_output
from .player import Player


class TimelinePlayer(Player):
    """A player whose text is the alt text of the figure that it stands for."""

    def __str__(self) -> str:
        return alt_text(self.traces)


class TimelineFigure:
    """The timeline with states as SVG."""

    def __init__(self, sheet: TimelineSheet):
        self._sheet = sheet

    def _repr_mimebundle_(self, **_: Any) -> dict[str, str]:
        return svg_output(self._sheet)


def timeline(
    traces: Traces,
    ax: Any = None,
    *,
    states: bool | Literal["fields"] = False,
    versions: Versions | None = None,
    captions: bool = True,
) -> Any:
    """Draw a timeline as `figures.timeline` does. Without an `ax`, states are an SVG, and a recording is a player."""
    checked = figure_traces(traces, ax, versions)
    if isinstance(traces, Recorded) and ax is None and not states:
        return TimelinePlayer(traces, versions=versions, end=True, explain="nothing")  # like the figure, no cause
    if states and ax is None:
        return TimelineFigure(TimelineSheet(checked, states, captions=captions))
    from .. import figures  # if the browser has not loaded matplotlib, the error says what to import

    return figures.timeline(checked, ax, states=states, captions=captions)
