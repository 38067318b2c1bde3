"""No tombstones at all: an element is removed if the version vector covers its dot and it is not stored."""

from collections import Counter


class Subject:
    def __init__(self, me, members):
        self.me, self.dots, self.clock = me, {}, Counter()
        self.status = dict.fromkeys(members, "silent")  # only for monitoring

    def seen(self, origin, number):
        return number <= self.clock[origin]

    def add(self, element):
        self.clock[self.me] += 1
        self.dots[element] = self.me, self.clock[self.me]

    def rem(self, element):
        self.dots.pop(element, None)

    def merge(self, source):
        kept = {name: dot for name, dot in self.dots.items() if name in source.dots or not source.seen(*dot)}
        self.dots = kept | {name: dot for name, dot in source.dots.items() if not self.seen(*dot)}
        self.clock |= source.clock

    def ack(self, source):
        self.status[source.me] = "reporting"

    def observe(self, outsider):
        self.status[outsider] = "observer"

    def depart(self, leaver):
        self.status[leaver] = "departed"

    def purge(self):
        """A remove leaves nothing to collect."""

    def view(self):
        return list(self.dots)
