"""A graph of immutable writes, named by their hashes and shared between replicas; its heads are the values."""

from hashlib import sha256


class Subject:
    __slots__ = "me", "nodes", "last_peer"

    def __init__(self, me, members):
        self.me, self.nodes, self.last_peer = me, {}, None

    def heads(self):
        return sorted(self.nodes.keys() - {parent for _, _, parents in self.nodes.values() for parent in parents})

    def write(self, value):
        node = value, self.me, tuple(self.heads())
        self.nodes = self.nodes | {sha256(ascii(node).encode()).hexdigest(): node}

    def merge(self, source):
        # A table is never changed in place, so an empty replica can share that of its source.
        self.nodes = self.nodes | source.nodes if self.nodes else source.nodes
        self.last_peer = source.me

    def view(self):
        return (self.nodes[head][0] for head in self.heads())
