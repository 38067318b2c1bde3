"""Last-writer-wins map: a last-writer-wins register for each key (after Shapiro et al. 2011, INRIA RR-7506).

For each key, a replica stores the latest write that it knows. A remove is a write of the empty value:

>>> ana = MapFixed("ana")
>>> ben = MapFixed("ben")
>>> ana.set("milk", "2", 1)
>>> ben.set("milk", "3", 1)
>>> ana.merge(ben)
>>> ana.view()
['milk: 3']

The three versions differ only in `order`, which returns what two writes are compared by.
"""

from sys import intern

from .common import Printable

NOTHING = -1, "", 0, ""  # for code that needs an entry for a key that was never written


class LwwMap(Printable):
    """A map in which the latest write counts, for each key. A removal writes an empty value.

    An entry is (time, writer, number, value): a write that has seen another one with the same time has a larger number.
    """

    def __init__(self, me, members=()):
        self.me = me
        self.entries = {}

    def set(self, element, value, time):
        """Write the value of a key at this time."""
        new = self.written(element, value, time)
        old = self.entries.get(element)
        # Of two equal entries, a write stores the new one, but a merge does not.
        if old is None or self.order(*new) >= self.order(*old):
            self.store(element, new)

    def rem(self, element, time):
        """Remove a key at this time."""
        self.set(element, "", time)

    def written(self, element, value, time):
        """Return the entry that a write would make."""
        if element not in self.entries:
            return time, self.me, 1, value
        last_time, _writer, last_number, _value = self.entries[element]
        number = last_number + 1 if last_time == time else 1
        return time, self.me, number, value

    def merge(self, source):
        """Keep the later entry of each key."""
        for element, new in source.entries.items():
            old = self.entries.get(element)
            if old is None or self.order(*new) > self.order(*old):
                self.store(element, new)

    def store(self, element, entry):
        """Store the entry of a key, and keep the keys in order."""
        entries = {**self.entries, element: entry}
        self.entries = dict(sorted(entries.items()))

    def view(self):
        """Return each key that has a value, as "key: value"."""
        items = (f"{element}: {value}" for element, (*_, value) in self.entries.items() if value)
        return sorted(map(intern, items))  # a long run keeps many views, which then share their strings


# Of two writes with the same time, each replica keeps the one that it has, so they never converge.
class MapBroken(LwwMap):
    def order(self, time, writer, number, value):
        return time


# The name breaks a tie, but not between two writes of one replica. It can also let a write lose to one that it saw.
class MapAttempt(LwwMap):
    def order(self, time, writer, number, value):
        return time, writer


# On a tie, a write beats those that it saw, and the name decides between writes with the same number.
class MapFixed(LwwMap):
    def order(self, time, writer, number, value):
        return time, number, writer
