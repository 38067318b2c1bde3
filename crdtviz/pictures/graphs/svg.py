"""Write shapes as SVG inside a page. Their styles are classes of templates/plot.css."""

from collections.abc import Iterable, Iterator
from functools import lru_cache
from html import escape

from markupsafe import Markup

from ...base.words import isolate
from ..primitives.shapes import Arrow, Point, Shape, Text
from .drawing import Drawing


@lru_cache(maxsize=2000)  # most shapes are the same in all steps, and in all versions
def element(shape: Shape) -> str:
    """Return a shape as SVG. It has few quotes, because a notebook stores each shape once for every step."""
    classes = f'"{shape.style}"' if " " in shape.style else shape.style
    look = f" class={classes}" if classes else ""
    if shape.colour:
        look += f" style=--c:{shape.colour}"
    if isinstance(shape, Text):
        fit = f"textLength={shape.width} lengthAdjust=spacingAndGlyphs"
        return f"<text x={shape.x:.0f} y={shape.baseline:.0f} {fit}{look}>{escape(isolate(shape.text), False)}</text>"
    if isinstance(shape, Arrow):
        line, head = shape.parts()
        return f'<g{look}><polyline points="{listed(line)}"/><polygon points="{listed(head)}"/></g>'
    size = f"width={shape.width:.0f} height={shape.height:.0f} rx={shape.radius:.0f}"
    return f"<rect x={shape.x:.0f} y={shape.y:.0f} {size}{look} />"


def elements(shapes: Iterable[Shape]) -> Markup:
    """Return some shapes as SVG."""
    return Markup("".join(map(element, shapes)))


def listed(points: list[Point]) -> str:
    """Return points as the value of an attribute."""
    return " ".join(f"{x:.0f},{y:.0f}" for x, y in points)


def frames(drawing: Drawing) -> Iterator[str]:
    """Yield the content of the picture after 0, 1, … steps. Each token says where it comes from, to move from there."""
    before = drawing.tokens[0]
    for k, tokens in enumerate(drawing.tokens):
        parts = [*map(element, drawing.picture(k))]
        if k == 0:
            outline = elements(drawing.outline())
            parts.insert(0, f"<g class=outline>{outline}</g>")
        _, at = drawing.graph.trace.parties(k)
        for name, token in tokens.items():
            look = '"replica acts"' if name == at else "replica"
            rect = token.rect
            start = f"{before[name].rect.x - rect.x:.0f}px,{before[name].rect.y - rect.y:.0f}px"
            marker = "".join(map(element, token.shapes))
            parts.append(f"<g class={look} style=--from:{start}>{marker}</g>")
        yield "".join(parts)
        before = tokens
