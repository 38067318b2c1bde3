"""Lay out a timeline with states, using the same shapes as merge graphs.

Cards are on the lanes, in columns. A long story continues in further bands, one below the other. Arrows cross no
text, because they run only in the gaps between columns, and on tracks between lanes.
"""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from math import ceil, inf

from ...base.words import series
from ...runs.trace import Trace
from ...types.notation import initials
from ..fields.rows import GONE, Row, Table
from ..graphs.boxes import Content, heading, words
from ..graphs.labels import evidence_lines
from ..graphs.legend import BOX, LINE, MISSING_DATA, WRONG_DATA, Symbol, field_symbols, legend_shapes
from ..primitives.colours import replica_colours
from ..primitives.shapes import (
    LEADING,
    Arrow,
    Point,
    Rect,
    Shape,
    Text,
    badge,
    extent,
    moved,
    paragraph,
    shortened,
)
from ..primitives.sheet import MARGIN, Sheet
from .states_content import EMPTY_FIELDS, Box, Card, Data, Message, StateTimeline, Step, Summary

BAND_WIDTH = 800  # for the columns of a band, unless the figure has to fit an Axes
MOST_WRAPPINGS = 24  # how many are tried to fit an Axes; a long story has hundreds
NARROWEST = 480  # for the text below the bands
BESIDE_WIDTH = 340  # for that text, if it is beside them
NOTE_WIDTH = 120  # for the text on a card, unless its box is wider
TALLEST_STACK = 150  # the boxes of a card are side by side if they would be taller together
VALUE_WIDTH = 240  # for the value of a field
PAD = 5  # around the content of a box
GAP = 22  # before a column, where its message arrives
EXIT = 10  # after a column, for each message that leaves on a track
LOSS = 34  # the width and the height of a lost message
TITLE_HEIGHT = LEADING + 2
LANE_SPACE = 14  # below the cards of a lane
LONGEST_NAME = 19  # in characters
DOTTED = {"ack": "an acknowledgement (ack)", "delta": "a delta, which has only one update"}  # these carry no full state
MARKS = {"new": "added or changed in this step", "removed": "no longer stored after this step"}


@dataclass
class Column:
    """Consecutive steps at different replicas. A message can arrive only in the first, and leave after the last."""

    steps: list[Step] = field(default_factory=list)
    cards: dict[str, list[Shape]] = field(default_factory=dict)  # by replica; each begins at (0, 0)
    departures: list[Message] = field(default_factory=list)  # that need a track

    @property
    def cards_end(self) -> float:
        """How far the right side of its cards is from its start."""
        widths = [extent(card).right for card in self.cards.values()]
        return GAP + max(widths) if widths else 0

    @property
    def width(self) -> float:
        """The room for its cards and arrows."""
        loss = LOSS if self.steps[-1].lost else 0
        return self.cards_end + EXIT * len(self.departures) + loss

    def has_room_for(self, step: Step) -> bool:
        """Return whether the next step can be in this column too."""
        last = self.steps[-1]
        if self.departures or last.lost or last.concerns_all:
            return False
        if step.message or step.concerns_all:
            return False
        return all(card.replica not in self.cards for card in step.cards)


Wrapping = list[list[Column]]  # the columns of each band


class TimelineSheet(Sheet):
    """A card for each replica that a step changes.

    aspect: the ratio of width to height of the area that it has to fit. It then gets the layout with the largest text:
        with more or fewer bands, and with the captions below or beside them.
    """

    def __init__(
        self,
        traces: Sequence[Trace],
        states: bool | str = True,
        *,
        captions: bool = True,
        aspect: float | None = None,
    ):
        story = StateTimeline(traces, states)
        colours = replica_colours(story.replicas)
        columns = _columns(story.steps, colours)
        layouts = []
        for wrapping in _wrappings(columns, aspect):
            bands = [Band(part, colours).shapes() for part in wrapping]
            layouts.append(_one_below_the_other(bands, story if captions else None))
            if captions and aspect:
                layouts.append(_with_captions_beside(bands, story))
        if aspect:
            layouts.sort(key=lambda layout: _needed_width(layout, aspect))
        self.shapes = moved(layouts[0], MARGIN, MARGIN)
        self._fit()
        self.alt = story.alt_text()


