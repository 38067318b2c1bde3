"""Read what a figure has painted: its shapes, its words and its pixels."""

import re
from io import StringIO

import numpy as np
from matplotlib import rc_context
from matplotlib.backends.backend_agg import FigureCanvasAgg

from crdtviz.pictures.primitives.painter import Picture
from crdtviz.pictures.primitives.shapes import Text


def picture_in(ax):
    (picture,) = [artist for artist in ax.artists if isinstance(artist, Picture)]
    return picture


def shapes_in(ax, kind=Text):
    return [shape for shape in picture_in(ax).shapes if isinstance(shape, kind)]


def words_in(ax):
    """The lines of text as they are drawn: a word that no font has is a number."""
    lettering = picture_in(ax).lettering
    return [lettering.prepared(shape)[0] for shape in shapes_in(ax)]


def fonts_in(ax):
    return picture_in(ax).lettering.font.get_family()


def font_sizes(ax):
    """The sizes of the texts in a vector file."""
    file = StringIO()
    with rc_context({"svg.fonttype": "none"}):
        ax.figure.savefig(file, format="svg")
    return set(re.findall(r"font-size: ([\d.]+)", file.getvalue()))


def all_pixels(ax):
    """The red, green and blue of all pixels of a figure, from its lowest row up."""
    canvas = FigureCanvasAgg(ax.figure)
    canvas.draw()
    return np.asarray(canvas.buffer_rgba())[::-1, :, :3]


def pixels_in(pixels, ax, area):
    """The part of `all_pixels` that is in a rectangle of the picture."""
    corners = [(area.x, area.y + area.height), (area.x + area.width, area.y)]
    (left, bottom), (right, top) = ax.transData.transform(corners).round().astype(int)
    return pixels[bottom:top, left:right]


def pixels_of(ax, area):
    return pixels_in(all_pixels(ax), ax, area)
