"""or_set. Good, NumberedId and ListVector are right; each other class has one fault."""


class Good:
    def __init__(self, me, members):
        self.me, self.n, self.adds, self.gone = me, 0, set(), set()

    def add(self, element):
        self.n += 1
        self.adds.add((element, self.me, self.n))

    def rem(self, element):
        self.gone |= {t for t in self.adds if t[0] == element}

    def merge(self, source):
        self.adds |= source.adds
        self.gone |= source.gone

    def view(self):
        return {t[0] for t in self.adds - self.gone}


class NoRelay(Good):
    """Takes only the adds that the sender made itself: needs 3 replicas."""

    def merge(self, source):
        self.adds |= {t for t in source.adds if t[1] == source.me}
        self.gone |= source.gone


class AliasedTombstones(Good):
    """Adopts the sender's tombstone set without a copy."""

    def merge(self, source):
        self.adds |= source.adds
        if source.gone and not self.gone:
            self.gone = source.gone
        else:
            self.gone |= source.gone


class DrainsSource(Good):
    """merge empties the sender's tombstones."""

    def merge(self, source):
        self.adds |= source.adds
        while source.gone:
            self.gone.add(source.gone.pop())


class TrustsSender:
    """Overwrites the sender's row unchecked: an old snapshot that arrives late undoes a remove."""

    def __init__(self, me, members):
        self.me, self.rows = me, {m: (0, frozenset(), frozenset()) for m in members}

    def live(self):
        return {t for r in self.rows.values() for t in r[1]} - {t for r in self.rows.values() for t in r[2]}

    def add(self, element):
        n, adds, gone = self.rows[self.me]
        self.rows[self.me] = n + 1, adds | {(element, self.me, n)}, gone

    def rem(self, element):
        n, adds, gone = self.rows[self.me]
        self.rows[self.me] = n + 1, adds, gone | {t for t in self.live() if t[0] == element}

    def merge(self, source):
        for name, row in source.rows.items():
            if name == source.me or row[0] > self.rows[name][0]:
                self.rows[name] = row

    def view(self):
        return {t[0] for t in self.live()}


class Doubles:
    """merge is not idempotent: lists are concatenated, so the state grows exponentially."""

    def __init__(self, me, members):
        self.me, self.n, self.adds, self.gone = me, 0, [], set()

    def add(self, element):
        self.n += 1
        self.adds.append((element, self.me, self.n))

    def rem(self, element):
        self.gone |= {t for t in self.adds if t[0] == element}

    def merge(self, source):
        self.adds, self.gone = self.adds + source.adds, self.gone | source.gone

    def view(self):
        return {t[0] for t in self.adds if t not in self.gone}


class NumberedId(Good):
    """Right, and makes its id as the file of `crdtviz new` advises."""

    def __init__(self, me, members):
        super().__init__(members.index(me) + 1, members)


class ListVector:
    """Right for a fixed group; its version vector is a list."""

    def __init__(self, me, members):
        self.i, self.seen, self.dots = members.index(me), [0] * len(members), set()

    def add(self, element):
        self.seen[self.i] += 1
        self.dots.add((element, self.i, self.seen[self.i]))

    def rem(self, element):
        self.dots = {d for d in self.dots if d[0] != element}

    def merge(self, source):
        self.dots = {
            d for d in self.dots | source.dots if all(d in r.dots or d[2] > r.seen[d[1]] for r in (self, source))
        }
        self.seen = [*map(max, self.seen, source.seen)]

    def view(self):
        return {d[0] for d in self.dots}
