"""The game Vectors: write and merge on phones, and watch which version vector covers which."""

from collections.abc import Sequence
from typing import NamedTuple

import ipywidgets as w

from ...models.common import covers
from ...pictures.player.pages import PAGES, css
from ...pictures.primitives.colours import replica_colours
from ...runs.trace import Trace
from .break_it import BreakIt

TITLES = ("Lake", "Zoo", "Pool", "Roof", "Barn", "Boat", "Hall", "Farm")  # each is written at most once


class Write(NamedTuple):
    """A value with the version vector that it got."""

    value: str
    vector: dict[str, int]

    def knew(self, other: Write) -> bool:
        """Return whether this write's vector covers that of another one."""
        return covers(self.vector, other.vector)

    def covered(self, writes: Sequence[Write]) -> list[Write]:
        """Return the other writes that this one knew of."""
        return [other for other in writes if other != self and self.knew(other)]

    def concurrent(self, writes: Sequence[Write]) -> list[Write]:
        """Return the writes that this one did not know of, and that did not know of this one."""
        return [other for other in writes if not self.knew(other) and not other.knew(self)]


def writes_in(trace: Trace) -> list[Write]:
    """Return all writes of a run, in their order."""
    writes = []
    for k, (kind, writer, _) in enumerate(trace.schedule, 1):
        if kind == "write":
            ((value, vector),) = trace.worlds[k][writer].siblings
            writes.append(Write(value, vector))
    return writes


def has_conflict(writes: Sequence[Write]) -> bool:
    """Return whether two of the writes are concurrent."""
    return any(write.concurrent(writes) for write in writes)


def table(trace: Trace) -> str:
    """Return what each replica knows at the end of a run, and the vector of each write, as HTML."""
    world = trace.worlds[-1]
    known = {name: world[name].seen() for name in trace.replicas}
    most = {name: vector.get(name, 0) for name, vector in known.items()}  # each replica knows all its own writes
    _, active = trace.parties(len(trace))
    return PAGES.get_template("vectors.html").render(
        known=known,
        most=most,
        active=active,
        writes=writes_in(trace),
        colours=replica_colours(trace.replicas),
        style=css("vectors"),
    )


class Vectors(BreakIt):
    """A game on the fixed multi-value register: make two concurrent writes, and then one that covers both.

    Below the phones, a table draws what each phone knows, and the version vector of every write. It needs a kernel.

    >>> Vectors(["mia", "noah"])

    replicas: the names of the phones.
    """

    children: Sequence[w.Widget]

    def __init__(self, replicas: Sequence[str] = ("mia", "noah")):
        self.table = w.HTML()
        super().__init__("mv_register", "fixed", replicas, TITLES)
        self.exercise = "vectors"
        phones, *below = self.children
        self.children = [phones, self.table, *below]

    def show(self) -> None:
        """Offer the next title on every phone, and draw the vectors."""
        family, version, replicas = self.case
        trace = Trace(family, version, self.past, replicas)
        written = len(writes_in(trace))
        self.elements = TITLES[written : written + 1]
        self.table.value = table(trace)
        super().show()

    def converged(self, trace: Trace) -> bool:
        """Return whether the game is won: a write has replaced two concurrent ones."""
        writes = writes_in(trace)
        return any(has_conflict(write.covered(writes)) for write in writes)

    def guide(self, trace: Trace) -> str:
        """Return what to do next."""
        if self.converged(trace):
            return "✓ Your write has replaced two concurrent titles, because its vector covers both of theirs."
        if not self.elements:
            return "All titles have been used. Undo some steps, or start again."
        if not has_conflict(writes_in(trace)):
            return "Make two concurrent writes: write on each phone, without a merge in between."
        if all(len(view) < 2 for view in trace.views(len(trace))):
            return "Neither vector covers the other. Now merge, so that one phone shows two titles."
        return "Now write a title whose vector covers both. Which phone knows enough for that?"
