"""The different states of a run, which of them include each other, and the steps that lead from one to another."""

from __future__ import annotations

from collections.abc import Callable, Hashable, Sized
from contextlib import suppress
from functools import cached_property
from typing import Any, NamedTuple

from ...base.copies import Freezer
from ...base.words import shown
from ...runs.states import state_of, steady
from ...runs.trace import Trace
from ...types import Family
from ...types.notation import Notation
from ..messages import is_merge, source_step
from .rows import Rows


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


class StateGraph:
    """The merge graph of a trace. States are numbered in the order in which they first occur.

    exact: whether stored data was compared. That is impossible for a user's own class: there, a state is the updates
        that a replica has received together with what it shows, and it includes the states with fewer updates.
    states: the different states.
    contents: for each of them, a value that is equal for equal states, also in the graphs of different versions.
    places: the state of each replica after 0, 1, … steps.
    moves: one for the replica where each step happens, and one for any other replica that the step changes.
    inputs: for each merge whose result differs from both states, a Move from the state that was sent to the result.
    """

    def __init__(self, trace: Trace):
        self.trace, self.exact = trace, False
        if trace.is_known:
            with suppress(Exception):  # a learner's rule can store data that the fixed version cannot read
                self.compare_stored_data()
                self.exact = True
        if not self.exact:
            self.collect(lambda k, name: trace.received[k][name], lambda k, name: [f"has {self.received(k, name)}"])
        self.moves: list[Move] = []
        self.inputs: list[Move] = []
        for k, event in enumerate(trace.schedule, 1):
            before, after = self.places[k - 1], self.places[k]
            source, at = trace.family.parties(event)
            moved = [name for name in trace.replicas if name == at or before[name] != after[name]]
            self.moves += [Move(k, name, before[name], after[name]) for name in moved]
            if source and is_merge(trace, k):
                sent = self.places[source_step(trace, k)][source]
                if after[at] not in (sent, before[at]):
                    self.inputs.append(Move(k, source, sent, after[at]))

    @property
    def notation(self) -> Notation | None:
        """The notation of the data type, if it has one and it can be used for what this version stores."""
        stores = self.trace.family.stores
        return stores if self.exact and isinstance(stores, Notation) else None

    def compare_stored_data(self) -> None:
        """Find the states from what replicas store. Raises an exception if the fixed version cannot merge them."""
        trace = self.trace

        def data(k: int, name: str) -> frozenset:
            state = state_of(trace.worlds[k][name], trace.family)
            return frozenset(state.items())

        def lines(k: int, name: str) -> list[str]:
            return stored(trace.family, trace.worlds[k][name])

        self.collect(data, lines)
        self.freezer = Freezer()
        self.frozen = [self.freezer.freeze(trace.worlds[state.step][state.replica]) for state in self.states]
        self.sources = [*map(self.freezer.thaw, self.frozen)]
        # a wrong version can store what any correct merge would tidy up
        self.tidied = [self.merged(number, number) for number in range(len(self.states))]

    def collect(self, identity: Callable[[int, str], Hashable], describe: Callable[[int, str], list[str]]) -> None:
        """Find the states and places. Both arguments are functions of a step and the name of a replica."""
        numbers: dict[tuple, int] = {}
        self.states: list[State] = []
        self.places: list[dict[str, int]] = [{} for _ in self.trace.worlds]
        for k, places in enumerate(self.places):
            for name in self.trace.replicas:
                view = self.trace.view(k, name)
                places[name] = numbers.setdefault((identity(k, name), *view), len(numbers))
                if places[name] == len(self.states):
                    self.states.append(State(view, describe(k, name), k, name))
        self.contents = list(numbers)

    def received(self, k: int, name: str) -> str:
        """Name the updates that a replica has after k steps: "steps 1, 3"."""
        steps = self.trace.received_steps(k, name)
        if not steps:
            return "no updates"
        return f"{'steps' if len(steps) > 1 else 'step'} {shown(steps)}"

    def merged(self, into: int, source: int) -> dict[str, Any]:
        """Return the attributes of a state after it merges another one with the fixed rule."""
        replica = self.freezer.thaw(self.frozen[into])
        replica.__class__ = self.trace.family.fixed
        replica.merge(self.sources[source])
        return dict(vars(replica))

    def adds_nothing(self, high: int, low: int) -> bool:
        """Return whether a correct merge of state `low` into state `high` adds nothing."""
        if not self.exact:
            more, fewer = (self.trace.received[self.states[n].step][self.states[n].replica] for n in (high, low))
            return more >= fewer
        try:
            before, after = self.tidied[high], self.merged(high, low)
        except Exception:  # a learner's rule can store values that cannot be compared with each other
            return False
        shared = [key for key in before if key not in self.trace.family.private]
        return all(same_data(before[key], after[key]) for key in shared)

    @cached_property
    def includes(self) -> list[set[int]]:
        """For each state, the states that it includes, itself among them. Different states can include each other."""
        numbers = range(len(self.states))
        found = [{low for low in numbers if low == high or self.adds_nothing(high, low)} for high in numbers]
        for middle in numbers:  # transitive even if the merge of a data type is not a join
            for included in found:
                if middle in included:
                    included |= found[middle]
        return found

    def direction(self, start: int, end: int) -> str:
        """Return the direction from one state to another: "up", "down", "sideways", "equivalent" or "same"."""
        if start == end:
            return "same"
        if start in self.includes[end]:
            return "equivalent" if end in self.includes[start] else "up"
        return "down" if end in self.includes[start] else "sideways"

    def below(self, high: int) -> list[int]:
        """Return the states that a state includes, and that do not include it."""
        return [low for low in self.includes[high] if high not in self.includes[low]]

    def level_moves(self) -> list[Move]:
        """Return the moves that go neither up nor down."""
        level = "sideways", "equivalent"
        return [move for move in self.moves if self.direction(move.start, move.end) in level]

    def moves_in(self, k: int) -> list[Move]:
        """Return the moves of step k."""
        return [move for move in self.moves if move.step == k]

    @cached_property
    def rows(self) -> list[int]:
        """The row of each state, from 0: above those it includes. A sideways move stays in one row if it can."""
        numbers = range(len(self.states))
        rows = Rows({number: self.below(number) for number in numbers})
        for move in self.level_moves():
            rows.align(move.start, move.end)
        found = rows.lowest(numbers)
        return [found[number] for number in numbers]


def same_data(one: Any, other: Any) -> bool:
    """Return whether two values of an attribute are equal, or are written as the same text."""
    if one == other:
        return True
    if isinstance(one, Sized) and isinstance(other, Sized) and len(one) != len(other):
        return False  # and there is no need to write them as text, which is slow
    return steady(one) == steady(other)


def stored(family: Family, replica: Any) -> list[str]:
    """Return the part of a replica's data that merges copy, as lines of text."""
    if family.stores:
        return list(family.stores(replica))
    return [f"{key}: {steady(held)}" for key, held in vars(replica).items() if key not in family.private]
