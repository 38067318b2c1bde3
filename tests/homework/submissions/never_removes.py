class MySet:
    def __init__(self, me, members):
        self.items = []

    def add(self, item):
        if item not in self.items:
            self.items.append(item)

    def rem(self, item):
        pass  # TODO

    def merge(self, source):
        for item in source.items:
            self.add(item)

    def view(self):
        return self.items
