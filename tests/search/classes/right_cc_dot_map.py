"""A delta set that stores the dots of each element. Its context is the highest number of each replica, and the gaps."""


class Subject:
    def __init__(self, me, members):
        self.me = me
        self.dots = {}
        self.highest = {}
        self.gaps = set()

    def change(self, dots, seen):
        change = type(self)(self.me, ())
        change.dots = dots
        for name, number in sorted(seen):
            change.highest[name] = number
            change.gaps |= {(name, lower) for lower in range(1, number)} - seen
        self.merge(change)
        return change

    def add(self, element):
        dot = self.me, self.highest.get(self.me, 0) + 1
        return self.change({element: {dot}}, {dot})

    def rem(self, element):
        return self.change({}, self.dots[element])

    def delta(self, change):
        self.merge(change)

    def unseen(self, dots):
        return {dot for dot in dots if dot[1] > self.highest.get(dot[0], 0) or dot in self.gaps}

    def both(self, source, mine, theirs):
        return (mine & theirs) | source.unseen(mine) | self.unseen(theirs)

    def merge(self, source):
        merged = {}
        for element in sorted(self.dots | source.dots):
            if element not in source.dots:
                dots = source.unseen(self.dots[element])
            elif element not in self.dots:
                dots = self.unseen(source.dots[element])
            else:
                dots = self.both(source, self.dots[element], source.dots[element])
            if dots:
                merged[element] = dots
        self.dots = merged
        self.gaps = source.unseen(self.gaps) | self.unseen(source.gaps)
        for name, number in source.highest.items():
            self.highest[name] = max(self.highest.get(name, 0), number)

    def view(self):
        return self.dots.keys()
