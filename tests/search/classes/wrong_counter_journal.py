"""A counter that keeps a journal of signed entries stamped with a Lamport clock."""


class Subject:
    def __init__(self, me, members):
        self.clock = 0
        self.journal = set()

    def _record(self, amount):
        operation = (self.clock + 1, amount)
        self.apply(operation)
        return operation

    def increment(self):
        return self._record(1)

    def decrement(self):
        return self._record(-1)

    def apply(self, operation):
        self.clock = max(self.clock, operation[0])
        self.journal.add(operation)

    def view(self):
        return sum(amount for _, amount in self.journal)
