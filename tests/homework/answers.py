"""Typical answers to homework, from one without any idea of the solution to a right one."""

import inspect

from crdtviz.models import CounterFixed, DeltaFixed, GcFixed, LwwFixed, MapFixed, MvFixed, OrFixed, TextFixed, joined
from crdtviz.models.common import covers


def program(answer, needed=1):
    """A file whose only class, MySet, is one of these answers or a version of ours.

    needed: how many guests have to want a song, in a playlist.
    """
    bases = [base for base in reversed(answer.__mro__) if base.__module__ == __name__]
    lines = ["from crdtviz.models import *", "from crdtviz.models.common import covers", *map(inspect.getsource, bases)]
    if not bases:
        lines.append(f"from {answer.__module__} import {answer.__name__}")
    lines.append(f"class MySet({answer.__name__}): needed = {needed}")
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


class PlainPlaylist:
    """It knows who wants a song, but a removal leaves no trace."""

    def __init__(self, me, guests):
        self.me, self.wishes = me, set()

    def add(self, song):
        self.wishes.add((song, self.me))

    def rem(self, song):
        self.wishes = {wish for wish in self.wishes if wish[0] != song}

    def merge(self, source):
        self.wishes |= source.wishes

    def view(self):
        songs = [song for song, _ in self.wishes]
        return {song for song in songs if songs.count(song) >= self.needed}


class PlainOwnWishes(PlainPlaylist):
    def rem(self, song):
        self.wishes.discard((song, self.me))


class PlainDirectWishes(PlainPlaylist):
    def merge(self, source):
        self.wishes |= {wish for wish in source.wishes if wish[1] == source.me}


class PlainTwoWayPlaylist(PlainPlaylist):
    def merge(self, source):
        self.wishes |= source.wishes
        source.wishes |= self.wishes


class AppendingRegister(PlainSet):
    def write(self, value):
        self.items.add(value)


class UnitingRegister(PlainSet):
    def write(self, value):
        self.items = {value}


class OverwritingRegister(UnitingRegister):
    def merge(self, source):
        self.items = set(source.items or self.items)


class CopyingRegister(UnitingRegister):
    def merge(self, source):
        self.items = set(source.items)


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


class OverwritingMap(PlainMap):
    def merge(self, source):
        self.values = dict(source.values)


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


class SumOfNumbers(PlainNumber):
    def merge(self, source):
        self.number += source.number


class OverwritingNumber(PlainNumber):
    def merge(self, source):
        self.number = source.number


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


class OverwritingText(PlainText):
    def merge(self, source):
        self.text = source.text


class WithoutMerge:
    def merge(self, source):
        pass


class RegisterWithoutMerge(WithoutMerge, UnitingRegister):
    pass


class NumberWithoutMerge(WithoutMerge, PlainNumber):
    pass


class TextWithoutMerge(WithoutMerge, PlainText):
    pass


class LwwWithoutRem(LwwFixed):
    def rem(self, element, time):
        pass


class OrWithoutRem(OrFixed):
    def rem(self, element):
        pass


class DeltaWithoutRem(DeltaFixed):
    def rem(self, element):
        return super().rem(None)  # an empty delta


class GcWithoutRem(GcFixed):
    def rem(self, element):
        pass


class MapWithoutRem(MapFixed):
    def rem(self, element, time):
        pass


class PlaylistWithoutRem(PlainPlaylist):
    def rem(self, song):
        pass


class FinalRemovals(PlainPlaylist):
    def __init__(self, me, guests):
        super().__init__(me, guests)
        self.removed = set()

    def rem(self, song):
        self.removed.add(song)

    def merge(self, source):
        super().merge(source)
        self.removed |= source.removed

    def view(self):
        return super().view() - self.removed


class FinalOwnRemovals(FinalRemovals):
    def rem(self, song):
        self.removed.add((song, self.me))

    def view(self):
        songs = [song for song, _ in self.wishes - self.removed]
        return {song for song in songs if songs.count(song) >= self.needed}


class LatestStepWins:
    """A playlist in which Lamport timestamps decide, whatever a guest knew."""

    def __init__(self, me, guests):
        self.me, self.clock, self.wishes, self.removals = me, 0, {}, {}

    def add(self, song):
        self.clock += 1
        self.wishes[song, self.me] = self.clock

    def rem(self, song):
        self.clock += 1
        self.removals[song] = self.clock

    def merge(self, source):
        self.clock = max(self.clock, source.clock)
        self.wishes = joined(self.wishes, source.wishes)
        self.removals = joined(self.removals, source.removals)

    def view(self):
        songs = [song for (song, _), time in self.wishes.items() if time > self.removals.get(song, 0)]
        return {song for song in songs if songs.count(song) >= self.needed}


class TwoPhaseSet(OrFixed):
    def tag(self, replica, element, counter):
        return element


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


class TrustsAnyAck(GcFixed):
    """It purges once every member has acknowledged, whatever they have acknowledged."""

    def purge(self):
        if self.members - self.departed <= {self.me, *self.acks}:
            self.tombstones = set()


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


class TakesOnlyOwnEntry(CounterFixed):
    """A counter that does not pass on what it has heard from others."""

    def merge(self, source):
        self.up[source.me] = max(self.up[source.me], source.up[source.me])


class NeverDecrements(CounterFixed):
    def decrement(self):
        pass


class CountsToOne(CounterFixed):
    def increment(self):
        self.up[self.me] = +1


class NeverDeletes(TextFixed):
    def delete(self, position):
        pass


class ForgetsDecrements(CounterFixed):
    def merge(self, source):
        self.up = self.Entries(int, joined(self.up, source.up))


class ForgetsDeletes(TextFixed):
    def merge(self, source):
        for operation in sorted(set(source.letters) - set(self.letters)):
            self.apply(operation)
