"""Compare the figures that a notebook stores with newly drawn ones."""

from base64 import b64decode
from io import BytesIO
from pathlib import Path

import numpy as np
from PIL import Image, ImageChops, ImageFilter

from crdtviz.pictures.primitives.palette import TOLERANCE

# How much a pixel's red, green or blue may differ. Rounding on another processor can change the palette of a figure,
# and each of the two palettes can be off by its tolerance at a smoothed edge.
_ALLOWED_AT_EDGES = 2 * TOLERANCE
_ALLOWED_IN_AREAS = 2
_AREA_WIDTH = 5  # in pixels: a square of this size that has one colour is an area


def figures_in(outputs: list[dict]) -> list[Image.Image]:
    """Return the PNG figures among the outputs of a cell."""
    figures = []
    for output in outputs:
        if png := output.get("data", {}).get("image/png"):
            file = BytesIO(b64decode(png))
            figures.append(Image.open(file).convert("RGBA"))
    return figures


def look_the_same(stored: Image.Image, new: Image.Image) -> bool:
    """Return whether two figures differ by no more than rounding.

    matplotlib's `compare_images` takes an average, in which another palette can outweigh a small or pale shape.
    """
    if stored.size != new.size:
        return False
    difference = np.asarray(ImageChops.difference(stored, new)).max(axis=2)
    if not difference.any():
        return True
    allowed = np.where(_areas(stored) | _areas(new), _ALLOWED_IN_AREAS, _ALLOWED_AT_EDGES)
    return bool(np.all(difference <= allowed))


def _areas(figure: Image.Image) -> np.ndarray:
    """Return for each pixel whether all pixels around it are equally bright."""
    grey = figure.convert("L")
    darkest = grey.filter(ImageFilter.MinFilter(_AREA_WIDTH))
    brightest = grey.filter(ImageFilter.MaxFilter(_AREA_WIDTH))
    return np.asarray(darkest) == np.asarray(brightest)


def save_comparison(stored: Image.Image, new: Image.Image, folder: Path) -> None:
    """Write stored.png, new.png and difference.png into a folder. The smaller figure gets a white margin."""
    from matplotlib.testing.compare import save_diff_image  # slow, and every run of pytest loads this file

    folder.mkdir(parents=True, exist_ok=True)
    size = max(stored.width, new.width), max(stored.height, new.height)
    for name, figure in [("stored.png", stored), ("new.png", new)]:
        paper = Image.new("RGB", size, "white")
        paper.paste(figure, mask=figure)
        paper.save(folder / name)
    save_diff_image(f"{folder}/stored.png", f"{folder}/new.png", f"{folder}/difference.png")