def _needed_width(shapes: Sequence[Shape], aspect: float) -> float:
    """Return the width of the smallest area with this aspect ratio that holds some shapes and their margins."""
    area = extent(shapes)
    return max(area.right + 2 * MARGIN, (area.bottom + 2 * MARGIN) * aspect)


def _one_below_the_other(bands: Sequence[list[Shape]], story: StateTimeline | None) -> list[Shape]:
    """Return some bands and, if a story is given, its captions, with dividers between them."""
    areas = [extent(band) for band in bands]
    left = min(area.x for area in areas)
    right = max(area.right for area in areas)
    room = max(right - left, NARROWEST)
    divider: list[Shape] = [Rect(0, 0, room, 1, "divider", radius=0)]
    parts = []
    for band in bands:
        parts += [moved(band, -left, 0), divider]
    if story:
        parts += _captions(story, room)
    else:
        parts.pop()  # the last divider
    return _stacked(parts, MARGIN)


def _with_captions_beside(bands: Sequence[list[Shape]], story: StateTimeline) -> list[Shape]:
    shapes = _one_below_the_other(bands, None)
    captions = _stacked(_captions(story, BESIDE_WIDTH), MARGIN)
    return shapes + moved(captions, extent(shapes).right + GAP, 0)


def _stacked(parts: Iterable[Sequence[Shape]], space: float) -> list[Shape]:
    """Return groups of shapes one below the other. An empty group takes no room."""
    shapes: list[Shape] = []
    y = 0.0
    for part in filter(None, parts):
        area = extent(part)
        shapes += moved(part, 0, y - area.y)
        y += area.height + space
    return shapes


# Cards


def _card_shapes(card: Card, colour: str) -> list[Shape]:
    title = Text(PAD, 1, card.title, "bold light", anchor=0.5)
    token = Rect(0, 0, title.width + 2 * PAD, TITLE_HEIGHT, "token", colour, radius=8)
    boxes = _arranged([_labelled_box(card, box) for box in card.boxes])
    room = max(extent(boxes).right, NOTE_WIDTH) if boxes else NOTE_WIDTH
    evidence = evidence_lines(card.shared_evidence, room, "quiet")
    remark = paragraph(card.remark, NOTE_WIDTH, "quiet")
    return _stacked([[token, title], evidence, boxes, remark], 4)


def _arranged(boxes: Sequence[list[Shape]]) -> list[Shape]:
    """Return the boxes of a card one below the other or, if that would leave much of the band empty, side by side."""
    areas = [extent(box) for box in boxes]
    is_tall = sum(area.height for area in areas) > TALLEST_STACK
    is_narrow = sum(area.right + 2 * PAD for area in areas) < BAND_WIDTH / 2
    if not (is_tall and is_narrow):
        return _stacked(boxes, 4)
    shapes: list[Shape] = []
    x = 0.0
    for box, area in zip(boxes, areas):
        shapes += moved(box, x, 0)
        x += area.right + 2 * PAD
    return shapes


def _labelled_box(card: Card, box: Box) -> list[Shape]:
    """Return a box below the names of its versions, with its notes."""
    names = ", ".join(card.boxes[box])
    label = paragraph(names, NOTE_WIDTH, "bold quiet")
    if box.only_differences:
        label = paragraph(f"{names} (fields that differ)", VALUE_WIDTH, "bold quiet")
    return _stacked([label, *_box_parts(box, card.own_evidence(box))], 2)


def _box_parts(box: Box, evidence: Sequence[str]) -> Iterator[list[Shape]]:
    """Yield a box, and then the notes below it."""
    shapes = _notation_box(box.stored) if box.fields is None else _fields_box(box.fields)
    frame = extent(shapes[:1])
    if box.at_fault:
        shapes += moved(badge("!"), frame.right + 2, 0)
    yield shapes
    room = max(frame.width, NOTE_WIDTH)
    yield evidence_lines(evidence, room, "quiet")
    if box.missing.rows:
        yield paragraph("missing:", room, "wrong")
        content = Content(box.missing.rows, whole=True, outlined=(box.missing.outlined,))
        outlines = content.outlines(box.missing.outlined, "lacking")
        yield [*content.shapes, *outlines]
    if box.correction:
        yield paragraph(f"✗ shows {box.shows}", room, "bold wrong")
        yield paragraph(box.correction, room, "wrong")
    elif box.fields is not None:
        yield paragraph(f"shows {box.shows}", room, "quiet")


