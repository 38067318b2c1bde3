"""The merge graphs of a player, for each of its steps."""

from collections.abc import Sequence
from typing import Any

from markupsafe import Markup

from ...runs.trace import Trace
from ..graphs.captions import description, limitation
from ..graphs.comparison import Comparison
from ..graphs.drawing import why_not_drawn
from ..graphs.legend import Symbol, legend
from ..graphs.model import StateGraph
from ..graphs.svg import elements, frames

# In pixels: the height that graphs, lanes and calls share on a laptop's screen; that of a lane, and of a line.
HEIGHT, LANE, LINE = 435, 31, 15
MOST_ZOOM = 1.35


def graph_view(
    traces: Sequence[Trace],
    explain: bool,
    *,
    labels: Sequence[str] = (),
    lines_above: int = 0,
) -> dict[str, Any]:
    """Return what graph.html shows: the pictures of each version and their size, or a message if there are none.

    labels: those of the columns. The legend uses them to say which graphs lack the stored data.
    lines_above: how many lines of calls are above the pictures. They grow to fill the rest of a screen.
    """
    graphs = [StateGraph(trace) for trace in traces]
    if message := why_not_drawn(graphs):
        return {"message": message}
    comparison = Comparison(graphs, explain)
    versions = []
    for graph, drawing in zip(graphs, comparison.drawings):
        pictures = []
        for k, svg in enumerate(frames(drawing)):
            pictures.append((Markup(svg), description(graph, k, explain)))
        versions.append({"captions": drawing.captions, "pictures": pictures})
    room = HEIGHT - LANE * len(traces[0].replicas) - LINE * lines_above
    zoom = min(max(room / comparison.height, 1), MOST_ZOOM)
    symbols = legend(comparison.drawings, comparison.drawings[0].steps)
    for graph, label in zip(graphs, labels):
        if remark := limitation(graph, label):
            symbols.append(Symbol([], remark))
    entries = [(symbol, elements(symbol.shapes)) for symbol in symbols]
    return {"versions": versions, "legend": entries, "size": comparison, "zoom": round(zoom, 2)}
