"""What is in the box of a state: its rows of fields, and their shapes."""

from collections.abc import Iterator, Sequence
from functools import lru_cache
from itertools import groupby

from ...base.words import shown
from ...types.notation import EMPTY, Field, Position, Row, detail, has_subject, item
from ..in_transit import removals
from ..primitives.colours import field_colour
from ..primitives.shapes import LEADING, Rect, Shape, Text, extent, shortened, wrap
from ..primitives.widths import text_width
from .model import StateGraph

WIDEST = 195  # the width at which a row wraps
MOST_LINES = 12
SPACE = 4  # between fields
ZONE_PAD = 3  # around the dots of a zone
LINE = LEADING + 2
CELL = 12  # the minimum width of a cell
OUTLINE = 2  # how far an outline is from its fields
SPARE = 3  # more space between an outlined field and its neighbours
HEADING = 13  # the height of the initials above cells
FrozenRows = tuple[tuple[Field, ...], ...]
Outlined = tuple[tuple[Position, ...], ...]
Line = list[tuple[Position, Field]]  # fields, with their positions in the rows


def shown_rows(graph: StateGraph, number: int) -> list[Row]:
    """Return what a state shows, without what it stores."""
    return view_rows(graph.states[number].shows)


def view_rows(shows: list) -> list[Row]:
    """Return the rows for a view."""
    if not shows:
        return [[detail("nothing")]]
    return [[item(shown(one)) for one in shows]]


def plain_rows(graph: StateGraph, number: int) -> list[Row]:
    """Return what a state shows. In the fixed version, which remembers removes, removed items are struck through."""
    state, trace = graph.states[number], graph.trace
    rows = shown_rows(graph, number)
    if trace.version is trace.family.fixed and not trace.family.purging:
        removed = set(removals(trace, state.step, state.replica))
        seen, _ = trace.screens[state.step][state.replica]
        removed -= {trace.family.element(one) for one in seen}
        rows[0] += [item(name, removed=True) for name in sorted(removed)]
    return rows


def stored_rows(graph: StateGraph, number: int) -> list[Row]:
    """Return a state in the notation of its data type. Without one, return what it shows and its lines of text."""
    state = graph.states[number]
    return replica_rows(graph, state.step, state.replica)


def replica_rows(graph: StateGraph, k: int, name: str) -> list[Row]:
    """Return the same for a replica after k steps. Replicas with equal states can have their rows in other orders."""
    if graph.notation:
        return graph.rows(k, name) or [[EMPTY]]
    lines = [[detail(line)] for line in graph.stored(k, name)]
    return view_rows(graph.trace.view(k, name)) + lines


class Content:
    """Some rows as `shapes`, with their top left corner at (0, 0), and their `width` and `height`.

    whole: whether to show all lines, and to keep each vector on one line, even if that takes more room.
    outlined: the groups of fields that may get an outline. Each group has room for it.
    """

    def __init__(self, rows: FrozenRows, *, whole: bool = False, outlined: Outlined = ()):
        self._ends = _ends_of(outlined)
        self.spare = SPARE if self._ends else 0
        self.margin = OUTLINE if self._ends else 0
        self.shapes: list[Shape] = []
        self.areas: list[tuple[Position, Rect]] = []  # of the fields; one that wraps has several
        self.width, self.height = 0.0, 0.0
        self.has_headings = False  # only the first line with cells gets them
        lines = [line for number, row in enumerate(rows) for line in flowed(number, row, whole)]
        fields_by_line = [[field for _, field in line] for line in lines]
        subjects = [fields[0] for fields in fields_by_line if has_subject(fields)]
        self.indent = max(map(field_width, subjects), default=0)  # so that their details are in one column
        if len(lines) > MOST_LINES and not whole:
            rest = detail(f"… and {len(lines) - MOST_LINES + 1} more lines")
            lines[MOST_LINES - 1 :] = [[((-1, -1), rest)]]
        for line in lines:
            self.add_line(line)
        self.height += self.margin

    def add_line(self, line: Line) -> None:
        """Add a line below the others. The dots of each zone are in a frame with its name."""
        fields = [field for _, field in line]
        top = self.height + self.margin
        x: float = self.margin if 0 in self._ends else 0
        pad = ZONE_PAD + self.spare
        headed = not self.has_headings and any(map(heading, fields))
        if headed:
            top += HEADING + self.spare
        y = top + LINE + self.margin if fields[0].zone else top + 1
        indent = self.indent if has_subject(fields) else 0
        for zone, group in groupby(line, key=lambda entry: entry[1].zone):
            if zone:
                x = self.add_zone(zone, list(group), x, y) + pad
            else:
                x = self.add_fields(list(group), x, y, indent) + pad
        if headed:
            self.add_headings(fields)
        (_, last), _ = line[-1]
        if last + 1 in self._ends:
            x += self.margin
        self.width = max(self.width, x - pad)
        self.height = y + LINE + 1 + self.margin if fields[0].zone else top + LINE

    def add_headings(self, fields: list[Field]) -> None:
        """Add the initials above the cells of the line that was added last."""
        self.has_headings = True
        areas = self.areas[-len(fields) :]
        for field, (_, area) in zip(fields, areas):
            if heading(field):
                colour = field_colour(field.state)
                text = Text(area.x, area.y - LEADING - self.spare, field.text, "bold own", colour)
                self.shapes.append(text.centred(area.x + area.width / 2))

    def add_zone(self, zone: str, dots: Line, left: float, y: float) -> float:
        """Add the dots of a zone, with its frame and its name. Return the x at which it ends."""
        pad = ZONE_PAD + self.margin
        title = Text(left + pad, y - LINE - self.margin, zone, "quiet")
        first_shape = len(self.shapes)
        right = self.add_fields(dots, left + pad, y, indent=0)
        right = max(right, title.x + title.width) + pad
        height = y + LEADING + pad - title.y
        frame = Rect(left, title.y, right - left, height, f"zone {zone}", radius=4)
        self.shapes[first_shape:first_shape] = [title] if zone == "gap" else [frame, title]
        return right

    def add_fields(self, fields: Line, x: float, y: float, indent: float) -> float:
        """Add fields from left to right; the first takes at least the width `indent`. Return the x where they end."""
        previous = None
        after_an_item = False
        for position, field in fields:
            if field.has("item"):
                if after_an_item:
                    self._add_comma(x, y)
                after_an_item = True
            _, index = position
            if previous:
                x += space_between(previous, field, for_outline=index in self._ends)
            width = field_width(field)
            self.shapes += field_shapes(field, x, y)
            self.areas.append((position, Rect(x, y, width, LEADING, "")))
            x += width if previous else max(width, indent)
            previous = field
        return x

    def _add_comma(self, x: float, y: float) -> None:
        """Add a comma after the last field. It counts as a part of that field, or else an outline would cover it."""
        comma = Text(x, y, ",")
        self.shapes.append(comma)
        position, area = self.areas[-1]
        self.areas[-1] = position, extent([area, comma])

    def outlines(self, positions: Sequence[Position], style: str) -> Iterator[Rect]:
        """Yield a frame around the fields at some positions. Neighbours in a line share one."""
        for _, line in groupby(self.areas, key=lambda entry: entry[1].y):
            for is_marked, run in groupby(line, key=lambda entry: entry[0] in positions):
                if is_marked:
                    x, y, width, height = extent(area for _, area in run)[:4]
                    width += 2 * OUTLINE
                    height += 2 * OUTLINE
                    yield Rect(x - OUTLINE, y - OUTLINE, width, height, style, radius=3)


