"""The different states of a run, which of them include each other, and the steps that lead from one to another."""

from collections.abc import Sized
from functools import cached_property
from itertools import pairwise
from typing import TYPE_CHECKING, Any, NamedTuple

from ...base.words import shown
from ...models.common import fields_of
from ...runs.states import attribute_text, has_our_fields, may_have_changed, state_of
from ...runs.trace import Trace
from ...runs.world import as_version
from ...types import Family
from ...types.notation import Notation, Row
from ...types.replica import World
from ...user_code.copies import Freezer

if TYPE_CHECKING:
    import networkx as nx


class State(NamedTuple):
    """A state: what it shows, what it stores (lines of text), and the step and replica at which it first occurs."""

    shows: list
    stores: list[str]
    step: int
    replica: str


class Move(NamedTuple):
    """A replica's move from one state to another, or to the same one, in a step."""

    step: int
    replica: str
    start: int
    end: int

    def is_parallel_to(self, other: Move) -> bool:
        """Return whether another move has the same start and the same end."""
        return self.start == other.start and self.end == other.end


class StateGraph:
    """The merge graph of a trace. States are numbered in the order in which they first occur.

    exact: whether stored data was compared. That is impossible for a class with other fields: there, a state is the
        updates that a replica has received together with what it shows, and it includes the states with fewer updates.
        With `exact=False`, the states of any version are found in this way.
    states, numbers: the different states, and their numbers.
    contents: for each of them, a value that is equal for equal states, also in the graphs of different versions.
    places: the state of each replica after 0, 1, … steps.
    moves: one for the replica where each step happens, and one for any other replica that the step changes.
    inputs: for each merge whose result differs from both states, a Move from the state that was sent to the result.
    """

    def __init__(self, trace: Trace, *, exact: bool = True):
        self.trace = trace
        self.exact = exact and has_our_fields(trace)
        if self.exact:
            try:
                self.compare_stored_data()
            except Exception:  # a learner's rule can store data that the fixed version cannot read
                if self._is_built_in():
                    raise
                self.exact = False
        if not self.exact:
            self.collect()
        self.moves: list[Move] = []
        self.inputs: list[Move] = []
        for k, (before, after) in enumerate(pairwise(self.places), 1):
            source, at = trace.parties(k)
            moved = [name for name in trace.replicas if name == at or before[name] != after[name]]
            self.moves += [Move(k, name, before[name], after[name]) for name in moved]
            if source and trace.is_merge(k):
                sent = self.places[trace.source_step(k)][source]
                if after[at] not in (sent, before[at]):
                    self.inputs.append(Move(k, source, sent, after[at]))

    @property
    def notation(self) -> Notation | None:
        """The notation of the data type, if it has one and it can be used for what this version stores."""
        stores = self.trace.family.stores
        return stores if self.exact and isinstance(stores, Notation) else None

    def _is_built_in(self) -> bool:
        """Return whether the version comes with this package. An error in comparing its states is then our own bug."""
        version = self.trace.version
        return version in self.trace.family.versions.values() and version.__module__.startswith("crdtviz.")

    def compare_stored_data(self) -> None:
        """Find the states from what replicas store. Raises an exception if the fixed version cannot merge them."""
        self.collect()
        if not self.trace.is_known:
            for state in self.states:
                self.rows(state.step, state.replica)  # raises an exception if the notation does not fit
        self.freezer = Freezer()
        replicas = [self.trace.worlds[state.step][state.replica] for state in self.states]
        self.frozen = [*map(self.freezer.freeze, replicas)]
        self.sources = [*map(self.freezer.thaw, self.frozen)]
        # a wrong version can store what any correct merge would tidy up
        self.tidied = [self.merged(number, number) for number in self.numbers]

    def collect(self) -> None:
        """Find the states and places."""
        trace = self.trace
        numbers: dict[tuple, int] = {}
        self.states: list[State] = []
        self.places: list[dict[str, int]] = [{} for _ in trace.worlds]
        for k, places in enumerate(self.places):
            for name in trace.replicas:
                if self._is_untouched(k, name):
                    places[name] = self.places[k - 1][name]
                    continue
                view, data = trace.view(k, name), trace.received[k][name]
                if self.exact:
                    data = frozenset(state_of(trace.worlds[k][name], trace.family).items())
                places[name] = numbers.setdefault((data, *view), len(numbers))
                if places[name] == len(self.states):
                    self.states.append(State(view, self.stored(k, name), k, name))
        self.contents = list(numbers)
        self.numbers = range(len(numbers))

    def _is_untouched(self, k: int, name: str) -> bool:
        """Return whether a replica takes no part in step k, and shows the same afterwards."""
        if may_have_changed(self.trace, k, name):
            return False
        before, after = self.trace.screens[k - 1 : k + 1]
        return after[name] == before[name]

    def _world(self, k: int) -> World:
        """Return the replicas after k steps. A class that is not explained may lack methods that the notation calls."""
        trace = self.trace
        if trace.is_known:
            return trace.worlds[k]
        world = trace.worlds[k].copy()
        for name in trace.replicas:
            world[name] = as_version(world[name], trace.family.fixed)
        return world

    def rows(self, k: int, name: str) -> list[Row]:
        """Return the state of a replica after k steps in the `notation`."""
        assert self.notation
        return list(self.notation.rows(self._world(k), name))

    def stored(self, k: int, name: str) -> list[str]:
        """Return the data of a replica that merges copy, as lines of text; if that is unknown, the updates it has."""
        if not self.exact:
            steps = self.trace.received_steps(k, name)
            return [f"has {'steps' if len(steps) > 1 else 'step'} {shown(steps)}" if steps else "has no updates"]
        family, replica = self.trace.family, self.trace.worlds[k][name]
        if family.stores:
            return list(family.stores(replica))
        return [f"{key}: {text}" for key, text in state_of(replica, family).items()]

    def evidence(self, k: int) -> list[str]:
        """Return lines on what step k depended on besides the state, if the notation has any."""
        if not self.notation or not self.notation.evidence:
            return []
        event = self.trace.schedule[k - 1]
        return self.notation.evidence(event, self._world(k - 1), self._world(k))

    def merged(self, into: int, source: int) -> dict[str, Any]:
        """Return the attributes of a state after it merges another one with the fixed rule."""
        state = self.freezer.thaw(self.frozen[into])
        replica = as_version(state, self.trace.family.fixed)
        replica.merge(self.sources[source])
        return fields_of(replica)

    def adds_nothing(self, high: int, low: int) -> bool:
        """Return whether a correct merge of state `low` into state `high` adds nothing."""
        if not self.exact:
            received: frozenset = self.contents[high][0]
            return received.issuperset(self.contents[low][0])
        family = self.trace.family
        try:
            before, after = self.tidied[high], self.merged(high, low)
            shared = [key for key in before if key not in family.private]
            return all(same_data(key, before[key], after[key], family) for key in shared)
        except Exception:  # a learner's rule can store values that cannot be compared with each other
            if self._is_built_in():
                raise
            return False

    @cached_property
    def order(self) -> nx.DiGraph:
        """The states, with an edge up to each other state that includes them. Two states can include each other."""
        import networkx as nx

        parents = self._included_parents()
        order = nx.DiGraph(parents).reverse()
        included: list[set[int]] = []
        for high in self.numbers:
            # To save merges: a state includes all that its parents do, and no state whose parents it does not include.
            lower = {high}.union(*(included[parent] for parent in parents[high]))
            for low in self.numbers:
                if low not in lower and parents[low] <= lower and self.adds_nothing(high, low):
                    order.add_edge(low, high)
                    lower.add(low)
            included.append(lower)
        return nx.transitive_closure(order, reflexive=None)  # None means no self-loops

    def _included_parents(self) -> dict[int, set[int]]:
        """Return for each state the earlier ones that it was made from, as far as it includes them."""
        parents: dict[int, set[int]] = {number: set() for number in self.numbers}
        for _, _, start, end in self.moves + self.inputs:
            if start < end and self.adds_nothing(end, start):
                parents[end].add(start)
        return parents

    def includes(self, high: int, low: int) -> bool:
        """Return whether state `high` includes state `low`. Every state includes itself."""
        return high == low or self.order.has_edge(low, high)

    def direction(self, start: int, end: int) -> str:
        """Return the direction from one state to another: "up", "down", "sideways", "equivalent" or "same"."""
        if start == end:
            return "same"
        if self.includes(end, start):
            return "equivalent" if self.includes(start, end) else "up"
        return "down" if self.includes(start, end) else "sideways"

    def below(self, high: int) -> list[int]:
        """Return the states that a state includes, and that do not include it."""
        return [low for low in self.order.predecessors(high) if not self.includes(low, high)]

    def moves_in(self, k: int) -> list[Move]:
        """Return the moves of step k."""
        return [move for move in self.moves if move.step == k]

    def changes_in(self, k: int) -> list[Move]:
        """Return the moves of step k that lead to a different state."""
        return [move for move in self.moves_in(k) if move.start != move.end]


def same_data(key: str, one: Any, other: Any, family: Family) -> bool:
    """Return whether two values of an attribute are equal, or are written as the same text."""
    if one == other:
        return True
    if isinstance(one, Sized) and isinstance(other, Sized) and len(one) != len(other):
        return False  # and there is no need to write them as text, which is slow
    if key in family.unordered and type(one) is type(other) is list:
        one, other = _without(one, other), _without(other, one)
    return attribute_text(key, one, family) == attribute_text(key, other, family)


def _without(entries: list, others: list) -> list:
    """Return the entries that are left if each of the others cancels an equal one."""
    rest = entries.copy()
    for other in others:
        if other in rest:
            rest.remove(other)
    return rest
