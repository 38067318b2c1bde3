"""YATA: a list of items with left and right origins, where concurrent inserts are ordered by author."""


class Subject:
    def __init__(self, me, members):
        self.me = me
        self.count = 0
        self.order = []
        self.origins = {}
        self.letters = {}

    def _visible(self):
        return [key for key in self.order if key in self.letters]

    def insert(self, position, letter):
        left = self._visible()[position - 1] if position else None
        index = self.order.index(left) + 1 if left else 0
        right = self.order[index] if index < len(self.order) else None
        self.count += 1
        operation = ("insert", (self.me, self.count), left, right, letter)
        self.apply(operation)
        return operation

    def delete(self, position):
        operation = ("delete", self._visible()[position])
        self.apply(operation)
        return operation

    def apply(self, operation):
        if operation[0] == "delete":
            self.letters.pop(operation[1], None)
            return
        _, key, left, right, letter = operation
        start = self.order.index(left) + 1 if left else 0
        stop = self.order.index(right) if right else len(self.order)
        target = start
        for index in range(start, stop):
            other = self.order[index]
            origin = self.origins[other]
            if origin == left:
                if other[0] > key[0]:
                    break
                target = index + 1
            elif origin in self.order[start:target]:
                target = index + 1
            else:
                break
        self.order.insert(target, key)
        self.origins[key] = left
        self.letters[key] = letter

    def view(self):
        return "".join(self.letters[key] for key in self._visible())
