"""Observed-remove set, state-based and with tombstones (after Shapiro et al. 2011, INRIA RR-7506; record FA-74931).

Every add gets a tag, and a remove buries the tags of its element that its replica has seen. An element is in the set as
long as one of its tags is not buried. So an add wins over a concurrent remove, if no two adds have the same tag:

>>> nora = OrFixed("nora")
>>> omar = OrFixed("omar")
>>> nora.add("lake")
>>> omar.add("lake")
>>> omar.rem("lake")
>>> nora.merge(omar)
>>> nora
OrFixed(me='nora', count=1, live={('lake', ('nora', 1))}, buried={('omar', 1)})
>>> nora.view()
['lake']

The three versions differ only in `tag`.
"""

from .common import Printable


class OrSet(Printable):
    """A set in which each add gets a tag, and a remove buries the tags it has seen."""

    def __init__(self, me, members=()):  # members: all names; not needed here
        self.me = me  # the name of this replica
        self.count = 0  # the number of adds that it has made
        self.live = set()  # pairs (element, tag)
        self.buried = set()  # the tombstones: tags that were removed

    def add(self, element):
        """Add an element with a new tag."""
        self.count += 1
        tag = self.tag(self.me, element, self.count)  # each version has its own `tag`
        self.live.add((element, tag))

    def rem(self, element):
        """Bury the tags that an element has here, and drop its pairs."""
        self.buried |= {tag for name, tag in self.live if name == element}
        self.live = {(name, tag) for name, tag in self.live if name != element}

    def merge(self, source):
        """Keep the pairs of both replicas, except those that either has buried."""
        self.buried |= source.buried
        pairs = self.live | source.live
        self.live = {(element, tag) for element, tag in pairs if tag not in self.buried}

    def view(self):
        """Return the visible elements."""
        return sorted({element for element, _tag in self.live})


# Every replica counts from 1, so the first adds of two replicas have the same tag. A remove of one buries both.
class OrBroken(OrSet):
    def tag(self, replica, element, counter):
        return counter


# The tags still collide if two replicas add the same element with the same counter.
class OrAttempt(OrSet):
    def tag(self, replica, element, counter):
        return element, counter


# The name distinguishes the adds of different replicas, and the counter distinguishes those of one replica.
class OrFixed(OrSet):
    def tag(self, replica, element, counter):
        return replica, counter
