"""A figure with the merge graphs of some versions side by side, finished or at one step, with captions and a legend."""

from collections.abc import Sequence

from ...base.words import amount
from ...schedules.writing import plot
from ..primitives.shapes import LEADING, PARAGRAPH_LEADING, Rect, Shape, Text, extent, moved, paragraph
from ..primitives.sheet import MARGIN, Sheet
from ..primitives.widths import text_width
from .captions import limitation
from .comparison import Comparison
from .drawing import Drawing
from .legend import Symbol, legend, legend_shapes
from .model import StateGraph

NARROWEST = 260  # wide enough for the longest piece of a word
STEP_ZOOM = 1.4  # a figure of one step is smaller, so a notebook enlarges it more
SIGNS = {"good": "✓", "soon": "!", "bad": "✗"}


class GraphSheet(Sheet):
    """A column for each graph.

    sentences: what happens in each step.
    step: the only step to draw, below a title. By default, the graphs have all steps.
    captions: whether to draw the captions, the list of steps and the legend.
    """

    def __init__(
        self,
        graphs: Sequence[StateGraph],
        sentences: Sequence[str],
        *,
        step: int | None = None,
        captions: bool = True,
    ):
        schedule = graphs[0].trace.schedule
        self._has_captions = captions
        self.shapes = []
        self.comparison = Comparison(graphs, is_figure=True, step=step)
        self.said = [f"Merge graph of this schedule: {plot(schedule)}."]
        titles = [text_width(f"{graph.trace.name} ✗", True) for graph in graphs]
        width = max(self.comparison.width, NARROWEST, *titles)
        self.width = len(graphs) * (width + 2 * MARGIN)
        room = self.width - 2 * MARGIN
        top = MARGIN
        if step:
            self.zoom = STEP_ZOOM
            title = f"Step {step}: {sentences[step - 1]}"
            self.said.append(f"It shows only one step. {title}.")
            top = self.add_title(title, room)
        left, bottom = MARGIN, 0
        for drawing in self.comparison.drawings:
            bottom = max(bottom, self.add_column(drawing, left, top, width))
            left += width + 2 * MARGIN
        if captions:
            if steps := self._steps(sentences, step):
                bottom = self._add_section(legend_shapes(steps, room, ink=""), bottom, room)
            drawings = self.comparison.drawings
            symbols = legend(drawings, drawings[0].steps[-1:])
            bottom = self._add_section(legend_shapes(symbols, room), bottom, room)
        self.height = bottom + MARGIN
        self.alt = "\n".join(self.said)

    def add_title(self, title: str, room: int) -> int:
        """Add a title with a line below it, and return the y at which the columns begin."""
        y = self.write(title, MARGIN, MARGIN, int(0.9 * room), "bold") + 3  # bold letters are wider
        self.shapes.append(Rect(MARGIN, y, room, 1, "divider", radius=0))
        return y + MARGIN

    def add_column(self, drawing: Drawing, left: int, top: int, width: int) -> int:
        """Add the name of a version, its graph after the last step, and its caption. Return the y below them."""
        graph, caption, comparison = drawing.graph, drawing.captions[-1], self.comparison
        ceiling = top + LEADING + 4
        floor = ceiling + comparison.height
        self.shapes.append(Text(left, top, f"{graph.trace.name} {SIGNS[caption.status]}", "bold"))
        if left > MARGIN:
            self.shapes.append(Rect(left - MARGIN, top, 1, floor - top, "divider"))
        dx = left + (width - comparison.width) / 2 - comparison.x
        tokens = [part for token in drawing.tokens[-1].values() for part in token.shapes]
        shapes = [*drawing.picture(drawing.steps[-1]), *tokens]
        self.shapes += moved(shapes, dx, ceiling - comparison.y)
        remarks = f"{caption.fault} {limitation(graph)}".strip()
        states = amount(len(drawing.column.states), "state")
        self.said.append(f"{graph.trace.name}: {states}. {caption.result} {remarks}".strip())
        if not self._has_captions:
            return floor
        ink = "wrong" if caption.status == "bad" else ""
        y = self.write(caption.result, left, floor + MARGIN, width, ink)
        return self.write(remarks, left, y, width)

    def _steps(self, sentences: Sequence[str], step: int | None) -> list[Symbol]:
        """Return the number and the sentence of each step or, if only one is drawn, of those that the graphs show."""
        drawings = self.comparison.drawings
        numbers = {*range(1, len(sentences) + 1)}
        if step:
            numbers = {step} | {k for drawing in drawings for k in drawing.numbered_steps(step)}
            if len(numbers) == 1:  # the title has it
                return []
        entries = []
        for k in sorted(numbers):
            number = Text(0, 0, f"{k}.", "bold")
            entries.append(Symbol([number], sentences[k - 1]))
        return entries

    def _add_section(self, shapes: Sequence[Shape], top: int, room: int) -> int:
        """Add a line across the figure, and some shapes below it. Return the y below them."""
        self.shapes.append(Rect(MARGIN, top + 4, room, 1, "divider", radius=0))
        placed = moved(shapes, MARGIN, top + MARGIN + 2)
        self.shapes += placed
        return int(extent(placed).bottom) + 3

    def write(self, text: str, x: int, y: int, width: int, style: str = "") -> int:
        """Add a paragraph, and return the y below it."""
        lines = paragraph(text, width, style)
        self.shapes += moved(lines, x, y)
        return y + len(lines) * PARAGRAPH_LEADING
