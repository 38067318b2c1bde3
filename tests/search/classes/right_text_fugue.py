"""Fugue: letters form a tree with left and right children, and the text is its in-order walk."""

from bisect import insort

ROOT = ("", 0)


class Subject:
    def __init__(self, me, members):
        self.me = me
        self.count = 0
        self.letters = {}
        self.children = {}

    def _walk(self):
        order, stack = [], [(ROOT, False)]
        while stack:
            node, expanded = stack.pop()
            if expanded:
                order.append(node)
                continue
            stack.extend((child, False) for child in reversed(self.children.get((node, "right"), [])))
            stack.append((node, True))
            stack.extend((child, False) for child in reversed(self.children.get((node, "left"), [])))
        return order

    def _visible(self):
        return [node for node in self._walk() if node in self.letters]

    def insert(self, position, letter):
        before = self._visible()[position - 1] if position else ROOT
        if (before, "right") in self.children:
            order = self._walk()
            place = (order[order.index(before) + 1], "left")
        else:
            place = (before, "right")
        self.count += 1
        operation = ("insert", (self.me, self.count), place, letter)
        self.apply(operation)
        return operation

    def delete(self, position):
        operation = ("delete", self._visible()[position])
        self.apply(operation)
        return operation

    def apply(self, operation):
        if operation[0] == "insert":
            _, node, place, letter = operation
            self.letters[node] = letter
            insort(self.children.setdefault(place, []), node)
        else:
            self.letters.pop(operation[1], None)

    def view(self):
        return "".join(self.letters[node] for node in self._visible())
