"""Multi-value register (Shapiro et al. 2011, INRIA RR-7506; record FA-74961).

Every value has a version vector, which counts the writes that its writer had seen, including the new one. A value
replaces those whose vectors it covers. Concurrent values do not cover each other, so they stay, as siblings:

>>> mia = MvFixed("mia")
>>> noah = MvFixed("noah")
>>> mia.write("Park")
>>> noah.write("Beach")
>>> noah.merge(mia)
>>> noah.view()
['Beach', 'Park']
>>> noah.write("Garden")
>>> mia.merge(noah)
>>> mia
MvFixed(me='mia', siblings=[('Garden', {'mia': 1, 'noah': 2})])

The three versions differ only in `seen`, which returns the vector of what a writer has seen.
"""

from .common import Printable, covers, joined


class MvRegister(Printable):
    """A register in which a write replaces only the values that its writer saw."""

    def __init__(self, me, members=()):  # members: all names; not needed here
        self.me = me  # the name of this replica
        self.siblings = []  # pairs (value, version vector), in order of arrival

    def write(self, value):
        """Replace all siblings with one new value."""
        vector = dict(self.seen())  # what the writer saw
        vector[self.me] = vector.get(self.me, 0) + 1  # and this write
        self.siblings = [(value, vector)]

    def merge(self, source):
        """Keep the values of both replicas, except those that a write has replaced."""
        for value, vector in source.siblings:
            if any(covers(known, vector) for _old, known in self.siblings):
                continue  # this replica has that write, or one that replaced it
            kept = [(old, known) for old, known in self.siblings if not covers(vector, known)]
            self.siblings = kept + [(value, vector)]

    def view(self):
        """Return the values of all siblings."""
        return sorted(value for value, _vector in self.siblings)


# Only the first sibling counts as seen. The new vector need not cover the others, so a merge can bring them back.
class MvBroken(MvRegister):
    def seen(self):
        if not self.siblings:
            return {}
        _title, vector = self.siblings[0]
        return vector


# Only the writer's own entry is kept, so a write never covers the write of another replica.
class MvAttempt(MvRegister):
    def seen(self):
        number = 0
        for _title, vector in self.siblings:
            number = max(number, vector.get(self.me, 0))
        return {self.me: number}


# The pointwise maximum covers every sibling, and no write that the writer has not seen.
class MvFixed(MvRegister):
    def seen(self):
        numbers = {}
        for _title, vector in self.siblings:
            numbers = joined(numbers, vector)
        return numbers
