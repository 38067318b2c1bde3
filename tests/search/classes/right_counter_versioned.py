"""A counter that keeps one versioned balance per member and caches their sum."""


class Subject:
    def __init__(self, me, members):
        self.me = me
        self.entries = {member: (0, 0) for member in members}
        self.total = 0

    def _change(self, amount):
        version, balance = self.entries[self.me]
        self.entries[self.me] = (version + 1, balance + amount)
        self.total += amount

    def increment(self):
        self._change(1)

    def decrement(self):
        self._change(-1)

    def merge(self, source):
        for member, (version, balance) in source.entries.items():
            known_version, known_balance = self.entries[member]
            if version > known_version:
                self.entries[member] = (version, balance)
                self.total += balance - known_balance

    def view(self):
        return self.total
