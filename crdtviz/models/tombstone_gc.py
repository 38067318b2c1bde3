"""Two-phase set with tombstone garbage collection (record FA-75126).

A remove leaves a tombstone, so that a merge with an older state cannot bring the element back. Each replica numbers its
updates, and acknowledges those that it has by sending its version vector. A purge drops the tombstones whose removes
have been acknowledged:

>>> door = GcFixed("door", members=["door", "laptop"])
>>> laptop = GcFixed("laptop", members=["door", "laptop"])
>>> door.add("tom")
>>> door.rem("tom")
>>> door.purge()
>>> door.tombstones
{('tom', 'door', 2)}
>>> laptop.merge(door)
>>> door.ack(laptop)
>>> door.purge()
>>> door.tombstones
set()

The three versions differ only in `acknowledgers`, which returns the replicas that a purge waits for.

Even the fixed version assumes that no element is added twice, and that no state older than an acknowledgement, and no
state of a former member, still arrives. Baquero, Almeida and Shoker (arXiv 1710.04469) define causal stability more
strictly: no concurrent change may still arrive. Under these assumptions, our weaker rule is safe too.
"""

from .common import Printable, joined


class TombstoneGc(Printable):
    """A set in which a remove leaves a tombstone, until a purge drops it."""

    def __init__(self, me, members):
        self.me = me  # the name of this replica
        self.members = frozenset(members)  # the names of all replicas, also of those that leave
        self.departed = frozenset()  # those that have left
        self.added = set()  # only for the simulator, which refuses a second add
        self.live = set()  # the elements
        self.tombstones = set()  # (element, replica that removed it, number of that update)
        self.delivered = {}  # the version vector: how many updates of each replica it has
        self.acks = {}  # the latest vector that each other replica has reported

    def add(self, element):
        """Add an element."""
        self.delivered[self.me] = self.delivered.get(self.me, 0) + 1
        self.added.add(element)
        self.live.add(element)

    def rem(self, element):
        """Replace an element with a tombstone."""
        self.delivered[self.me] = self.delivered.get(self.me, 0) + 1
        self.live.discard(element)
        self.tombstones.add((element, self.me, self.delivered[self.me]))

    def merge(self, source):
        """Keep the elements of both replicas, except those for which either has a tombstone."""
        self.tombstones |= source.tombstones
        removed = {element for element, _origin, _number in self.tombstones}
        self.live = (self.live | source.live) - removed
        self.delivered = joined(self.delivered, source.delivered)

    def ack(self, source):
        """Receive the acknowledgement of another replica: its version vector."""
        self.acks[source.me] = dict(source.delivered)

    def observe(self, outsider):
        """Receive an empty acknowledgement from a device that is not a member, given by its name."""
        self.acks[outsider] = {}

    def depart(self, leaver):
        """Learn that the member with this name has left. All replicas must learn it at once."""
        self.departed |= {leaver}

    def purge(self):
        """Drop the tombstones that the replicas in `acknowledgers` have acknowledged."""
        acks = {**self.acks, self.me: self.delivered}
        self.tombstones -= self.stable(self.tombstones, acks)

    def stable(self, tombstones, acks):
        """Return the tombstones that may be purged, given the vector of each reporter."""
        devices = self.members - self.departed
        reporters = frozenset(acks)
        named = self.acknowledgers(devices, reporters, self.departed)
        asked = self._including_me(named, devices, reporters)  # this replica counts too

        purgeable = set()
        for element, origin, number in tombstones:
            vectors = [acks.get(name, {}) for name in sorted(asked)]
            reported = [vector.get(origin, 0) for vector in vectors]
            if reported and min(reported) >= number:
                purgeable.add((element, origin, number))
        return purgeable

    def _including_me(self, named, devices, reporters):
        """Add this replica to those that the rule has named. If it has named nobody, only a sole member may purge."""
        asked = set(named or ())
        is_sole_member = devices == {self.me}
        if self.me in devices & reporters and (asked or is_sole_member):
            asked.add(self.me)
        return asked

    def view(self):
        """Return the visible elements."""
        return sorted(self.live)


# A member that has never reported is not waited for, so its old state can bring a purged element back.
class GcBroken(TombstoneGc):
    def acknowledgers(self, devices, reporters, departed):
        return reporters - departed


# A reporter that has left, or that never was a member, is waited for too. It can block the purge forever.
class GcAttempt(TombstoneGc):
    def acknowledgers(self, devices, reporters, departed):
        return devices | reporters


# Exactly the current members are waited for. The application must reject the states of former members.
class GcFixed(TombstoneGc):
    def acknowledgers(self, devices, reporters, departed):
        return devices
