"""A matrix clock that counts only removes, a queue of tombstones for each origin, and statistics."""

from collections import Counter, deque


class Subject:
    def __init__(self, me, members):
        self.me, self.slot = me, list(members).index(me)
        self.matrix = {name: [0] * len(members) for name in members}
        self.queues = [deque() for _ in members]
        self.items, self.stats = set(), Counter()

    def add(self, element):
        self.items.add(element)

    def rem(self, element):
        self.items.discard(element)
        self.matrix[self.me][self.slot] += 1
        self.queues[self.slot].append((self.matrix[self.me][self.slot], element))

    def advance(self, name, source):
        if name in self.matrix:
            self.matrix[name] = list(map(max, self.matrix[name], source.matrix[source.me]))

    def merge(self, source):
        self.queues = [deque(sorted({*mine, *theirs})) for mine, theirs in zip(self.queues, source.queues)]
        self.items = (self.items | source.items) - {element for queue in self.queues for _, element in queue}
        self.advance(self.me, source)

    def ack(self, source):
        self.advance(source.me, source)

    def observe(self, outsider):
        self.stats["ignored reports"] += 1

    def depart(self, leaver):
        if leaver != self.me:
            self.matrix.pop(leaver, None)

    def purge(self):
        self.stats["purges"] += 1
        for queue, column in zip(self.queues, zip(*self.matrix.values())):
            while queue and queue[0][0] <= min(column):
                queue.popleft()
                self.stats["collected"] += 1

    def view(self):
        return frozenset(self.items)
