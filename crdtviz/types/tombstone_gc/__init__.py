"""The events of the set in `models/tombstone_gc.py`, and what happens to it when a replica is reset.

`invariant` checks and explains a purge, `drawing` has the pictures, and `schedules` says when a purge is safe.
"""

from ...models.tombstone_gc import GcAttempt, GcBroken, GcFixed
from ...models.variants import NeverPurges
from ...schedules.events import grammar
from ..family import Family
from ..notation import Notation, Tombstone
from ..purging import Purging
from .drawing import confirmations, evidence, rows, stores
from .invariant import outdated_acks, purge_results, purges_known
from .schedules import NO_OLD_STATE, broken_assumption, confirmed_removals, first_tombstone, overtaken


def rejoin(world, me, before):
    """Tell all replicas that one has lost its data: its new name replaces the old one, whose acks are dropped."""
    new = world[me]
    new.departed, new.added = before.departed, before.added
    members = (before.members - {before.me}) | {new.me}
    for replica in world.values():
        replica.members = members
        replica.acks.pop(before.me, None)


LEGEND = {"cell": "a version vector: updates made by each replica, not acks"}

FAMILY = Family(
    title="Set with tombstone garbage collection",
    events=grammar(
        "add: replica, new element; rem: replica, seen element; merge: source, destination; ack: source, destination; "
        "observe: outsider, destination; depart: leaver; purge: replica"
    ),
    rule="acknowledgers",
    versions={"broken": GcBroken, "attempt": GcAttempt, "fixed": GcFixed},
    law=purges_known,
    picture=confirmations,
    surprises=outdated_acks,
    private=("me", "members", "added", "acks", "departed"),
    rejoin=rejoin,
    beside=lambda replica: [Tombstone(element) for element, *_ in sorted(replica.tombstones)],
    stores=Notation(stores, rows, LEGEND, evidence),
    purging=Purging(
        assumption=NO_OLD_STATE,
        violation=broken_assumption,
        reference=NeverPurges,
        opening=first_tombstone,
        rounds=confirmed_removals,
        results=purge_results,
        untried=overtaken,
    ),
)
