"""Typical answers to homework, from one without any idea of the solution to a right one."""

import inspect

from crdtviz.models import CounterFixed, DeltaFixed, GcFixed, LwwFixed, MapFixed, MvFixed, OrFixed, TextFixed, joined
from crdtviz.models.common import covers


def program(answer):
    """A file whose only class, MySet, is one of these answers or a version from the lessons."""
    bases = [base for base in reversed(answer.__mro__) if base.__module__ == __name__]
    lines = ["from crdtviz.models import *", "from crdtviz.models.common import covers", *map(inspect.getsource, bases)]
    lines.append(f"class MySet({answer.__name__}): pass")
    lines += [f"del {base.__name__}" for base in bases]
    return "\n".join(lines).encode()


class PlainSet:
    """A set without metadata, for every data type that is a set."""

    def __init__(self, me, members):
        self.items = set()

    def add(self, element, time=None):
        self.items.add(element)
        return {element}, set()

    def rem(self, element, time=None):
        self.items.discard(element)
        return set(), {element}

    def merge(self, source):
        self.items |= source.items

    def delta(self, change):
        added, removed = change
        self.items = (self.items | added) - removed

    def view(self):
        return self.items

    def ack(self, source):
        pass

    def observe(self, outsider):
        pass

    def depart(self, leaver):
        pass

    def purge(self):
        pass


class OverwritingSet(PlainSet):
    def merge(self, source):
        self.items = set(source.items)


class UnitingRegister(PlainSet):
    def write(self, value):
        self.items = {value}


class OverwritingRegister(UnitingRegister):
    def merge(self, source):
        self.items = set(source.items or self.items)


class PlainMap:
    def __init__(self, me, members):
        self.values = {}

    def set(self, element, value, time):
        self.values[element] = value

    def rem(self, element, time):
        self.values.pop(element, None)

    def merge(self, source):
        self.values |= source.values

    def view(self):
        return self.values


class PlainNumber:
    def __init__(self, me, members):
        self.number = 0

    def increment(self):
        self.number += 1

    def decrement(self):
        self.number -= 1

    def merge(self, source):
        self.number = max(self.number, source.number)

    def view(self):
        return self.number


class PlainText:
    def __init__(self, me, members):
        self.text = ""

    def insert(self, position, letter):
        self.text = self.text[:position] + letter + self.text[position:]

    def delete(self, position):
        self.text = self.text[:position] + self.text[position + 1 :]

    def merge(self, source):
        self.text = max(self.text, source.text, key=len)

    def view(self):
        return self.text


class RemoveWinsTies(LwwFixed):
    def view(self):
        return [element for element, time in self.adds.items() if time > self.removes.get(element, -1)]


class KeepsItsTombstones(OrFixed):
    """An OR-Set that lacks one line: it does not take over the tombstones of the source."""

    def merge(self, source):
        pairs = self.live | source.live
        self.live = {(element, tag) for element, tag in pairs if tag not in self.buried}


class ComparesOnlyOneWay(MvFixed):
    """A register that keeps its own siblings, even if a value of the source has replaced them."""

    def merge(self, source):
        for value, vector in source.siblings:
            if not any(covers(known, vector) for _, known in self.siblings):
                self.siblings = [*self.siblings, (value, vector)]


class ForgetsTheCloud(DeltaFixed):
    """A set that asks only its vector whether it has seen a dot."""

    def claims(self, replica, counter):
        return counter <= self.vector.get(replica, 0)


class WaitsForLeavers(GcFixed):
    def acknowledgers(self, devices, reporters, departed):
        return devices | departed


class PurgesAtOnce(GcFixed):
    def purge(self):
        self.tombstones = set()


class NeverPurges(GcFixed):
    def purge(self):
        pass


class SmallerNameWins(MapFixed):
    def order(self, time, writer, number, value):
        return time, number, [-ord(letter) for letter in writer]


class ForgetsDecrements(CounterFixed):
    def merge(self, source):
        self.up = self.Entries(int, joined(self.up, source.up))


class ForgetsDeletes(TextFixed):
    def merge(self, source):
        for operation in sorted(set(source.letters) - set(self.letters)):
            self.apply(operation)
