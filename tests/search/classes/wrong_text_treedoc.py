"""Treedoc: a letter is identified by its path in a binary tree, each step being a side and an author."""

LEFT, HERE, RIGHT = -1, 0, 1


def infix(path):
    return (*path, (HERE, ""))


class Subject:
    def __init__(self, me, members):
        self.me = me
        self.letters = {}

    def _paths(self):
        return sorted(self.letters, key=infix)

    def insert(self, position, letter):
        paths = self._paths()
        before = paths[position - 1] if position else ()
        after = paths[position] if position < len(paths) else None
        path = (*before, (RIGHT, self.me))
        if after is not None and infix(path) >= infix(after):
            path = (*after, (LEFT, self.me))
        operation = ("insert", path, letter)
        self.apply(operation)
        return operation

    def delete(self, position):
        operation = ("delete", self._paths()[position])
        self.apply(operation)
        return operation

    def apply(self, operation):
        if operation[0] == "insert":
            self.letters[operation[1]] = operation[2]
        else:
            self.letters.pop(operation[1], None)

    def view(self):
        return "".join(self.letters[path] for path in self._paths())
