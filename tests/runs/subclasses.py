"""Subclasses of the five models that replace other methods than the rule."""

from crdtviz.models import Delta, DeltaFixed, GcFixed, LwwFixed, MvFixed, OrFixed, OrSet, covers, joined
from crdtviz.models.mv_register import MvRegister
from tests.notebooks.designs import OwnTombstones

# Wrong classes


class RemoveForgets(LwwFixed):
    def rem(self, element, time):
        self.adds.pop(element, None)


class AddOverwrites(LwwFixed):
    def add(self, element, time):
        self.adds = self.adds | {element: time}


class NoTombstones(OrFixed):
    def rem(self, element):
        self.live = {(name, tag) for name, tag in self.live if name != element}


class AddDoesNotCount(OrFixed):
    def add(self, element):
        self.live.add((element, (self.me, 1)))


class MergePushes(OrFixed):
    def merge(self, source):
        super().merge(source)
        source.live = set(self.live)


class CountsItsMerges(NoTombstones):
    """It has a harmless field and a harmless method besides its mistake."""

    def __init__(self, me, members):
        super().__init__(me, members)
        self.merges = 0

    def merge(self, source):
        super().merge(source)
        self.merges += 1


class MergeReplaces(MvFixed):
    def merge(self, source):
        self.siblings = list(source.siblings or self.siblings)


class KeepsFirst(MvFixed):
    """Two concurrent writes of the same value become one."""

    def merge(self, source):
        super().merge(source)
        self.siblings = list({value: (value, vector) for value, vector in reversed(self.siblings)}.values())


class WritesWithoutRule(MvRegister):
    def write(self, value):
        own = [vector.get(self.me, 0) for _, vector in self.siblings]
        self.siblings = [(value, {self.me: max(own, default=0) + 1})]


class ClaimsOneMore(DeltaFixed):
    def claims(self, replica, counter):
        return super().claims(replica, counter - 1)


class SilentRemove(DeltaFixed):
    def rem(self, element):
        super().rem(element)
        return Delta(self.me)


class PurgesAll(GcFixed):
    def purge(self):
        self.tombstones = set()


class AcksItself(GcFixed):
    def ack(self, source):
        self.acks[source.me] = dict(self.delivered)


SIX = "write mia Park; write noah Park; mia -> pia; noah -> pia; write mia Zoo; mia -> pia"  # for KeepsFirst
EIGHT = f"{SIX}; write noah Lake; noah -> pia"

# Right classes that use our fields in another way


class DropsOverruledAdds(LwwFixed):
    def merge(self, source):
        super().merge(source)
        self.adds = {element: self.adds[element] for element in self.view()}


class BuriesPairs(OrFixed):
    def rem(self, element):
        self.buried |= {pair for pair in self.live if pair[0] == element}
        self.live -= self.buried

    def merge(self, source):
        self.buried |= source.buried
        self.live = (self.live | source.live) - self.buried


class OwnTags(OrSet):
    def tag(self, replica, element, counter):
        return f"{replica}-{counter}"

    def add(self, element):
        self.count += 10
        super().add(element)


class VectorsAsPairs(MvFixed):
    def write(self, value):
        vector = joined(*(dict(pairs) for _, pairs in self.siblings))
        vector[self.me] = vector.get(self.me, 0) + 1
        self.siblings = [(value, tuple(sorted(vector.items())))]

    def merge(self, source):
        both = sorted({*self.siblings, *source.siblings})
        self.siblings = [one for one in both if not any(self._replaces(other, one) for other in both)]

    def _replaces(self, new, old):
        return new != old and covers(dict(new[1]), dict(old[1]))


class EvenDots(DeltaFixed):
    """It leaves every other number out, so all its dots stay in the cloud."""

    def add(self, element):
        own = [number for name, number in self.cloud if name == self.me]
        dot = self.me, max(own, default=0) + 2
        return self.delta(Delta(self.me, dots=[(element, *dot)], cloud=[dot]))


class CountsInTens(GcFixed):
    def add(self, element):
        self.delivered[self.me] = self.delivered.get(self.me, 0) + 9
        super().add(element)


# Wrong classes of that kind, in which only the merge has a mistake


class KeepsOnlyOwnPairs(OwnTombstones, BuriesPairs):
    pass


class NumbersItsOwnWay(OwnTombstones):
    """Its tags are unique, although it leaves `count` at 0."""

    def add(self, element):
        self.made = getattr(self, "made", 0) + 1
        self.live.add((element, (self.me, self.made)))


class KeepsOneSibling(VectorsAsPairs):
    def merge(self, source):
        super().merge(source)
        del self.siblings[1:]
