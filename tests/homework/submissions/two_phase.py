class MySet:
    def __init__(self, me, members):
        self.added, self.removed = set(), set()

    def add(self, item):
        self.added.add(item)

    def rem(self, item):
        self.removed.add(item)

    def merge(self, source):
        self.added |= source.added
        self.removed |= source.removed

    def view(self):
        return sorted(self.added - self.removed)
