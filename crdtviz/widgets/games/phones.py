"""Phones as widgets: each shows its items, and a button for every event that can happen there next."""

from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Sequence
from typing import Any

import ipywidgets as w

from ...base.words import capitalized, filled, isolate, visible
from ...pictures.player import Player
from ...pictures.player.pages import PAGES, css
from ...pictures.primitives.colours import REPLICAS
from ...schedules.events import Event
from ...schedules.writing import sentence, worded
from ...types import Family
from ...types.operations import sends_operations
from ..shared.panel import without_formulas

TAPS = {  # the label of a button, by kind of event, in the order on a phone; an item is removed by a tap on it
    "add": "Add {1}",
    "write": "Write {1}",
    "set": "Set {1} to {2}",
    "merge": "Merge {0}'s copy",
    "delta": "Get {0}'s change {2}",
    "ack": "Get {0}'s ack",
    "observe": "Hear from {0}",
    "purge": "Purge",
    "depart": "Leave",
    "reset": "Lose all data",
}
WIRES: Any = PAGES.get_template("wires.html").module  # its macros
ROWS = {"merge": "merges", "purge": "rare"}  # where the button of an event is, if `row_of` has no other rule for it


def key_of(event: Event, family: Family) -> Event:
    """Return what identifies the button of an event. An element has only one, which writes another value each time."""
    if "element" in family.roles(event):
        return family.without(event, "timestamp", "value")
    return family.without(event, "timestamp", "letter")


def is_tap_on_screen(event: Event, family: Family) -> bool:
    """Return whether the button of an event is a part of what the replica shows."""
    return event[0] in (family.removal, *family.edits)


def is_offered(event: Event, family: Family, elements: Sequence[str]) -> bool:
    """Return whether an event has a button below the view. If it is about an item, that must be in `elements`."""
    return not is_tap_on_screen(event, family) and family.item(event) in (None, *elements)


def row_of(event: Event, family: Family) -> str:
    """Return the part of a phone that has the button of an event."""
    if event[0] == family.removal:  # also for items that cannot be removed
        return "things"
    return ROWS.get(event[0], "adds" if family.is_update(event) else "rare")


def instructions(family: Family) -> list[str]:
    """Say how to use the buttons that are a part of what a replica shows."""
    if family.edits:
        return ["Tap a + to insert a letter there, or a letter to delete it."]
    return ["To remove an item, tap it."] if family.removal else []


def label(event: Event) -> str:
    """Return the label of an event's button. For an unknown kind, it is the event without its replica."""
    kind, replica, *rest = map(visible, event)
    plain = " ".join([capitalized(kind), *map(str, rest)])
    return filled(TAPS.get(kind, ""), [replica, *rest]) or plain


