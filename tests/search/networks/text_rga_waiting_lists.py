class Subject:
    """An RGA list with Lamport ids and a set of deleted ids. An insert whose left neighbour is unknown waits for
    that neighbour, and an insert whose id is already placed is ignored."""

    def __init__(self, me, members):
        self.me = me
        self.clock = 0
        self.order = []
        self.letters = {}
        self.deleted = set()
        self.waiting = {}  # missing id -> inserts that follow it

    def insert(self, position, letter):
        after = self._visible()[position - 1] if position else None
        operation = ("insert", (self.clock + 1, self.me), after, letter)
        self.apply(operation)
        return operation

    def delete(self, position):
        operation = ("delete", self._visible()[position])
        self.apply(operation)
        return operation

    def apply(self, operation):
        if operation[0] == "delete":
            self.deleted.add(operation[1])
            return
        work = [operation]
        while work:
            current = work.pop()
            _, uid, after, letter = current
            if uid in self.letters:
                continue
            if after is not None and after not in self.letters:
                self.waiting.setdefault(after, []).append(current)
                continue
            index = 0 if after is None else self.order.index(after) + 1
            while index < len(self.order) and self.order[index] > uid:
                index += 1
            self.order.insert(index, uid)
            self.letters[uid] = letter
            self.clock = max(self.clock, uid[0])
            work.extend(self.waiting.pop(uid, ()))

    def view(self):
        return "".join(self.letters[uid] for uid in self._visible())

    def _visible(self):
        return [uid for uid in self.order if uid not in self.deleted]
