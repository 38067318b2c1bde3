"""Find the row of each state, given which states must be below it and which should be beside it."""

from collections.abc import Hashable, Iterable, Mapping, Sequence

import networkx as nx


class Levels:
    """Groups of states that share a row. At first, each state is a group of its own.

    below: for each state, the states that must be in a lower row.

    groups: for each state, the state that represents its group.
    order: a directed acyclic graph of the groups, in which an edge leads to a group that must be higher.
    """

    def __init__(self, below: Mapping[Hashable, Iterable[Hashable]]):
        self.groups = nx.utils.UnionFind(below)
        self.order = nx.DiGraph()
        for high, lower in below.items():
            self.order.add_node(high)
            self.order.add_edges_from((low, high) for low in lower)

    def align(self, one: Hashable, other: Hashable) -> bool:
        """Put two states into the same row, unless one of them must be above the other. Return whether it worked."""
        first, second = self.groups[one], self.groups[other]
        if first == second:
            return True
        if nx.has_path(self.order, first, second):
            return False
        if nx.has_path(self.order, second, first):
            return False
        self.groups.union(first, second)
        kept = self.groups[first]
        removed = second if kept == first else first
        nx.contracted_nodes(self.order, kept, removed, copy=False)
        return True

    def lowest_rows(self, drawn: Sequence[Hashable]) -> list[int]:
        """Return the lowest possible row of each drawn state, from 0. The other states take no room."""
        groups = [self.groups[state] for state in drawn]
        heights = dict.fromkeys(groups, 1)
        rows: dict[Hashable, int] = {}
        for group in nx.topological_sort(self.order):
            lower = self.order.predecessors(group)
            tops = [rows[low] + heights.get(low, 0) for low in lower]
            rows[group] = max(tops, default=0)
        return [rows[group] for group in groups]
