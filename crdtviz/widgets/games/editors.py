"""Editors: a text field for each of two replicas of a text, with the tree of its letters."""

import json
from collections.abc import Callable, Sequence
from time import monotonic
from typing import Any

import ipywidgets as w

from ...base.errors import ScheduleError
from ...base.words import common_start
from ...models.text import Text
from ...pictures.player.pages import css
from ...pictures.primitives.colours import replica_colours
from ...runs.run import Run
from ...schedules.events import Event
from ...types.text import FAMILY, tree
from ..shared.own_code import run_versions, what_stopped
from ..shared.panel import Panel, paragraphs, touchable
from .phones import WIRES

WRITERS = "ana", "ben"
LETTERS = 80  # the most that can be typed, so that the trees stay readable
LATE = 1  # in seconds: how long after a send an earlier key press can still arrive

_Entry = tuple[str, int]  # the text of a field after a change, and the number of letters after its cursor


def edits(name: str, old: str, new: str, after_cursor: int) -> list[Event]:
    """Return the deletes and inserts that turn one text into another.

    A t typed before "tea" gives the same text as a t typed after its t. The number of letters after the cursor tells
    them apart. If it fits no possible place, the first one is chosen.
    """
    shorter = min(len(old), len(new))
    start = common_start(old, new)
    same_end = common_start(old[::-1], new[::-1])
    if shorter - start <= after_cursor <= same_end:
        same_end = after_cursor
    start = min(start, shorter - same_end)
    deleted = len(old) - start - same_end
    events: list[Event] = [("delete", name, start)] * deleted
    for position in range(start, len(new) - same_end):
        events.append(("insert", name, position, new[position]))
    return events


def text_class(version: str | Callable) -> type:
    """Return the class for a version of the text, or for a function `place`."""
    made = FAMILY.version(version)
    if not issubclass(made, Text):
        raise ScheduleError("the editors can draw only our own text; pass a function `place`, or a subclass of Text")
    return made


