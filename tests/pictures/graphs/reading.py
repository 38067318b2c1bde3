"""Read the edges, shapes and texts of a merge graph."""

import re
from html import unescape

from matplotlib.transforms import Bbox

from crdtviz.pictures.primitives.shapes import Text


def taken(graph, step):
    """The edge that each replica took in a step, as (start, end, direction)."""
    return {
        who: (start, end, edge["direction"])
        for start, end, edge in graph.edges(data=True)
        for k, who in zip(edge["steps"], edge["replicas"])
        if k == step
    }


def area(shape):
    """The inside of a text or a rectangle. Shapes may touch, and digits have nothing below the line."""
    if isinstance(shape, Text) and shape.text.isdigit():
        return Bbox.from_bounds(shape.x, shape.y + 2, shape.width, 10)
    return Bbox.from_bounds(shape.x, shape.y, shape.width, shape.height).padded(-0.1)


def styled(shapes, kind, *styles):
    return [shape for shape in shapes if isinstance(shape, kind) and shape.style in styles]


def written(page):
    return [unescape(text) for text in re.findall(r"<text [^>]*>(.*?)</text>", page)]


def texts(drawing, k, within=None):
    """The words after k steps, or those in a rectangle."""
    found = [shape for shape in drawing.picture(k) if isinstance(shape, Text)]
    if within:
        found = [text for text in found if area(within).contains(text.x + 2, text.y + 7)]
    return " ".join(text.text for text in found).replace("\xa0", " ")
