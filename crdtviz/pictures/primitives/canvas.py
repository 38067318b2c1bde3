"""Prepare a matplotlib figure of an exact size, and turn it into the same bytes in every run."""

from io import BytesIO
from math import sqrt
from typing import Any

from matplotlib import rc_context
from matplotlib.axes import Axes
from matplotlib.backends.backend_agg import RendererAgg
from matplotlib.collections import Collection
from matplotlib.colors import to_hex, to_rgba_array
from matplotlib.figure import Figure
from matplotlib.font_manager import findfont, get_font
from matplotlib.patches import Patch, Rectangle
from matplotlib.text import Text
from matplotlib.transforms import Bbox

from ...base.errors import ScheduleError
from ...base.words import short
from .palette import small_png

DATES = {".svg": {"Date": None}, ".pdf": {"CreationDate": None}, ".png": None}  # metadata that leaves out the date
SCREEN_DPI = 96  # pixels per inch in a page
MARGIN = 0.05  # in inches, around a figure that had to grow
MOST_PIXELS = 20_000_000  # a larger figure gets no palette, because that would need too much memory
LARGEST_IMAGE = 100_000_000  # in pixels, each of which needs 4 bytes
LONGEST_SIDE = 65_000  # in pixels; browsers allow little more
LOWEST_DPI = 50  # with fewer dots per inch, the text cannot be read
_TRUETYPE = 1, 0  # the version of the table "maxp" in a font with such outlines
MAKE_SMALLER = "use shorter names, fewer steps or fewer versions, or write an .html page"


def canvas(ax: Axes | None, right: float, bottom: float, per_inch: int) -> tuple[Axes, float]:
    """Prepare an Axes, or a new figure, for a picture of a size. Return it, and how many points one unit is there."""
    _check_axes(ax)
    width, height = right / per_inch, bottom / per_inch
    if _highest_dpi(width, height) < LOWEST_DPI:
        problem = f"the picture is too large for a figure ({width:,.0f} by {height:,.0f} inches)"
        raise ScheduleError(f"{problem}; {MAKE_SMALLER}")
    if not ax:
        no_layout: Any = "none"  # matplotlib's type hints lack this value
        figure = Figure((width, height), facecolor="white", layout=no_layout)
        ax = figure.add_axes((0, 0, 1, 1))
        ax.title.set_color("black")  # the figure is white, also with a dark style
        # so a notebook displays both without pyplot, at the notebook's text size
        size = {"width": round(SCREEN_DPI * right / per_inch)}
        vars(figure)["_repr_png_"] = vars(ax)["_repr_png_"] = lambda: (notebook_png(figure), size)
    ax.axis("off")
    # the inks are dark, and matplotlib's settings can make a figure dark or transparent
    paper = Rectangle((0, 0), right, bottom, facecolor="white", linewidth=0)
    paper.set_zorder(-1)
    ax.add_artist(paper)
    ax.set(xlim=(0, right), ylim=(bottom, 0), aspect="equal")
    ax.apply_aspect()
    return ax, ax.get_window_extent().height / ax.figure.dpi * 72 / bottom


def _check_axes(ax: object) -> None:
    if ax is not None and not isinstance(ax, Axes):
        raise ScheduleError(f"ax must be one matplotlib Axes, not {short(ax)}; put several traces into one list")


def aspect_of(ax: Axes | None) -> float | None:
    """Return the ratio of width to height of the room that an Axes has in its figure, or None without one."""
    _check_axes(ax)
    if ax is None:
        return None
    share = ax.get_position(original=True)  # an earlier picture may have left some of it unused
    whole = ax.figure.bbox
    return (share.width * whole.width) / (share.height * whole.height)


def _highest_dpi(width: float, height: float) -> float:
    """Return the resolution at which an image of a size, in inches, is as large as it may be."""
    by_area = sqrt(LARGEST_IMAGE / (width * height))
    by_side = LONGEST_SIDE / max(width, height)
    return min(by_area, by_side)


