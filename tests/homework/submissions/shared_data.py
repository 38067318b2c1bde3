class MySet:
    items = set()

    def __init__(self, me, members):
        self.me = me

    def add(self, item):
        self.items.add(item)

    def rem(self, item):
        self.items.discard(item)

    def merge(self, source):
        self.items.update(source.items)

    def view(self):
        return sorted(self.items)
