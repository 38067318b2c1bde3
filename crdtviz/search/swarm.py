"""Random runs that differ in kind, not only in their events (swarm testing: Groce and others, ISSTA 2012).

Each run draws its own names and clock, which kinds of events are frequent or absent, and which replicas are busy. A
uniform choice would seldom let one replica count to ten, or another stay silent. The same seed gives the same run.
"""

from collections.abc import Iterator, Sequence
from itertools import accumulate, cycle, islice, pairwise, permutations
from random import Random
from string import ascii_letters, digits, punctuation
from typing import Any, NamedTuple

from ..runs.possible import COLOURS
from ..schedules.events import REPLICA_ROLES, Event, keyed
from ..types.roles import candidates, positions
from .shrink import endless
from .trial import Subject, Trial

ELEMENTS = (
    ("tea", "tea pot", "pot"),
    ("0", "9", "10", "010"),
    ("Tea", "tea", "tea ", "thé"),
    ("a", "a:1", "a,b", "a|b", "a-1", f"a{punctuation}%20z"),
    ("-a", "茶🍵", f"{'long ' * 14}1", f"{'long ' * 14}2"),
    tuple("abcdefghijklmnopqrstuvwxyz"),
)
VALUES = "0", "None", "a:1"  # of a map, besides colours
CLOCKS = (  # the first time, and the step to the next
    (0, 1),
    (0, 1),
    (5, 1),
    (2**31 - 5, 1),
    (2**32 - 5, 1),
    (1_700_000_000, 1_000_000),  # seconds, many days apart
    (1_700_000_000 * 10**3, 1),
    (1_700_000_000 * 10**9, 1),
    (1_700_000_000 * 10**9, 10**15),
)
LETTERS = ascii_letters + digits, f" \n\t{punctuation}{ascii_letters}", "xy"  # of a text, typed in turn
BEYOND_ASCII = "é\xa0茶\u0301\u2028🍵"
PLACES = (  # single positions in a text; if a run edits only one of them, the same gap fills up
    slice(1),  # at the start
    slice(1, 2),  # after the first letter
    slice(-2, -1),  # before the last letter
    slice(-1, None),  # at the end
)
CURSORS = *[slice(None)] * 3, *PLACES  # the positions at which a run edits a text: anywhere, or one
FREQUENCIES = 0, 1, 1, 4  # of a kind of event
ATTEMPTS = 4  # to draw an event that can happen, for each step of a run


class Names(NamedTuple):
    """The names that runs choose from. The first of each are the plain ones, in which a find is told if possible."""

    replicas: Sequence[Sequence[str]]
    elements: Sequence[Sequence[str]]


def more_replicas(given: Sequence[str], number: int) -> tuple[str, ...]:
    """Return so many names: the given ones first, then others in their style."""
    others = "abcde" if len(given[0]) == 1 else ("eva", "ben", "ana", "tim", "zoe")
    return tuple(dict.fromkeys([*given, *others]))[:number]


def varied_replicas(given: Sequence[str]) -> list[Sequence[str]]:
    """Return groups of two to five replicas; in some, names share their beginning or end, or are not in order."""
    a, b, c, d, e = more_replicas(given, 5)
    alike = [
        (a, f"{a}1"),
        (a, f"1{a}"),
        tuple(f"{a}-device-{number}" for number in ("9", "10", "01")),
        (f"{b}A", f"{b}a"),
    ]
    return [(a, b, c, d, e), (a, b), (a, b, c), (c, a, b), (b, d, c, a), *alike]


def varied_elements(given: Sequence[str]) -> list[Sequence[str]]:
    """Return groups of elements: few, so that much repeats; many; and some that are easily confused or split."""
    return [given, given[:1], given[:1], given[:2], *ELEMENTS]


