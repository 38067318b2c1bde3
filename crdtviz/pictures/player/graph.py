"""Merge graphs in a page: for each step of a player, and as a figure where there is no matplotlib."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from markupsafe import Markup

from ...runs.trace import Trace
from ..graphs.captions import LEGEND, description, limitation
from ..graphs.drawing import Drawing, too_large
from ..graphs.model import StateGraph
from ..graphs.sheet import Sheet
from ..graphs.svg import element, frames
from ..timeline import one_schedule
from .pages import PAGES, css


def graph_view(traces: Sequence[Trace], explain: bool) -> dict[str, Any]:
    """Return what graph.html shows: a legend and the pictures of each version, or a message if they are too large."""
    graphs = [StateGraph(trace) for trace in traces]
    if message := too_large(graphs):
        return {"message": message}
    versions = []
    for graph in graphs:
        drawing = Drawing(graph, explain)
        pictures = [(Markup(svg), description(graph, k, explain)) for k, svg in enumerate(frames(drawing))]
        versions.append({"drawing": drawing, "pictures": pictures, "limitation": limitation(graph)})
    return {"versions": versions, "legend": LEGEND}


class GraphFigure:
    """The figure of `draw_merge_graph` as SVG, for notebooks in a browser that has not loaded matplotlib."""

    def __init__(self, trace: Trace | list[Trace]):
        self.graphs = [StateGraph(one) for one in one_schedule(trace)]

    def _repr_mimebundle_(self, **_: Any) -> dict[str, str]:
        if message := too_large(self.graphs):
            return {"text/plain": message}
        sheet = Sheet(self.graphs)
        svg = Markup("".join(map(element, sheet.shapes)))
        page = PAGES.get_template("figure.html").render(sheet=sheet, svg=svg, style=css("page", "graph"))
        return {"text/html": page, "text/plain": sheet.alt}
