"""Last-writer-wins element set (Shapiro et al. 2011, INRIA RR-7506; record FA-74921).

Every update has a time. For each element, a replica stores the time of the latest add and that of the latest remove
that it knows. The later of the two decides whether the element is in the set, and on a tie the add wins:

>>> ana = LwwFixed("ana")
>>> ben = LwwFixed("ben")
>>> ana.add("milk", 1)
>>> ben.merge(ana)
>>> ben.rem("milk", 3)
>>> ana.merge(ben)
>>> ana
LwwFixed(adds={'milk': 1}, removes={'milk': 3})
>>> ana.view()
[]

Times can be any values that can be compared with each other. The three versions differ only in `merge`.
"""

from .common import Printable, joined


class LwwSet(Printable):
    """A set in which the latest add or remove of an element wins."""

    def __init__(self, me, members=()):  # its name and all names; not needed here
        self.adds = {}  # for each element, the time of its latest add
        self.removes = {}  # for each element, the time of its latest remove

    def add(self, element, time):
        """Record that an element was added at this time."""
        self.adds = joined(self.adds, {element: time})

    def rem(self, element, time):
        """Record that an element was removed at this time."""
        self.removes = joined(self.removes, {element: time})

    def view(self):
        """Return the visible elements. On a tie, the add wins."""
        visible = []
        for element in self.adds:
            if element not in self.removes or self.adds[element] >= self.removes[element]:
                visible.append(element)
        return sorted(visible)


# The merge ignores `removes`, so a remove never reaches another replica.
class LwwBroken(LwwSet):
    def merge(self, source):
        self.adds = joined(self.adds, source.adds)


# The removes go the wrong way. The merge changes its source, and `self` still learns no remove.
class LwwAttempt(LwwSet):
    def merge(self, source):
        self.adds = joined(self.adds, source.adds)
        source.removes = joined(source.removes, self.removes)


# `self` takes the later time of every add and every remove, and only reads its source.
class LwwFixed(LwwSet):
    def merge(self, source):
        self.adds = joined(self.adds, source.adds)
        self.removes = joined(self.removes, source.removes)
