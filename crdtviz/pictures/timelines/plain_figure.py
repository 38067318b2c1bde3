"""Lay out a timeline, and draw it with matplotlib. A player draws its own, with the files in templates/."""

from collections.abc import Iterator, Sequence
from functools import partial
from itertools import accumulate, chain
from textwrap import wrap
from typing import Any, NamedTuple

from matplotlib.axes import Axes

from ...base.errors import ScheduleError
from ...base.words import isolate, shown
from ...runs.trace import Trace
from ...types.notation import Tombstone
from ..primitives.canvas import MAKE_SMALLER, canvas
from ..primitives.colours import WRONG
from ..primitives.lettering import Lettering
from ..primitives.painter import dark
from ..primitives.shapes import Point
from .content import Timeline, neighbours

SIZE, LEADING, GAP = 9, 12.5, 6  # font size, line height and space between items, in points
LOSS = 16  # the room for a lost message, above or below its lane
MOST_LINES = 20_000  # in all boxes together; matplotlib needs about 15 kB for each


class Box(NamedTuple):
    """What a replica shows from event `start` to `end`, in neighbouring versions: rows `top` to `bottom`."""

    replica: str
    start: int
    end: int
    top: int
    bottom: int
    lines: list[str]
    wrong: bool


def wrapped(text: str) -> list[str]:
    """Break a text into short lines. Words of up to 20 characters stay whole."""
    longest = max(map(len, text.split()), default=0)
    return [isolate(line) for line in wrap(text, min(max(14, longest), 20))]


def _width(lettering: Lettering, lines: list[str]) -> float:
    """Return the width of the longest line in bold, with a margin for glyphs that are rounded up to whole pixels."""
    return max((1.08 * lettering.width(line, SIZE, "bold") for line in lines), default=0)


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


def boxes_of(traces: list[Trace]) -> Iterator[Box]:
    """Yield what the replicas show in each version. Neighbouring versions and events with equal text share a box."""
    for name in traces[0].replicas:
        views = [_views(trace, name) for trace in traces]
        columns = [[*neighbours(column)] for column in zip(*views)]
        for run in dict.fromkeys(chain(*columns)):
            top, (text, wrong), rows = run
            for start, here, events in neighbours([run in column for column in columns]):
                if here:
                    lines = wrapped(text)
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


def _steps(timeline: Timeline) -> Iterator[dict[str, Any]]:
    """Yield each column with its "label", and its "heading": its number, and the time of its event if it has one."""
    yield timeline.column(0) | {"heading": "0"}
    for k, event in enumerate(timeline.schedule, 1):
        time = timeline.family.roles(event).get("timestamp")
        heading = f"{k}" if time is None else f"{k} (time {time})"
        yield timeline.column(k) | {"heading": heading, "label": _label(timeline, k)}


def signs_of(step: dict[str, Any], mark: dict) -> Iterator[tuple]:
    """Yield the signs for one of the marks of a step: (text, text colour, fill, edge, shape)."""
    lane, flag = mark["lane"], mark["flag"]
    if lane is step["at"]:
        yield isolate(step["label"]), "white", dark(lane["colour"]), "white", "round,pad=0.35,rounding_size=0.8"
    if flag:
        sign = "✗" if flag == "wrong" else "\u2009!\u2009"
        if hidden := [name for kind, name in step["whose"] if kind == "fault" == flag]:  # boxes say whose ✗ is
            sign += isolate(", ".join(hidden))
        yield sign, "white", WRONG, "white", "round,pad=0.15,rounding_size=0.2"
    if letter := mark["letter"]:
        yield letter, "black", "white", lane["colour"], "circle,pad=0.2"


