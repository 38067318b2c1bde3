"""A figure with the finished merge graphs of some versions side by side, their captions and a legend."""

from __future__ import annotations

from collections.abc import Sequence

from ...base.words import amount
from ...schedules.writing import plot
from .captions import LEGEND, limitation
from .drawing import Drawing
from .model import StateGraph
from .shapes import LEADING, Rect, Shape, Text, shifted, wrap

MARGIN, NARROWEST = 10, 305  # wide enough for the longest piece of a word
SIGNS = {"good": "✓", "soon": "!", "bad": "✗"}


class Sheet:
    """The `shapes` of a figure, its `width` and `height`, and `alt`, a text that can take its place."""

    def __init__(self, graphs: Sequence[StateGraph]):
        self.shapes: list[Shape] = []
        drawings, k = [Drawing(graph) for graph in graphs], len(graphs[0].trace)
        said = [f"Merge graph of this schedule: {plot(graphs[0].trace.schedule)}."]
        floor = 2 * MARGIN + LEADING + max(drawing.height for drawing in drawings)
        left, bottom = MARGIN, floor
        for drawing in drawings:
            graph, caption, width = drawing.graph, drawing.captions[k], max(drawing.width, NARROWEST)
            title = Text(left, MARGIN, f"{graph.trace.name} {SIGNS[caption.status]}", "bold")
            width = max(width, title.width)
            self.shapes.append(title)
            if left > MARGIN:
                self.shapes.append(Rect(left - MARGIN, MARGIN, 1, floor - MARGIN, "rule"))
            shapes = [*drawing.shapes(k), *(part for token in drawing.tokens(k).values() for part in token)]
            corner = left + (width - drawing.width) / 2, floor - drawing.height
            self.shapes += [shifted(shape, *corner) for shape in shapes]
            y = self.write(caption.result, left, floor + MARGIN, width, "wrong" if caption.status == "bad" else "")
            remarks = f"{caption.fault} {limitation(graph)}".strip()
            bottom = max(bottom, self.write(remarks, left, y, width))
            said.append(f"{graph.trace.name}: {amount(len(graph.states), 'state')}. {caption.result} {remarks}".strip())
            left += width + 2 * MARGIN
        self.width = left - MARGIN
        self.height = self.write(LEGEND, MARGIN, bottom + MARGIN, self.width - 2 * MARGIN, "quiet") + MARGIN
        self.alt = "\n".join(said)

    def write(self, text: str, x: int, y: int, width: int, style: str = "") -> int:
        """Add a paragraph, and return the y below it."""
        for line in wrap(text, 0.94 * width):  # at a low resolution, letters are rounded up to whole pixels
            self.shapes.append(Text(x, y, line, style))
            y += LEADING + 1
        return y
