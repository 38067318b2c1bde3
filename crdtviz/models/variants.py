"""Versions of the data types with other semantics. Real systems make these choices too.

For example, a last-writer-wins set can let the remove win a tie:

>>> ana = LwwRemoveWins("ana")
>>> ana.add("tea", 5)
>>> ana.rem("tea", 5)
>>> ana.view()
[]
"""

from .causal_context import Delta, DeltaFixed
from .counter import CounterFixed
from .lww_element_set import LwwFixed
from .lww_map import LwwMap
from .mv_register import MvFixed
from .tombstone_gc import GcFixed, TombstoneGc


# If an add and a remove have the same time, the remove wins.
class LwwRemoveWins(LwwFixed):
    def view(self):
        visible = []
        for element in self.adds:
            if element not in self.removes or self.adds[element] > self.removes[element]:
                visible.append(element)
        return sorted(visible)


# Equal concurrent values are shown once.
class MvOnce(MvFixed):
    def view(self):
        return sorted({value for value, _vector in self.siblings})


# An add replaces the older dots of its element, as in the paper. That matters only if deltas arrive out of order.
class DeltaAddReplaces(DeltaFixed):
    def add(self, element):
        counter = self.vector.get(self.me, 0) + 1
        older = {(replica, number) for name, replica, number in self.dots if name == element}
        change = Delta(self.me)
        change.dots = {(element, self.me, counter)}
        change.cloud = older | {(self.me, counter)}
        return self.delta(change)


class PlainSet(TombstoneGc):
    """The set without tombstones: a remove leaves no trace."""

    def rem(self, element):
        self.live.discard(element)

    def purge(self):
        pass


# Tombstones stay forever, so no old state can bring an element back.
class NeverPurges(GcFixed):
    def purge(self):
        pass


# The G-Counter has no decrement.
class GrowOnly(CounterFixed):
    decrement = None  # type: ignore[assignment]


# Of two writes with the same time, the one with the larger value wins.
class MapLargerValue(LwwMap):
    def order(self, time, writer, number, value):
        return time, value


# Of two writes with the same time, the one whose writer has the larger name wins, even if the other one saw it.
class MapLargerName(LwwMap):
    def order(self, time, writer, number, value):
        return time, writer, number
