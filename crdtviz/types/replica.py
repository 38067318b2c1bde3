"""The contract of a replica: what our models, and a class of your own, have to offer."""

from collections.abc import Collection, Sequence
from typing import Any, Protocol, Self


class Replica(Protocol):
    """One copy of the data. A class follows this protocol by having its methods; it need not inherit from it.

    Besides these, it has a method for each other event of its data type, such as `add(element)`. Each changes `self`
    and nothing else. In a data type with deltas, an update also returns its change, which `delta` of other replicas
    receives. A replica is copied with pickle, and what it shows must depend only on the events.

    An operation-based class has no `merge`. Each update applies itself and returns an operation, or None if there is
    nothing to send. The other replicas get it through `apply(operation)`; by default, once and in causal order.
    """

    def __init__(self, me: str, members: Sequence[str], /) -> None:
        """Start empty. `me` is the name of this replica; `members` is a tuple of all names, always in one order."""

    def merge(self, source: Self, /) -> object:
        """Receive all that `source` has stored, and leave `source` unchanged. The return value is ignored.

        Replicas converge if merging is commutative, associative and idempotent, and if the state after an update
        includes the state before it. A hunt tests the effect of these laws: what the replicas show.
        """

    def view(self) -> Any:
        """Return the visible items, in any order, without changing anything. They must be sortable and hashable.

        A map returns a dictionary. A counter returns an int, a flag a bool, and a text a str.
        """


class Member(Replica, Protocol):
    """What the fixed version also stores if replicas can leave the group (the role `leaver` in a grammar)."""

    me: str
    departed: Collection[str]  # the replicas that have left the group


class AddsOnce(Replica, Protocol):
    """What the fixed version also stores if an element can be added only once (the role `new element` in a grammar)."""

    added: Collection[str]  # all elements that were ever added at this replica


class HasLetters(Replica, Protocol):
    """What the fixed version of a text also stores (the role `letter` in a grammar)."""

    letters: Sequence[object]  # all that it has received, also deleted ones; `str` returns the character


# Everything that exists at one moment: each Replica by its name, and each delta by (name of its origin, number).
World = dict[Any, Any]
