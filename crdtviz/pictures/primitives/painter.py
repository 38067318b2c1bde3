"""One matplotlib artist that paints all shapes of a sheet. An artist for each shape would be much slower."""

from collections.abc import Iterable, Iterator, Sequence
from functools import cache, lru_cache
from typing import Any, NamedTuple

from matplotlib.artist import Artist, allow_rasterization
from matplotlib.backend_bases import GraphicsContextBase, RendererBase
from matplotlib.backends.backend_agg import RendererAgg
from matplotlib.colors import to_hex, to_rgb, to_rgba
from matplotlib.font_manager import FontProperties, findfont
from matplotlib.patches import BoxStyle
from matplotlib.path import Path
from matplotlib.textpath import text_to_path
from matplotlib.transforms import Affine2D

from .colours import RIGHT, WRONG
from .lettering import Lettering
from .shapes import BASELINE, Arrow, Point, Rect, Shape, Text
from .widths import FONT_SIZE


class Look(NamedTuple):
    """How a path is painted. The lengths of dashes and gaps are multiples of the width of the line."""

    fill: str = ""
    line: str = ""
    width: float = 0
    dashes: tuple[float, ...] = ()


class _Letters(NamedTuple):
    """The outlines of some letters, and their width, for a font of size 1."""

    path: Path
    width: float


class _Line(NamedTuple):
    """The pieces of a text from left to right, and their total width."""

    pieces: Sequence[_Letters]
    width: float


INK, GREY, PALE, PINK = "#1b1b1b", "#5b5b5b", "#e9ebee", "#f6e4e3"
INKS = {"light": "white", "wrong": WRONG, "right": RIGHT, "quiet": GREY}
DASHES, DOTS = (3, 2), (1, 1.65)
RECTS = {
    "state": Look("white", "#8a8a8a", 1),
    "state held": Look("white", INK, 2),
    "state goal": Look("white", RIGHT, 3),
    "missed": Look("white", RIGHT, 1.5, DASHES),
    "departed": Look("white", GREY, 1, DASHES),
    "fault": Look(WRONG),
    "ground": Look("white"),
    "wrong": Look("", WRONG, 1.5),
    "lacking": Look("", WRONG, 1.5, DASHES),
    "chip": Look(INK),
    "chip absent": Look("", GREY, 1, DASHES),
    "zone vector": Look(PALE),
    "zone cloud": Look("", "#8a8a8a", 1),
    "changed": Look("#dde9f6"),
    "view": Look("#f1f1f1"),
    "view mistaken": Look(PINK, WRONG, 1),
}
# A rectangle with one of these styles is painted as a line. If it were filled, it could fall between the pixels.
RULES = {"strike": Look("", INK, 0.6), "divider": Look("", "#d9dce0", 1)}
ARROWS = {  # a replica's colour takes the place of that of the line
    "past": Look("", GREY, 1.5),
    "now": Look("", GREY, 2.5),
    "fault": Look("", WRONG, 2.5),
    "missed": Look("", RIGHT, 1.5, DASHES),
    "dotted": Look("", GREY, 1.5, DOTS),
    "message": Look("", INK, 1.4),
    "message dotted": Look("", INK, 1.4, (2, 1.5)),
}
THINNEST = 0.7  # the least width of a line, in pixels
OVERHANG = 2  # how much wider than its room a text may be
FIRST_ACCENT = "\u0300"  # all characters before it stand on their own


@cache
def dark(colour: str) -> str:
    """Return a replica's colour, dark enough for white text."""
    red, green, blue = to_rgb(colour)
    light = 0.21 * red**2.2 + 0.72 * green**2.2 + 0.07 * blue**2.2
    share = min(1, 0.17 / light) ** 0.45
    return to_hex((red * share, green * share, blue * share))


class Picture(Artist):
    """Some shapes in the coordinates of an Axes. Their lines and texts grow and shrink with it."""

    def __init__(self, shapes: Sequence[Shape]) -> None:
        super().__init__()
        self.shapes = shapes
        self.lettering = Lettering(shape.text for shape in shapes if isinstance(shape, Text))
        self.set_in_layout(False)

    def colours(self) -> set[str]:
        """Return the colours of its areas, and of most texts."""
        fills = {_look_of(shape).fill for shape in self.shapes if isinstance(shape, Rect)}
        return (fills - {""}) | {"white", INK, GREY}

    @allow_rasterization  # type: ignore[untyped-decorator]
    def draw(self, renderer: RendererBase) -> None:
        """Paint the shapes in their order."""
        if not self.get_visible():
            return
        context = renderer.new_gc()
        context.set_clip_rectangle(self.get_clip_box())
        pen = _Pen(renderer, context, Affine2D(self.get_transform().get_matrix()), self.lettering)
        size = pen.font_size(shape for shape in self.shapes if isinstance(shape, Text))
        for shape in self.shapes:
            if isinstance(shape, Text):
                pen.write(shape, size)
            elif isinstance(shape, Rect):
                pen.paint(_path_of(shape), _look_of(shape))
            else:
                for path, look in _line_and_head(shape):
                    pen.paint(path, look)
        context.restore()


