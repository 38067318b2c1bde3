"""A PN-counter with revision numbers, so that merging a state that was already seen costs nothing."""


class Subject:
    def __init__(self, me, members):
        self.me = me
        self.ups = dict.fromkeys(members, 0)
        self.downs = dict.fromkeys(members, 0)
        self.revision = 0
        self.merged = dict.fromkeys(members, -1)

    def increment(self):
        self.ups[self.me] += 1
        self.revision += 1

    def decrement(self):
        self.downs[self.me] += 1
        self.revision += 1

    def merge(self, source):
        if source.revision <= self.merged[source.me]:
            return
        self.merged[source.me] = source.revision
        for member in self.ups:
            self.ups[member] = max(self.ups[member], source.ups[member])
            self.downs[member] = max(self.downs[member], source.downs[member])
        self.revision = max(self.revision, source.revision)

    def view(self):
        return sum(self.ups.values()) - sum(self.downs.values())
