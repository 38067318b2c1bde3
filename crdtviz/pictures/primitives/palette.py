"""Give an image a palette. That makes a figure about a third as large, so that a notebook with many can be saved.

Pillow can choose a palette itself, but its fast methods merge the pale backgrounds, which carry meaning here.
"""

from io import BytesIO
from itertools import chain
from math import dist
from typing import Any

from PIL import Image, ImageColor

PALETTE_SIZE = 256  # the most that a PNG can have
MOST_COLOURS = 10_000  # an image with more, such as a photograph, gets no palette
TOLERANCE = 32  # how far a colour may be from the one that replaces it, with red, green and blue from 0 to 255


def small_png(content: bytes, exact: set[str]) -> bytes:
    """Convert the content of an image file to a PNG with a palette, which includes the `exact` colours."""
    picture = Image.open(BytesIO(content)).convert("RGB")
    colours = [ImageColor.getrgb(colour) for colour in sorted(exact)]
    counted: Any = picture.getcolors(MOST_COLOURS) or []
    for _pixels, colour in sorted(counted, reverse=True):  # the most frequent first
        if all(dist(colour, other) > TOLERANCE for other in colours):
            colours.append(colour)
    if counted and len(colours) <= PALETTE_SIZE:
        palette = Image.new("P", (1, 1))
        palette.putpalette(bytes(chain(*colours)))
        picture = picture.quantize(palette=palette, dither=Image.Dither.NONE)
    file = BytesIO()
    picture.save(file, "png", compress_level=8)  # 9 takes twice as long
    return file.getvalue()
