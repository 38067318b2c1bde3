"""An append-only journal of packed stamps, a cursor for each peer, a lazily cached view and statistics."""

from collections import Counter


class Subject:
    def __init__(self, me, members):
        self.me, self.journal, self.best, self.cursors = me, [], {}, {}
        self.cache, self.stats = None, Counter()

    def offer(self, element, stamp):
        self.stats["offers"] += 1
        if stamp > self.best.get(element, -1):
            self.best[element], self.cache = stamp, None
            self.journal.append((element, stamp))

    def add(self, element, time):
        self.offer(element, 2 * time + 1)

    def rem(self, element, time):
        self.offer(element, 2 * time)

    def merge(self, source):
        self.stats["merges"] += 1
        start = self.cursors.get(source.me, 0)
        for element, stamp in source.journal[start:]:
            self.offer(element, stamp)
        self.cursors[source.me] = max(start, len(source.journal))

    def view(self):
        if self.cache is None:
            self.cache = tuple(element for element, stamp in self.best.items() if stamp % 2)
        return self.cache