class Phones(w.Box):
    """A phone for each replica in `names`. A tap on a button calls `tapped` with its event.

    Buttons are created once, and then hidden or disabled: this keeps the keyboard focus, and no button moves.
    """

    def __init__(
        self,
        names: Sequence[str],
        tapped: Callable[[Event], None],
        family: Family,
    ):
        self.names, self.tapped, self.family = names, tapped, family
        self.events: dict[Event, Event] = {}  # the possible events, by what identifies their buttons
        self.taps: dict[tuple, w.Button] = {}  # by (what identifies the event, number of the copy)
        self.rows: dict[str, dict] = {}  # the boxes that hold the buttons of each phone, by `row_of`
        self._classes: dict[w.DOMWidget, list[str]] = {}  # the CSS classes that change from step to step
        self.phones = {name: self.phone(name) for name in names}
        self.between = w.HTML().add_class("between")  # what the last event sent from phone to phone
        style = css("page", "phones", "touch")
        for k, colour in enumerate(REPLICAS, 1):
            style += f".touch .column:nth-child({k}){{--c:{colour}}}"
        sheet = w.HTML(f"<style>{style}</style>", layout={"display": "none"})
        super().__init__([sheet, w.HBox([*self.phones.values()]).add_class("row"), self.between])
        self.add_class("arena").add_class(f"for-{min(len(names), 4)}")
        if family.edits:
            self.add_class("letters")

    def phone(self, name: str) -> w.VBox:
        """Return an empty phone, with room below it for what the replica stores."""
        rows = {row: w.VBox().add_class(row) for row in ("things", "adds", "merges", "rare")}
        self.rows[name] = rows
        who = without_formulas(w.Label(isolate(name))).add_class("who")
        screen = w.VBox([who, *rows.values()]).add_class("phone")
        return w.VBox([screen, w.HTML().add_class("stores")]).add_class("column")

    def show(self, player: Player, able: Iterable[Event], elements: Sequence[str], version: int = -1) -> None:
        """Show the last step of `player`, in its first (0) or last (-1) version, and what is `able` to happen next.

        Buttons that add or write something are hidden unless it is one of the `elements`.
        """
        self.events = {key_of(event, self.family): event for event in able}
        now = player.step(len(player.schedule))
        world = now["worlds"][version]
        kinds = [*TAPS]
        for event in sorted(self.events, key=lambda event: kinds.index(event[0]) if event[0] in kinds else -1):
            if not is_tap_on_screen(event, self.family):
                does = self.family.without(self.events[event], "timestamp")  # it depends on the time of the tap
                text = label(does)
                if does[0] == "merge" and sends_operations(player.traces[version].version):
                    text, does = f"Receive from {visible(does[1])}", worded(does)
                self.label((event, 0), text, sentence(does))
        on_screen = {key for screen in world["phones"] for key in self.fill(screen)}
        if self.family.edits:
            on_screen.update(self.fill_letters(player, version))
        for (event, which), tap in self.taps.items():
            if (event, which) not in on_screen:
                there = is_offered(event, self.family, elements)
                tap.disabled = not there or event not in self.events
                self._set_classes(tap, [] if there else ["away"])
        alone = player.open and len(player.versions) == 1  # for several versions, the player shows it
        for column, stored in zip(self.phones.values(), world["stores"]):
            column.children[1].value = str(WIRES.stores(stored)) if alone else ""
        wire = WIRES.tap(now) if now["at"] else ""
        if now["flow"]:
            wire = WIRES.wires(now, world["load"])
        self.between.value = f"<div class=phones>{wire}</div>"

    def rest(self) -> None:
        """Disable all buttons until the next `show`."""
        self.events = {}
        for tap in self.taps.values():
            tap.disabled = True

    def fill(self, screen: dict) -> Iterator[tuple]:
        """Show the items of a screen, each as a button that removes it. Yields their keys in `taps`."""
        name, seen = screen["lane"]["name"], Counter[Any]()
        family = self.family
        for item, marks in sorted(screen["rows"], key=lambda row: "gone" in row[1]):  # a new value keeps the button
            event, tooltip = (family.removal, name, ""), ""
            if not family.display.is_value:
                event = family.removal, name, family.element(item)
            if family.removal:
                tooltip = sentence(event)
            which = seen[event]
            seen[event] += 1
            row = self.label((event, which), str(visible(item)), tooltip)
            row.disabled = event not in self.events or "gone" in marks or "missing" in marks
            self._set_classes(row, ["is", *marks.split()])  # touch.css adds the words "new", "wrong" and "missing"
            yield event, which
        come = {-1: ["from-left"], 0: [], 1: ["from-right"]}[screen["come"]]
        phone = self.phones[name].children[0]
        states = [state for state in ("here", "left") if screen[state]]
        self._set_classes(phone, states + come)

    def _set_classes(self, widget: w.DOMWidget, classes: list[str]) -> None:
        """Replace the CSS classes that this method gave a widget before, in a single message to the browser."""
        former = self._classes.get(widget, [])
        if classes == former:
            return
        with widget.hold_sync():
            for name in former:
                widget.remove_class(name)
            for name in classes:
                widget.add_class(name)
        self._classes[widget] = classes

    def fill_letters(self, player: Player, version: int) -> Iterator[tuple]:
        """Show the letters of each text as buttons that delete them, between buttons that insert. Yields their keys."""
        trace = player.traces[version]
        insert, delete = self.family.edits[0], self.family.opposite
        for name in self.names:
            buttons = [((insert, name, 0), "+")]
            for position, letter in enumerate("".join(trace.view(len(trace), name))):
                buttons.append(((delete, name, position), visible(letter)))
                buttons.append(((insert, name, position + 1), "+"))
            for key, text in buttons:
                event = self.events.get(key)
                tap = self.label((key, 0), text, sentence(event) if event else "")
                tap.disabled = not event
                self._set_classes(tap, [key[0]])
                yield key, 0

    def label(
        self,
        key: tuple[Event, int],
        text: str,
        tooltip: str,
    ) -> w.Button:
        """Return the button with a key of `taps`, after giving it its text. It is created if there is none."""
        if key not in self.taps:
            self.add(*key)
        self.taps[key].description, self.taps[key].tooltip = isolate(text), isolate(tooltip)
        return self.taps[key]

    def add(self, event: Event, which: int) -> None:
        """Create the button of an event, on its phone and in its row. `which` counts copies of an equal item."""

        def tapped(tap: w.Button) -> None:
            if event in self.events:  # a second tap can come too late
                self.tapped(self.events[event])
                if tap.disabled and (near := self.nearest(tap)):
                    near.focus()

        tap = w.Button()
        tap.on_click(tapped)
        self.taps[event, which] = tap
        family = self.family
        at = event[1] if is_tap_on_screen(event, family) else family.parties(event)[1]
        box = self.rows[at][row_of(event, family)]
        box.children = [*box.children, tap]

    def nearest(self, tap: w.Button) -> w.Button | None:
        """Return the button that gets the focus after `tap` was disabled: the next enabled one, on this phone first."""
        phones = []
        for rows in self.rows.values():
            phones.append([button for row in rows.values() for button in row.children])
        this, *others = sorted(phones, key=lambda buttons: tap not in buttons)
        place = this.index(tap)
        order = [*this[place:], *reversed(this[:place]), *(button for buttons in others for button in buttons)]
        return next((button for button in order if not button.disabled), None)
