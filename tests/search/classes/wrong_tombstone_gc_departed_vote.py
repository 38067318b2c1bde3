"""Confirmations are counted against the size of the group, and those of departed members still count."""

from collections import Counter


class Subject:
    def __init__(self, me, members):
        self.me, self.peers = me, set(members) - {me}
        self.live, self.tombstones, self.delivered, self.acks = set(), set(), Counter(), {}

    def add(self, element):
        self.delivered[self.me] += 1
        self.live.add(element)

    def rem(self, element):
        self.delivered[self.me] += 1
        self.live.discard(element)
        self.tombstones.add((element, self.me, self.delivered[self.me]))

    def merge(self, source):
        self.tombstones |= source.tombstones
        self.live = (self.live | source.live) - {stone[0] for stone in self.tombstones}
        self.delivered |= source.delivered

    def ack(self, source):
        if source.me in self.peers:
            self.acks[source.me] = source.delivered.copy()

    def observe(self, outsider):
        """Outsiders have no say."""

    def depart(self, leaver):
        self.peers.discard(leaver)

    def votes(self, origin, number):
        return sum(vector[origin] >= number for vector in self.acks.values())

    def purge(self):
        self.tombstones = {stone for stone in self.tombstones if self.votes(*stone[1:]) < len(self.peers)}

    def view(self):
        return sorted(self.live)
