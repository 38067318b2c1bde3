class MySet:
    def __init__(self, me, members):
        self.items = set()

    def add(self, item):
        self.items.add(item)

    def rem(self, item):
        self.item.discard(item)

    def merge(self, source):
        self.items |= source.items

    def view(self):
        return self.items
