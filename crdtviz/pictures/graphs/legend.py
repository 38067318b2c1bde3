"""The legend of some merge graphs: each symbol that they have, with its meaning."""

from collections.abc import Iterator, Sequence
from math import ceil
from typing import NamedTuple

from ...runs.diagnosis import blamed_steps
from ...runs.trace import Trace
from ...types.notation import Field, Notation, initials
from ..primitives.shapes import LEADING, Arrow, Rect, Shape, badge, extent, moved, paragraph, shortened
from ..primitives.widths import text_width
from .boxes import field_shapes, field_width, space_between
from .drawing import Drawing
from .layout import DOT

WIDTH = 24  # of a box or an arrow
BOX = Rect(0, 0, WIDTH, LEADING, "", radius=4)
LINE = (0, LEADING / 2), (WIDTH, LEADING / 2)
SPACING = 20  # between the entries of a line
LONGEST = 12  # characters of a field in a sample
SOME_STEPS = "a step, unless it changes nothing or follows earlier arrows"


class Symbol(NamedTuple):
    """An entry of a legend. Its shapes are one line high, and begin at (0, 0). A plain sentence has none."""

    shapes: Sequence[Shape]
    meaning: str
    on_timeline: bool = False

    @property
    def width(self) -> int:
        """The room for its shapes."""
        return ceil(extent(self.shapes).right) if self.shapes else 0


WRONG_DATA = Symbol([BOX._replace(style="wrong")], "wrong data")
MISSING_DATA = Symbol([BOX._replace(style="lacking")], "missing data")


def legend(drawings: Sequence[Drawing], steps: Sequence[int]) -> list[Symbol]:
    """Return the symbols that some drawings have after any of these steps."""
    return [*_boxes_and_arrows(drawings, steps), *_marks(drawings, steps), *_notation(drawings)]


def legend_shapes(symbols: Sequence[Symbol], room: float, ink: str = "quiet") -> list[Shape]:
    """Return symbols with their meanings, as many in a line as fit. They begin at (0, 0)."""
    shapes: list[Shape] = []
    x, y = 0.0, 0.0
    for symbol in symbols:
        indent = symbol.width + 5 if symbol.shapes else 0
        width = indent + text_width(symbol.meaning)
        if x and x + width > room:
            x, y = 0, extent(shapes).bottom + 4
        shapes += moved(symbol.shapes, x, y)
        meaning = paragraph(symbol.meaning, room - indent, ink)
        shapes += moved(meaning, x + indent, y)
        x += width + SPACING
    return shapes


def _boxes_and_arrows(drawings: Sequence[Drawing], steps: Sequence[int]) -> Iterator[Symbol]:
    styles = {link.style for drawing in drawings for k in steps for link in drawing.links[k]}
    yield Symbol([BOX._replace(style="state")], "a state, above the states it includes")
    if drawings[0].column.is_figure:  # in a player, the replicas can be seen to move
        yield Symbol([BOX._replace(style="state held")], "the state of the replicas named on it")
    if any(drawing.dot is not None for drawing in drawings):
        yield Symbol([Rect(0, 2, DOT, DOT, "state")], "the empty state")
    if styles:
        has_gaps = any(_lacks_an_arrow(drawing, steps) for drawing in drawings)
        yield Symbol([Arrow(LINE, "past")], SOME_STEPS if has_gaps else "a step")
    if "dotted" in styles:
        yield Symbol([Arrow(LINE, "dotted")], "from the sender's state")


def _lacks_an_arrow(drawing: Drawing, steps: Sequence[int]) -> bool:
    """Return whether a step has no arrow in the last picture of a whole run."""
    last = steps[-1]
    with_arrow = {link.move.step for link in drawing.links[last] if link.style != "dotted"}
    return not drawing.column.focus and len(with_arrow) < last


def _has_step_at_fault(drawing: Drawing, steps: Sequence[int]) -> bool:
    """Return whether a step at fault has its sign in the graph, or on the timeline while no screen shows it."""
    blamed = blamed_steps(drawing.graph.trace)
    for k in steps:
        caption = drawing.captions[k]
        if caption.step in blamed or (blamed and caption.status == "soon"):
            return True
    return bool(drawing.column.blamed)


def _marks(drawings: Sequence[Drawing], steps: Sequence[int]) -> Iterator[Symbol]:
    captions = [drawing.captions[k] for drawing in drawings for k in steps]
    shapes = [shape for drawing in drawings for k in steps if drawing.column.fault(k) for shape in drawing.picture(k)]
    frames = {shape.style for shape in shapes if isinstance(shape, Rect)}
    if any(_has_step_at_fault(drawing, steps) for drawing in drawings):
        yield Symbol(badge("!"), "a step at fault", on_timeline=True)
    if any(caption.status == "bad" for caption in captions):
        yield Symbol(badge("✗"), "a wrong screen", on_timeline=True)
    green: list[Rect] = []
    for style in ("missed", "state goal"):
        if style in frames:
            x = len(green) * (WIDTH + 6)
            green.append(BOX._replace(x=x, style=style))
    if green:
        yield Symbol(green, "the state that a step should have reached")
    if "wrong" in frames:
        yield WRONG_DATA
    if "lacking" in frames:
        yield MISSING_DATA


def _notation(drawings: Sequence[Drawing]) -> Iterator[Symbol]:
    columns = [drawing.column for drawing in drawings]
    with_notation = [column for column in columns if column.explain and column.graph.notation]
    columns = with_notation or columns  # if some boxes use a notation, take samples only from those
    rows = [row for column in columns for box in column.rows.values() for row in box]
    graph = columns[0].graph
    return field_symbols(rows, graph.notation if with_notation else None, graph.trace)


def field_symbols(
    rows: Sequence[Sequence[Field]],
    notation: Notation | None,
    trace: Trace,
) -> Iterator[Symbol]:
    """Yield what is in the rows of some boxes. Each sample is taken from the first row that has one."""
    meanings = notation.legend if notation else {}
    name = trace.replicas[0]
    names = {"name": name, "initial": initials(trace.worlds[0])[name]}
    if isinstance(meanings, str):
        yield Symbol([], meanings.format(**names))
        meanings = {}
    meanings = dict(meanings)
    meanings.setdefault("removed", "removed")
    for word, meaning in meanings.items():
        for row in rows:
            if fields := [field for field in row if field.has(word)]:
                yield Symbol(_sample(fields), meaning.format(**names))
                break


def _sample(fields: Sequence[Field]) -> list[Shape]:
    """Return the shapes of the first field or, for the cells of a vector, of all."""
    if not fields[0].has("cell") or fields[0].has("removed"):
        fields = fields[:1]
    shapes: list[Shape] = []
    x = 0.0
    for field in fields:
        short = field._replace(text=shortened(field.text, LONGEST), note=shortened(field.note, LONGEST))
        shapes += field_shapes(short, x, 0)
        x += field_width(short) + space_between(field, field)
    return shapes
