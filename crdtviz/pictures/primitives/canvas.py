"""Put a sheet into a matplotlib figure of an exact size, and turn it into the same bytes in every run."""

from base64 import b64encode
from io import BytesIO
from math import sqrt
from typing import Any

from ...base.errors import ScheduleError
from ...base.words import short
from ...user_code.browser import loading
from .sheet import Sheet

with loading("matplotlib", "import matplotlib"):
    from matplotlib import rc_context
    from matplotlib.axes import Axes
    from matplotlib.backends.backend_agg import RendererAgg
    from matplotlib.figure import Figure
    from matplotlib.font_manager import FontProperties, findfont, get_font
    from matplotlib.patches import Rectangle
    from matplotlib.text import Text
    from matplotlib.transforms import Bbox

    from .painter import Picture
    from .palette import small_png

DATES = {".svg": {"Date": None}, ".pdf": {"CreationDate": None}, ".png": None}  # metadata that leaves out the date
PER_INCH = 80  # the units of a sheet; its text then has about the size of a notebook's
NOTEBOOK_DPI = 144
MARGIN = 0.05  # in inches, around a figure that had to grow
MOST_PIXELS = 20_000_000  # a larger figure gets no palette, because that would need too much memory
LARGEST_IMAGE = 100_000_000  # in pixels, each of which needs 4 bytes
LONGEST_SIDE = 65_000  # in pixels; browsers allow little more
LOWEST_DPI = 50  # with fewer dots per inch, the text cannot be read
_TRUETYPE = 1, 0  # the version of the table "maxp" in a font with such outlines


def draw(sheet: Sheet, ax: Axes | None) -> Axes:
    """Paint a sheet on an Axes, or in a new figure that a notebook can show without pyplot."""
    _check_axes(ax)
    width, height = sheet.width / PER_INCH, sheet.height / PER_INCH
    if _highest_dpi(width, height) < LOWEST_DPI:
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
        _show_as_png(axes, picture, round(sheet.width * sheet.zoom))
    return axes


def _new_axes(width: float, height: float) -> Axes:
    no_layout: Any = "none"  # matplotlib's type hints lack this value
    figure = Figure((width, height), facecolor="white", layout=no_layout)
    ax = figure.add_axes((0, 0, 1, 1))
    ax.title.set_color("black")  # the figure is white, also with a dark style
    return ax


def _show_as_png(ax: Axes, picture: Picture, width: int) -> None:
    """Let a notebook show an Axes or its figure as a PNG that is `width` pixels wide, with its label as alt text."""
    figure: Any = ax.figure
    ours = figure.get_children(), ax.get_children()

    def output(**_: object) -> tuple[dict, dict]:
        has_additions = ours != (figure.get_children(), ax.get_children())
        png = _notebook_png(figure, None if has_additions else picture.colours())
        alt = ax.get_label()
        data = {"image/png": b64encode(png).decode(), "text/plain": alt}
        metadata = {"image/png": {"width": width, "alt": alt}}
        return data, metadata

    vars(figure)["_repr_mimebundle_"] = vars(ax)["_repr_mimebundle_"] = output


def _notebook_png(figure: Figure, colours: set[str] | None) -> bytes:
    """Return a figure as a PNG for a cell's output. If its colours are known, it gets a palette with them."""
    pixels = figure.get_figwidth() * figure.get_figheight() * NOTEBOOK_DPI**2
    with rc_context({"savefig.transparent": False, "savefig.facecolor": "auto"}):  # a notebook can have a dark theme
        if pixels > MOST_PIXELS or colours is None:
            return image(figure, dpi=NOTEBOOK_DPI)
        uncompressed = image(figure, ".tiff", dpi=NOTEBOOK_DPI)  # compressing it twice would take longer
    return small_png(uncompressed, colours)


def _check_axes(ax: object) -> None:
    if ax is not None and not isinstance(ax, Axes):
        raise ScheduleError(f"ax must be one matplotlib Axes, not {short(ax)}; put several traces into one list")


def aspect_of(ax: Axes) -> float:
    """Return the ratio of width to height of the room that an Axes has in its figure."""
    _check_axes(ax)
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
        # Each title keeps its last renderer with all the pixels, and a notebook keeps every figure.
        figure.draw(_small_renderer(figure))
    return file.getvalue()


def _pdf_font_type(figure: Figure) -> int:
    """Return 42, which publishers ask for, if all fonts of a figure have TrueType outlines; or else 3.

    With other outlines, such as those of Noto Sans CJK, type 42 gives a malformed file (matplotlib's issue 20870).
    """
    fonts: set[FontProperties] = set()
    for artist in figure.findobj():
        if isinstance(artist, Picture):
            fonts.update([artist.lettering.font, artist.lettering.bold_font])
        elif isinstance(artist, Text) and artist.get_text():
            fonts.add(artist.get_fontproperties())
    for properties in fonts:
        for family in properties.get_family():
            one_family = properties.copy()
            one_family.set_family([family])
            font = get_font(findfont(one_family))
            profile = font.get_sfnt_table("maxp")
            if not profile or profile["version"] != _TRUETYPE:
                return 3
    return 42


def _small_renderer(figure: Figure) -> RendererAgg:
    """Return a renderer that has only one pixel. The default one would allocate all those of the figure."""
    return RendererAgg(1, 1, figure.dpi)  # type: ignore[no-untyped-call]


def _larger_area(figure: Figure) -> Bbox | None:
    """Return the area to save if something sticks out of a figure, as a title above our pictures does; else None."""
    if figure.get_layout_engine():  # it makes room itself
        return None
    content = figure.get_tightbbox(_small_renderer(figure))
    area = Bbox.union([figure.bbox_inches, content])
    growth = max(area.width - figure.get_figwidth(), area.height - figure.get_figheight())
    return area.padded(MARGIN) if growth > MARGIN else None
