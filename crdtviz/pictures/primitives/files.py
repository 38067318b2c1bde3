"""Turn a matplotlib figure into an image file, with the same bytes in every run."""

from io import BytesIO
from math import sqrt
from typing import Any

from matplotlib import rc_context
from matplotlib.backends.backend_agg import RendererAgg
from matplotlib.figure import Figure
from matplotlib.font_manager import FontProperties, findfont, get_font
from matplotlib.text import Text
from matplotlib.transforms import Bbox

from .painter import Picture

DATES = {".svg": {"Date": None}, ".pdf": {"CreationDate": None}, ".png": None}  # metadata that leaves out the date
MARGIN = 0.05  # in inches, around a figure that had to grow
LARGEST_IMAGE = 100_000_000  # in pixels, each of which needs 4 bytes
LONGEST_SIDE = 65_000  # in pixels; browsers allow little more
_TRUETYPE = 1, 0  # the version of the table "maxp" in a font with such outlines


def highest_dpi(width: float, height: float) -> float:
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
        resolution = min(dpi, highest_dpi(*size))
        figure.savefig(file, format=kind, dpi=resolution, metadata=metadata, bbox_inches=area)
    if figure.canvas.manager is None:  # in a window of pyplot's, a text needs its renderer to react to the mouse
        _release_pixels(figure)
    return file.getvalue()


def _release_pixels(figure: Figure) -> None:
    """Give the texts of a figure a small renderer. Each keeps its last one, and a notebook keeps every figure."""
    artists = [artist for ax in figure.axes for artist in ax.artists]  # `findobj` would create all ticks
    pictures = [artist for artist in artists if isinstance(artist, Picture) and artist.get_visible()]
    for picture in pictures:  # they keep no renderer, and take long to draw
        picture.set_visible(False)
    try:
        figure.draw(_small_renderer(figure))
    finally:
        for picture in pictures:
            picture.set_visible(True)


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