def _framed(shapes: Sequence[Shape], width: float, height: float) -> list[Shape]:
    """Return the frame of a box, followed by its content."""
    frame = Rect(0, 0, width + 2 * PAD, height + 2 * PAD, "state")
    return [frame, *moved(shapes, PAD, PAD)]


def _notation_box(stored: Data) -> list[Shape]:
    content = Content(stored.rows, whole=True, outlined=(stored.outlined,))
    outlines = content.outlines(stored.outlined, "wrong")
    return _framed([*content.shapes, *outlines], content.width, content.height)


def _fields_box(table: Table) -> list[Shape]:
    """Return a box with the names of some fields in one column, and their rows in another."""
    labels = [paragraph(name, NOTE_WIDTH, "quiet") for name, _ in table]
    indent = max((extent(label).right for label in labels), default=0)
    parts = []
    for label, (_, rows) in zip(labels, table):
        values = _stacked(map(_row_shapes, rows), 1)
        parts.append(label + moved(values, indent + PAD, 0))
    shapes = _stacked(parts, 2) or [Text(0, 0, "no fields to show", "quiet")]
    area = extent(shapes)
    return _framed(shapes, area.right, area.bottom)


def _row_shapes(row: Row) -> list[Shape]:
    """Return a row with its mark. If it wraps, all lines but the first are indented."""
    style = {"new": "bold", "none": "quiet"}.get(row.mark, "")
    shapes: list[Shape] = []
    for line in paragraph(row.text, VALUE_WIDTH, style):
        assert isinstance(line, Text)
        indent = 2 * PAD if shapes else 2
        shapes += words(line._replace(x=indent), removed=row.mark == "removed")
    area = extent(shapes)
    if row.mark == "removed":
        shapes.append(Text(area.right + 2, area.bottom - LEADING, GONE, "quiet"))
    elif row.mark == "new":
        background = Rect(0, 0, area.right + 2, area.bottom, "changed", radius=3)
        shapes.insert(0, background)
    return shapes


# Columns and bands


def _needs_track(message: Message) -> bool:
    """Return whether other steps happen while a message is on its way."""
    return message.received > message.sent + 1


def _columns(steps: Sequence[Step], colours: dict[str, str]) -> list[Column]:
    late = [step.message for step in steps if step.message and _needs_track(step.message)]
    columns: list[Column] = []
    for step in steps:
        if not columns or not columns[-1].has_room_for(step):
            columns.append(Column())
        column = columns[-1]
        column.steps.append(step)
        for card in step.cards:
            column.cards[card.replica] = _card_shapes(card, colours[card.replica])
        column.departures += [message for message in late if message.sent == step.number]
    return columns


def _wrappings(columns: Sequence[Column], aspect: float | None) -> list[Wrapping]:
    """Return the ways to wrap some columns. To fit an area, they range from a single band to the narrowest ones."""
    if not aspect:
        return [_wrapped(columns, BAND_WIDTH)]
    wrappings = []
    room = inf
    widest_column = max(column.width for column in columns)
    while room >= widest_column:
        wrapping = _wrapped(columns, room)
        wrappings.append(wrapping)
        widths = [sum(column.width for column in band) for band in wrapping]
        room = max(widths) - 1
    stride = ceil(len(wrappings) / MOST_WRAPPINGS)
    return wrappings[::stride]


def _wrapped(columns: Sequence[Column], room: float) -> Wrapping:
    """Return the columns in bands that are at most as wide as the room, unless they have only one."""
    bands: Wrapping = [[]]
    used = 0.0
    for column in columns:
        if used and used + column.width > room:
            bands.append([])
            used = 0
        bands[-1].append(column)
        used += column.width
    return bands


