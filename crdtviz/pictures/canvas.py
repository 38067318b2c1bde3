"""Prepare a matplotlib figure of an exact size, and turn it into the same bytes in every run."""

from __future__ import annotations

from io import BytesIO

from matplotlib import rc_context
from matplotlib.axes import Axes
from matplotlib.figure import Figure

DATES = {".svg": {"Date": None}, ".pdf": {"CreationDate": None}, ".png": None}  # metadata that leaves out the date


def canvas(ax: Axes | None, right: float, bottom: float, per_inch: int) -> tuple[Axes, float]:
    """Prepare an Axes, or a new figure, for a picture of a size. Return it, and how many points one unit is there."""
    if not ax:
        figure = Figure((right / per_inch, bottom / per_inch), facecolor="white")
        ax = figure.add_axes((0, 0, 1, 1))
        # so a notebook displays both without pyplot, at the notebook's text size
        size = {"width": round(96 * right / per_inch)}
        vars(figure)["_repr_png_"] = vars(ax)["_repr_png_"] = lambda: (image(figure), size)
    ax.axis("off")
    ax.set(xlim=(0, right), ylim=(bottom, 0), aspect="equal")
    ax.apply_aspect()
    return ax, ax.get_window_extent().height / ax.figure.dpi * 72 / bottom


def image(figure: Figure, ending: str = ".png", *, dpi: int = 200) -> bytes:
    """Return a figure as the content of an image file; equal figures give equal bytes."""
    with rc_context({"svg.hashsalt": "crdtviz", "svg.fonttype": "path", "pdf.fonttype": 42}):
        figure.savefig(file := BytesIO(), format=ending[1:], dpi=dpi, metadata=DATES[ending])
    return file.getvalue()