class _Pen:
    """Paints paths and texts during one drawing."""

    def __init__(
        self,
        renderer: RendererBase,
        context: GraphicsContextBase,
        to_pixels: Affine2D,
        lettering: Lettering,
    ) -> None:
        self._renderer: Any = renderer
        self._has_pixels = isinstance(renderer, RendererAgg)
        self._context = context
        self._to_pixels = to_pixels
        self._lettering = lettering
        self._font_file = findfont(lettering.font)
        self._pixels = abs(to_pixels.get_matrix()[0, 0])  # in one unit; an axis can be inverted
        self._points = self._pixels / renderer.points_to_pixels(1.0)

    def paint(self, path: Path, look: Look) -> None:
        """Fill a path, draw its line, or both."""
        self._use(look)
        fill = to_rgba(look.fill) if look.fill else None
        self._renderer.draw_path(self._context, path, self._to_pixels, fill)

    def font_size(self, texts: Iterable[Text]) -> float:
        """Return one size for some texts. It is smaller than usual if a font is wider than the layout expects."""
        size = FONT_SIZE
        for text in texts:
            if width := self._outlines(text).width:
                size = min(size, (text.width + OVERHANG) / width)
        return size

    def _outlines(self, shape: Text) -> _Line:
        return _line(*self._lettering.prepared(shape), self._font_file)

    def write(self, shape: Text, size: float) -> None:
        """Write a line of text."""
        text, font = self._lettering.prepared(shape)
        pieces, width = self._outlines(shape)
        if not width:
            return
        indent = shape.anchor * (shape.width - width * size)
        x, y = self._start(shape, indent)
        self._use(Look(_ink_of(shape)))
        if self._has_pixels:
            self._fill(pieces, x, y, size * self._pixels)
            return
        if self._renderer.flipy():
            _, height = self._renderer.get_canvas_width_height()
            y = height - y
        font = font.copy()
        font.set_size(size * self._points)
        self._renderer.draw_text(self._context, x, y, text, font, 0)  # so that a PDF has real text

    def _start(self, shape: Text, indent: float) -> Point:
        """Return where the letters of a text begin, in pixels. They stay in their room if an axis is inverted."""
        middle = shape.x + shape.width / 2, shape.y + shape.height / 2
        x, y = self._to_pixels.transform(middle)
        x += (indent - shape.width / 2) * self._pixels
        y -= (BASELINE - shape.height / 2) * self._pixels
        return x, y

    def _fill(
        self,
        pieces: Sequence[_Letters],
        x: float,
        y: float,
        size: float,
    ) -> None:
        """Fill outlines, which is much faster than drawing text. At whole pixels, equal letters compress well."""
        outlines = [piece.path for piece in pieces]
        to_size = Affine2D().scale(size)
        path = Path.make_compound_path(*outlines).transformed(to_size)
        corners: Any = path.vertices
        start = 0
        for letters, width in pieces:
            end = start + len(letters)
            corners[start:end] += round(x), round(y)
            start = end
            x += width * size
        self._context.set_snap(False)  # it would distort letters that have only straight lines
        self._renderer.draw_path(self._context, path, Affine2D(), self._context.get_rgb())
        self._context.set_snap(None)

    def _use(self, look: Look) -> None:
        width = look.width * self._points
        if width and self._has_pixels:
            width = max(width, THINNEST / self._renderer.points_to_pixels(1.0))
        dashes = [width * length for length in look.dashes]
        self._context.set_foreground(look.line or look.fill)
        self._context.set_linewidth(width)
        self._context.set_dashes(0, dashes or None)


@lru_cache(maxsize=1000)
def _line(text: str, font: FontProperties, file: str) -> _Line:
    """Split a Latin text into letters. In other scripts, neighbours can change the form and the order of letters."""
    parts = text if max(text, default="") < FIRST_ACCENT else [text]
    pieces = [_letters(part, font, file) for part in parts]
    return _Line(pieces, sum(piece.width for piece in pieces))


@lru_cache(maxsize=1000)
def _letters(text: str, font: FontProperties, _file: str) -> _Letters:
    """Return the outlines of a text. The file tells fonts apart that are both called "sans-serif"."""
    corners, codes = text_to_path.get_text_path(font, text)
    # between two bars, the space around the letters counts too
    with_text, *_ = text_to_path.get_text_width_height_descent(f"|{text}|", font, False)
    without_text, *_ = text_to_path.get_text_width_height_descent("||", font, False)
    to_size_1 = Affine2D().scale(1 / text_to_path.FONT_SCALE)
    return _Letters(Path(corners, codes).transformed(to_size_1), with_text - without_text)


def _ink_of(text: Text) -> str:
    if text.colour:
        return dark(text.colour)
    return INKS.get(text.style.removeprefix("bold").strip(), INK)


def _look_of(rect: Rect) -> Look:
    if rect.style in ("token", "cell"):
        return Look(dark(rect.colour))
    if rect.style == "cell zero":
        return Look("", rect.colour, 1)
    return RULES.get(rect.style) or RECTS[rect.style]


def _path_of(rect: Rect) -> Path:
    """Return the outline of a rectangle or, for one of the RULES, the line along its middle."""
    if rect.style in RULES:
        x, y = rect.x + rect.width / 2, rect.y + rect.height / 2
        if rect.width > rect.height:
            return Path([(rect.x, y), (rect.right, y)])
        return Path([(x, rect.y), (x, rect.bottom)])
    radius = min(rect.radius, rect.width / 2, rect.height / 2)
    corners = BoxStyle.Round(0, radius) if radius else BoxStyle.Square(0)  # only a square one is aligned with pixels
    return corners(rect.x, rect.y, rect.width, rect.height, 1)


def _line_and_head(arrow: Arrow) -> Iterator[tuple[Path, Look]]:
    line, head = arrow.parts()
    look = ARROWS[arrow.style]
    colour = arrow.colour or look.line
    yield Path(line), look._replace(line=colour)
    yield Path(head), Look(colour)
