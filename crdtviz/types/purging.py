"""What runs and searches need to know about a data type that purges tombstones.

They also rely on the names of its events, which are those of `tombstone_gc`.
"""

from collections.abc import Callable, Iterable, Sequence
from typing import Any, NamedTuple

from ..schedules.events import Event


class Purging(NamedTuple):
    """When a purge is safe, and where to look for mistakes in it.

    assumption: what the fixed version needs from the network. Searches try only schedules in which it holds.
    violation: given a schedule that ends with a merge or a late state, says which assumption that event violates, or
        returns "".
    reference: a version that never purges. It defines the right result, even if such a state arrives.
    opening: given replicas and an element, returns events after which a tombstone exists.
    rounds: given the same, yields schedules in which the element is added and removed, and then may be forgotten by the
        replica of the last event.
    results: given a replica, returns sentences on what a right purge does there.
    untried: like `violation`, for further late states that searches do not try.
    """

    assumption: str
    violation: Callable[[Sequence[Event]], str]
    reference: type
    opening: Callable[[Sequence[str], str], list[Event]]
    rounds: Callable[[Sequence[str], str], Iterable[list[Event]]]
    results: Callable[[Any], list[str]]
    untried: Callable[[Sequence[Event]], str]
