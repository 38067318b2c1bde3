"""One grid for the graphs of several versions: equal states share a place, and so do corresponding ones if they can.

Two states correspond if the same replica has them after the same step.
"""

from collections.abc import Iterable, Mapping
from itertools import product
from typing import NamedTuple

from ...types.subclasses import has_our_form
from .model import StateGraph

EMPTY: list[list] = [[], [0]]  # the views of a start that is drawn as a dot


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

    def below(self) -> list[Node]:
        """Return the states that must be drawn below this one."""
        return [Node(self.graph, low) for low in self.graph.below(self.state)]


class Grid:
    """The `places` of the states of some graphs, numbered from 0, and the `rows` of these places.

    A state is above those that it includes. A move that goes neither up nor down stays in one row if it can.

    drawn: the states to draw, by graph. Those of later graphs choose their places among those of earlier ones.
    missed: for each graph, the states of the fixed version that it draws as well, because a replica missed them.
    """

    def __init__(
        self,
        drawn: Mapping[StateGraph, Iterable[int]],
        missed: dict[StateGraph, list[Node]],
    ):
        from .levels import Levels  # loads networkx

        extra = [node for nodes in missed.values() for node in nodes]
        fixed = [node.graph for node in extra]
        self.graphs = list(dict.fromkeys([*fixed, *drawn]))
        self.missed = missed
        self.nodes = [Node(graph, state) for graph in self.graphs for state in graph.numbers]
        self.levels = Levels({node: node.below() for node in self.nodes})
        self.sharing = {node: [node] for node in self.nodes}  # all in the same place
        self.match_equal_states()
        for graph in self.graphs:
            for _, _, start, end in graph.moves:
                self.levels.align(Node(graph, start), Node(graph, end))
        self.match_corresponding_states()
        own = [Node(graph, state) for graph in drawn for state in drawn[graph]]
        firsts = [self.sharing[node][0] for node in own + extra]
        self.firsts = list(dict.fromkeys(firsts))  # one node for each place
        self.places: dict[tuple[StateGraph, int], int] = {}
        for place, first in enumerate(self.firsts):
            self.places |= dict.fromkeys(self.sharing[first], place)
        self.rows = self.levels.lowest_rows(self.firsts)

    def is_empty_start(self, place: int) -> bool:
        """Return whether a place has only states in which replicas start, and which show nothing or 0."""
        nodes = self.sharing[self.firsts[place]]
        return all(node.state == 0 and node.shows in EMPTY for node in nodes)

    def rank(self, place: int) -> int:
        """Return the number of the replica that first gets to a place."""
        graph, state = self.firsts[place]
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
        if self.levels.align(one, other):
            together = self.sharing[one] + self.sharing[other]
            for node in together:
                self.sharing[node] = together

    def hides(self, node: Node, other: Node) -> bool:
        """Return whether a state, in the place of another one, would hide a state that its graph draws as missed."""
        missed = self.missed.get(node.graph, [])
        if other not in missed or node.content == other.content:
            return False
        return not (alike(node, other) and correspond(node, other))  # unrelated states can have the same view


def comparable(graph: StateGraph) -> bool:
    """Return whether what a version stores can be compared with what the fixed version stores.

    It cannot for a class with other fields, nor if another rule decides the form of what is stored, as with tags.
    """
    return graph.exact and has_our_form(graph.trace.family, graph.trace.version)


def alike(node: Node, right: Node) -> bool:
    """Return whether a state can stand for a state of the fixed version."""
    if comparable(node.graph) or not right.graph.exact:
        return node.content == right.content
    return node.shows == right.shows


def correspond(one: Node, other: Node) -> bool:
    """Return whether the same replica has two states after the same step, each in its version."""
    for places, other_places in zip(one.graph.places, other.graph.places):
        for name, state in places.items():
            if state == one.state and other_places[name] == other.state:
                return True
    return False