class Band:
    """Some columns on the lanes of all replicas. The lanes begin at x = 0, with their names to the left of that."""

    def __init__(self, columns: Sequence[Column], colours: dict[str, str]):
        self._columns = columns
        self._colours = colours
        self._starts: list[float] = []  # the x of each column
        self._exits: dict[Message, float] = {}  # the x at which a message leaves its lane
        self._entries: dict[Message, float] = {}  # the x of the gap in which it arrives
        self._right = self._place_columns()
        self._messages = list(self._entries | self._exits)
        self._lanes: dict[str, float] = {}  # the y of each
        self._tracks: dict[Message, float] = {}  # the y of each
        self._place_lanes()

    def shapes(self) -> list[Shape]:
        """Return the lanes, the messages and the cards, from back to front."""
        shapes: list[Shape] = []
        for name, y in self._lanes.items():
            colour = self._colours[name]
            label = Text(0, 0, shortened(name, LONGEST_NAME), "bold own", colour)
            shapes.append(_before_lanes(label, y))
            lane = (0, y), (self._right, y)
            shapes.append(Arrow(lane, "past", colour))
        for message in self._messages:
            shapes += self._message_shapes(message)
        for column, x in zip(self._columns, self._starts):
            shapes += self._loss_shapes(column.steps[-1], x + column.width - LOSS)
            for name, card in column.cards.items():
                top = self._lanes[name] - TITLE_HEIGHT / 2
                shapes += moved(card, x + GAP, top)
        return shapes

    def _place_columns(self) -> float:
        """Find where columns begin, and where messages leave and arrive. Return the x at which the lanes end."""
        x = 0.0
        for column in self._columns:
            self._starts.append(x)
            if message := column.steps[0].message:
                self._entries[message] = x
                if not _needs_track(message):
                    self._exits[message] = x + PAD
            for number, message in enumerate(column.departures):
                self._exits[message] = x + column.cards_end + PAD + number * EXIT
            x += column.width
        return x + 2 * MARGIN

    def _place_lanes(self) -> None:
        """Find the y of lanes and tracks. The track of a message is just above the lower of its two lanes."""
        names = list(self._colours)
        steps = [step for column in self._columns for step in column.steps]
        y = 0.0
        for name in names:
            for message in filter(_needs_track, self._messages):
                if name == max(message.source, message.destination, key=names.index):
                    self._tracks[message] = y
                    y += LEADING
            if any(step.replica == name and "up" in step.lost for step in steps):
                y += LOSS
            self._lanes[name] = y + TITLE_HEIGHT / 2
            cards = [column.cards[name] for column in self._columns if name in column.cards]
            heights = [extent(card).bottom for card in cards]
            y += max(heights, default=TITLE_HEIGHT) + LANE_SPACE

    def _message_shapes(self, message: Message) -> Iterator[Shape]:
        """Yield the arrow of a message. If it leaves or arrives in another band, a label names that step."""
        colour = self._colours[message.source]
        start = self._exits.get(message, 0)
        points: list[Point] = []
        if message in self._exits:
            y = self._lanes[message.source]
            points.append((start, y))
            yield Rect(start - 3, y - 3, 6, 6, "token", colour, radius=3)
        else:
            label = Text(0, 0, f"from step {message.sent}", "quiet")
            yield _before_lanes(label, self._tracks[message])
        if message in self._tracks:
            y = self._tracks[message]
            end = self._entries.get(message, self._right) + PAD
            points += [(start, y), (end, y)]
        if message in self._entries:
            x = self._entries[message] + GAP - 1
            y = self._lanes[message.destination]
            points.append((x, y))
        else:
            x, y = points[-1]
            yield Text(x + PAD, y - LEADING / 2, f"to step {message.received}", "quiet")
        style = "dotted" if message.kind in DOTTED else "past"
        yield Arrow(tuple(points), style, colour)

    def _loss_shapes(self, step: Step, left: float) -> Iterator[Shape]:
        """Yield a short arrow and a word for each direction in which the delta of a step gets lost."""
        for direction in step.lost:
            sign = 1 if direction == "down" else -1
            lane = self._lanes[step.replica]
            tip = lane + sign * (LOSS - LEADING)
            points = (left + PAD, lane), (left + LOSS / 2, tip)
            yield Arrow(points, "dotted", self._colours[step.replica])
            top = tip + 1 if direction == "down" else tip - 1 - LEADING
            yield Text(left + 2 * PAD, top, "lost", "bold")


