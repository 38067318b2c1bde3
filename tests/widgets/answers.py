"""Right and wrong rules and classes, such as learners give to a widget."""

from crdtviz.models import joined

PEOPLE = (["ana", "ben"], ["milk", "eggs"])


def right(self, source):
    self.adds = joined(self.adds, source.adds)
    self.removes = joined(self.removes, source.removes)


def both_ways(self, source):
    right(self, source)
    source.removes = joined(source.removes, self.removes)


def raises(self, source):
    self.adds = self.adds + source.adds


def loops(self, source):
    while True:
        pass


class Operations:
    def __init__(self, me, members):
        self.total = 0

    def increment(self):
        return self.apply(1)

    def decrement(self):
        return self.apply(-1)

    def apply(self, operation):
        self.total += operation
        return operation

    def view(self):
        return self.total


class Forgetful:
    """A plain set without tombstones, as many real programs have. Removing "bomb" raises an exception."""

    def __init__(self, me, members):
        self.items = set()

    def add(self, item):
        self.items = self.items | {item}

    def rem(self, item):
        if item == "bomb":
            raise KeyError(item)
        self.items = self.items - {item}

    def merge(self, source):
        self.items = self.items | source.items

    def view(self):
        return sorted(self.items)
