ROOT = (0, "")


class Subject:
    """A causal tree in which each letter hangs below its left neighbour, newest sibling first. A set of seen ids
    filters repeats, and an insert that comes before its parent is parked under the parent's id."""

    def __init__(self, me, members):
        self.me = me
        self.clock = 0
        self.seen = set()
        self.children = {ROOT: []}
        self.letters = {}
        self.tombstones = set()
        self.parked = {}

    def insert(self, position, letter):
        parent = self._walk()[position - 1] if position else ROOT
        return self._send(parent, letter)

    def delete(self, position):
        return self._send(self._walk()[position], None)

    def apply(self, operation):
        uid, target, letter = operation
        if uid in self.seen:
            return
        self.seen.add(uid)
        self.clock = max(self.clock, uid[0])
        if letter is None:
            self.tombstones.add(target)
        elif target in self.children:
            self._attach(operation)
        else:
            self.parked[target] = operation

    def view(self):
        return "".join(self.letters[uid] for uid in self._walk())

    def _send(self, target, letter):
        operation = ((self.clock + 1, self.me), target, letter)
        self.apply(operation)
        return operation

    def _attach(self, operation):
        while operation is not None:
            uid, parent, letter = operation
            self.letters[uid] = letter
            self.children[uid] = []
            self.children[parent].append(uid)
            operation = self.parked.pop(uid, None)

    def _walk(self):
        visible, stack = [], [ROOT]
        while stack:
            uid = stack.pop()
            if uid != ROOT and uid not in self.tombstones:
                visible.append(uid)
            stack.extend(sorted(self.children[uid]))
        return visible