def _ends_of(outlined: Outlined) -> set[int]:
    """Return the index of each field before which an outline begins or ends, in any row. The rows thus stay aligned."""
    ends = set()
    for positions in outlined:
        for row, index in positions:
            if (row, index - 1) not in positions:
                ends.add(index)
            if (row, index + 1) not in positions:
                ends.add(index + 1)
    return ends


def heading(field: Field) -> str:
    """Return what stands above a field, or ""."""
    return field.text if field.has("cell") else ""


def flowed(number: int, row: Sequence[Field], whole_vectors: bool) -> list[Line]:
    """Break row `number` into lines, and a long field into several."""
    lines: list[Line] = []
    room = 0.0
    for index, field in enumerate(row):
        in_vector = heading(field) or field.has("entry")
        may_begin_line = not (whole_vectors and in_vector)
        for text in wrap(field.text, WIDEST) or [""]:
            piece = Field(text, field.state, shortened(field.note, 24))
            width = field_width(piece)
            if not lines or (width > room and may_begin_line):
                lines.append([])
                room = WIDEST
            lines[-1].append(((number, index), piece))
            room -= width + SPACE
    return lines


def space_between(left: Field, right: Field, *, for_outline: bool = False) -> int:
    """Return the space between two fields: cells almost touch, and a comma fits before an item."""
    if for_outline:  # vectors make wide boxes, so they get no more than the outline needs
        return 2 * OUTLINE if right.has("cell") else space_between(left, right) + SPARE
    if right.has("cell"):
        return 2 if left.has("cell") else 3
    if right.has("item") or right.has("dot"):
        return 2 * SPACE
    if left.has("detail"):
        return SPACE + 2
    return SPACE


@lru_cache(maxsize=1000)  # most fields are in several boxes
def field_width(field: Field) -> float:
    """Return the width of a field, without the ends of a line that strikes it through."""
    shapes = field_shapes(field, 0, 0)
    return extent(shape for shape in shapes if shape.style != "strike").width


def field_shapes(field: Field, x: float, y: float) -> list[Shape]:
    """Return the shapes of a field."""
    removed = field.has("removed")
    if field.has("cell"):
        return cell_shapes(field, x, y)
    if not field.has("dot"):
        weight = "bold" if field.has("item") else ""
        return words(Text(x, y, field.text, weight), removed)
    width = text_width(field.text) + 6
    style, ink = ("chip absent", "quiet") if field.has("gap") else ("chip", "light")
    shapes: list[Shape] = [Rect(x, y, width, LEADING, style, radius=7)]
    shapes.append(Text(x + 3, y, field.text, ink, anchor=0.5))
    if field.note:
        shapes += words(Text(x + width + 2, y, field.note, "bold"), removed)
    return shapes


def cell_shapes(field: Field, x: float, y: float) -> list[Shape]:
    """Return a cell in the colour of its replica: filled or, if it is zero, as an outline."""
    style, ink = ("cell zero", "quiet") if field.has("zero") else ("cell", "bold light")
    note_width = text_width(field.note, True) + 4
    width = max(CELL, text_width(field.text, True), note_width)
    colour = field_colour(field.state)
    content = Text(x, y, field.note, ink).centred(x + width / 2)
    frame = Rect(x, y, width, LEADING, style, colour, radius=2)
    return [frame, *words(content, field.has("removed"))]


def words(text: Text, removed: bool) -> list[Shape]:
    """Return a text as it is or, if it was removed, struck through."""
    if not removed:
        return [text]
    text = text._replace(style="quiet", anchor=0.5)
    middle = text.y + LEADING / 2
    line = Rect(text.x - 1, middle, text.width + 2, 1, "strike", radius=0)
    return [text, line]
