"""The table of lesson 05: choose what each device has reported, and see the minimum that decides a purge."""

from collections.abc import Sequence
from copy import deepcopy
from typing import Any, NamedTuple

import ipywidgets as w

from ...base.errors import pick
from ...base.words import series
from ...pictures.player.pages import PAGES
from ...types.tombstone_gc import FAMILY
from ...types.tombstone_gc.invariant import asked_and_acks, reported
from ..shared.panel import AGAIN, Panel

MEMBERS = "door", "phone", "laptop"
NO_REPORT, ADD, REMOVE = 0, 1, 2  # the number of the door's latest update that a device has acknowledged
CHOICES = [("none", NO_REPORT), ("1: add", ADD), ("2: remove", REMOVE)]


class Column(NamedTuple):
    """What a version does: the report of each device that it waits for, and whether it purges the tombstone."""

    numbers: dict[str, int]
    purges: bool

    @property
    def minimum(self) -> int:
        """The lowest of the numbers."""
        return min(self.numbers.values())


class Acknowledgements(Panel):
    """A table of whom the door waits for, the minimum of their reports, and whether it purges Tom's tombstone.

    Its controls need a kernel. A saved notebook keeps the first table, which JupyterLab and Jupyter Notebook hide while
    the controls work. Other clients show both.

    >>> Acknowledgements("broken")

    versions: any of "broken", "attempt" and "fixed"; by default, all three. Results are marked as right or wrong only
        if "fixed" is among them, because the marks would give its rule away.

    `reports` (by device), `laptop_left` and `printer_reported` are the controls. Raises ScheduleError for an unknown
    version.
    """

    def __init__(self, *versions: str):
        for version in versions:
            pick(version, FAMILY.versions, "version")
        self._versions: Sequence[str] = versions or list(FAMILY.versions)
        self.reports = {"phone": _choice("phone", REMOVE), "laptop": _choice("laptop", NO_REPORT)}
        self.laptop_left = w.Checkbox(description="the laptop has left the group", indent=False)
        self.printer_reported = w.Checkbox(description="a printer has reported 0", indent=False)
        self._table = w.HTML(self.html())
        choices = list(self.reports.values())
        checkboxes = [self.laptop_left, self.printer_reported]
        for control in choices + checkboxes:
            control.observe(self._redraw, "value")
        super().__init__([*choices, w.HBox(checkboxes), self._table])
        self.add_class("crdtviz-acks-panel")

    def __str__(self) -> str:
        lines = []
        for version, column in self._columns().items():
            numbers = [f"{name} ({number})" for name, number in column.numbers.items()]
            result = "purges" if column.purges else "keeps"
            lines.append(f"{version}: waits for {series(numbers)}.")
            lines.append(f"  The minimum is {column.minimum}, so it {result} the tombstone.")
        return "\n".join(lines)

    def html(self) -> str:
        """Return the present table as HTML, with its style, for use in any page."""
        template = PAGES.get_template("acknowledgements.html")
        return template.render(rows=self._rows(), columns=self._columns(), needed=REMOVE)

    def _ipython_display_(self) -> None:
        self._display_with(self._stored_page())

    def _stored_page(self) -> str:
        return f"<div class=crdtviz-acks-stored>{self.html()}</div>{AGAIN}"

    def _redraw(self, _: object) -> None:
        self._table.value = self.html()

    def _door(self, version: str) -> Any:
        """Return the door just before its purge. It has added and removed Tom, and has received the chosen reports."""
        replica_class = FAMILY.versions[version]
        door = replica_class("door", MEMBERS)
        door.add("tom")
        states = {ADD: deepcopy(door)}
        door.rem("tom")
        states[REMOVE] = door
        for name, choice in self.reports.items():
            if choice.value != NO_REPORT:
                device = replica_class(name, MEMBERS)
                device.merge(states[choice.value])
                door.ack(device)
        if self.laptop_left.value:
            door.depart("laptop")
        if self.printer_reported.value:
            door.observe("printer")
        return door

    def _columns(self) -> dict[str, Column]:
        return {version: _purge(self._door(version)) for version in self._versions}

    def _rows(self) -> dict[str, str]:
        """Return the devices, each with what the door knows about it."""
        rows = {"door": "made the remove"}
        for name, choice in self.reports.items():
            rows[name] = "never reported" if choice.value == NO_REPORT else f"reported {choice.value}"
        if self.laptop_left.value:
            rows["laptop"] += ", has left"
        if self.printer_reported.value:
            rows["printer"] = "reported 0, not a member"
        return rows


def _choice(device: str, value: int) -> w.ToggleButtons:
    """Return the buttons for what a device has reported."""
    return w.ToggleButtons(options=CHOICES, value=value, description=f"Report from the {device}")


def _purge(door: Any) -> Column:
    """Let the door try to purge, and return what it compared and what it did."""
    asked, acks = asked_and_acks(door)
    numbers = {name: reported(name, "door", acks) for name in sorted(asked)}
    door.purge()
    return Column(numbers, purges=not door.tombstones)
