"""Classes with an endless loop."""

from crdtviz import FAMILIES

OR, GC = FAMILIES["or_set"].fixed, FAMILIES["tombstone_gc"].fixed


class Loops(OR):
    def rem(self, element):
        while True:
            pass


class LoopsIfShared(OR):
    def merge(self, source):
        while self.buried is source.buried:
            pass
        super().merge(source)
        if self.buried == source.buried:
            self.buried = source.buried
