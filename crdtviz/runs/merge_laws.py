"""Name the law of merging that the states of a run violate, with the two results that should be equal.

Only states of one run are combined: two runs may use the same tag for different updates. Our versions are compared by
what they store. A user's class is compared only by what it shows, and a replica of it never merges its own state.
"""

from collections.abc import Iterator
from itertools import permutations
from typing import Any, NamedTuple

from ..base.messages import Message, combined
from ..models.common import fields_of
from ..user_code.copies import Freezer
from ..user_code.guard import guarded, users_call
from .states import attribute_text, state_of
from .trace import Trace
from .wording import contrast, items
from .world import as_version

LAST_STEPS, MOST_PARTS = 15, 5  # how many steps are examined, and how many replicas and deltas are combined in each


class Claim(NamedTuple):
    """Two states that a law says are equal, each with the words that introduce it."""

    violation: str
    one: tuple[str, Any]
    other: tuple[str, Any]


def violated_law(trace: Trace) -> str:
    """Return a sentence about a law that a run violates, and the fixed version keeps on the same steps; or "".

    It is a Message, with a part of the kind "law", which names the violation, and one of the kind "evidence".
    """
    ours = Experiments(trace, trace.is_known)
    fixed = Experiments(trace.twin, trace.is_known)

    def refutation(law: str, k: int) -> str:
        for claim, reference in zip(getattr(ours, law)(k), getattr(fixed, law)(k)):
            if (text := ours.refute(claim)) and not fixed.refute(reference):
                return text
        return ""

    for law in ("source_unchanged", "idempotent", "commutative", "inflationary", "associative", "lasting"):
        for k in range(len(trace), 0, -1)[:LAST_STEPS]:
            # a class need not be able to run what is not in the schedule
            text: str | None = guarded(users_call, refutation, law, k).value
            if text:
                return text
    return ""


def unequal_attribute(
    one: dict[str, str],
    other: dict[str, str],
) -> list[str]:
    """Say what each of two different states has in the first attribute in which they differ."""
    names = sorted(one | other)
    name = next(name for name in names if one.get(name) != other.get(name))
    texts = []
    for state in (one, other):
        texts.append(f"has {state[name]} in `self.{name}`" if name in state else f"has no attribute `self.{name}`")
    return texts


