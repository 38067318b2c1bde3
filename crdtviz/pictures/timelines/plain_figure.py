"""Lay out a timeline without states. A player draws its own, with the files in templates/.

No arrow crosses a text. Arrows run vertically between the columns, and a late message slants only in a free band:
above its receiver's lane, or below that replica's boxes. There, a reader can see one message overtake another.
"""

from collections.abc import Iterator, Sequence
from itertools import accumulate, chain
from typing import Any, NamedTuple

from ...base.words import printable, shown
from ...runs.trace import Trace
from ...types.notation import Tombstone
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
    wrap,
)
from ..primitives.sheet import MARGIN, Sheet
from ..primitives.widths import text_width
from .content import Timeline, alt_text, neighbours

GAP = 7  # between items
SIGN = 9  # how far the signs on a lane reach above and below it
LOSS = 20  # the room for a lost message, above or below its lane
EXIT = 9  # after a column, for each late message that leaves there
SLANT = 26  # the height of the band in which late messages travel
APPROACH = 11  # between such a band and the signs on the lane below it, for the heads of the arrows
VIEW_WIDTH = 95  # for the text in a box, unless a word is longer
LOST = "× lost"

Step = dict[str, Any]  # a column of a Timeline, with the further keys that `_steps` adds


class Box(NamedTuple):
    """What a replica shows from event `start` to `end`, in neighbouring versions: rows `top` to `bottom`."""

    replica: str
    start: int
    end: int
    top: int
    bottom: int
    lines: list[str]
    wrong: bool


class PlainSheet(Sheet):
    """A lane for each replica and, below it, what the replica shows in each version.

    letters: those of the states, if there is only one version (see `states`).
    note: a sentence below the picture, which is also its alt text.
    """

    def __init__(
        self,
        traces: Sequence[Trace],
        letters: Sequence[dict[str, str]] = (),
        *,
        note: str = "",
        captions: bool = True,
    ):
        timeline = Timeline(traces, letters=letters)
        self._steps = list(_steps(timeline))
        boxes = list(_boxes(traces))
        self._x = _column_starts(timeline, self._steps, boxes)
        self._y = _lanes_and_rows(timeline, self._steps, boxes)

        self.shapes = [self._frame(box) for box in boxes]
        self.shapes += self._lanes(timeline)
        for k, step in enumerate(self._steps):
            self.shapes += self._message(k, step)
        for box in boxes:
            self.shapes += self._lines(box)
        for k, step in enumerate(self._steps):
            self.shapes += self._column(k, step)

        notes = _legend(self._steps, letters) if captions else []
        *_, last_rows = self._y.values()
        y = last_rows[-1] + GAP
        for line in filter(None, [*notes, note]):
            self.shapes.append(Text(MARGIN, y, line))
            y += LEADING + 1
        self._fit()
        self.alt = note or alt_text(traces)

    def _frame(self, box: Box) -> Rect:
        _, *rows = self._y[box.replica]
        left = self._x[box.start] + GAP
        top = rows[box.top] + 1
        width = self._x[box.end] - 1 - left
        height = rows[box.bottom] - 1 - top
        style = "view mistaken" if box.wrong else "view"
        return Rect(left, top, width, height, style, radius=0)

    def _lines(self, box: Box) -> Iterator[Shape]:
        """Yield the text of a box."""
        frame = self._frame(box)
        y = frame.y + (frame.height - len(box.lines) * LEADING) / 2
        for line in box.lines:
            yield Text(frame.x + 5, y, line, "bold wrong" if box.wrong else "")
            y += LEADING

    def _lanes(self, timeline: Timeline) -> Iterator[Shape]:
        """Yield the line of each replica with its name, and the names of the versions."""
        start, end = self._x[0] - GAP, self._x[-1] + GAP
        versions = list(map(printable, timeline.names))
        if len(versions) == 1:
            yield Text(MARGIN, GAP, versions.pop())
        for name, lane in timeline.lanes.items():
            y, *rows = self._y[name]
            yield Arrow(((start, y), (end, y)), "past", lane["colour"])
            yield Text(MARGIN, y - LEADING / 2, printable(name), "bold own", lane["colour"])
            for top, bottom, version in zip(rows, rows[1:], versions):
                x = start - GAP - text_width(version)
                yield Text(x, (top + bottom - LEADING) / 2, version, anchor=1)

    def _point(self, k: int, lane: dict) -> Point:
        """Return where a message leaves or reaches a lane in column k."""
        y, *_ = self._y[lane["name"]]
        return self._x[k] + 3, y

    def _message(self, k: int, step: Step) -> Iterator[Shape]:
        """Yield the arrow of a step, and the dot at which it leaves its lane."""
        if not step["source"]:
            return
        x, y = self._point(k, step["source"])
        end_x, lane = self._point(k, step["at"])
        way = 1 if lane > y else -1
        end_y = lane - way * (SIGN + 2)
        if step["sent"] is None:
            yield Rect(x - 3, y - 3, 6, 6, "chip")
            yield Arrow(((x, y), (end_x, end_y)), "message dotted" if step["tells"] else "message")
            return
        x = self._exit(step["sent"], k)
        *_, boxes_end = self._y[step["at"]["name"]]
        band_end = end_y - APPROACH if way > 0 else boxes_end + GAP
        band_start = band_end - way * SLANT
        colour = step["source"]["colour"]
        yield Rect(x - 3, y - 3, 6, 6, "token", colour)
        departure = (x, y), (x, band_start)
        arrival = (end_x, band_end), (end_x, end_y)
        yield Arrow(departure + arrival, "message", colour)

    def _exit(self, sent: int, received: int) -> float:
        """Return the x at which a late message leaves: after all texts of the column in which it is sent."""
        departures: list[int] = self._steps[sent]["departures"]
        from_end = len(departures) - departures.index(received)
        return self._x[sent + 1] - GAP - from_end * EXIT + 3

    def _column(self, k: int, step: Step) -> Iterator[Shape]:
        """Yield the heading of a step, its lost messages and its signs."""
        yield Text(self._x[k], GAP, step["heading"], "bold quiet")
        for side in step["lost"]:
            x, y = self._point(k, step["at"])
            way = 1 if side == "down" else -1
            tip = y + way * (SIGN + LOSS - 4)
            if side == "up" and "up" in _bands(self._steps, step["at"]):  # its text has to be beyond the band
                tip -= APPROACH + SLANT
            text = Text(x + 2 * GAP, tip - LEADING / 2, LOST)
            start = x, y + way * SIGN
            yield Arrow((start, (text.x - 2, tip)), "message dotted")
            yield text
        for name, signs in step["signs"].items():
            y, *_ = self._y[name]
            yield from moved(signs, self._x[k], y - LEADING / 2)


