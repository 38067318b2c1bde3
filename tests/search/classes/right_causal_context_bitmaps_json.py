"""Dots are bits of unbounded integers, deltas are JSON text, and dead bits are swept out now and then."""

import json

SWEEP_EVERY = 5


class Subject:
    def __init__(self, me, members):
        self.position, self.stride = list(members).index(me), len(members)
        self.bits, self.dead, self.joins = {}, 0, 0

    def add(self, element):
        bit = 1 << self.position
        self.position += self.stride
        return self.delta(json.dumps([{element: hex(bit)}, hex(0)]))

    def rem(self, element):
        return self.delta(json.dumps([{}, hex(self.bits.get(element, 0) & ~self.dead)]))

    def delta(self, change):
        added, dead = json.loads(change)
        self.join({element: int(mask, 16) for element, mask in added.items()}, int(dead, 16))
        return change

    def merge(self, source):
        self.join(source.bits, source.dead)

    def join(self, bits, dead):
        self.dead |= dead
        for element, mask in bits.items():
            self.bits[element] = self.bits.get(element, 0) | mask
        self.joins += 1
        if self.joins % SWEEP_EVERY == 0:
            self.bits = {element: self.bits[element] & ~self.dead for element in sorted(self.view())}

    def view(self):
        return {element for element, mask in self.bits.items() if mask & ~self.dead}
