"""A figure with the finished merge graphs of some versions side by side, their captions and a legend."""

from __future__ import annotations

from collections.abc import Sequence

from ...base.words import amount
from ...schedules.writing import plot
from .captions import limitation
from .comparison import Comparison
from .drawing import Drawing
from .model import StateGraph
from .shapes import LEADING, Rect, Shape, Text, moved, text_width, wrap

MARGIN, NARROWEST = 10, 260  # wide enough for the longest piece of a word
SIGNS = {"good": "✓", "soon": "!", "bad": "✗"}


class Sheet:
    """The `shapes` of a figure, its `width` and `height`, and `alt`, a text that can take its place."""

    x, y = 0, 0  # its top left corner

    def __init__(self, graphs: Sequence[StateGraph]):
        self.shapes: list[Shape] = []
        self.comparison = Comparison(graphs)
        self.said = [f"Merge graph of this schedule: {plot(graphs[0].trace.schedule)}."]
        titles = [text_width(f"{graph.trace.name} ✗", True) for graph in graphs]
        width = max(self.comparison.width, NARROWEST, *titles)
        left, bottom = MARGIN, 0
        for drawing in self.comparison.drawings:
            bottom = max(bottom, self.add_column(drawing, left, width))
            left += width + 2 * MARGIN
        self.width = left - MARGIN
        room = self.width - 2 * MARGIN
        bottom = self.write(self.comparison.legend, MARGIN, bottom + MARGIN, room, "quiet")
        self.height = bottom + MARGIN
        self.alt = "\n".join(self.said)

    def add_column(self, drawing: Drawing, left: int, width: int) -> int:
        """Add the name of a version, its graph after the last step, and its caption. Return the y below them."""
        graph, caption, comparison = drawing.graph, drawing.captions[-1], self.comparison
        top = MARGIN + LEADING + 4
        floor = top + comparison.height
        self.shapes.append(Text(left, MARGIN, f"{graph.trace.name} {SIGNS[caption.status]}", "bold"))
        if left > MARGIN:
            self.shapes.append(Rect(left - MARGIN, MARGIN, 1, floor - MARGIN, "divider"))
        dx = left + (width - comparison.width) / 2 - comparison.x
        tokens = [part for token in drawing.tokens[-1].values() for part in token]
        shapes = [*drawing.picture(len(graph.trace)), *tokens]
        self.shapes += moved(shapes, dx, top - comparison.y)
        remarks = f"{caption.fault} {limitation(graph)}".strip()
        states = amount(len(graph.states), "state")
        self.said.append(f"{graph.trace.name}: {states}. {caption.result} {remarks}".strip())
        ink = "wrong" if caption.status == "bad" else ""
        y = self.write(caption.result, left, floor + MARGIN, width, ink)
        return self.write(remarks, left, y, width)

    def write(self, text: str, x: int, y: int, width: int, style: str = "") -> int:
        """Add a paragraph, and return the y below it."""
        for line in wrap(text, width):
            self.shapes.append(Text(x, y, line, style))
            y += LEADING + 1
        return y
