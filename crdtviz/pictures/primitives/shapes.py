"""The three shapes that make up every figure, and the width of text. All sizes are in pixels."""

import re
import unicodedata
from collections.abc import Iterable
from functools import lru_cache
from math import ceil, dist
from typing import NamedTuple

from ...base.words import printable

Point = tuple[float, float]
FONT, LEADING = 12, 14
PARAGRAPH_LEADING = LEADING + 1
HEAD = 8  # the length and the width of the head of an arrow
# Approximate widths in a sans-serif font, in hundredths of its size. Text is fitted to them, whatever the font is.
CLASSES = {23: "ijl'|′", 28: " \xa0ftI.,:;!/[]", 34: "r(){}-", 50: "cksvxyzJ", 72: "w", 84: "mMW%@…✗✓"}
WIDTHS = {character: width for width, characters in CLASSES.items() for character in characters}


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
    """

    x: float
    y: float
    text: str
    style: str = ""
    colour: str = ""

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
        return self.y + FONT - 1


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


def shortened(text: str, most: int) -> str:
    """Return a text as one line of at most `most` characters. Its end stays, because long names can start alike."""
    if len(text) > most:
        kept = (most - 1) // 2
        text = f"{text[:kept]}…{text[-kept:]}"
    return printable(text)


def character_width(character: str) -> int:
    """Return the width of a character, in hundredths of the font size."""
    if character in WIDTHS:
        return WIDTHS[character]
    if unicodedata.east_asian_width(character) in ("W", "F"):
        return 105
    return 70 if character.isupper() else 56


@lru_cache(maxsize=2000)
def text_width(text: str, bold: bool = False) -> int:
    """Return the width of a line of text."""
    return ceil(sum(map(character_width, text)) * FONT * (1.07 if bold else 1) / 100)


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
