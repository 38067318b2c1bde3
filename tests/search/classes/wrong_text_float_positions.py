"""Fractional indexing with jitter so that concurrent inserts get different positions."""

import random


class Subject:
    def __init__(self, me, members):
        self.me = me
        self.n = 0
        self.chars = set()  # (pos, author, n, letter)
        self.gone = set()

    def doc(self):
        return sorted(self.chars - self.gone)

    def insert(self, position, letter):
        doc = self.doc()
        lo = doc[position - 1][0] if position > 0 else 0.0
        hi = doc[position][0] if position < len(doc) else lo + 1024.0
        self.n += 1
        jitter = random.Random(f"{self.me}/{self.n}").uniform(0.4, 0.6)
        self.chars.add((lo + (hi - lo) * jitter, self.me, self.n, letter))

    def delete(self, position):
        self.gone.add(self.doc()[position])

    def merge(self, source):
        self.chars |= source.chars
        self.gone |= source.gone

    def view(self):
        return "".join(c[3] for c in self.doc())
