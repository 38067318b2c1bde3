class MySet:
    def __init__(self, me, members):
        self.items = set()

    def add(self, item):
        self.items.add(item)

    def rem(self, item):
        self.items.remove(item)

    def merge(self, source):
        self.items.update(source.items)

    def view(self):
        return list(self.items)
