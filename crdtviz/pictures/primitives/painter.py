"""Draw the shapes of a merge graph with matplotlib."""

from collections.abc import Sequence
from typing import Any

from matplotlib.artist import Artist
from matplotlib.axes import Axes
from matplotlib.colors import to_rgb
from matplotlib.patches import FancyBboxPatch, Polygon

from ...base.words import isolate
from .colours import RIGHT, WRONG
from .lettering import Lettering
from .shapes import FONT, Arrow, Rect, Shape, Text

INK, GREY, PALE = "#1b1b1b", "#5b5b5b", "#e9ebee"
INKS = {"light": "white", "wrong": WRONG, "right": RIGHT, "quiet": GREY}
DASHES = 0, (3, 2)
RECTS: dict[str, tuple] = {  # style -> fill, border, its width, its dashes
    "state": ("white", "#8a8a8a", 1, "-"),
    "state held": ("white", INK, 2, "-"),
    "state goal": ("white", RIGHT, 3, "-"),
    "missed": ("white", RIGHT, 1.5, DASHES),
    "departed": ("white", GREY, 1, DASHES),
    "fault": (WRONG, "none", 0, "-"),
    "ground": ("white", "none", 0, "-"),
    "wrong": ("none", WRONG, 2, "-"),
    "lacking": ("none", WRONG, 1.5, DASHES),
    "chip": (INK, "none", 0, "-"),
    "chip absent": ("none", GREY, 1, DASHES),
    "zone vector": (PALE, "none", 0, "-"),
    "zone cloud": ("none", "#8a8a8a", 1, "-"),
    "changed": ("#dde9f6", "none", 0, "-"),
    "strike": (INK, "none", 0, "-"),
    "divider": ("#d9dce0", "none", 0, "-"),
}
ARROWS: dict[str, tuple] = {  # style -> colour, if not that of a replica; width; dashes
    "past": (GREY, 1.5, "-"),
    "now": (GREY, 2.5, "-"),
    "fault": (WRONG, 2.5, "-"),
    "missed": (RIGHT, 1.5, DASHES),
    "dotted": (GREY, 1.5, ":"),
}


def dark(colour: str) -> list[float]:
    """Return a replica's colour, dark enough for white text."""
    light = sum(share * part**2.2 for share, part in zip((0.21, 0.72, 0.07), to_rgb(colour)))
    return [part * min(1, 0.17 / light) ** 0.45 for part in to_rgb(colour)]


def paint(ax: Axes, shapes: Sequence[Shape], scale: float) -> None:
    """Draw shapes on an Axes on which one unit is `scale` points."""
    lettering = Lettering()
    for shape in shapes:
        if isinstance(shape, Text):
            paint_text(ax, shape, scale, lettering)
        elif isinstance(shape, Rect):
            paint_rect(ax, shape, scale)
        else:
            paint_arrow(ax, shape, scale)
    lettering.warn_of_placeholders()


def paint_text(ax: Axes, shape: Text, scale: float, lettering: Lettering) -> None:
    """Draw a line of text, smaller if the font is wider than the layout expects."""
    weight: Any = "bold" if "bold" in shape.style else "normal"
    text, font = lettering.prepared(isolate(shape.text), FONT, weight)
    natural = lettering.width(text, FONT, weight)
    room = 0.94 * shape.width  # at a low resolution, letters are rounded up to whole pixels
    size = FONT * scale * min(0.87, room / max(natural, 1))
    ink: Any = INKS.get(shape.style.removeprefix("bold").strip(), INK)
    if shape.colour:
        ink = dark(shape.colour)
    written = ax.text(shape.x, shape.baseline, text, parse_math=False, usetex=False)
    written.set(family=font.get_family(), size=size, weight=weight, color=ink)
    written.set_in_layout(False)  # it is inside the picture, so saving need not measure it again
    _share_clip_box(ax, written)


def paint_rect(ax: Axes, shape: Rect, scale: float) -> None:
    """Draw a box, a part of it, or a token."""
    fill: Any
    if shape.style in ("token", "cell"):
        fill, border, width, dashes = dark(shape.colour), "none", 0, "-"
    elif shape.style == "cell zero":
        fill, border, width, dashes = "none", shape.colour, 1, "-"
    else:
        fill, border, width, dashes = RECTS[shape.style]
    corners = f"round,pad=0,rounding_size={min(shape.radius, shape.width / 2)}"
    patch = FancyBboxPatch((shape.x, shape.y), shape.width, shape.height, corners)
    patch.set(fc=fill, ec=border, zorder=2)
    patch.set(lw=width * scale, ls=dashes)
    ax.add_artist(patch)
    _share_clip_box(ax, patch)


def paint_arrow(ax: Axes, shape: Arrow, scale: float) -> None:
    """Draw an arrow."""
    line, head = shape.parts()
    colour, width, dashes = ARROWS[shape.style]
    colour = shape.colour or colour
    xs, ys = zip(*line)
    width *= scale
    (drawn,) = ax.plot(xs, ys, color=colour, zorder=1)
    drawn.set(lw=width, ls=dashes, marker="")
    ax.add_artist(Polygon(head, fc=colour, lw=0, zorder=1))


def _share_clip_box(ax: Axes, artist: Artist) -> None:
    """matplotlib gives each artist its own copy of this box. The copies would take half of a figure's memory."""
    artist.set_clip_box(ax.bbox)
