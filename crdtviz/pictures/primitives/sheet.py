"""A figure as shapes. matplotlib paints it or, where that is missing, a page has it as SVG."""

from math import ceil

from .shapes import Shape, extent

MARGIN = 10


class Sheet:
    """The `shapes` of a figure from back to front, its size, and `alt`, a text that can take its place."""

    shapes: list[Shape]
    width: int
    height: int
    alt: str
    x, y = 0, 0  # its top left corner
    zoom = 1.2  # pixels for each unit, in a notebook

    def _fit(self) -> None:
        """Make it just large enough for its shapes and a margin."""
        area = extent(self.shapes)
        self.width = ceil(area.right) + MARGIN
        self.height = ceil(area.bottom) + MARGIN
