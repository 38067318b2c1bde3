class MySet:
    def __init__(self, me, members, added=(), removed=()):
        self.me, self.added, self.removed = me, set(added), set(removed)

    def add(self, element):
        tag = element, self.me, len(self.added)
        self.merge(source=MySet(me=self.me, members=[], added=[tag]))

    def rem(self, element):
        MySet.merge(self, MySet(self.me, [], removed=[tag for tag in self.added if tag[0] == element]))

    def merge(self, source):
        self.added = self.added | source.added
        self.removed = self.removed | source.removed

    def view(self):
        return {element for element, *_ in self.added - self.removed}
