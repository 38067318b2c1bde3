"""Tombstones are stored as ranges, and a range strictly inside another one cuts the outer one short."""


def coalesced(ranges):
    result = []
    for low, high in sorted(ranges):
        if result and low <= result[-1][1] + 1:
            result[-1] = result[-1][0], high
        else:
            result.append((low, high))
    return result


class Subject:
    def __init__(self, me, members):
        self.me, self.count, self.live, self.dead = me, 0, {}, {}

    def bury(self, origin, ranges):
        self.dead[origin] = coalesced(self.dead.get(origin, []) + ranges)

    def buried(self, origin, number):
        return any(low <= number <= high for low, high in self.dead.get(origin, ()))

    def add(self, element):
        self.count += 1
        self.live[self.me, self.count] = element

    def rem(self, element):
        for origin, number in [tag for tag, name in self.live.items() if name == element]:
            del self.live[origin, number]
            self.bury(origin, [(number, number)])

    def merge(self, source):
        for origin, ranges in source.dead.items():
            self.bury(origin, ranges)
        self.live = {tag: name for tag, name in (self.live | source.live).items() if not self.buried(*tag)}

    def view(self):
        return sorted(set(self.live.values()))
