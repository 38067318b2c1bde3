"""A multi-value register with one slot per writer, where a write names the slot versions that it replaces."""


class Subject:
    def __init__(self, me, members):
        self.me = me
        self.count = 0
        self.slots = {}

    def write(self, value):
        self.count += 1
        replaced = tuple((writer, version) for writer, (version, _) in sorted(self.slots.items()))
        operation = (self.me, self.count, value, replaced)
        self.apply(operation)
        return operation

    def apply(self, operation):
        author, count, value, replaced = operation
        for writer, version in replaced:
            if writer in self.slots and self.slots[writer][0] == version:
                del self.slots[writer]
        self.slots[author] = (count, value)

    def view(self):
        return [self.slots[writer][1] for writer in sorted(self.slots)]
