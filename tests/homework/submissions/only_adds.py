class MySet:
    def __init__(self, me, members):
        self.items = []

    def add(self, item):
        self.items = [item]

    def rem(self, item):
        pass

    def merge(self, source):
        pass

    def view(self):
        return self.items