class Experiments:
    """Merges of copies of the states in a run. The method for each law yields what it claims about step k."""

    def __init__(self, trace: Trace, known: bool) -> None:
        self.trace, self.known, self.freezer = trace, known, Freezer()
        self.view = trace.family.view

    def refute(self, claim: Claim) -> str:
        """Return a sentence with the two results of a claim if they differ, or else ""."""
        violation, (first, one), (second, other) = claim
        family = self.trace.family
        if self.view(one) != self.view(other):
            results = [f"shows {text}" for text in contrast(self.view(one), self.view(other))]
        elif self.known and family.stores and self._state(one) != self._state(other):
            results = [f"stores [{'; '.join(family.stores(state)) or 'nothing'}]" for state in (one, other)]
            if results[0] == results[1]:
                results = unequal_attribute(self._state(one), self._state(other))
        else:
            return ""
        evidence = f": {first} {results[0]}, but {second} {results[1]}."
        return combined(Message(violation, "law"), Message(evidence, "evidence"))

    def _state(self, replica: Any) -> dict[str, str]:
        """Return a state, including any attribute that a new replica lacks, because its name may be misspelled."""
        trace = self.trace
        usual = fields_of(trace.worlds[0][trace.replicas[0]])
        state = state_of(replica, trace.family)
        for name, held in fields_of(replica).items():
            if name not in usual and name not in trace.family.private:
                state[name] = attribute_text(name, held, trace.family)
        return state

    def merged(self, first: Any, *others: Any) -> Any:
        """Return a copy of a state after it has merged copies of others."""
        result = self.freezer.copy(first)
        for other in others:
            result.merge(self.freezer.copy(other))
        return result

    def merge_at(self, k: int) -> Iterator[tuple[str, Any, str, Any]]:
        """If step k is a merge, yield the name and the state of its destination, then those of its source."""
        worlds = self.trace.worlds
        if self.trace.is_merge(k):
            source, destination = self.trace.schedule[k - 1][1:3]
            sent = self.trace.source_step(k)
            yield destination, worlds[k - 1][destination], source, worlds[sent][source]

    def update_at(self, k: int) -> Iterator[tuple[str, Any, Any, Any]]:
        """If step k is an update, yield its replica's name, its states before and after, and another, empty replica."""
        kind, me, *_ = self.trace.schedule[k - 1]
        others = [name for name in self.trace.replicas if name != me]
        worlds = self.trace.worlds
        if kind in self.trace.family.updates and others:
            empty = worlds[0][others[0]]
            yield me, worlds[k - 1][me], worlds[k][me], empty

    def source_unchanged(self, k: int) -> Iterator[Claim]:
        for _, mine, source, theirs in self.merge_at(k):
            afterwards = self.freezer.copy(theirs)
            self.freezer.copy(mine).merge(afterwards)
            violation = f"The merge in step {k} changes its source"
            yield Claim(violation, (f"before it, {source}", theirs), (f"after it, {source}", afterwards))

    def idempotent(self, k: int) -> Iterator[Claim]:
        for me, mine, _, theirs in self.merge_at(k):
            once = f"after step {k}, {me}", self.merged(mine, theirs)
            twice = "after the same merge again, it", self.merged(mine, theirs, theirs)
            yield Claim("The merge is not idempotent", once, twice)
        if self.known:
            _, me = self.trace.parties(k)
            mine = self.trace.worlds[k][me]
            doubled = "merged with itself, it", self.merged(mine, mine)
            yield Claim("The merge is not idempotent", (f"after step {k}, {me}", mine), doubled)

    def commutative(self, k: int) -> Iterator[Claim]:
        for me, mine, source, theirs in self.merge_at(k):
            forward = f"with the states of step {k}, {source} merged into {me}", self.merged(mine, theirs)
            backward = f"{me} merged into {source}", self.merged(theirs, mine)
            yield Claim("The merge is not commutative", forward, backward)

    def inflationary(self, k: int) -> Iterator[Claim]:
        if self.known and self.trace.schedule[k - 1][0] == "purge":
            return  # even a right purge stores less than before
        for me, before, after, empty in self.update_at(k):
            both = self.merged(empty, after, before)
            if self.view(both) == self.view(self.merged(empty, before, after)):  # otherwise the merge is at fault
                only_new = self.merged(empty, after)
                violation = f"After the update in step {k}, merging an older state {self._effect(only_new, both)}"
                alone = f"a replica that merges {me}'s new state", only_new
                yield Claim(violation, alone, ("one that also merges the old state", both))

    def _effect(self, only_new: Any, both: Any) -> str:
        """Say what an older state does to a replica that has the newer one."""
        shown = self.view(only_new)
        back = [item for item in self.view(both) if item not in shown]
        if back and not self.trace.family.display.is_value:
            return f"brings {items(back)} back"
        return "changes the result"

    def associative(self, k: int) -> Iterator[Claim]:
        world = self.trace.worlds[k - 1]
        parts = {name: world[name] for name in self.trace.replicas}
        for key, delta in world.items():
            if self.known and isinstance(key, tuple) and isinstance(delta, self.trace.family.base):
                state = as_version(delta, self.trace.version)  # our deltas are states without a rule
                parts[f"{key[0]}'s change {key[1]}"] = state
        for (x, first), (y, second), (z, third) in permutations([*parts.items()][:MOST_PARTS], 3):
            left = f"before step {k}, merge(merge({x}, {y}), {z})", self.merged(first, second, third)
            right = f"merge({x}, merge({y}, {z}))", self.merged(first, self.merged(second, third))
            yield Claim("The merge is not associative", left, right)

    def lasting(self, k: int) -> Iterator[Claim]:
        """An update survives older states. This finds updates that go down where `inflationary` sees no difference."""
        if self.known:
            return
        for me, before, after, empty in self.update_at(k):
            older = self.merged(empty, before)
            updated = f"after that step, {me}", after
            undone = "after merging a copy from before that step, it", self.merged(after, older)
            yield Claim(f"The update in step {k} goes down, so a merge can lose it", updated, undone)
