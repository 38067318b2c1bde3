"""Seen dots are tracked in a sliding window, and whatever falls behind the window counts as seen."""

WINDOW = 32


class Subject:
    def __init__(self, me, members):
        self.me, self.live, self.floor, self.recent = me, {}, {}, set()

    def seen(self, dot):
        return dot[1] <= self.floor.get(dot[0], 0) or dot in self.recent

    def emit(self, live, dots):
        change = Subject(self.me, ())
        change.live, change.recent = live, dots
        self.merge(change)
        return change

    def add(self, element):
        dot = self.me, self.floor.get(self.me, 0) + 1
        return self.emit({dot: element}, {dot})

    def rem(self, element):
        return self.emit({}, {dot for dot, name in self.live.items() if name == element})

    def delta(self, change):
        self.merge(change)

    def merge(self, source):
        kept = {dot: name for dot, name in self.live.items() if dot in source.live or not source.seen(dot)}
        self.live = kept | {dot: name for dot, name in source.live.items() if not self.seen(dot)}
        for origin, number in source.floor.items():
            self.floor[origin] = max(number, self.floor.get(origin, 0))
        dots = sorted(self.recent | source.recent)
        for origin, number in dots:
            floor = self.floor.get(origin, 0)
            self.floor[origin] = number if number == floor + 1 else max(floor, number - WINDOW)
        self.recent = {dot for dot in dots if dot[1] > self.floor[dot[0]]}

    def view(self):
        return sorted(set(self.live.values()))
