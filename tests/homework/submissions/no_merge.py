class MySet:
    def __init__(self, me, members):
        self.items = set()

    def add(self, item):
        self.items.add(item)

    def rem(self, item):
        self.items.discard(item)

    def view(self):
        return sorted(self.items)
