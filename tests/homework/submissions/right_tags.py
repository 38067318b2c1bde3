"""OR-Set, Aufgabe 3"""


class MySet:
    def __init__(self, me, members):
        self.me = me
        self.counter = 0
        self.added = set()
        self.removed = set()

    def add(self, element):
        self.counter += 1
        self.added.add((element, self.me, self.counter))

    def rem(self, element):
        for tag in self.added:
            if tag[0] == element:
                self.removed.add(tag)

    def merge(self, source):
        self.added = self.added | source.added
        self.removed = self.removed | source.removed

    def view(self):
        return sorted({tag[0] for tag in self.added - self.removed})