def _box_text(trace: Trace, k: int, name: str) -> str:
    """Return what a replica shows, and its tombstones in words, because a small dagger looks like the letter t."""
    drawn = trace.drawn(k, name)
    text = shown([one for one in drawn if not isinstance(one, Tombstone)])
    if removed := [one.element for one in drawn if isinstance(one, Tombstone)]:
        noun = "tombstone" if len(removed) == 1 else "tombstones"
        text += f" ({noun} of {shown(removed)})"
    return text


def _views(trace: Trace, name: str) -> Iterator[tuple[str, bool]]:
    """Yield the text of a replica's box after 0, 1, … steps, and whether its view is wrong."""
    for k in range(len(trace) + 1):
        yield _box_text(trace, k, name), name in trace.wrong(k)


def _boxes(traces: Sequence[Trace]) -> Iterator[Box]:
    """Yield what the replicas show in each version. Neighbouring versions and events with equal text share a box."""
    for name in traces[0].replicas:
        views = [_views(trace, name) for trace in traces]
        columns = [[*neighbours(column)] for column in zip(*views)]
        for run in dict.fromkeys(chain(*columns)):
            top, (text, wrong), rows = run
            for start, here, events in neighbours([run in column for column in columns]):
                if here:
                    lines = wrap(text, VIEW_WIDTH)
                    if wrong:
                        lines.insert(0, "✗ wrongly shows")
                    yield Box(name, start, start + events, top, top + rows, lines, wrong)


def _label(timeline: Timeline, k: int) -> str:
    """Return the short form of event k. If any clock is wrong, even a long one ends with its timestamp."""
    label = " ".join(timeline.short(k)).strip()
    stamp = timeline.stamp(timeline.schedule[k - 1]) if timeline.family.clocks else ""
    label = label.removesuffix(stamp)
    if len(label) > 24:
        label = f"{label[:23]}…"
    return label + stamp


def _steps(timeline: Timeline) -> Iterator[Step]:
    """Yield each column with these further keys.

    heading: its number, and any time.
    signs: the shapes on each lane, by replica.
    departures: the steps in which the late messages arrive that leave after it.
    """
    columns = [timeline.column(k) for k in range(len(timeline.schedule) + 1)]
    for k, column in enumerate(columns):
        departures = [later for later, other in enumerate(columns) if other["sent"] == k]
        step: Step = column | {"heading": str(k), "signs": {}, "departures": departures}
        label = ""
        if k:
            label = _label(timeline, k)
            time = timeline.family.roles(timeline.schedule[k - 1]).get("timestamp")
            if time is not None:
                step["heading"] = f"{k} (time {time})"
        for mark in step["marks"]:
            step["signs"][mark["lane"]["name"]] = _signs(step, mark, label)
        yield step


