"""A merge deletes from the list of siblings while looping over it, so it skips the next sibling."""

from collections import Counter


class Subject:
    def __init__(self, me, members):
        self.me, self.siblings = me, []

    def write(self, value):
        clock = Counter()
        for _, seen in self.siblings:
            clock |= seen
        clock[self.me] += 1
        self.siblings = [(value, clock)]

    def merge(self, source):
        for value, clock in source.siblings:
            for sibling in self.siblings:
                if clock <= sibling[1]:
                    break
                if sibling[1] < clock:
                    self.siblings.remove(sibling)
            else:
                self.siblings.append((value, clock.copy()))

    def view(self):
        return sorted(value for value, _ in self.siblings)
