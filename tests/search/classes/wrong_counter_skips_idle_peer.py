"""PN-counter with a fast path that avoids re-merging a peer we are up to date with."""

from collections import Counter


class Subject:
    def __init__(self, me, members):
        self.me = me
        self.ups = Counter()
        self.downs = Counter()
        self.merged_at = {}

    def increment(self):
        self.ups[self.me] += 1

    def decrement(self):
        self.downs[self.me] += 1

    def revision(self):
        return self.ups[self.me] + self.downs[self.me]

    def merge(self, source):
        if self.merged_at.get(source.me) == source.revision():
            return  # nothing new over there
        self.ups |= source.ups
        self.downs |= source.downs
        self.merged_at[source.me] = source.revision()

    def view(self):
        return sum(self.ups.values()) - sum(self.downs.values())
