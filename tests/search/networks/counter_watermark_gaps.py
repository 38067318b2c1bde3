"""A counter that counts operations as they arrive and keeps, for each sender, a watermark and the numbers above it.
It relies on the watermark to recognise duplicates."""


class Subject:
    def __init__(self, me, members):
        self.me = me
        self.total = 0
        self.watermark = {name: 0 for name in members}
        self.ahead = {name: set() for name in members}

    def increment(self):
        return self._update(1)

    def decrement(self):
        return self._update(-1)

    def _update(self, amount):
        operation = (self.me, self.watermark[self.me] + 1, amount)
        self.apply(operation)
        return operation

    def apply(self, operation):
        sender, number, amount = operation
        if number <= self.watermark[sender]:
            return
        self.total += amount
        ahead = self.ahead[sender]
        ahead.add(number)
        while self.watermark[sender] + 1 in ahead:
            self.watermark[sender] += 1
            ahead.remove(self.watermark[sender])

    def view(self):
        return self.total