def image(figure: Figure, ending: str = ".png", *, dpi: int = 200) -> bytes:
    """Return a figure as the content of an image file; equal figures give equal bytes."""
    settings: Any = {"svg.hashsalt": "crdtviz", "svg.fonttype": "path"}
    if ending == ".pdf":
        settings["pdf.fonttype"] = _pdf_font_type(figure)
    # with either of these, saving would give a layout engine to a figure that has none
    settings |= {"figure.autolayout": False, "figure.constrained_layout.use": False}
    with rc_context(settings):
        file = BytesIO()
        kind = ending.removeprefix(".")
        area = _larger_area(figure)
        metadata = DATES.get(ending)
        size = (area or figure.bbox_inches).size
        resolution = min(dpi, _highest_dpi(*size))
        figure.savefig(file, format=kind, dpi=resolution, metadata=metadata, bbox_inches=area)
    if figure.canvas.manager is None:  # in a window of pyplot's, a text needs its renderer to react to the mouse
        _release_buffer(figure)
    return file.getvalue()


def _pdf_font_type(figure: Figure) -> int:
    """Return 42, which publishers ask for, if all fonts of a figure have TrueType outlines; or else 3.

    With other outlines, such as those of Noto Sans CJK, type 42 gives a malformed file (matplotlib's issue 20870).
    """
    texts: Any = figure.findobj(Text)
    for properties in {text.get_fontproperties() for text in texts if text.get_text()}:
        for family in properties.get_family():
            one_family = properties.copy()
            one_family.set_family([family])
            font = get_font(findfont(one_family))
            profile = font.get_sfnt_table("maxp")
            if not profile or profile["version"] != _TRUETYPE:
                return 3
    return 42


def _release_buffer(figure: Figure) -> None:
    """Free the pixels of the last drawing, because a notebook keeps every figure that it has shown.

    Each text refers to the renderer that holds them. matplotlib has no public way to reset that.
    """
    texts: Any = figure.findobj(Text)
    for text in texts:
        text._renderer = None


def note_own_artists(ax: Axes) -> None:
    """Remember what the figure of a finished picture contains, so that additions can be noticed."""
    artists = set(ax.figure.get_children())
    artists.update(ax.get_children())
    vars(ax.figure)["_own_artists"] = artists


def _has_additions(figure: Figure) -> bool:
    artists = set(figure.get_children())
    for ax in figure.axes:
        artists.update(ax.get_children())
    return not artists.issubset(vars(figure).get("_own_artists", artists))


def notebook_png(figure: Figure, dpi: int = 200) -> bytes:
    """Return a figure as a PNG for a cell's output. A palette makes it small, but could recolour what a user adds."""
    pixels = figure.get_figwidth() * figure.get_figheight() * dpi**2
    with rc_context({"savefig.transparent": False, "savefig.facecolor": "auto"}):  # a notebook can have a dark theme
        if pixels > MOST_PIXELS or _has_additions(figure):
            return image(figure, dpi=dpi)
        uncompressed = image(figure, ".tiff", dpi=dpi)  # compressing it twice would take longer
    shapes: Any = figure.findobj(Patch) + figure.findobj(Collection)
    backgrounds: set[str] = set()
    for shape in shapes:
        fills = to_rgba_array(shape.get_facecolor())
        backgrounds.update(map(to_hex, fills))
    return small_png(uncompressed, backgrounds)


def _larger_area(figure: Figure) -> Bbox | None:
    """Return the area to save if something sticks out of a figure, as a title above our pictures does; else None."""
    if figure.get_layout_engine():  # it makes room itself
        return None
    # the default renderer would allocate all the pixels of the figure
    measurer = RendererAgg(1, 1, figure.dpi)  # type: ignore[no-untyped-call]
    area = Bbox.union([figure.bbox_inches, figure.get_tightbbox(measurer)])
    growth = max(area.width - figure.get_figwidth(), area.height - figure.get_figheight())
    return area.padded(MARGIN) if growth > MARGIN else None
