"""Find the steps at which a rule `place` has put letters into another order than the fixed rule, RGA."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from typing import Any

from ..types.replica import World
from ..types.text import fixed_order, misplaced, reversed_pairs

Cause = tuple[int, str]  # the number of a step, and a sentence
Pair = tuple[tuple, tuple]  # the ids of two letters


class LetterOrder:
    """The causes of wrong orders in a run, given its replicas after 0, 1, … events."""

    def __init__(self, worlds: Sequence[World]) -> None:
        self._worlds = worlds
        self._causes: dict[tuple, Cause | None] = {}  # by the identity of a replica, and two letters

    def in_text(self, k: int, name: str, must_be_rga: bool) -> Iterator[Cause]:
        """Explain the visible letters that a replica has in another order than RGA after k events.

        Unless it `must_be_rga`, an order counts only if some replica has the opposite one at the end of the run.
        """
        for left, right in _swapped_letters(self._worlds[k][name]):
            orders = (_only((left, right), _ids(other)) for other in self._worlds[-1].values())
            if must_be_rga or [right, left] in orders:
                yield from self.in_one_of([(name, k)], (left, right))

    def in_merge(self, k: int, name: str) -> Cause | None:
        """Explain two letters that event k, a merge at `name`, has put in the opposite order to another replica."""
        for other, left, right in reversed_pairs(name, self._worlds[k - 1], self._worlds[k]):
            return next(self.in_one_of([(name, k), (other, k - 1)], (left.id, right.id)), None)
        return None

    def in_one_of(self, texts: Iterable[tuple[str, int]], pair: Pair) -> Iterator[Cause]:
        """Explain each text, given as (replica, step), that has two letters in another order than RGA."""
        for name, k in texts:
            identity = self._worlds[k][name].me  # it changes when the replica is reset
            key = identity, frozenset(pair)
            if key not in self._causes:
                self._causes[key] = _reversing_step(self._states_until(name, identity, pair), pair)
            if cause := self._causes[key]:
                yield cause

    def _states_until(self, name: str, identity: str, pair: Pair) -> list[Any]:
        """Return a replica after 0, 1, … events, until it has two letters."""
        states = []
        for world in self._worlds:
            states.append(world[name])
            if world[name].me == identity and len(_only(pair, _ids(world[name]))) == len(pair):
                break
        return states


def _ids(replica: Any) -> list[tuple]:
    return [letter.id for letter in replica.letters]


def _only(pair: Pair, ids: Iterable[tuple]) -> list[tuple]:
    """Return the ids of a pair in the order in which they occur."""
    return [one for one in ids if one in pair]


def _swapped_letters(replica: Any) -> Iterator[Pair]:
    """Yield visible letters, each with the next one that RGA would put before it, and that looks different."""
    rank = {letter_id: index for index, letter_id in enumerate(fixed_order(replica))}
    letters = replica.visible()
    for index, left in enumerate(letters):
        for right in letters[index:]:
            if rank[right.id] < rank[left.id] and right.letter != left.letter:
                yield left.id, right.id
                break


def _reversing_step(states: Sequence[Any], pair: Pair) -> Cause | None:
    """If the last state has two letters in another order than RGA, find the last step from which on RGA would help."""
    last = states[-1]
    right = _only(pair, fixed_order(last))
    if _only(pair, _ids(last)) == right:
        return None
    for k in range(len(states) - 1, 0, -1):
        if _only(pair, fixed_order(last, start=states[k - 1].letters)) == right:
            for _, cause in misplaced(states[k - 1], states[k]):
                return k, cause
    return None
