"""An OR-Set without tombstones: each element has its dots, and one version vector says which dots were seen."""


class Subject:
    def __init__(self, me, members):
        self.me = me
        self.vector = dict.fromkeys(members, 0)
        self.dots = {}

    def add(self, element):
        self.vector[self.me] += 1
        self.dots[element] = {(self.me, self.vector[self.me])}

    def rem(self, element):
        del self.dots[element]

    def unseen(self, dots):
        return {(name, number) for name, number in dots if number > self.vector[name]}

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
        for name, number in source.vector.items():
            self.vector[name] = max(self.vector[name], number)

    def view(self):
        return self.dots.keys()
