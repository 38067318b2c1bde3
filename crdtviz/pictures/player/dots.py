"""A row of numbered dots: deliver four deltas in any order, and watch the causal context of the receiver.

dots.html contains what follows every order of delivery; dots.css shows the one that the reader has chosen.
"""

from copy import deepcopy
from typing import Any, NamedTuple

from ...base.errors import pick
from ...base.words import series
from ...types.causal_context import FAMILY, dot_field
from ...types.notation import Field
from .pages import CellOutput, render
from .rules import as_text

SENDER, RECEIVER = "ana", "ben"
NOTES = {1: "pills", 2: "food", 3: "water", 4: "brush"}  # by the number of their dot


class Moment(NamedTuple):
    """The receiver after some deltas have arrived.

    order: the numbers of these deltas, in the order of their arrival.
    caption: what the last one did.
    later: the moment after each of the other deltas, by its number.
    """

    order: tuple[int, ...]
    receiver: Any
    caption: str
    later: dict[int, Moment]

    @property
    def dots(self) -> list[Field]:
        """All dots of the sender, as the receiver knows them."""
        added = {(SENDER, number): [note] for number, note in NOTES.items()}
        return [dot_field(self.receiver, (SENDER, number), f"A{number}", added) for number in NOTES]

    @property
    def context(self) -> dict[str, str]:
        """The vector and the cloud, as text."""
        return {"vector": as_text(self.receiver.vector), "cloud": as_text(self.receiver.cloud)}


class Dots(CellOutput):
    """A page on which the reader delivers Ana's four deltas in any order, and sees Ben's vector, gaps and cloud.

    It needs no kernel. For example, `Dots("fixed")`.

    version: the version of `causal_context` that Ben runs: "broken", "attempt" or "fixed".

    Raises ScheduleError for any other version.
    """

    def __init__(self, version: str = "fixed"):
        self.version = pick(version, FAMILY.versions, "version")
        sender = FAMILY.fixed(SENDER)
        self.deltas = {number: sender.add(note) for number, note in NOTES.items()}
        receiver = FAMILY.versions[version](RECEIVER)
        self.start = self.moment((), receiver, "Ben has received nothing yet.")

    def moment(self, order: tuple[int, ...], receiver: Any, caption: str) -> Moment:
        """Return a moment with all that can follow it."""
        later = {}
        for number, delta in self.deltas.items():
            if number not in order:
                after = deepcopy(receiver)
                after.merge(delta)
                change = what_happened(number, receiver, after)
                later[number] = self.moment((*order, number), after, change)
        return Moment(order, receiver, caption, later)

    def __str__(self) -> str:
        return "\n".join(self.words())

    def words(self) -> list[str]:
        """Return one order of delivery as text, a line for each delta."""
        lines, moment = [], self.start
        for number in (2, 4, 1, 3):
            moment = moment.later[number]
            lines.append(f"A{number} arrives. {moment.caption}")
        return lines

    def html(self) -> str:
        """Return the picture as HTML, with its style, for use in any page."""
        return render("dots.html", ["page", "choices", "dots"], dots=self, notes=NOTES)


def what_happened(number: int, before: Any, after: Any) -> str:
    """Say what the arrival of a delta did to the causal context of its receiver."""
    dot = f"A{number}"
    if before.claims(SENDER, number):
        return f"{dot} already counts as seen, so Ben ignores {NOTES[number]}, as if he had removed it."
    missing = [f"A{earlier}" for earlier in range(1, number) if not before.claims(SENDER, earlier)]
    verb = "has" if len(missing) == 1 else "have"
    if (SENDER, number) in after.cloud:
        if missing:
            return f"{dot} waits in the cloud, because {series(missing)} {verb} not arrived."
        return f"{dot} waits in the cloud, although there is no gap before it."
    entry = after.vector[SENDER]
    if missing:
        return f"The vector jumps to {entry}. It now claims {series(missing)}, which {verb} not arrived."
    if absorbed := [f"A{waiting}" for _, waiting in sorted(before.cloud - after.cloud)]:
        return f"{dot} closes the gap, so the vector advances to {entry} and takes {series(absorbed)} from the cloud."
    return f"{dot} is the next dot, so the vector advances to {entry}."
