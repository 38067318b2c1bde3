"""Run a schedule on plain objects, next to the fixed version, which defines the right result.

Real replicas share no memory: if a merge leaves two of them with the same set object, a Trace copies it before the next
event.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import replace
from functools import cached_property
from typing import Any

from ..base.copies import Freezer
from ..base.errors import ScheduleError, pick
from ..base.limits import TooLong, at_most
from ..schedules.events import Event
from ..schedules.reading import read_schedule
from ..schedules.writing import plot, sentence
from ..types import Family, find
from ..types.replica import World
from ..types.roles import refusal
from .clocks import stamped, with_clocks, wrong_clock
from .laws import LAWS, disagree, knowledge
from .network import Network
from .storage import STORAGE_LAWS
from .world import call_parts, copied, views


def blame(error: BaseException, schedule: Sequence[Event], *, replicas: Sequence[str] = ()) -> None:
    """Attach the schedule that led to `error`, as `error.schedule` and as a note; and its replicas, if known."""
    vars(error).update(schedule=tuple(schedule), replicas=tuple(replicas))
    error.add_note(f"The steps that led there: {plot(schedule)}.")


def blamed(error: BaseException) -> tuple[Event, ...]:
    """Return the schedule that led to an error, or () if it was not raised during a run."""
    return getattr(error, "schedule", ())


class Trace:
    """The run of one version: the state of every replica after 0, 1, … events.

    family: a data type, such as "or_set".
    version: "broken", "attempt" or "fixed", or a class of your own.
    schedule: a list of events, or text with one event per line or in JSON.
    replicas: their names.
    clocks: which replicas have a wrong clock, as {"phone": -5} for one that is behind by 5, or {"phone": (-5, 8)} if
        that is so from time 8 on. The schedule has the right times, and the right state follows from these.
    seconds: a time limit, after which TimeoutError is raised. By default, there is none.

    Attributes: `schedule` and `replicas`, a list of tuples and a tuple of names; `worlds`, the replicas after 0, 1, …
    events, as objects by name; `violations`, how each event violated the invariant, as pairs (element, sentence).

    Raises ScheduleError if an event is malformed or cannot happen at that point. An exception that your class raises
    has the schedule up to that event as `error.schedule`.
    """

    def __init__(
        self,
        family: str | Family,
        version: str | type,
        schedule: Any,
        replicas: Sequence[str],
        clocks: Mapping[str, Any] | None = None,
        *,
        seconds: float | None = None,
    ):
        self.family = find(family)
        self.version = self.family.version(version)
        self.name = version if isinstance(version, str) else version.__name__
        self.schedule, self.replicas = read_schedule(schedule, replicas, self.family.events)
        self.family = with_clocks(self.family, clocks, self.replicas)
        self.worlds: list[World] = []
        self.screens: list[dict[str, tuple[list, list]]] = []  # after k events: name -> (shown state, right state)
        self.violations: list[list[tuple[Any, str]]] = [[]]  # of the invariant, by event k: (element, sentence)
        self.members = self.replicas  # the names that each replica is told
        if not self.family.rejoin and not self.family.knows(self.version):
            # a user's class may have room only for the names that it gets at the start
            self.members += tuple(self.identities(len(self)))
        self.seconds = seconds
        with self.time_limit():
            self.run_schedule()

    @contextmanager
    def time_limit(self) -> Iterator[None]:
        """Raise TimeoutError if a block takes longer than `seconds`."""
        if self.seconds is None:
            yield
            return
        try:
            with at_most(self.seconds):
                yield
        except TooLong as error:
            raise TimeoutError(f"step {len(blamed(error))} did not end in {self.seconds} seconds") from error

    def run_schedule(self) -> None:
        """Run all events, and record the result of each."""
        reference = self.family.fixed
        if self.family.purging and any(map(self.family.is_late, self.schedule)):
            reference = self.family.purging.reference
        freezer = Freezer()  # one for all copies: it takes time to make
        network, model_network = (Network(self.family, freezer, self.schedule, self.members) for _ in range(2))
        try:
            world = {name: self.version(name, self.members) for name in self.replicas}
            model = {name: reference(name, self.members) for name in self.replicas}
            self.record(world, model)
        except BaseException as error:
            self.blame(error, ())
            raise
        for k, event in enumerate(self.schedule, 1):
            if reason := refusal(event, model, self.family):
                raise ScheduleError(f"event {k} ({sentence(event)}): {reason}")
            model_network.play(model, k, event, self.identities(k))
            try:
                called, given, _ = call_parts(event, world, self.family)
                before, world = world, copied(world, [*called, *given], freezer)  # an event can change nothing else
                made = stamped(event, self.family)
                network.play(world, k, made, self.identities(k))
                self.record(world, model)
                found = self.family.violations(self.version, *network.as_merge(made, before, world))
                self.violations.append([(element, str(text)) for element, text in found])  # plain data, for users
            except BaseException as error:  # also an interrupt: it shows where an endless loop began
                self.blame(error, self.schedule[:k])
                raise
        self.model = model  # the fixed version's replicas at the end: they determine what can happen next

    def blame(self, error: BaseException, schedule: Sequence[Event]) -> None:
        """Attach to an error the events that led to it, and the replicas of this run."""
        blame(error, schedule, replicas=self.replicas)

    def record(self, world: World, model: World) -> None:
        """Store a world, with what each replica shows and should show."""
        self.worlds.append(world)
        screens = {name: views(world[name], model[name]) for name in self.replicas}
        previous = self.screens[-1] if self.screens else {}
        for name, (seen, right) in previous.items():
            if screens[name] == (seen, right):  # keep the old strings: a map makes new ones for each view
                screens[name] = [*seen], [*right]
        self.screens.append(screens)

    def __len__(self) -> int:
        return len(self.schedule)

    def identities(self, k: int) -> list[str]:
        """Return what replicas called themselves after each reset up to event k: the name, with a prime each time."""
        names: list[str] = [event[1] for event in self.schedule[:k] if event[0] == "reset"]
        return [name + "\u2032" * names[:number].count(name) for number, name in enumerate(names, 1)]

    def view(self, k: int, name: str) -> list:
        """Return what `name` shows after k events."""
        return self.screens[k][name][0]

    def drawn(self, k: int, name: str) -> list:
        """Return what `name` shows after k events, plus what a picture adds, such as †lamp for a tombstone."""
        beside = self.family.beside(self.worlds[k][name]) if self.family.knows(self.version) else []
        return self.view(k, name) + beside

    def views(self, k: int) -> list[list]:
        """Return what each replica shows after k events, in the order of `replicas`."""
        return [seen for seen, _ in self.screens[k].values()]

    def right(self, k: int) -> list[list]:
        """Return what each replica should show after k events, in the order of `replicas`."""
        return [right for _, right in self.screens[k].values()]

    def wrong(self, k: int) -> list[str]:
        """Return the replicas that show a wrong state after k events."""
        return [name for name, (seen, right) in self.screens[k].items() if seen != right]

    def fails(self, law: str = "shows") -> bool:
        """Return whether the version ever violates `law`: "shows", "own" or "agrees", as in `hunt`.

        Three more laws are about how data is stored. "isolated": the views are the same if replicas are not copied
        between events. "repeats": repeating the last merge does not make a state grow without end. "frees": neither
        does repeating the steps from the last add to a final purge.
        """
        if pick(law, [*LAWS, *STORAGE_LAWS], "law") in STORAGE_LAWS:
            with self.time_limit():
                return bool(STORAGE_LAWS[law](self))
        if law == "agrees":
            return any(map(disagree, self.worlds, self.received))
        return any(self.violations) if law == "own" else any(self.wrong(k) for k in range(len(self) + 1))

    @cached_property
    def repaired(self) -> dict[tuple[int, int], dict[str, list]]:
        """What each replica would show after k events if the fixed rule had applied from event `at` on, by (at, k)."""
        shown, freezer = {}, Freezer()
        for at in range(1, len(self) + 1):
            world = copied(self.worlds[at - 1])
            for name in self.replicas:
                world[name].__class__ = self.family.fixed  # the same data, another rule
            network = Network(self.family, freezer, self.schedule)
            for k in range(at - 1):
                network.send_planned(self.worlds[k], k)
            for k in range(at, len(self) + 1):
                network.play(world, k, stamped(self.schedule[k - 1], self.family), self.identities(k))
                shown[at, k] = {name: world[name].view() for name in self.replicas}
        return shown

    def why(self, k: int) -> dict[int, str]:
        """Return the causes of the mistakes after k events, as {number of the event: sentence}.

        The cause of a wrong element is the latest event at which the fixed rule would still have prevented it. If all
        would be right with right clocks, it is the latest wrong time. If the fixed version makes the same mistake,
        it is a state that arrived too late for its rule.
        """
        late = [at for at, event in enumerate(self.schedule[:k], 1) if stamped(event, self.family) != event]
        if late and not self.punctual.wrong(k):
            name = self.schedule[late[-1] - 1][1]
            return {late[-1]: wrong_clock(name, *self.family.clocks[name])}
        unsafe = {at: text for at, text in self.unsafe.items() if at <= k}
        if unsafe and self.wrong(k) and self.views(k) == self.twin.views(k):
            twin = self.twin
            return {at: text for at, text in unsafe.items() if twin.wrong(at) and twin.views(at) != twin.views(at - 1)}
        if not self.family.knows(self.version):
            return self.changed_sources(k)
        causes: dict[int, list[str]] = {}
        for name in self.wrong(k) if k else []:
            shown, right = map(Counter, self.screens[k][name])
            for element in (shown - right) + (right - shown):  # too much, then too little
                at = self.too_late(k, name, element, right[element])
                text = self.fault(at, self.family.element(element))
                if text not in causes.setdefault(at, []):
                    causes[at].append(text)
        return {at: ", and ".join(causes[at]) for at in sorted(causes)}

    @cached_property
    def unsafe(self) -> dict[int, str]:
        """The events that violate what the fixed version assumes about the network, as {number: sentence}."""
        purging, found = self.family.purging, {}
        for k, event in enumerate(self.schedule, 1):
            if purging and self.family.is_late(event) and (text := purging.violation(self.schedule[:k])):
                found[k] = f"{text}, but even the fixed rule is safe only if {purging.assumption}"
        return found

    @cached_property
    def received(self) -> list[dict[str, frozenset]]:
        """The updates that each replica made or received after 0, 1, … events (see `knowledge`)."""
        return knowledge(self.schedule, self.replicas, self.family.events)

    @cached_property
    def update_steps(self) -> dict[tuple[str, int], int]:
        """The step that made each update in `received`: the first one after which a replica has it."""
        steps: dict[tuple[str, int], int] = {}
        for k, event in enumerate(self.schedule, 1):
            _, at = self.family.parties(event)
            for update in self.received[k][at]:
                steps.setdefault(update, k)
        return steps

    def received_steps(self, k: int, name: str) -> list[int]:
        """Return the steps whose updates `name` has after k events, in order."""
        return sorted(self.update_steps[update] for update in self.received[k][name])

    @cached_property
    def punctual(self) -> Trace:
        """The same run with right clocks."""
        return Trace(replace(self.family, clocks={}), self.version, self.schedule, self.replicas)

    @cached_property
    def twin(self) -> Trace:
        """The same schedule run by the fixed version."""
        same = self.version is self.family.fixed
        return self if same else Trace(self.family, "fixed", self.schedule, self.replicas)

    def surprises(self, k: int) -> list[str]:
        """Explain why the result of event k is right if it may be surprising; usually there is nothing to explain."""
        if not k or not self.family.surprises or self.schedule[k - 1][0] not in self.family.events:
            return []
        made = [stamped(event, self.family) for event in self.schedule[:k]]
        return [*self.family.surprises(made, self.twin.worlds[: k + 1])]

    def too_late(self, k: int, name: str, element: Any, count: int) -> int:
        """Return the last event at which the fixed rule would still have made `element` right after event k, or k."""
        saved = [at for at in range(1, k + 1) if self.repaired[at, k][name].count(element) == count]
        return max(saved, default=k)

    def fault(self, at: int, element: Any) -> str:
        """Return how event `at` violated the invariant for `element` or, if it did not, a description of the event."""
        same = [text for spoiled, text in self.violations[at] if spoiled == element]
        others = [text for _, text in self.violations[at]]
        return (same or others or [sentence(self.schedule[at - 1])])[0]

    def changed_sources(self, k: int) -> dict[int, str]:
        """Return the merges after which their source is wrong: the only cause known for a user's own class."""
        causes = {}
        for at, (kind, *parts) in enumerate(self.schedule[:k], 1):
            if kind == "merge" and parts[0] in self.wrong(at) and parts[0] not in self.wrong(at - 1):
                causes[at] = f"{parts[1]}'s merge changes {parts[0]}"
        return causes

    # former names

    look = record

    @property
    def breaches(self) -> list[list[tuple[Any, str]]]:
        """The former name of `violations`."""
        return self.violations

    @property
    def mended(self) -> dict[tuple[int, int], dict[str, list]]:
        """The former name of `repaired`."""
        return self.repaired
