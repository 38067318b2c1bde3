"""Run a version and the fixed one side by side, and each step only once: the engine of a hunt."""

from collections.abc import Iterable, Sequence
from functools import cache, lru_cache
from typing import NamedTuple

from ..runs.clocks import stamped
from ..runs.possible import following
from ..runs.world import call_parts, next_delta
from ..schedules.events import Event
from ..types import Family
from ..types.displays import Display
from ..types.replica import World
from ..types.roles import call_method, gone, outside
from ..user_code.copies import Freezer

FIXED_RESULTS = 2000  # so many calls of fixed twins are remembered


class Step(NamedTuple):
    """The result of a call (see Twins)."""

    numbers: tuple[int, ...]  # of the pairs that took part, after the call; empty if they are not needed
    wrong: bool  # whether one of them then shows a wrong state


class Twins:
    """Numbered pairs of a version's replica (or delta) and its fixed twin, and the effect of events on them.

    A *situation* maps every replica and every delta to the number of its pair. With `blind`, events include removes of
    elements that the fixed twin does not show.
    """

    def __init__(self, family: Family, elements: Sequence[str], blind: bool):
        self.family, self.elements, self.blind, self.freezer = family, elements, blind, Freezer()
        self.numbers: dict[tuple[bytes, ...], int] = {}
        self.pairs: list[tuple] = []  # by number: the two objects, to read
        self.frozen: list[tuple[bytes, ...]] = []  # by number: the same as bytes, to make copies from
        self.outside = cache(lambda number: outside(self.pairs[number][1], family))
        self.plans: dict[tuple, list[tuple[Event, list]]] = {}  # how a situation looks from outside -> the next events
        self.steps: dict[tuple, Step] = {}  # by all that the call can depend on
        self.calls: dict[tuple, tuple] = {}  # each call once: the same object is found faster than an equal one
        self._run_fixed = lru_cache(FIXED_RESULTS)(self.run)  # many pairs have the same fixed twin
        self.stored = 0  # bytes in `frozen`

    def number(self, pair: tuple) -> int:
        """Return the number of a pair. Equal bytes have equal numbers."""
        ours, fixed = pair
        frozen = (same := self.freezer.freeze(ours), same if ours is fixed else self.freezer.freeze(fixed))
        number = self.numbers.setdefault(frozen, len(self.pairs))
        if number == len(self.pairs):
            self.pairs.append(pair)
            self.frozen.append(frozen)
            self.stored += sum(map(len, frozen))
        return number

    def world(self, here: dict, side: int) -> World:
        """Return the version's replicas (side 0) or their fixed twins (side 1) in the situation `here`."""
        return {part: self.pairs[number][side] for part, number in here.items()}

    def able(self, here: dict, times: Sequence[int]) -> list[tuple[Event, list]]:
        """List the events that can happen next, each with its calls: (method and other arguments, keys of the parts).

        The parts are the replica that is called, the objects it gets, and the delta that it makes.
        """
        alike = times, *here, *[self.outside(number) for part, number in here.items() if isinstance(part, str)]
        if alike not in self.plans:
            self.plans[alike] = plan = []
            every = following(self.world(here, 1), self.family, self.elements, times, self.blind)
            # merges first: it is easier to follow two replicas that share an element than two that add it by chance
            for event in sorted(every, key=lambda event: self.family.parties(event)[0] is None):
                called, given, rest = call_parts(event, here, self.family)
                made = [next_delta(here, called[0])] if self.family.has_deltas and not given else []
                call = self.calls.setdefault((event[0], *rest), (event[0], *rest))
                plan.append((event, [(call, [name, *given, *made]) for name in called]))
        return self.plans[alike]

    def after(self, here: dict, calls: list, last: bool) -> tuple[dict, bool]:
        """Return the situation after an event, and whether a replica then shows a wrong state.

        Each call is run only once. With `last`, the new situation is not needed.
        """
        then, wrong = here, False
        for call, parts in calls:
            seen = call, *map(here.get, parts)
            if self.family.clocks:  # the time in a call then depends on who makes it
                seen += (parts[0],)
            step = self.steps.get(seen)
            if step is None:
                step = self.steps[seen] = self.step(call, parts, here, last)
            if step.numbers:
                then = {**then, **dict(zip(parts, step.numbers))}
            wrong = wrong or step.wrong
        return then, wrong

    def step(self, call: tuple, parts: list, here: dict, last: bool) -> Step:
        """Run a call twice: for the version, and for the fixed twins."""
        ours, fixed = zip(*[self.frozen[here[part]] for part in parts if part in here])
        kind, _, *rest = stamped((call[0], parts[0], *call[1:]), self.family)
        made = self.run((kind, *rest), ours)
        alike = ours == fixed and (kind, *rest) == call  # equal bytes behave alike
        right = made if alike else self._run_fixed(call, fixed)
        pairs = dict(zip(parts, zip(made, right)))  # a result that is no delta has no key
        replicas = (pair for part, pair in pairs.items() if isinstance(part, str))
        wrong = shows_wrong_view(replicas, self.family.display)
        return Step(() if last else tuple(map(self.number, pairs.values())), wrong)

    def run(self, call: tuple, frozen: Iterable[bytes]) -> list:
        """Run a call on copies; return the replica, the objects it got, and the result."""
        me, *given = map(self.freezer.thaw, frozen)
        kind, *rest = call
        result = call_method(me, kind, given + rest, self.family)
        return [me, *given, result]


def shows_wrong_view(pairs: Iterable[tuple], display: Display) -> bool:
    """Return whether a replica shows another state than its fixed twin. One that has left may show anything."""
    for replica, model in pairs:
        seen = display.read(replica.view())
        right = model.view()
        if seen == right or gone(model):
            continue
        if seen != display.read(right):
            return True
    return False
