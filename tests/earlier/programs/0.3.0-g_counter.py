"""The data type in CONTRIBUTING.md of 5060066, with absolute imports, and some uses of it."""

from crdtviz import Player, hunt
from crdtviz.schedules import grammar
from crdtviz.types.family import Family


class GCounter:
    """A counter that stores a count for each replica, and shows their sum."""

    def __init__(self, me, members):
        self.me, self.table = me, {}

    def count(self):
        self.table = {**self.table, self.me: self.table.get(self.me, 0) + 1}

    def merge(self, source):
        names = sorted({*self.table, *source.table})
        self.table = {name: self.entry(self.table.get(name, 0), source.table.get(name, 0)) for name in names}

    def view(self):
        return sum(self.table.values())


class GBroken(GCounter):
    def entry(self, mine, theirs):
        return mine + theirs


class GAttempt(GCounter):
    def entry(self, mine, theirs):
        return theirs


class GFixed(GCounter):
    def entry(self, mine, theirs):
        return max(mine, theirs)


def takes_the_maximum(event, before, after):
    """Yield each violation of the invariant: a merge stores the larger of the two counts for each replica."""
    if event[0] == "merge":
        _, source, me = event
        for name, count in after[me].table.items():
            larger = max(before[who].table.get(name, 0) for who in (source, me))
            if count != larger:
                yield name, f"{me}'s merge changes {name}'s count from {larger} to {count}"


FAMILY = Family(
    title="Grow-only counter",
    events=grammar("count: replica; merge: source, destination"),
    rule="entry",
    versions={"broken": GBroken, "attempt": GAttempt, "fixed": GFixed},
    law=takes_the_maximum,
    single=int,
)

found = hunt(FAMILY, "broken")
assert len(found.schedule) == 3 and Player(FAMILY, found.schedule, found.replicas).traces[0].view(3, "b") == [2]
