"""WRONG: an ack from just before the remove counts as a confirmation."""


class Subject:
    def __init__(self, me, members):
        self.me, self.members = me, set(members)
        self.live, self.stones, self.vv, self.acks = set(), set(), {}, {}

    def tick(self):
        self.vv[self.me] = self.vv.get(self.me, 0) + 1
        return self.vv[self.me]

    def add(self, element):
        self.tick()
        self.live.add(element)

    def rem(self, element):
        self.live.discard(element)
        self.stones.add((element, self.me, self.tick()))

    def merge(self, source):
        self.stones |= source.stones
        self.live = (self.live | source.live) - {s[0] for s in self.stones}
        for r, n in source.vv.items():
            self.vv[r] = max(self.vv.get(r, 0), n)

    def ack(self, source):
        self.acks[source.me] = dict(source.vv)

    def observe(self, outsider):
        pass

    def depart(self, leaver):
        self.members.discard(leaver)

    def purge(self):
        others = self.members - {self.me}
        self.stones = {
            (e, r, n) for e, r, n in self.stones if not all(self.acks.get(m, {}).get(r, 0) >= n - 1 for m in others)
        }

    def view(self):
        return set(self.live)
