"""Counter with increments and decrements. The fixed version is the PN-Counter (Shapiro et al. 2011, INRIA RR-7506).

A merge keeps the higher number of each entry. That loses nothing if entries only grow, and if each has one writer:

>>> north = CounterFixed("north")
>>> south = CounterFixed("south")
>>> north.increment()
>>> south.increment()
>>> south.decrement()
>>> north.merge(south)
>>> north
CounterFixed(me='north', up={'north': 1, 'south': 1}, down={'south': 1})
>>> north.view()
1

The three versions differ only in `count`, which records a change of +1 or -1.
"""

from collections import defaultdict

from .common import Printable


class Counter(Printable):
    """A counter that shows the sum of the entries in `up` minus the sum of those in `down`."""

    class Entries(defaultdict):
        """A dictionary in which a missing entry reads as 0. Reading it does not store it."""

        def __missing__(self, name):
            return 0

    def __init__(self, me, members=()):
        self.me = me
        self.up = self.Entries(int)  # when this replica first changes an entry, it starts at 0
        self.down = self.Entries(int)

    def increment(self):
        """Add 1."""
        self.count(+1)

    def decrement(self):
        """Subtract 1."""
        self.count(-1)

    def merge(self, source):
        """Keep the higher number of each entry."""
        keep_higher(self.up, source.up)
        keep_higher(self.down, source.down)

    def view(self):
        """Return the value of the counter."""
        return sum(self.up.values()) - sum(self.down.values())


def keep_higher(mine, theirs):
    for name, number in theirs.items():
        if name not in mine or number > mine[name]:
            mine[name] = number


# All replicas change one entry, so a merge keeps only one of two concurrent increments.
class CounterBroken(Counter):
    def count(self, change):
        self.up["all"] += change


# Each replica has its own entry, but a decrement lowers it. A merge with an older state can undo that.
class CounterAttempt(Counter):
    def count(self, change):
        self.up[self.me] += change


# Each replica has its own entries, and both only grow.
class CounterFixed(Counter):
    def count(self, change):
        if change > 0:
            self.up[self.me] += 1
        else:
            self.down[self.me] += 1