def _before_lanes(text: Text, y: float) -> Text:
    """Return a text that ends just before the lanes begin, with its middle at y."""
    top = y - LEADING / 2
    return text._replace(x=-text.width - PAD, y=top, anchor=1)


# Below the bands


def _captions(story: StateTimeline, room: float) -> Iterator[list[Shape]]:
    for summary, names in story.summaries.items():
        yield _summary_shapes(summary, names, room)
    for sentence in story.first_differences.values():
        yield paragraph(sentence, room)
    yield legend_shapes(list(_symbols(story)), room)


def _summary_shapes(summary: Summary, names: Sequence[str], room: float) -> list[Shape]:
    parts = [paragraph(series(names), room, "bold"), paragraph(summary.final_views, room)]
    sign = badge("!")
    indent = extent(sign).right + PAD
    for cause in summary.causes:
        text = paragraph(cause, room - indent, "wrong")
        parts.append([*sign, *moved(text, indent, 0)])
    parts.append(paragraph(summary.limitation, room))
    return _stacked(parts, 2)


def _mark_symbols(boxes: Iterable[Box], marks: Iterable[str]) -> Iterator[Symbol]:
    """Yield the entries for those of some marks that occur in the boxes."""
    tables = [box.fields for box in boxes if box.fields]
    drawn = {row.mark for table in tables for _, rows in table for row in rows}
    for mark in marks:
        if mark in drawn:
            yield Symbol(_row_shapes(Row("value", mark)), MARKS[mark])


def _message_symbols(steps: Sequence[Step]) -> Iterator[Symbol]:
    kinds = {step.message.kind for step in steps if step.message}
    for kind, meaning in DOTTED.items():
        if kind in kinds:
            yield Symbol([Arrow(LINE, "dotted")], meaning)


def _symbols(story: StateTimeline) -> Iterator[Symbol]:
    """Yield the entries of the legend. A comparison of fields is tall, so its legend has at most two lines."""
    cards = [card for step in story.steps for card in step.cards]
    boxes = [box for card in cards for box in card.boxes]
    if story.comparison:
        yield from _mark_symbols(boxes, ["new"])
        yield from _message_symbols(story.steps)
    else:
        yield from _full_legend(story, boxes)
    has_shared_box = any(not names for card in cards for names in card.boxes.values())
    if len(story.versions) > 1 and has_shared_box:
        yield Symbol([], "An unnamed box is for all versions.")
    if story.leaves_out_fields:
        yield Symbol([], EMPTY_FIELDS)


def _full_legend(story: StateTimeline, boxes: Sequence[Box]) -> Iterator[Symbol]:
    """Yield the entries that explain the boxes and the arrows in detail."""
    if any(box.stored_text for box in boxes):
        yield Symbol([BOX._replace(style="state")], "what a replica stores after the step")
    yield from _mark_symbols(boxes, MARKS)
    if any(box.stored.outlined for box in boxes):
        yield WRONG_DATA
    if any(box.missing.outlined for box in boxes):
        yield MISSING_DATA
    yield from _message_symbols(story.steps)
    trace = story.versions[0].trace
    rows = [row for box in boxes if box.stored_text for row in box.stored.rows]
    graph = story.versions[0].graph
    if rows and graph and graph.notation:
        yield from field_symbols(rows, graph.notation, trace)
    has_headings = any(heading(cell) for row in rows for cell in row)
    if has_headings and (meanings := list(_abbreviations(trace))):
        yield Symbol([], ", ".join(meanings))
    yield Symbol([], "What a replica should show depends on the updates that have reached it.")


def _abbreviations(trace: Trace) -> Iterator[str]:
    """Explain the headings of cells that are shorter than the names of their replicas."""
    for name, label in initials(trace.worlds[0]).items():
        short = label.removesuffix(":")
        if len(short) < len(name):
            yield f"{short} is {name}"
