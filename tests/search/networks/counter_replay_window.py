"""A counter that numbers its operations and filters duplicates with a sliding bitmap for each sender.
It relies on anything older than the window having been counted already."""

WINDOW = 8


class Subject:
    def __init__(self, me, members):
        self.me = me
        self.sent = 0
        self.total = 0
        self.highest = {name: 0 for name in members}
        self.bitmap = {name: 0 for name in members}  # bit i stands for number highest - i

    def increment(self):
        return self._update(1)

    def decrement(self):
        return self._update(-1)

    def _update(self, amount):
        self.sent += 1
        self.total += amount
        return (self.me, self.sent, amount)

    def apply(self, operation):
        sender, number, amount = operation
        age = self.highest[sender] - number
        if age < 0:
            self.bitmap[sender] = ((self.bitmap[sender] << -age) | 1) & ((1 << WINDOW) - 1)
            self.highest[sender] = number
        elif age >= WINDOW or self.bitmap[sender] & (1 << age):
            return
        else:
            self.bitmap[sender] |= 1 << age
        self.total += amount

    def view(self):
        return self.total