def _signs(step: Step, mark: dict, label: str) -> list[Shape]:
    """Return what is on a lane in one column: the label of the event, a flag, and the letter of a state."""
    lane, flag = mark["lane"], mark["flag"]
    signs: list[list[Shape]] = []
    if lane is step["at"]:
        signs.append(_capsule(label, "bold light", "token", lane["colour"]))
    if flag == "wrong":
        signs.append(badge("✗"))  # the boxes say in which versions
    elif flag:
        versions = [printable(name) for kind, name in step["whose"] if kind == "fault"]
        signs.append(badge(f"! {', '.join(versions)}".strip()))
    if mark["letter"]:
        signs.append(_capsule(mark["letter"], "bold", "cell zero", lane["colour"]))
    shapes: list[Shape] = []
    x = -5.0 if lane is step["at"] else 1.5 * GAP  # otherwise next to the dot where an arrow starts
    for sign in signs:
        frame = extent(sign)
        ground = frame._replace(x=x - 1, width=frame.width + 2, style="ground")  # a gap in the lane
        shapes.append(ground)
        shapes += moved(sign, x, 0)
        x += frame.width + GAP
    return shapes


def _capsule(
    text: str,
    ink: str,
    style: str,
    colour: str,
) -> list[Shape]:
    """Return a text in a frame with round ends. Like a badge, the text has its top at y = 0."""
    label = Text(5, 0, text, ink, anchor=0.5)
    top = LEADING / 2 - SIGN
    frame = Rect(0, top, label.width + 10, 2 * SIGN, style, colour, SIGN)
    return [frame, label]


def _column_starts(
    timeline: Timeline,
    steps: list[Step],
    boxes: list[Box],
) -> list[float]:
    """Make room for every text. Return the x of each column, and of the end."""
    room = []
    for step in steps:
        widths = [extent(signs).right for signs in step["signs"].values()]
        widths.append(text_width(step["heading"], True))
        if step["lost"]:
            widths.append(3 * GAP + text_width(LOST))
        room.append(max(widths))
    for box in boxes:
        widest = max((text_width(line, box.wrong) for line in box.lines), default=0)
        room[box.start] = max(room[box.start], widest + GAP)
    for k, step in enumerate(steps):
        room[k] += EXIT * len(step["departures"])
    names = map(printable, [*timeline.lanes, *timeline.names])
    longest = max(text_width(name, True) for name in names)
    left = MARGIN + longest + 2 * GAP
    return list(accumulate((width + 2 * GAP for width in room), initial=left))


def _bands(steps: list[Step], lane: dict) -> set[str]:
    """Return the sides from which late messages reach a lane: "up" and "down"."""
    senders = [step["source"] for step in steps if step["at"] is lane and step["sent"] is not None]
    return {"up" if sender["row"] < lane["row"] else "down" for sender in senders}


def _lanes_and_rows(
    timeline: Timeline,
    steps: list[Step],
    boxes: list[Box],
) -> dict[str, list[float]]:
    """Return for each replica the y of its lane, of the row of each version, and of the end of the last row."""
    heights = {name: [0.0] * len(timeline.names) for name in timeline.lanes}
    for box in boxes:
        rows = heights[box.replica]
        share = (len(box.lines) * LEADING + GAP) / (box.bottom - box.top)
        for row in range(box.top, box.bottom):
            rows[row] = max(rows[row], share, LEADING + GAP)
    lanes = {}
    y = LEADING + 3.0 * GAP
    for name, lane in timeline.lanes.items():
        lost = {way for step in steps if step["at"] is lane for way in step["lost"]}
        if "up" in lost:
            y += LOSS
        bands = _bands(steps, lane)
        if "up" in bands:
            y += APPROACH + SLANT
        top = y + 2 * GAP
        if "down" in lost:
            top += LOSS
        lanes[name] = [y, *accumulate(heights[name], initial=top)]
        y = lanes[name][-1] + 3 * GAP
        if "down" in bands:
            y += GAP + SLANT
    return lanes


def _legend(steps: list[Step], letters: Sequence) -> list[str]:
    """Return the lines that explain the signs of a timeline."""
    notes = []
    if letters:
        notes.append("Same letter: same state")
    if any(mark["flag"] == "fault" for step in steps for mark in step["marks"]):
        notes.append("! a fault that no screen shows yet")
    return notes
