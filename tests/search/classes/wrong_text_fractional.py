"""Fractional indexing: each letter has an exact rational key, with author and sequence number to break ties."""

from fractions import Fraction


class Subject:
    def __init__(self, me, members):
        self.me = me
        self.share = Fraction(members.index(me) + 1, len(members) + 1)
        self.count = 0
        self.letters = {}
        self.deleted = set()

    def _visible(self):
        return sorted(self.letters.keys() - self.deleted)

    def insert(self, position, letter):
        visible = self._visible()
        low = visible[position - 1][0] if position else Fraction(0)
        high = visible[position][0] if position < len(visible) else Fraction(1)
        self.count += 1
        # Every member splits a gap at its own point.
        self.letters[(low + (high - low) * self.share, self.me, self.count)] = letter

    def delete(self, position):
        self.deleted.add(self._visible()[position])

    def merge(self, source):
        self.letters.update(source.letters)
        self.deleted |= source.deleted

    def view(self):
        return "".join(self.letters[key] for key in self._visible())
