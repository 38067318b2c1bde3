"""The player in place of a timeline figure, for notebooks in a browser that has not loaded matplotlib."""

from __future__ import annotations

from typing import Any

from ..replicas import Recorded
from ..timeline import Traces, alt_text, one_schedule
from .player import Player


class TimelinePlayer(Player):
    """A player whose text is the alt text of the figure that it stands for."""

    def __str__(self) -> str:
        return alt_text(self.traces)


def timeline(traces: Traces, ax: Any = None) -> Any:
    """Draw a timeline as `figures.timeline` does. Without an `ax`, a recording gets its player instead."""
    if isinstance(traces, Recorded) and ax is None:
        return TimelinePlayer(traces, end=True, explain="nothing")  # the figure names no cause either
    checked = one_schedule(traces)
    from .. import figures  # if the browser has not loaded matplotlib, the error says what to import

    return figures.timeline(checked, ax)
