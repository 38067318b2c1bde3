"""Put items into rows, so that each is above certain others."""

from __future__ import annotations

from collections.abc import Hashable, Iterable, Mapping
from typing import Generic, TypeVar

Item = TypeVar("Item", bound=Hashable)


class Rows(Generic[Item]):
    """What is known about the rows of some items.

    below: for each item, all items that must be in a lower row, directly or through others.
    """

    def __init__(self, below: Mapping[Item, Iterable[Item]]):
        self.below = {item: set(lower) for item, lower in below.items()}
        self.level = {item: {item} for item in below}  # the items that must be in the same row

    def align(self, one: Item, other: Item) -> bool:
        """Put two items into the same row, unless one of them must be above the other. Return whether it worked."""
        if one in self.below[other] or other in self.below[one]:
            return False
        level = self.level[one] | self.level[other]
        lower = self.below[one] | self.below[other]
        for item, below in self.below.items():
            if item in level:
                self.level[item] = level
                below |= lower
            elif one in below or other in below:
                below |= level | lower
        return True

    def lowest(self, items: Iterable[Item]) -> dict[Item, int]:
        """Return the lowest possible row of some items, from 0. Other items take no room."""
        rows: dict[Item, int] = {}
        for item in sorted(items, key=lambda item: len(self.below[item])):
            lower = [rows[low] for low in self.below[item] if low in rows]
            rows[item] = max(lower, default=-1) + 1
        return rows
