"""Let a notebook show a matplotlib figure that pyplot does not know."""

from base64 import b64encode
from typing import Any

from matplotlib import rc_context
from matplotlib.axes import Axes
from matplotlib.figure import Figure

from .files import image
from .painter import Picture
from .palette import small_png

NOTEBOOK_DPI = 144
MOST_PIXELS = 20_000_000  # a larger figure gets no palette, because that would need too much memory


def show_as_png(ax: Axes, picture: Picture, width: int) -> None:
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
