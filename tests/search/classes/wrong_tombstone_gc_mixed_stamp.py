"""Two tombstones of one element are folded into one with the earlier number, but the origin is not updated."""

from collections import Counter


class Subject:
    def __init__(self, me, members):
        self.me, self.peers = me, {name: Counter() for name in members if name != me}
        self.live, self.delivered = set(), Counter()
        self.tombstones = {}  # element -> (origin, number)

    def add(self, element):
        self.delivered[self.me] += 1
        self.live.add(element)

    def rem(self, element):
        self.delivered[self.me] += 1
        self.live.discard(element)
        self.tombstones[element] = self.me, self.delivered[self.me]

    def merge(self, source):
        for element, stamp in source.tombstones.items():
            origin, number = self.tombstones.get(element, stamp)
            self.tombstones[element] = origin, min(number, stamp[1])
        self.live = (self.live | source.live) - self.tombstones.keys()
        self.delivered |= source.delivered

    def ack(self, source):
        if source.me in self.peers:
            self.peers[source.me] |= source.delivered

    def observe(self, outsider):
        """Outsiders have no say."""

    def depart(self, leaver):
        self.peers.pop(leaver, None)

    def purge(self):
        for element, (origin, number) in list(self.tombstones.items()):
            if all(vector[origin] >= number for vector in self.peers.values()):
                del self.tombstones[element]

    def view(self):
        return sorted(self.live)