class Editors(Panel):
    """Two text fields to type into, each with a button that sends its edits to the other. It needs a running kernel.

    >>> Editors("broken", "hot tea")

    version: "broken", "attempt", "fixed", your own function `place`, or a subclass of `crdtviz.models.Text`.
    text: what both see at the start.

    There is room for 80 characters, including deleted ones. Where the cell's script cannot reach the fields, the
    cursor is guessed, so a character typed next to an equal one may be recorded on its other side.
    If the kernel takes more than a second to answer, wait for it before you press Send.
    """

    def __init__(self, version: str | Callable = "fixed", text: str = ""):
        if not isinstance(text, str) or len(text) > LETTERS:
            raise ScheduleError(f"the editors need a text of at most {LETTERS} letters to start with")
        self.version, self.text = text_class(version), text
        self.fields: dict[str, w.Text] = {}
        self._logs: dict[str, w.Text] = {}  # hidden; cursors.js fills them
        self.buttons: dict[str, w.Button] = {}
        self.trees: dict[str, w.HTML] = {}
        columns = [self.column(*WRITERS), self.column(*reversed(WRITERS))]
        self.says = w.HTML().add_class("verdict")
        self.again = w.Button(description="Start again")
        self.again.on_click(lambda _: self.restart())
        style = css("page", "phones", "touch", "editors")
        sheet = w.HTML(f"<style>{style}</style>", layout={"display": "none"})
        below = w.HBox([self.again, self.says]).add_class("bar")
        editors = w.HBox(columns).add_class("editors")
        super().__init__([sheet, editors, below, *self._logs.values()])
        touchable(self)
        self.restart()

    def column(self, name: str, other: str) -> w.VBox:
        """Return the field, the button and the tree of a writer."""
        field = self.fields[name] = w.Text(description=name)
        field.observe(lambda _: self.typed(name), "value")
        log = self._logs[name] = w.Text("[]", layout={"display": "none"})
        log.add_class("crdtviz-log")
        log.observe(lambda change: self._read_log(name, change), "value")
        button = self.buttons[name] = w.Button(description=f"Send to {other}")
        button.on_click(lambda _: self._deliver(name, other))
        self.trees[name] = w.HTML()
        border = f"2px solid {replica_colours(WRITERS)[name]}"
        parts = [w.HBox([field, button]), self.trees[name]]
        return w.VBox(parts, layout={"border": border})

    def restart(self) -> None:
        """Give both writers the first text again."""
        self.new_run()
        self.late_until = 0.0
        self._after_cursor = dict.fromkeys(WRITERS, 0)  # in letters, after each writer's last edit
        self._logged: dict[str, str] = {}  # what a field contains according to its log, if that is in use
        self.problem = ""  # an error in the rule, after which the editors stop
        self.too_long: set[str] = set()  # the writers whose text is over the limit
        inserts = edits(WRITERS[0], "", self.text, 0)
        self.play([*inserts, ("merge", *WRITERS)])

    def new_run(self) -> None:
        """Create two empty replicas."""
        self.run = Run(FAMILY, self.version, WRITERS, copies=True)
        self.run.start()

    def view(self, name: str, step: int = -1) -> str:
        """Return the text of a replica after a step, by default the last one."""
        return "".join(self.run.view(step, name))

    def _deliver(self, name: str, other: str) -> None:
        """Deliver the edits of one writer to the other."""
        self.play([("merge", name, other)])
        self.late_until = monotonic() + LATE

    def typed(self, name: str) -> None:
        """Apply what has changed in a field, unless its log does that. Assume that the cursor has not been moved."""
        if name in self._logged:
            self._fill(name)
            return
        old = self.view(name)
        new = self.fields[name].value
        if new == old and name not in self.too_long:
            return  # `show` has filled the field
        if len(new) == 1 and len(old) > 2:  # all was replaced; if two letters become one, that may be a Backspace
            self._apply(name, [("", 0), (new, 0)])
        else:
            self._apply(name, [(new, self._after_cursor[name])])

    def _read_log(self, name: str, change: Any) -> None:
        """Apply the entries that were added to the log of a field."""
        known = len(json.loads(change.old))
        entries = json.loads(change.new)[known:]
        if entries:
            self._logged[name], _ = entries[-1]
            self._apply(name, entries)

    def _apply(self, name: str, entries: Sequence[_Entry]) -> None:
        """Apply the changes of a field. A text that has no room stays there, until it is shortened."""
        if self.problem:
            return
        step, events = self.typed_after(name, entries)
        if not self._has_room(events):  # the last text may have been shortened enough
            step, events = self.typed_after(name, entries[-1:])
        if not self._has_room(events):
            self.too_long.add(name)
            self.show()
            return
        self.too_long.discard(name)
        text, _ = entries[-1]
        for kind, _, position, *_ in events:
            cursor = position + 1 if kind == "insert" else position
            self._after_cursor[name] = len(text) - cursor
        past = self.run.schedule
        if step < len(past):
            self.new_run()
            events = past[:step] + events + past[step:]
        self.play(events)

    def _has_room(self, events: list[Event]) -> bool:
        """Return whether the trees have room for the letters of further edits."""
        kinds = [event[0] for event in self.run.schedule + events]
        return kinds.count("insert") <= LETTERS

    def typed_after(
        self,
        name: str,
        entries: Sequence[_Entry],
    ) -> tuple[int, list[Event]]:
        """Return after which step a writer has typed some texts, and their edits.

        While the kernel is busy, the browser holds back key presses, and a click on a button can overtake them. The
        late text then lacks the letters that were sent, although nobody has deleted them. Just after a send, the text
        is therefore compared with the steps before the send as well, and the one that needs the fewest edits is chosen.
        """
        steps = [len(self.run)]
        if monotonic() < self.late_until:
            while self.run.parties(steps[-1])[0]:  # it has a source, so it is a send
                steps.append(steps[-1] - 1)
        choices: dict[int, list[Event]] = {}
        for step in steps:
            old = self.view(name, step)
            choices[step] = []
            for new, after_cursor in entries:
                choices[step] += edits(name, old, new, after_cursor)
                old = new
        return min(choices.items(), key=lambda choice: len(choice[1]))

    def play(self, events: Sequence[Event]) -> None:
        """Apply some events, and show the result."""

        def play_all() -> None:
            for event in events:
                self.run.play(event)

        result, _ = run_versions(play_all, [self.version])
        self.problem = what_stopped(result, [self.version]) if result.failed else ""  # the editors number no steps
        self.show()

    def show(self) -> None:
        """Show the texts and the trees. After an error in the rule, the fields keep what was typed."""
        for name, field in self.fields.items():
            field.disabled = bool(self.problem)
            self.buttons[name].disabled = bool(self.problem or self.too_long)
            self._fill(name)
            rows = tree(self.run.worlds[-2:], name, explain=False)
            self.trees[name].value = str(WIRES.stores([("", rows)]))
        self.says.value = paragraphs([self.status()])

    def _fill(self, name: str) -> None:
        """Put the text of a replica into its field, unless that would overwrite something that was typed."""
        if self.problem or name in self.too_long:
            return
        field = self.fields[name]
        if name in self._logged:
            if field.value != self._logged[name]:
                return  # the field and its log arrive separately, and one of them is still on its way
            self._logged[name] = self.view(name)
        field.value = self.view(name)

    def status(self) -> str:
        """Say what has stopped the editors, or else whether the writers have the same edits and the same text."""
        if self.problem:
            return f"{self.problem}. Correct the rule and run the cell again, or press Start again."
        if self.too_long:
            return f"There is room for {LETTERS} letters, including deleted ones. Type fewer, or press Start again."
        anas, bens = self.run.received[-1].values()
        if anas != bens:
            return "Some edits have not been sent yet."
        if self.run.diverged(len(self.run)):
            return "✗ Both have the same edits, but they see different texts."
        return "Both have the same edits, and see the same text."
