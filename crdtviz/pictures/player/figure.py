"""A figure as SVG in a page, for a notebook without matplotlib, as on the web site."""

from ..graphs.svg import elements
from ..primitives.sheet import Sheet
from .pages import CellOutput, render


class SvgFigure(CellOutput):
    """A sheet as the output of a cell."""

    def __init__(self, sheet: Sheet):
        self.sheet = sheet

    def __str__(self) -> str:
        return self.sheet.alt

    def html(self) -> str:
        """Return it as HTML, with its style."""
        svg = elements(self.sheet.shapes)
        return render("figure.html", ["page", "plot", "figure"], sheet=self.sheet, svg=svg)
