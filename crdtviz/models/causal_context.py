"""Delta-state add-wins set with a causal context (after Almeida, Shoker, Baquero, arXiv 1603.01529; record FA-75001).

Every add gets a dot: the name of its replica, and its number there. A replica remembers all dots that it has seen, in
its causal context. An element whose dot it has seen, but which it does not have, must have been removed.

The context has two parts. The version vector stands for each replica's dots from 1 up to a number, and the cloud holds
those beyond a gap. An update returns a delta, which is a small state with just that change:

>>> ana = DeltaFixed("ana")
>>> ben = DeltaFixed("ben")
>>> first = ana.add("pills")
>>> second = ana.add("food")
>>> ben.merge(second)
>>> ben
DeltaFixed(me='ben', dots={('food', 'ana', 2)}, vector={}, cloud={('ana', 2)})
>>> ben.merge(first)
>>> ben
DeltaFixed(me='ben', dots={('food', 'ana', 2), ('pills', 'ana', 1)}, vector={'ana': 2}, cloud=set())

Deltas can be joined like any other states: after `first.merge(second)`, `first` has both changes.

The three versions differ only in `absorbs`. It gets the number of a dot in the cloud, and the vector's entry for the
same replica or None. It returns whether that entry may advance to the dot.

In the paper, an add also replaces the older dots of its element, and a new dot is numbered from the whole context.
"""

from .common import Printable, joined


class DeltaSet(Printable):
    """A set that remembers the dots it has seen, and whose updates return deltas."""

    def __init__(self, me, members=(), dots=(), vector=(), cloud=()):
        self.me = me  # the name of this replica
        self.dots = set(dots)  # the elements with their dots: (element, replica, counter)
        self.vector = dict(vector)  # for each replica, the counter up to which it has seen all dots
        self.cloud = set(cloud)  # the other dots that it has seen: (replica, counter)

    def add(self, element):
        """Add an element with a new dot, and return the delta."""
        counter = self.vector.get(self.me, 0) + 1
        change = Delta(self.me)
        change.dots = {(element, self.me, counter)}
        change.cloud = {(self.me, counter)}
        return self.delta(change)

    def rem(self, element):
        """Remove an element, and return a delta that has its dots only in the cloud."""
        change = Delta(self.me)
        change.cloud = {(replica, counter) for name, replica, counter in self.dots if name == element}
        return self.delta(change)

    def delta(self, change):
        """Merge a delta into this replica, and return that delta."""
        self.merge(change)
        return change

    def claims(self, replica, counter):
        """Return whether a dot counts as seen."""
        in_vector = counter <= self.vector.get(replica, 0)
        return in_vector or (replica, counter) in self.cloud

    def news(self, other):
        """Return the entries of `self.dots` that the other state has not seen."""
        unseen = set()
        for element, replica, counter in self.dots:
            if not other.claims(replica, counter):
                unseen.add((element, replica, counter))
        return unseen

    def merge(self, source):
        """Merge a full state or a delta."""
        # An element stays if both sides have it, or if it is new to one of them.
        in_both = self.dots & source.dots
        self.dots = in_both | self.news(source) | source.news(self)

        # This replica has now seen what either side had seen.
        self.vector = joined(self.vector, source.vector)
        self.cloud = self.cloud | source.cloud

        # Compaction: the vector advances, and the dots that it covers leave the cloud.
        for replica, counter in sorted(self.cloud):
            if self.absorbs(counter, self.vector.get(replica)):
                self.vector = joined(self.vector, {replica: counter})
        for replica, counter in sorted(self.cloud):
            if counter <= self.vector.get(replica, 0):
                self.cloud.remove((replica, counter))

    def view(self):
        """Return the visible elements."""
        return sorted({element for element, _replica, _counter in self.dots})


class Delta(DeltaSet):
    """A small state that has only some changes. It can merge other deltas, but it is not a replica."""

    def absorbs(self, counter, known):
        return False  # only its receiver compacts

    def add(self, element):
        raise TypeError("only a replica can add; make one from a version, such as DeltaFixed")


# The vector jumps over a gap. It then claims dots that never arrived, so their elements look removed.
class DeltaBroken(DeltaSet):
    def absorbs(self, counter, known):
        return counter > (known or 0)


# Compaction never starts an entry, so dots stay in the cloud. Because `add` reads only the vector, it reuses dots.
class DeltaAttempt(DeltaSet):
    def absorbs(self, counter, known):
        return known is not None and counter == known + 1


# The vector starts at 0 and advances by one, so it stops exactly at the first gap.
class DeltaFixed(DeltaSet):
    def absorbs(self, counter, known):
        return counter == (known or 0) + 1
