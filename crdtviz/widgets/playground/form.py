"""The widgets of a playground, and how they are arranged. What they do is in playground.py."""

from collections.abc import Sequence
from typing import Any

import ipywidgets as w
from markupsafe import Markup

from ...base.words import isolate
from ...pictures.player import Player
from ...types import find
from ..games.phones import Phones
from ..shared.new_names import NewNamesButton
from ..shared.panel import Panel, touchable
from .incidents import choices

WRAP = {"flex_flow": "row wrap"}
LOAD = "Load the counterexample"  # the label of a button
SETTINGS, TOOLS = "Data type, public reports, who takes part", "More tools"  # the titles of the folded parts


class Form(Panel):
    """A base class of Playground: first the verdict, then the phones beside the schedule, and then the player."""

    phones: Phones
    buttons: dict[str, w.Button]  # by their labels

    def _create_widgets(self, kinds: Sequence[str]) -> None:
        """Create the widgets that show the draft and its result, with a choice between some data types."""
        fit = {"max_width": "calc(100% - 4px)"}  # for narrow pages
        look: dict[str, Any] = {"style": {"description_width": "initial"}, "layout": fit}
        field = {**look, "continuous_update": False}  # sent when complete, and before the next click
        titles = [(find(kind).title, kind) for kind in dict.fromkeys(kinds)]
        reports = [("choose one", ""), *choices(kinds)]
        # users' programs read these controls, so `kind`, `names` and `story` keep their names
        self.kind = w.Dropdown(options=titles, description="Data type", **look)
        self.report = w.Dropdown(options=reports, description="A public report", **look)
        self.names = w.Text(description="Who takes part", **field)
        self.story = w.Textarea(description="The schedule (tap outside to apply it)", rows=7, **field)
        self.controls = self.kind, self.report, self.names, self.story
        self.item = w.Text(description="A new item", placeholder="for example, oat milk", **field)
        self.new_item = w.HBox([self.item], layout=WRAP)
        # each change replaces the player, and the kernel cannot see how its switch was set
        self.graph = w.Checkbox(False, description="Keep the merge graph open", indent=False, layout=fit)
        self.says = w.HTML().add_class("jp-RenderedHTMLCommon")
        self.new_names = NewNamesButton()
        self._heading = w.HTML().add_class("heading")
        self.page = w.HTML()

    def stage(self, beside: Sequence[w.Widget]) -> w.VBox:
        """Return the phones below their heading, with some widgets next to them."""
        column = w.VBox(beside).add_class("beside")
        self.floor = w.HBox([self.phones, column]).add_class("floor")
        return touchable(w.VBox([self._heading, self.floor]))

    def full_form(self) -> list[w.Widget]:
        """Return the parts of a playground with all its controls."""
        for control in self.controls:
            control.layout.width = "auto"
        self.new_item.children += (self.buttons["Add to phones"],)
        settings = w.VBox([self.kind, self.report, self.names])
        rare = self._bar("Shrink", "Text ⇄ JSON", "Save", "Which data types fit?")
        tools = w.VBox([rare, self.new_item, self.graph])
        folded = w.Accordion([settings, tools], titles=(SETTINGS, TOOLS))
        stage = self.stage([self.story, self._bar("Undo", "Redo", "New schedule"), folded])
        answers = self.new_names, self._bar(LOAD)
        result = w.HBox([self.says, *answers]).add_class("result")
        stage.children = result, *stage.children
        return [stage.add_class("full"), self.page]

    def simple_form(self) -> list[w.Widget]:
        """Return the parts of a simple playground. It has the other controls too, but does not show them."""
        settings = self.kind, self.report, self.names
        self.unseen = *settings, self.new_item, self.graph, self.new_names, self.story
        bar = self._bar(*self.buttons)
        stage = self.stage([bar, self.says]).add_class("simple")
        return [stage, self.page]

    def _bar(self, *labels: str) -> w.HBox:
        """Return a row with those of these buttons that the playground has."""
        buttons = [self.buttons[label] for label in labels if label in self.buttons]
        return w.HBox(buttons).add_class("bar")

    def _show_heading(self, player: Player, version: int) -> None:
        """Say which version of a player the phones show, and when. The player itself may be at another step."""
        name = player.traces[version].name
        if name in player.family.versions:
            name = f"the {name} version"
        count = len(player.schedule)
        when = f"after the last step ({count})" if count else "before the first step"
        heading = Markup("These phones show <b>{}</b> {}. Tap one to add a step.").format(isolate(name), when)
        if count and len(player.versions) > 1:
            heading += " The versions are compared below."
        self._heading.value = heading
