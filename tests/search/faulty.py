"""Small faulty classes that several tests search."""

from crdtviz.types import FAMILIES

LWW, OR, MV, DELTA, GC, *_ = (family.fixed for family in FAMILIES.values())


class TiesToTheRemove(LWW):
    def view(self):
        return sorted(element for element, time in self.adds.items() if time > self.removes.get(element, -1))


class KeepsItsSourcesSets(OR):
    """Takes over the very sets of its source, and later changes them."""

    def merge(self, source):
        if not self.live and not self.buried:
            self.live, self.buried = source.live, source.buried
        else:
            super().merge(source)


class Hostile:
    """Whatever is asked of it, it raises."""

    def __str__(self):
        raise RuntimeError

    __repr__ = __hash__ = __eq__ = __lt__ = __iter__ = __len__ = __bool__ = __str__
