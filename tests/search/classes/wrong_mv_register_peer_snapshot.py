"""The last state received from each peer is kept, on the assumption that it is also the newest."""


class Subject:
    def __init__(self, me, members):
        self.me, self.members = me, tuple(members)
        self.latest = {}  # replica -> its siblings, as pairs (value, vector)

    def siblings(self):
        pool = set().union(*self.latest.values())
        return {
            (value, clock)
            for value, clock in pool
            if not any(clock != other and all(x <= y for x, y in zip(clock, other)) for _, other in pool)
        }

    def write(self, value):
        clock = [0] * len(self.members)
        for _, seen in self.siblings():
            clock = list(map(max, clock, seen))
        clock[self.members.index(self.me)] += 1
        self.latest = {self.me: {(value, tuple(clock))}}

    def merge(self, source):
        if source.me != self.me:
            self.latest[source.me] = source.siblings()

    def view(self):
        return sorted(value for value, _ in self.siblings())
