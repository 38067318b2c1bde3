"""The walkthrough: a player of the three versions, below controls for its steps and its columns."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping, Sequence
from functools import partial
from typing import Any

import ipywidgets as w
from markupsafe import Markup

from ..base.errors import ScheduleError
from ..base.guard import Case, users_call
from ..base.words import capitalized, isolate, series
from ..pictures.player import Player
from ..pictures.timeline import check_picture
from ..runs.trace import Trace
from ..types import Family, find
from ..types.family import Version, Versions, labelled_versions
from .break_it import run_versions
from .examples import Example, as_lines, example, further_example, published_examples, read_steps
from .panel import STYLE, Panel, Result, paragraphs
from .playground.edits import misread, shifted
from .report import TEMPLATES

FIRST, EDITED = "The lesson's example", "Your own steps"  # in the list of examples
YOURS = "yours"  # the label of the learner's column
WIDGET_VIEW = "application/vnd.jupyter.widget-view+json"
# Matches "event 2 (line 2)" after the ✗ or ⚠ of a message. A walkthrough says "Step 2" instead.
PLACE = re.compile(r"(?<=^. )[Ee]vent (\d+)(?: \(line \d+\))?", re.MULTILINE)


class Walkthrough(Panel):
    """Step through the broken, the attempted and the fixed version side by side, with their code and merge graphs.

    A notebook shows a Player with a button for full screen, and both work without a kernel. While a kernel runs, there
    are controls above them: a list of examples, the steps as text to edit, and a checkbox for each version.

    >>> Walkthrough("or_set", "add ana milk; add ben eggs; rem ana milk; ana -> ben", ["ana", "ben"], yours="tag")

    family, schedule, replicas, versions, explain: as for a Player.
    examples: more schedules to choose from, as {label: schedule}. The name of a question of the lessons stands for its
        schedule. The published cases of the data type follow them.
    yours: a rule or a class for one more column, which is unticked at first. Give its name as text to look it up in the
        notebook for each new picture; it then need not be defined yet.

    `player` is the Player that is shown, and `example`, `steps` and `shown` (by version) are the controls. The picture
    is an output of its own, so display a walkthrough directly, and not inside another widget.
    """

    def __init__(
        self,
        family: str | Family,
        schedule: Any,
        replicas: Sequence[str] | None = None,
        *,
        versions: Versions = ("broken", "attempt", "fixed"),
        examples: Mapping[str, Any] | None = None,
        yours: str | Callable | None = None,
        explain: str | None = None,
    ):
        self._family = find(family)
        self._yours = yours
        self._new_player = partial(Player, family, explain=explain, graph=True, code=True)
        labelled = labelled_versions(versions)
        self._versions = dict(labelled)
        if len(self._versions) < len(labelled) or YOURS in self._versions:
            raise ScheduleError(f'versions: give each a label of its own other than "{YOURS}", as {{label: version}}')
        self.player = self._new_player(schedule, replicas, self._versions)
        replicas = self.player.traces[0].replicas
        check_picture(self.player.schedule, replicas)
        first = example(schedule, replicas, self._family)
        self._examples = {FIRST: first}
        for label, steps in (examples or {}).items():
            self._examples[label] = further_example(steps, self._family)
        self._examples.update(published_examples(family, self._versions))
        self._examples[EDITED] = first
        self._busy = False  # whether a control is being changed by this class, and not by the user
        super().__init__(self._controls())
        self.add_class("crdtviz-controls")
        if self.former and self.former[0] == first:
            _, former_examples = self.former
            self._examples[EDITED] = former_examples[EDITED]
        self.keeps = first, self._examples

    def __str__(self) -> str:
        return str(self.player)

    @property
    def _chosen(self) -> Example:
        return self._examples[self.example.value]

    def _controls(self) -> list[w.Widget]:
        """Create the controls, and return their rows."""
        self.example = w.Dropdown(options=list(self._examples), description="Example")
        self.example.observe(partial(self._perform, self._load), "value")
        self.steps = w.Text(self._chosen.steps, description="Steps", continuous_update=False)
        self.steps.observe(partial(self._perform, self._edit), "value")
        labels = list(self.player.versions)
        if self._yours is not None:
            labels.append(YOURS)
        self.shown: dict[str, w.Checkbox] = {}
        for label in labels:
            self.shown[label] = _checkbox(label)
            self.shown[label].observe(partial(self._perform, self._draw), "value")
        self.says = w.HTML(paragraphs(["Edit the steps, and press Enter. An arrow leads from sender to receiver."]))
        choices = w.HBox([self.example, *self.shown.values()])
        return [choices, self.steps, self.says]

    def _ipython_display_(self) -> None:
        """Show the controls and the picture. The controls get no text form, so nbval compares only the picture."""
        shell = w.get_ipython()
        if not hasattr(shell, "kernel"):  # IPython in a terminal
            print(self)
            return
        view = {"model_id": self.model_id, "version_major": 2, "version_minor": 0}
        shell.display_pub.publish({WIDGET_VIEW: view})
        self.below = Result(_page(self.player), text=str(self))

    def _perform(self, action: Callable[[], list[str]], _: object) -> None:
        """Run a user's action, and show its remarks. If it fails, the text and the picture stay as they are."""
        if self._busy:
            return
        self._busy = True
        try:
            remarks = action()
        except ScheduleError as error:
            remarks = [f"✗ {capitalized(error.problems[0])}."]
        finally:
            self._busy = False
        lines = [PLACE.sub(r"Step \1", isolate(remark)) for remark in remarks if remark]
        self.says.value = paragraphs(lines)

    def _load(self) -> list[str]:
        """Show the chosen example before its first step."""
        self.steps.value = self._chosen.steps
        return self._draw(end=False)

    def _edit(self) -> list[str]:
        """Keep what was typed as an example of its own, and show how it ends."""
        self._examples[EDITED] = Example(self.steps.value, self._chosen.replicas)
        self.example.value = EDITED
        before = self.player.schedule
        remarks = self._draw()
        return [*remarks, shifted(before, self.player.schedule, self._family)]

    def _draw(self, end: bool = True) -> list[str]:
        """Replace the picture, and return remarks on it. Raises ScheduleError if there is nothing to draw."""
        steps, known, remark = self._chosen
        events, replicas = read_steps(steps, known, self._family)
        check_picture(events, replicas)
        remarks = [remark, misread(as_lines(steps, self._family), replicas, self._family)]
        if replicas != tuple(known):
            remarks.append(f"Now taking part: {series(replicas)}.")
        ticked = [label for label, box in self.shown.items() if box.value]
        if not ticked:
            raise ScheduleError("no version is ticked; tick at least one")
        versions = {label: self._versions[label] for label in ticked if label != YOURS}
        case = Case(events, replicas)
        if YOURS not in ticked:
            if problem := self._draw_versions(case, versions, end):
                raise ScheduleError(f"{problem}; change the steps, or untick that version")
        elif problem := self._draw_with_yours(case, versions, end):
            self.shown[YOURS].value = False  # or else every change would wait for an endless loop
            remarks = self._draw(end) if len(ticked) > 1 else []
            remarks.append(f"✗ {problem} Then tick “{YOURS}” again.")
        elif not self.player.traces[-1].fails():
            remarks.append("Your code shows the right screens here, but other steps may still break it.")
        return remarks

    def _draw_with_yours(self, case: Case, versions: dict[str, Version], end: bool) -> str:
        """Replace the picture by one with the learner's column. If that fails, return the problem and its remedy."""
        yours = self._yours
        if isinstance(yours, str):
            yours = getattr(w.get_ipython(), "user_ns", {}).get(yours)
        if not callable(yours):
            return f"There is no function or class `{self._yours}` yet. Run the cell that defines it."
        if problem := self._draw_versions(case, versions | {YOURS: yours}, end):
            return f"{problem}. Correct your code, and run its cell."
        return ""

    def _draw_versions(self, case: Case, versions: dict[str, Version], end: bool) -> str:
        """Replace the picture. If a rule or class from the notebook fails, return the problem instead."""
        Trace(self._family, "fixed", *case)  # an impossible step is not the fault of that code
        draw = partial(users_call, self._picture, case, versions, end)
        result, problem = run_versions(draw, list(versions.values()))
        if not problem:
            self._show(*result.value)
        return problem

    def _picture(
        self,
        case: Case,
        versions: dict[str, Version],
        end: bool,
    ) -> tuple[Player, str, str]:
        """Return a player, its page and its text. Making any of them can run the learner's code."""
        player = self._new_player(case.schedule, case.replicas, versions, end=end)
        return player, _page(player), str(player)

    def _show(self, player: Player, page: str, text: str) -> None:
        self.player = player
        if self.below:
            self.below.publish(page, text=text)


def _checkbox(label: str) -> w.Checkbox:
    """Return the checkbox for a version. MathJax always reads its label, so what could begin a formula is escaped."""
    escaped = re.sub(r"[$\\]", r"\\\g<0>", label)
    return w.Checkbox(label != YOURS, description=escaped, indent=False)


def _page(player: Player) -> str:
    """Return a player as HTML, with the script for full screen and the style of the controls."""
    template = TEMPLATES.get_template("walkthrough.html")
    return template.render(player=Markup(player.html()), without_kernel=Markup(STYLE))
