WINDOW = 16


class Subject:
    """Keeps the highest add and remove timestamp of each element. Repeats are filtered by a sliding bitmap of each
    author's latest sequence numbers, and anything older than the bitmap is taken to have been seen."""

    def __init__(self, me, members):
        self.me = me
        self.sequence = 0
        self.highest = {name: 0 for name in members}
        self.bitmap = {name: 0 for name in members}
        self.added = {}
        self.removed = {}

    def add(self, element, timestamp):
        return self._send("add", element, timestamp)

    def rem(self, element, timestamp):
        return self._send("rem", element, timestamp)

    def apply(self, operation):
        author, sequence, kind, element, timestamp = operation
        if self._accept(author, sequence):
            table = self.added if kind == "add" else self.removed
            table[element] = max(table.get(element, -1), timestamp)

    def view(self):
        return {element for element, timestamp in self.added.items() if timestamp >= self.removed.get(element, -1)}

    def _send(self, kind, element, timestamp):
        self.sequence += 1
        operation = (self.me, self.sequence, kind, element, timestamp)
        self.apply(operation)
        return operation

    def _accept(self, author, sequence):
        age = self.highest[author] - sequence
        if age < 0:
            self.bitmap[author] = ((self.bitmap[author] << -age) | 1) & ((1 << WINDOW) - 1)
            self.highest[author] = sequence
            return True
        if age >= WINDOW or (self.bitmap[author] >> age) & 1:
            return False
        self.bitmap[author] |= 1 << age
        return True
