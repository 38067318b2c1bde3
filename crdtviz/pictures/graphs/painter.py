"""Draw the shapes of a merge graph with matplotlib."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from matplotlib.axes import Axes
from matplotlib.colors import to_rgb
from matplotlib.font_manager import FontProperties
from matplotlib.patches import FancyBboxPatch, Polygon

from ...base.words import isolate
from ..canvas import text_width
from ..colours import WRONG
from .shapes import FONT, Arrow, Rect, Shape, Text

INK, GREY = "#1b1b1b", "#5b5b5b"
INKS = {"light": "white", "wrong": WRONG, "quiet": GREY}
RECTS = {  # style -> fill, border, width of the border
    "state": ("white", "#8a8a8a", 1),
    "state held": ("white", INK, 2),
    "state wrong": ("#f9efee", WRONG, 2),
    "label fault": (WRONG, "none", 0),
    "rule": ("#d9dce0", "none", 0),
}


def dark(colour: str) -> list[float]:
    """Return a replica's colour, dark enough for white text."""
    light = sum(share * part**2.2 for share, part in zip((0.21, 0.72, 0.07), to_rgb(colour)))
    return [part * min(1, 0.17 / light) ** 0.45 for part in to_rgb(colour)]


def paint(ax: Axes, shapes: Sequence[Shape], scale: float) -> None:
    """Draw shapes on an Axes on which one unit is `scale` points."""
    for shape in shapes:
        if isinstance(shape, Text):
            paint_text(ax, shape, scale)
        elif isinstance(shape, Rect):
            paint_rect(ax, shape, scale)
        else:
            paint_arrow(ax, shape, scale)


def paint_text(ax: Axes, shape: Text, scale: float) -> None:
    """Draw a line of text, smaller if the font is wider than the layout expects."""
    weight: Any = "bold" if "bold" in shape.style else "normal"
    text, font = isolate(shape.text), FontProperties(size=FONT, weight=weight)
    natural = text_width(text, font)
    size = FONT * scale * min(0.87, shape.width / max(natural, 1))
    ink = INKS.get(shape.style.removeprefix("bold").strip(), INK)
    ax.text(shape.x, shape.baseline, text, size=size, weight=weight, color=ink, parse_math=False, usetex=False)


def paint_rect(ax: Axes, shape: Rect, scale: float) -> None:
    """Draw a box, a label or a token."""
    fill: Any
    if shape.style == "token":
        fill, border, width = dark(shape.colour), "none", 0
    elif shape.style == "label":
        fill, border, width = [0.86 + 0.14 * part for part in to_rgb(shape.colour)], "none", 0
    else:
        fill, border, width = RECTS[shape.style]
    corners = f"round,pad=0,rounding_size={min(6, shape.width / 2)}"
    look: dict[str, Any] = {"fc": fill, "ec": border, "lw": width * scale, "zorder": 2}
    ax.add_artist(FancyBboxPatch((shape.x, shape.y), shape.width, shape.height, corners, **look))


def paint_arrow(ax: Axes, shape: Arrow, scale: float) -> None:
    """Draw an arrow, behind its labels."""
    line, head = shape.parts()
    colour, width = (WRONG, 2.5) if shape.style == "fault" else (shape.colour or GREY, 1.5)
    ax.plot(*zip(*line), color=colour, lw=width * scale, ls=":" if shape.style == "dotted" else "-", zorder=1)
    ax.add_artist(Polygon(head, fc=colour, lw=0, zorder=1))
