"""A remove delta groups its dots by origin without sorting them, so an earlier group is overwritten."""

from itertools import groupby


class Subject:
    def __init__(self, me, members):
        self.me, self.count, self.live, self.seen = me, 0, {}, set()

    def add(self, element):
        self.count += 1
        change = {(self.me, self.count): element}, {self.me: [self.count]}
        self.delta(change)
        return change

    def rem(self, element):
        dots = [dot for dot, name in self.live.items() if name == element]
        for dot in dots:
            del self.live[dot]
        return {}, {origin: [dot[1] for dot in group] for origin, group in groupby(dots, key=lambda dot: dot[0])}

    def delta(self, change):
        live, context = change
        self.join(live, {(origin, number) for origin, numbers in context.items() for number in numbers})

    def merge(self, source):
        self.join(source.live, source.seen)

    def join(self, live, seen):
        self.live = {dot: name for dot, name in self.live.items() if dot in live or dot not in seen}
        self.live.update({dot: name for dot, name in live.items() if dot not in self.seen})
        self.seen |= seen

    def view(self):
        return sorted(set(self.live.values()))
