"""A program that uses what is new in version 0.14. Do not change it: it has to run as it is."""

from crdtviz import Exercise, Trace
from crdtviz.models import Delta, DeltaFixed

trace = Trace("or_set", "fixed", "Ana adds Milk\nBen merges Ana", ["ana", "ben"])
assert [*trace.schedule] == [("add", "ana", "Milk"), ("merge", "ana", "ben")]


class MarksFarAhead(DeltaFixed):
    def rem(self, element):
        change = Delta(self.me)
        removed = {(replica, counter) for name, replica, counter in self.dots if name == element}
        change.cloud = removed | {(replica, counter + 1000) for replica, counter in removed}
        return self.delta(change)


assert not Exercise("remove", MarksFarAhead, seconds=60).solved
