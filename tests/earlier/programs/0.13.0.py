"""A program that uses what is new in version 0.13. Do not change it: it has to run as it is."""

from crdtviz import Exercise
from crdtviz.models import Delta, DeltaFixed


class NumberedRemoves(DeltaFixed):
    def rem(self, element):
        change = Delta(self.me)
        change.cloud = {(replica, counter) for name, replica, counter in self.dots if name == element}
        change.cloud.add((self.me, self.vector.get(self.me, 0) + 1))
        return self.delta(change)


class Unchanged(DeltaFixed):
    pass


assert Exercise("remove", NumberedRemoves, seconds=60).solved
assert not Exercise("remove", Unchanged).solved