def plan(
    timeline: Timeline,
    steps: list[dict],
    boxes: list[Box],
    lettering: Lettering,
) -> tuple[list[float], dict]:
    """Make room for every text. Return the x of the columns and the end and, by replica, the y of its lane and rows."""
    width = partial(_width, lettering)
    room = [width([step["heading"]]) for step in steps]
    heights = {name: [LEADING + GAP] * len(timeline.names) for name in timeline.lanes}
    for box in boxes:
        room[box.start] = max(room[box.start], width(box.lines) + 1.5 * GAP)
        rows = heights[box.replica]
        for row in range(box.top, box.bottom):
            share = (len(box.lines) * LEADING + GAP) / (box.bottom - box.top)
            rows[row] = max(rows[row], share)
    for k, step in enumerate(steps):
        for mark in step["marks"]:
            signs = signs_of(step, mark)
            widths = [width([text]) + 2 * GAP for text, *_ in signs]
            room[k] = max(room[k], sum(widths))
        if step["lost"]:
            room[k] = max(room[k], 3 * GAP + width(["lost"]))
    lanes, y = {}, 2 * LEADING + GAP
    for name, lane in timeline.lanes.items():
        extra = {way: LOSS for step in steps if step["at"] is lane for way in step["lost"]}
        y += extra.get("up", 0)
        top = y + 2 * GAP + extra.get("down", 0)
        lanes[name] = [y, *accumulate(heights[name], initial=top)]
        y = lanes[name][-1] + 3 * GAP
    left = 5 * GAP + width([*timeline.lanes, *timeline.names])
    return [*accumulate((wide + 1.5 * GAP for wide in room), initial=left)], lanes


def draw_message(ax: Axes, scale: float, step: dict[str, Any], start: Point, end: Point) -> None:
    """Draw the arrow of a step between two points on lanes. It passes behind all texts."""
    ink: Any = "black" if step["sent"] is None else dark(step["source"]["colour"])
    arrow = {"arrowstyle": "-|>", "color": ink, "lw": 1.2 * scale, "mutation_scale": 9 * scale}
    arrow |= {"shrinkA": 0, "shrinkB": 1.6 * GAP * scale, "linestyle": (0, (2, 1.5)) if step["tells"] else "-"}
    ax.plot(*start, "o", ms=5 * scale, color=ink, zorder=3)
    if step["sent"] is not None:  # from the edge of one label to that of another, to stay clear of those between them
        edge = 1.5 * GAP if end[1] > start[1] else -1.5 * GAP
        ax.vlines(start[0], start[1], start[1] + edge, [ink], lw=1.2 * scale)
        start, end = (start[0], start[1] + edge), (end[0], end[1] - edge)
        arrow["shrinkB"] = 0
    ax.annotate("", end, start, arrowprops=arrow, zorder=2)


def draw_loss(ax: Axes, scale: float, start: Point, way: str) -> None:
    """Draw a lost message: a dashed line from a point on a lane to a cross, and a word."""
    x, y = start[0] + 1.5 * GAP, start[1] + (LOSS + 6) * (1 if way == "down" else -1)
    xs, ys = zip(start, (x, y))
    dashes = 0, (2, 1.5)
    ax.plot(xs, ys, color="black", lw=1.2 * scale, linestyle=dashes, marker="")
    ax.plot(x, y, "x", color="black", ms=6 * scale, mew=1.4 * scale)
    ax.text(x + GAP, y, "lost", color="black", size=SIZE * scale, va="center", bbox=backdrop("white"), usetex=False)


def backdrop(colour: str) -> dict[str, Any]:
    """Return the box behind a text that keeps it readable where an arrow passes."""
    return {"boxstyle": "square,pad=0.1", "fc": colour, "lw": 0}


def draw(
    traces: list[Trace],
    letters: Sequence[dict[str, str]],
    ax: Axes | None,
    *,
    note: str = "",
    captions: bool,
) -> Axes:
    """Draw a timeline, with the `letters` of the states if there are any, and a note below it. See `figures`."""
    timeline = Timeline(traces, letters=letters)
    steps = list(_steps(timeline))
    boxes = list(boxes_of(traces))
    line_count = sum(len(box.lines) for box in boxes)
    if line_count > MOST_LINES:
        raise ScheduleError(f"the picture is too large for a figure ({line_count:,} lines of text); {MAKE_SMALLER}")
    lettering = Lettering()
    x, y = plan(timeline, steps, boxes, lettering)

    notes = _legend(steps, letters) if captions else []
    if note:
        notes.append(note)
    painter = _Painter(ax, x, y, notes, lettering)
    for box in boxes:
        painter.box(box)
    row_names = timeline.names
    if len(traces) == 1:
        painter.write(GAP, LEADING, traces[0].name)
        row_names = []
    for name, lane in timeline.lanes.items():
        painter.lane(name, lane["colour"], row_names)
    for k, step in enumerate(steps):
        painter.column(k, step)
    for k, step in enumerate(steps):
        for way in step["lost"]:
            start = painter.point(k, step["at"])
            draw_loss(painter.ax, painter.scale, start, way)
    lettering.warn_of_placeholders()
    return painter.ax


