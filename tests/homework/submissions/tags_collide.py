class MySet:
    def __init__(self, me, members):
        self.n = 0
        self.added = set()
        self.removed = set()

    def add(self, element):
        self.n += 1
        self.added.add((element, self.n))

    def rem(self, element):
        self.removed |= {(e, n) for e, n in self.added if e == element}

    def merge(self, source):
        self.added |= source.added
        self.removed |= source.removed

    def view(self):
        return sorted({e for e, n in self.added - self.removed})
