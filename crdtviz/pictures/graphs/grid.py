"""One grid for the graphs of several versions: equal states share a place, and so do corresponding ones if they can.

Two states correspond if the same replica has them after the same step.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from itertools import product
from typing import NamedTuple

from .focus import Focus
from .model import StateGraph
from .rows import Rows


class Node(NamedTuple):
    """A state in one of the graphs."""

    graph: StateGraph
    state: int

    @property
    def content(self) -> tuple:
        """A value that is equal for equal states."""
        return self.graph.contents[self.state]

    @property
    def shows(self) -> list:
        """What the state shows."""
        return self.graph.states[self.state].shows


class Grid:
    """The places of the states of some graphs, numbered from 0, and the `rows` of these places.

    graphs: the graphs that are drawn. The states of later ones choose their places among those of earlier ones.
    missed: for each graph, the states of the fixed version that it draws as well, because a replica missed them.
    focus: if it is given, only its states and the missed ones get a place.
    """

    def __init__(
        self,
        graphs: Sequence[StateGraph],
        missed: dict[StateGraph, list[Node]],
        focus: Focus | None = None,
    ):
        extra = [node for nodes in missed.values() for node in nodes]
        fixed = [node.graph for node in extra]
        self.graphs = list(dict.fromkeys([*fixed, *graphs]))
        self.missed = missed
        self.nodes = nodes_of(self.graphs)
        self.order = Rows({node: below(node) for node in self.nodes})
        self.sharing = {node: [node] for node in self.nodes}  # all nodes in the place of each
        self.match_equal_states()
        for graph in self.graphs:
            for move in graph.level_moves():
                self.order.align(Node(graph, move.start), Node(graph, move.end))
        self.match_corresponding_states()
        own = nodes_of(graphs)
        if focus:
            own = [node for node in own if node.state in focus.states(node.graph)]
        drawn = [self.sharing[node][0] for node in own + extra]
        self.numbers = {node: number for number, node in enumerate(dict.fromkeys(drawn))}
        rows = self.order.lowest(self.numbers)
        self.rows = [rows[node] for node in self.numbers]

    def place(self, graph: StateGraph, state: int) -> int:
        """Return the number of the place of a state."""
        first = self.sharing[Node(graph, state)][0]
        return self.numbers[first]

    def is_empty_start(self, place: int) -> bool:
        """Return whether a place has only states in which replicas start, and which show nothing or 0."""
        nodes = self.sharing[list(self.numbers)[place]]
        empty: list[list] = [[], [0]]
        return all(node.state == 0 and node.shows in empty for node in nodes)

    def rank(self, place: int) -> int:
        """Return the number of the replica that first gets to a place."""
        graph, state = list(self.numbers)[place]
        return graph.trace.replicas.index(graph.states[state].replica)

    def match_equal_states(self) -> None:
        """Give equal states of different graphs one place."""
        first: dict[tuple, Node] = {}
        for node in self.nodes:
            self.share(first.setdefault(node.content, node), node)

    def match_corresponding_states(self) -> None:
        """Give each state the place of those that its replica has after the same step in the earlier graphs."""
        for graph, number in self.nodes:
            state = graph.states[number]
            for earlier in self.graphs[: self.graphs.index(graph)]:
                counterpart = earlier.places[state.step][state.replica]
                self.share(Node(earlier, counterpart), Node(graph, number))

    def share(self, one: Node, other: Node) -> None:
        """Give two states one place, if nothing else in their places and no order of rows prevents that."""
        for first, second in product(self.sharing[one], self.sharing[other]):
            if first.graph is second.graph:
                return
            if self.hides(first, second) or self.hides(second, first):
                return
        if self.order.align(one, other):
            together = self.sharing[one] + self.sharing[other]
            for node in together:
                self.sharing[node] = together

    def hides(self, node: Node, other: Node) -> bool:
        """Return whether a state, in the place of another one, would hide a state that its graph draws as missed."""
        return other in self.missed.get(node.graph, []) and not alike(node, other)


def nodes_of(graphs: Iterable[StateGraph]) -> list[Node]:
    """Return all states of some graphs."""
    return [Node(graph, state) for graph in graphs for state in range(len(graph.states))]


def below(node: Node) -> list[Node]:
    """Return the states that must be drawn below a state."""
    return [Node(node.graph, low) for low in node.graph.below(node.state)]


def comparable(graph: StateGraph) -> bool:
    """Return whether what a version stores can be compared with what the fixed version stores.

    It cannot for a user's class, nor if the rule decides the form of what is stored, as with tags.
    """
    return graph.exact and not graph.trace.family.telling


def alike(node: Node, right: Node) -> bool:
    """Return whether a state can stand for a state of the fixed version."""
    if comparable(node.graph):
        return node.content == right.content
    return node.shows == right.shows
