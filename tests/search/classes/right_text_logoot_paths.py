"""Logoot-style paths of (digit, site, seq), merged without tombstones using a version vector."""

import itertools


class Subject:
    BASE = 64
    FLOOR = (0, "", 0)

    def __init__(self, me, members):
        self.site = me
        self.seen = {m: 0 for m in members}
        self.atoms = {}

    def _allocate(self, low, high):
        path = []
        for depth in itertools.count():
            below = low[depth] if depth < len(low) else self.FLOOR
            ceiling = self.BASE if high is None else high[depth][0]
            room = ceiling - below[0]
            if room > 1:
                digit = below[0] + min(4, room // 2)
                return (*path, (digit, self.site, self.seen[self.site]))
            path.append(below)
            if high is not None and below != high[depth]:
                high = None  # already strictly under the right neighbour

    def _knows(self, path):
        _, site, seq = path[-1]
        return seq <= self.seen[site]

    def insert(self, position, letter):
        fence = [(), *sorted(self.atoms), None]
        self.seen[self.site] += 1
        self.atoms[self._allocate(fence[position], fence[position + 1])] = letter

    def delete(self, position):
        del self.atoms[sorted(self.atoms)[position]]

    def merge(self, source):
        kept = {p: c for p, c in self.atoms.items() if p in source.atoms or not source._knows(p)}
        kept.update((p, c) for p, c in source.atoms.items() if not self._knows(p))
        self.atoms = kept
        self.seen = {m: max(n, source.seen[m]) for m, n in self.seen.items()}

    def view(self):
        return "".join(self.atoms[p] for p in sorted(self.atoms))
