class MySet:
    def __init__(self, me, members):
        self.items = []

    def add(self, item):
        self.items.append(item)

    def rem(self, item):
        i = 0
        while i < len(self.items):
            if self.items[i] == item:
                del self.items[i]

    def merge(self, source):
        self.items = self.items + [item for item in source.items if item not in self.items]

    def view(self):
        return sorted(set(self.items))
