"""Put a sheet into a matplotlib figure of an exact size."""

from typing import Any

from ...base.errors import ScheduleError
from ...base.words import short
from ...user_code.browser import loading
from .sheet import Sheet

with loading("matplotlib", "import matplotlib"):
    from matplotlib.axes import Axes
    from matplotlib.figure import Figure
    from matplotlib.patches import Rectangle

    from .files import highest_dpi
    from .notebook import show_as_png
    from .painter import Picture

PER_INCH = 80  # the units of a sheet; its text then has about the size of a notebook's
LOWEST_DPI = 50  # with fewer dots per inch, the text cannot be read


def draw(sheet: Sheet, ax: Axes | None) -> Axes:
    """Paint a sheet on an Axes, or in a new figure that a notebook can show without pyplot."""
    _check_axes(ax)
    width, height = sheet.width / PER_INCH, sheet.height / PER_INCH
    if highest_dpi(width, height) < LOWEST_DPI:
        problem = f"the picture is too large for a figure ({width:,.0f} by {height:,.0f} inches)"
        raise ScheduleError(f"{problem}; use shorter names, fewer steps or fewer versions, or write an .html page")
    axes = ax or _new_axes(width, height)
    axes.axis("off")
    # the inks are dark, and matplotlib's settings can make a figure dark or transparent
    paper = Rectangle((0, 0), sheet.width, sheet.height, facecolor="white", linewidth=0)
    paper.set_zorder(-1)
    axes.add_artist(paper)
    picture = Picture(sheet.shapes)
    axes.add_artist(picture)
    axes.set(xlim=(0, sheet.width), ylim=(sheet.height, 0))
    axes.set_aspect("equal")
    axes.apply_aspect()
    earlier_alt = vars(axes).get("_alt_text")
    if axes.get_label() in ("", earlier_alt):  # a label of the caller's stays
        axes.set_label(sheet.alt)
        vars(axes)["_alt_text"] = sheet.alt
    if not ax:
        show_as_png(axes, picture, round(sheet.width * sheet.zoom))
    return axes


def _new_axes(width: float, height: float) -> Axes:
    no_layout: Any = "none"  # matplotlib's type hints lack this value
    figure = Figure((width, height), facecolor="white", layout=no_layout)
    ax = figure.add_axes((0, 0, 1, 1))
    ax.title.set_color("black")  # the figure is white, also with a dark style
    return ax


def _check_axes(ax: object) -> None:
    if ax is not None and not isinstance(ax, Axes):
        raise ScheduleError(f"ax must be one matplotlib Axes, not {short(ax)}; put several traces into one list")


def aspect_of(ax: Axes) -> float:
    """Return the ratio of width to height of the room that an Axes has in its figure."""
    _check_axes(ax)
    share = ax.get_position(original=True)  # an earlier picture may have left some of it unused
    whole = ax.figure.bbox
    return (share.width * whole.width) / (share.height * whole.height)
