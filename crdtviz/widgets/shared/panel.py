"""The base class of the widgets, which closes them when their cell runs again, and messages as HTML."""

import re
from collections.abc import Sequence
from typing import Any
from uuid import uuid4

import IPython
import ipywidgets as w
from markupsafe import Markup

from ...pictures.player.pages import NO_FORMULAS, PAGES, SCOPE, SHEETS, marked_up

WIDGET_VIEW = "application/vnd.jupyter.widget-view+json"
PARAGRAPHS = {"✓": "<p role=status><b>{}</b></p>", "✗": "<p role=status class=crdtviz-problem>{}</p>"}


def paragraphs(lines: Sequence[str]) -> str:
    """Return texts as HTML paragraphs; those with a ✓ are bold, those with a ✗ have a class, and line breaks stay."""
    page = Markup("")
    for line in lines:
        form = PARAGRAPHS.get(line[:1], "<p role=status>{}</p>")
        page += Markup(form).format(marked_up(line).replace("\n", Markup("<br>")))
    return page


def cell_request() -> dict[str, Any]:
    """Return the message that runs the current cell. Outside of a notebook, it is empty."""
    shell = IPython.get_ipython()
    if request := getattr(shell, "parent_header", None):
        return dict(request)
    kernel = getattr(shell, "kernel", None)  # in a browser, only the kernel has it
    return getattr(kernel, "_parent_header", {})


class Result:
    """A result of the running cell, as HTML, that can change later. Outside of a notebook, it does nothing.

    A change is saved with the notebook, but it does not reach Voilà or a page that was reloaded. So what has to change
    after the cell has ended belongs in a widget.
    """

    def __init__(self, page: str = ""):
        self.shell, self.name = IPython.get_ipython(), uuid4().hex  # the name is not saved with the notebook
        self.publish(page, update=False)

    def publish(self, page: str, update: bool = True) -> None:
        """Show `page` in the place of what was there. An empty one removes this result, but no other of the cell."""
        if hasattr(self.shell, "kernel"):
            text = Markup(re.sub(r"(?s)<(style|script)>.*?</\1>", "", page)).striptags()
            bundle = {"text/html": page, "text/plain": text} if page else {}
            self.shell.display_pub.publish(bundle, transient={"display_id": self.name}, update=update)


STYLE = SHEETS["panel"]
AGAIN = Markup(PAGES.get_template("panel.html").render(panel_style=Markup(STYLE)))


type _Panels = list[Panel]  # traitlets reads the annotations of a class before that class exists


class Panel(w.VBox):
    """A box of widgets that is closed when its cell runs again. The kernel would keep it, although no page shows it.

    When the cell runs again, the value in `keeps` is passed on: the new panel in the same position has it as `former`.
    """

    below: Result | None = None
    made: dict[tuple[str, str], _Panels] = {}  # by cell and run
    kept: dict[str, list] = {}  # by cell: the `keeps` of its panels in earlier runs
    keeps: Any = None
    former: Any = None
    unseen: Sequence[w.Widget] = ()  # widgets that are not among its children, and must be closed with it

    def __init__(self, children: Sequence[w.Widget]):
        super().__init__(children)
        self.add_class("crdtviz-panel")
        without_formulas(self)
        request = cell_request()
        if cell := request.get("metadata", {}).get("cellId"):
            now = cell, request["header"]["msg_id"]
            for past in [run for run in self.made if run[0] == cell and run != now]:
                passed_on = [panel.keeps for panel in self.made[past]]
                not_reached = self.kept.get(cell, [])[len(passed_on) :]  # by a run that was stopped
                self.kept[cell] = passed_on + not_reached
                for panel in self.made.pop(past):
                    close(panel)
            panels = self.made.setdefault(now, [])
            self.former = next(iter(self.kept.get(cell, [])[len(panels) :]), None)
            self.keeps = self.former  # in case the run is stopped before this panel is complete
            panels.append(self)

    def __repr__(self) -> str:
        """Return what an export or a terminal shows in place of the widgets."""
        return f"{type(self).__name__} works only in a running notebook."

    def _ipython_display_(self) -> None:
        """Show the panel in a notebook, with a result below it that stays when the notebook is saved."""
        IPython.get_ipython().display_pub.publish(self._repr_mimebundle_())
        self.below = Result(AGAIN)

    def _display_with(self, page: str) -> None:
        """Show the panel and a page that is saved. The panel gets no text form, so nbval compares only the page."""
        shell = IPython.get_ipython()
        if not hasattr(shell, "kernel"):  # IPython in a terminal
            print(self)
            return
        view = {"model_id": self.model_id, "version_major": 2, "version_minor": 0}
        picture = {"text/html": page, "text/plain": str(self)}  # made first, so that both appear at once
        shell.display_pub.publish({WIDGET_VIEW: view})
        shell.display_pub.publish(picture)


def touchable(box: w.Box) -> w.Box:
    """Give a box the classes that the style of the phones needs, and return it."""
    return box.add_class("crdtviz").add_class(SCOPE).add_class("touch")


def without_formulas(widget: w.DOMWidget) -> w.DOMWidget:
    """Keep MathJax from setting the text of a widget as a formula, and return the widget."""
    for name in NO_FORMULAS:
        widget.add_class(name)
    return widget


def close(widget: w.Widget) -> None:
    """Close a widget with its children, layout and style; ipywidgets would close only the widget itself."""
    inside = *getattr(widget, "children", ()), *getattr(widget, "unseen", ())
    styles = getattr(widget, "layout", None), getattr(widget, "style", None)
    for part in filter(None, (*inside, *styles)):
        close(part)
    widget.close()
