"""Let a notebook show a matplotlib figure that pyplot does not know."""

from base64 import b64encode
from functools import partial
from typing import Any

from matplotlib import rc_context
from matplotlib.artist import Artist
from matplotlib.axes import Axes
from matplotlib.figure import Figure

from .files import image
from .painter import Picture
from .palette import small_png

NOTEBOOK_DPI = 144
MOST_PIXELS = 20_000_000  # a larger figure gets no palette, because that would need too much memory


def show_as_png(ax: Axes, picture: Picture, width: int) -> None:
    """Let a notebook show an Axes or its figure as a PNG that is `width` pixels wide, with its label as alt text."""
    output = partial(_output, ax, picture, width, _artists(ax))  # unlike a local function, it can be pickled
    vars(ax.figure)["_repr_mimebundle_"] = vars(ax)["_repr_mimebundle_"] = output


def _artists(ax: Axes) -> list[Artist]:
    return [*ax.figure.get_children(), *ax.get_children()]


def _output(
    ax: Axes,
    picture: Picture,
    width: int,
    ours: list[Artist],
    **_: object,
) -> tuple[dict, dict]:
    """Return the data and the metadata of a cell's output. Artists other than `ours` can have any colours."""
    figure: Any = ax.figure
    colours = picture.colours() if _artists(ax) == ours else None
    png = _notebook_png(figure, colours)
    alt = ax.get_label()
    data = {"image/png": b64encode(png).decode(), "text/plain": alt}
    metadata = {"image/png": {"width": width, "alt": alt}}
    return data, metadata


def _notebook_png(figure: Figure, colours: set[str] | None) -> bytes:
    """Return a figure as a PNG for a cell's output. If its colours are known, it gets a palette with them."""
    pixels = figure.get_figwidth() * figure.get_figheight() * NOTEBOOK_DPI**2
    with rc_context({"savefig.transparent": False, "savefig.facecolor": "auto"}):  # a notebook can have a dark theme
        if pixels > MOST_PIXELS or colours is None:
            return image(figure, dpi=NOTEBOOK_DPI)
        uncompressed = image(figure, ".tiff", dpi=NOTEBOOK_DPI)  # compressing it twice would take longer
    return small_png(uncompressed, colours)
