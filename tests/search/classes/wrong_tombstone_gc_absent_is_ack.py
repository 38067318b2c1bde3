# WRONG: an ack counts if the source does not show the element; it may never have had it, and get it later from a third.
class Subject:
    def __init__(self, me, members):
        self.me, self.group = me, set(members)
        self.live, self.stones, self.vv = set(), {}, {}

    def add(self, element):
        self.live.add(element)

    def rem(self, element):
        self.live.remove(element)
        self.vv[self.me] = self.vv.get(self.me, 0) + 1
        self.stones[element, self.me, self.vv[self.me]] = {self.me}

    def merge(self, source):
        for stone in source.stones:
            self.stones.setdefault(stone, {self.me})
        self.live = (self.live | source.live) - {s[0] for s in self.stones}
        for r, n in source.vv.items():
            self.vv[r] = max(n, self.vv.get(r, 0))

    def ack(self, source):
        for (e, _, _), who in self.stones.items():
            if e not in source.live:
                who.add(source.me)

    def observe(self, outsider):
        pass

    def depart(self, leaver):
        self.group.discard(leaver)

    def purge(self):
        self.stones = {s: who for s, who in self.stones.items() if not self.group <= who}

    def view(self):
        return self.live
