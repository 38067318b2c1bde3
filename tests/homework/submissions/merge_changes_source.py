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
        self.removed |= {tag for tag in self.added if tag[0] == element}

    def merge(self, source):
        # both have the same afterwards
        self.added |= source.added
        self.removed |= source.removed
        source.added |= self.added
        source.removed |= self.removed

    def view(self):
        return {tag[0] for tag in self.added - self.removed}