def _legend(steps: list[dict], letters: Sequence) -> list[str]:
    """Return the lines that explain the signs of a timeline."""
    notes = []
    if letters:
        notes.append("Same letter: same state")
    if any(mark["flag"] == "fault" for step in steps for mark in step["marks"]):
        notes.append("! a fault that no screen shows yet")
    return notes


class _Painter:
    """Draws the parts of a timeline at the positions from `plan`. At first, its canvas has only the notes."""

    def __init__(
        self,
        ax: Axes | None,
        x: list,
        y: dict,
        notes: list,
        lettering: Lettering,
    ):
        self.x, self.y = x, y
        self._lettering = lettering
        right = max(x[-1], _width(lettering, notes) + GAP) + GAP
        *_, last_lane = y.values()
        bottom = last_lane[-1] + (1 + 2 * len(notes)) * GAP
        self.ax, self.scale = canvas(ax, right, bottom, 72)
        self.write(GAP, bottom - GAP / 2, "\n".join(notes), va="bottom")

    def write(
        self,
        x: float,
        y: float,
        text: str,
        color: Any = "black",
        **style: Any,
    ) -> None:
        """Draw a text."""
        drawn, font = self._lettering.prepared(text, SIZE * self.scale)
        style.update(parse_math=False, usetex=False)
        self.ax.text(x, y, drawn, color=color, fontproperties=font, **style)

    def point(self, k: int, lane: dict) -> Point:
        """Return where a message leaves or reaches a lane in column k."""
        return self.x[k] + 2, self.y[lane["name"]][0]

    def box(self, box: Box) -> None:
        """Draw what a replica shows."""
        _, *rows = self.y[box.replica]
        top, low = rows[box.top] + 1, rows[box.bottom] - 1
        left = self.x[box.start]
        sides = left + 5, self.x[box.end] - 1
        ink, weight, fill = (WRONG, "bold", "#f6e4e3") if box.wrong else ("black", "normal", "#f1f1f1")
        style: dict = {"fc": fill, "ec": ink, "lw": self.scale if box.wrong else 0}
        self.ax.fill_between(sides, top, low, zorder=0.5, **style)
        x = left + 1.5 * GAP
        y = (top + low - len(box.lines) * LEADING) / 2 + SIZE
        for text in box.lines:
            self.write(x, y, text, color=ink, weight=weight, bbox=backdrop(fill))
            y += LEADING

    def lane(self, name: str, colour: str, versions: Sequence[str]) -> None:
        """Draw the line of a replica, with its name and the names of the versions."""
        y, *rows = self.y[name]
        start, *_, end = self.x
        style: dict = {"lw": 2 * self.scale, "alpha": 0.6, "zorder": 1}
        self.ax.hlines(y, start - GAP, end, colour, **style)
        self.ax.plot(GAP + 3, y, "s", ms=6 * self.scale, color=colour)
        self.write(GAP + 10, y, name, weight="bold", va="center_baseline")
        for top, low, version in zip(rows, rows[1:], versions):
            middle = (top + low) / 2
            self.write(start - 2 * GAP, middle, version, ha="right", va="center_baseline")

    def column(self, k: int, step: dict) -> None:
        """Draw the heading of a step, its signs and its message."""
        left = self.x[k]
        self.write(left, LEADING, step["heading"], weight="bold", color="#555555")
        for mark in step["marks"]:
            lane = mark["lane"]
            x, y = left, self.y[lane["name"]][0]
            if lane is not step["at"]:
                x += 1.5 * GAP  # next to the dot where an arrow starts
            for text, ink, fill, edge, shape in signs_of(step, mark):
                frame = {"boxstyle": shape, "fc": fill, "ec": edge, "lw": 1.2 * self.scale}
                style = {"color": ink, "weight": "bold", "bbox": frame}
                self.write(x, y, text, va="center", zorder=4, **style)
                x += _width(self._lettering, [text]) + 1.8 * GAP
        if step["source"]:
            sent = k if step["sent"] is None else step["sent"]
            start = self.point(sent, step["source"])
            end = self.point(k, step["at"])
            draw_message(self.ax, self.scale, step, start, end)
