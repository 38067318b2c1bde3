"""A figure as SVG in a page, for a notebook without matplotlib, as on the web site."""

from typing import NoReturn

from ..graphs.svg import elements
from ..primitives.sheet import Sheet
from .pages import CellOutput, render


class _NeedsMatplotlib(AttributeError):
    """Raised for what only an Axes has. A notebook shows only the message, without a traceback."""

    def _render_traceback_(self) -> list[str]:
        return [str(self)]


class SvgFigure(CellOutput):
    """A sheet as the output of a cell."""

    def __init__(self, sheet: Sheet):
        self.sheet = sheet

    def __str__(self) -> str:
        return self.sheet.alt

    def __getattr__(self, name: str) -> NoReturn:
        problem = f"This figure was drawn without matplotlib, so it has no `{name}`"
        raise _NeedsMatplotlib(f"{problem}: add the line `import matplotlib` to the cell that draws it.")

    def html(self) -> str:
        """Return it as HTML, with its style."""
        svg = elements(self.sheet.shapes)
        return render("figure.html", ["page", "plot", "figure"], sheet=self.sheet, svg=svg)