class RandomRun:
    """The choices for one run."""

    def __init__(self, subject: Subject, names: Names, seed: int, copies: bool = False) -> None:
        self.family, self.seed, self.chance = subject.family, seed, Random(seed)
        self.replicas = names.replicas[seed % len(names.replicas)]  # in turn, so that a few runs try all
        self.elements = self.chance.choice(names.elements)
        self.clock = self.chance.choice(CLOCKS)
        self.values: Sequence[str] = COLOURS
        self.new_elements = iter(self.elements)
        self.invents = len(names.elements) > 1  # otherwise, the class may know only the given elements
        if self.invents:
            self.values, self.new_elements = (*COLOURS[:4], *VALUES), endless(self.elements)
        self.letters = cycle(LETTERS[seed % len(LETTERS)])
        self.cursor = CURSORS[seed % len(CURSORS)]
        self.kinds = [*self.family.events]
        if "merge" in self.kinds and "deliver" not in self.kinds:
            self.kinds.append("deliver")
        self.trial = Trial(subject, self.replicas, copies=copies)

    def run(self, length: int) -> Trial:
        """Play about `length` events, until the first failure."""
        known = (event for event in self.events(length) if event[0] in self.kinds)
        return self.trial.run(filter(self.trial.allows, known))

    def events(self, length: int) -> Iterator[Event]:
        """Yield the events to try: often some that all receive, then one to three phases, each with its own mix."""
        if self.chance.random() < 0.5:
            yield from self.common_start()
        yield from self.phases(length)

    def common_start(self) -> Iterator[Event]:
        for _ in range(self.chance.randint(1, 3)):
            yield from self.draw(self.kinds[0], self.replicas)
        yield from self.exchange()

    def phases(self, length: int) -> Iterator[Event]:
        number = self.chance.choice((1, 2, 3))
        for _ in range(number):
            yield from self.phase(length // number)
        yield from self.exchange()

    def exchange(self) -> Iterator[Event]:
        """Yield merges that bring every update to every replica."""
        for pair in pairwise([*self.replicas, *self.replicas[:-1]]):
            yield "merge", *pair

    def phase(self, length: int) -> Iterator[Event]:
        """Yield events until the run is longer by `length`."""
        chance, trial, end = self.chance, self.trial, len(self.trial) + length
        frequency = {kind: self.frequency(kind) for kind in self.kinds}
        busy = [name for name in self.replicas for _ in range(chance.choice((1, 1, 6)))]
        weights = [*accumulate(frequency.values())]
        for _ in range(ATTEMPTS * length):
            if frequency.get("deliver") and chance.random() < 0.15:
                trial.send(chance.choice(busy))
            if len(trial.schedule) >= end:
                return
            (kind,) = chance.choices(self.kinds, cum_weights=weights)
            yield from self.draw(kind, busy)

    def frequency(self, kind: str) -> float:
        """Draw how often a kind of event happens in a phase."""
        drawn = self.chance.choice(FREQUENCIES)
        if {"leaver", "outsider"} & {*self.family.events[kind]}:
            return drawn / 10  # once is enough
        if kind in (self.kinds[0], "delta" if self.family.has_deltas else "merge"):
            return drawn + 0.5  # without these, nothing happens
        return drawn

    def draw(self, kind: str, busy: Sequence[str]) -> Iterator[Event]:
        """Yield one event of a kind, unless there is no argument for one of its roles."""
        roles, sent = self.family.events[kind], self.trial.network.sent
        chosen: dict[str, Any] = {}
        if "step sent" in roles:
            if not sent:
                return
            chosen["source"], chosen["step sent"] = self.chance.choice([*sent])
        for role in roles:
            if role not in chosen:
                if not (pool := self.pool(kind, role, chosen, busy)):
                    return
                chosen[role] = self.chance.choice(pool)
        yield kind, *map(chosen.get, roles)

    def pool(self, kind: str, role: str, chosen: dict[str, Any], busy: Sequence[str]) -> Sequence:
        """Return the arguments to draw from for a role, after some were `chosen`."""
        trial = self.trial
        if role in REPLICA_ROLES:
            source = chosen.get("source")
            return [name for name in busy if name != source] if source else busy
        if role == "timestamp":  # it mostly goes forward, but also stands still and goes back
            (start, step), k = self.clock, len(trial)
            return [start + step * ticks for ticks in (k, k, k // 4, k // 4, self.chance.randint(0, k))]
        if role == "text position":
            length = len(trial.model[chosen["replica"]].view())
            possible = positions(self.family.events[kind], length)
            return possible[self.cursor] or possible
        if role == "letter":
            return [next(self.letters)]
        if role == "new element":
            return [*islice(self.new_elements, 1)]
        if role == "seen element":
            return trial.expected[chosen["replica"]]
        if role == "value" and keyed(self.family.events[kind]):
            return self.values
        if role in ("element", "value"):
            return self.elements
        if role == "number":
            return [key[1] for key in trial.model if isinstance(key, tuple) and key[0] == chosen["source"]]
        return candidates(trial.model, self.elements, ())[role]


class CountingRun(RandomRun):
    """A run in which the first replica counts past 10 and the others only to 1, so that `a` + 11 meets `a1` + 1."""

    def events(self, length: int) -> Iterator[Event]:
        first, *others = self.replicas
        self.elements = self.elements[:1]
        for name in [*others, *[first] * length]:
            yield from self.draw(self.kinds[0], [name])
        if self.family.opposite:
            yield from self.draw(self.family.opposite, [first])
        yield from self.exchange()


class BurstRun(RandomRun):
    """A run in which one replica makes many changes in a row, so that its counters, logs and windows overflow."""

    def events(self, length: int) -> Iterator[Event]:
        first, usual = self.replicas[:1], self.elements
        different = self.invents and length < 100 and self.chance.random() < 0.5  # more would make every view slow
        removes = bool(self.family.opposite)
        if removes and (different or not self.family.removal):  # a text or a number grows, too, if nothing is removed
            removes = self.chance.random() < 0.5
        if removes and not self.family.removal:
            length //= 2  # the same number of steps
        yield from self.phase(8)
        self.trial.send(first[0])
        for element in islice(endless(usual), length):
            self.elements = [element] if different else usual
            yield from self.draw(self.kinds[0], first)
            if removes:
                yield from self.draw(self.family.opposite, first)
        self.elements = usual
        for name in self.replicas:
            yield from self.draw(self.kinds[0], [name])
        for _ in range(12 if self.family.has_deltas else 0):  # far out of order, before a merge fills the gaps
            yield from self.draw("delta", self.replicas[:2])
        yield from self.phases(18)


class OfflineRun(RandomRun):
    """A run in which the last replica is offline until the end, and then receives everything in one step."""

    def events(self, length: int) -> Iterator[Event]:
        offline = self.replicas[-1]
        self.replicas = self.replicas[:-1] or self.replicas
        self.elements = self.elements[:1]
        yield from self.phases(length)
        yield "merge", self.replicas[0], offline


class TypingRun(RandomRun):
    """A run in which one replica types a long passage at one place, and deletes half of it while another one types."""

    def events(self, length: int) -> Iterator[Event]:
        self.replicas = self.replicas[:2]
        self.cursor = PLACES[self.seed % len(PLACES)]
        insert, delete = self.kinds[0], self.family.opposite
        for _ in range(length):
            yield from self.draw(insert, self.replicas[:1])
        yield from self.exchange()
        self.cursor = PLACES[1]
        yield from self.draw(insert, self.replicas[1:])  # next to the first letter that is deleted
        self.cursor = PLACES[0]
        for _ in range(length // 2 if delete else 0):
            yield from self.draw(delete, self.replicas[:1])
        yield from self.exchange()


class AlphabetRun(RandomRun):
    """A run with letters beyond ASCII. It types only at the start, because libraries count them in different units."""

    def events(self, length: int) -> Iterator[Event]:
        self.letters, self.cursor = cycle(BEYOND_ASCII), PLACES[0]
        for _ in range(length):
            yield from self.draw(self.kinds[0], self.replicas)
        yield from self.exchange()


class PurgeRun(RandomRun):
    """A run in which one member misses some removals, the others purge, and then they merge its state."""

    def events(self, length: int) -> Iterator[Event]:
        chance = self.chance
        behind, *others = chance.sample(self.replicas, len(self.replicas))
        yield from self.common_start()
        for kind in ["rem", *chance.choices(("rem", "merge", "add"), (4, 4, 1), k=chance.randrange(length))]:
            yield from self.draw(kind, others if chance.random() < 0.9 else self.replicas)
        silence = chance.choice((0, 0.3))
        yield from (("ack", *pair) for pair in permutations(self.replicas, 2) if chance.random() >= silence)
        for kind in chance.choices(("depart", "observe", "merge", "rem"), k=chance.randrange(3)):
            yield from self.draw(kind, others)
        for name in others:
            yield "purge", name
            yield "merge", behind, name


class EarlyPurgeRun(RandomRun):
    """A run in which an element is removed before all members have it. Then acks and merges come in any order."""

    def events(self, length: int) -> Iterator[Event]:
        chance = self.chance
        remover, holder, *others = chance.sample(self.replicas, len(self.replicas))
        yield from self.draw("add", [remover])
        yield "merge", remover, holder
        yield from self.draw("rem", [remover])
        mixed: list[Event] = []
        for _ in range(chance.randrange(length)):
            mixed.append(("merge", *chance.sample(self.replicas, 2)))
        for name in others:
            mixed += [("ack", name, remover), ("merge", holder, name)]
        chance.shuffle(mixed)
        yield from mixed
        yield "merge", remover, holder
        yield "ack", holder, remover
        yield "purge", remover
        for name in others:
            yield "merge", name, remover


def short_runs(subject: Subject, names: Names, number: int) -> Iterator[Trial]:
    """Yield trials that are safe with any class: too short for a state to become huge, and without shared memory."""
    for seed in range(number):
        yield RandomRun(subject, names, seed, copies=True).run(10)
