"""The three shapes that make up every figure, and paragraphs of text. All sizes are in pixels."""

import re
from collections.abc import Iterable
from math import dist
from typing import NamedTuple

from ...base.words import printable
from .widths import text_width

Point = tuple[float, float]
LEADING = 14  # the height of a line of text
BASELINE = 11  # below its top
PARAGRAPH_LEADING = LEADING + 1
HEAD = 8  # the length and the width of the head of an arrow


class Rect(NamedTuple):
    """A rounded rectangle. `style` has words such as "state held"; `colour` is that of a replica."""

    x: float
    y: float
    width: float
    height: float
    style: str
    colour: str = ""
    radius: float = 6

    @property
    def right(self) -> float:
        """The x of its right side."""
        return self.x + self.width

    @property
    def bottom(self) -> float:
        """The y of its lower side."""
        return self.y + self.height


class Text(NamedTuple):
    """A line of text, by its top left corner.

    `style` can have "bold", and a colour: "light", "quiet", "wrong", "right", or "own" for the `colour` of a replica.
    `anchor` aligns it if its font is narrower than expected: 0 on the left, 0.5 in the middle, 1 on the right.
    """

    x: float
    y: float
    text: str
    style: str = ""
    colour: str = ""
    anchor: float = 0

    @property
    def width(self) -> int:
        """The room for the text."""
        return text_width(self.text, "bold" in self.style)

    @property
    def height(self) -> int:
        """The height of a line."""
        return LEADING

    @property
    def baseline(self) -> float:
        """The y on which the letters stand."""
        return self.y + BASELINE

    def centred(self, x: float) -> Text:
        """Return the text with its middle at x."""
        return self._replace(x=x - self.width / 2, anchor=0.5)


class Arrow(NamedTuple):
    """A line with a head at its end. `style` is "past", "now", "fault", "missed" or "dotted"."""

    points: tuple[Point, ...]
    style: str
    colour: str = ""

    def parts(self) -> tuple[list[Point], list[Point]]:
        """Return the line up to the head, and the corners of the head."""
        before, (x, y) = self.points[-2:]
        length = dist(before, (x, y))
        dx = HEAD / 2 * (x - before[0]) / length
        dy = HEAD / 2 * (y - before[1]) / length
        base_x, base_y = x - 2 * dx, y - 2 * dy
        return [*self.points[:-1], (base_x, base_y)], [(x, y), (base_x - dy, base_y + dx), (base_x + dy, base_y - dx)]


Shape = Rect | Text | Arrow


def shifted(shape: Shape, dx: float, dy: float) -> Shape:
    """Return a shape at another place."""
    if isinstance(shape, Arrow):
        return shape._replace(points=tuple((x + dx, y + dy) for x, y in shape.points))
    return shape._replace(x=shape.x + dx, y=shape.y + dy)


def moved(shapes: Iterable[Shape], dx: float, dy: float) -> list[Shape]:
    """Return some shapes at another place."""
    return [shifted(shape, dx, dy) for shape in shapes]


def extent(shapes: Iterable[Shape]) -> Rect:
    """Return the smallest rectangle around some shapes."""
    points: list[Point] = []
    for shape in shapes:
        if isinstance(shape, Arrow):
            points += shape.points
        else:
            points.append((shape.x, shape.y))
            points.append((shape.x + shape.width, shape.y + shape.height))
    xs, ys = zip(*points)
    left, top = min(xs), min(ys)
    return Rect(left, top, max(xs) - left, max(ys) - top, "")


def badge(sign: str, pad: float = 3) -> list[Shape]:
    """Return a short text on a red ground, with its top left corner at (0, 0)."""
    text = Text(pad, 0, sign, "bold light", anchor=0.5)
    ground = Rect(0, 0, text.width + 2 * pad, LEADING, "fault", radius=3)
    return [ground, text]


def shortened(text: str, most: int) -> str:
    """Return a text as one line of at most `most` characters. Its end stays, because long names can start alike."""
    if len(text) > most:
        kept = (most - 1) // 2
        text = f"{text[:kept]}…{text[-kept:]}"
    return printable(text)


def wrap(text: str, width: float) -> list[str]:
    """Break a text into lines of about `width` at most. A word is broken only after 24 characters."""
    text = printable(text)
    if text_width(text) <= width:
        return [text] if text else []
    text = re.sub(r", (?=\d+\))", ",\xa0", text)  # a tag such as (ana, 1) stays on one line
    text = re.sub(r": (?=\d+})", ":\xa0", text)  # and so does {ana: 1}
    lines: list[str] = []
    for word in re.findall(r"[\S\xa0]{1,24} ?", text):
        if lines and text_width((lines[-1] + word).rstrip()) <= width:
            lines[-1] += word
        else:
            lines.append(word)
    return [line.rstrip() for line in lines]


def paragraph(text: str, width: float, style: str = "") -> list[Shape]:
    """Return a text as lines of about `width` at most, which begin at (0, 0)."""
    lines = wrap(text, width)
    return [Text(0, number * PARAGRAPH_LEADING, line, style) for number, line in enumerate(lines)]
