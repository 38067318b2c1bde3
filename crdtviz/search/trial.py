"""Run a schedule quickly, only to learn whether it fails.

Unlike a Trace, a trial keeps no history and does not copy replicas between events. So it is many times faster, and it
also fails if replicas share data by mistake.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from typing import NamedTuple

from ..base.copies import Freezer
from ..runs.laws import Knowledge, disagree
from ..runs.network import Network
from ..runs.trace import blame
from ..runs.world import call_parts, copied, view_of
from ..schedules.events import Event
from ..types import Family
from ..types.replica import World
from ..types.roles import gone, refusal


class Subject(NamedTuple):
    """What is tested: a version of a data type, for a law."""

    family: Family
    version: type
    law: str


class Case(NamedTuple):
    """A schedule and its replicas."""

    schedule: tuple[Event, ...]
    replicas: tuple[str, ...]


class Trial:
    """A run that grows event by event until it has `failed`: it violates the law, or the class raises an error.

    planned: the events that will be played, if they are known. Otherwise, call `send` for each state to deliver.
    copies: whether to copy replicas before each event after all.
    """

    def __init__(
        self, subject: Subject, replicas: Sequence[str], planned: Sequence[Event] = (), copies: bool = False
    ) -> None:
        self.family, self.version, self.law = subject
        self.replicas, self.freezer, self.failed = tuple(replicas), Freezer(), False
        self.copies = copies or self.law == "own"  # an invariant needs the replicas before an event
        self.schedule: list[Event] = []
        self.network, self.model_network = (Network(self.family, self.freezer, planned) for _ in range(2))
        self.knowledge = Knowledge(replicas, self.family.events)
        self.model: World = {name: self.family.fixed(name, self.replicas) for name in replicas}
        self.right: dict[str, list] = {name: self.model[name].view() for name in replicas}
        with self.users_code():
            self.world: World = {name: self.version(name, self.replicas) for name in replicas}
            self.shown = {name: view_of(self.world[name]) for name in replicas}

    @property
    def case(self) -> Case:
        """The events so far."""
        return Case(tuple(self.schedule), self.replicas)

    @contextmanager
    def users_code(self) -> Iterator[None]:
        """Count an error as a failure, and tell an interrupt where the run was."""
        try:
            yield
        except (Exception, SystemExit):
            self.failed = True
        except KeyboardInterrupt as interrupt:
            blame(interrupt, self.schedule, replicas=self.replicas)
            raise

    def allows(self, event: Event) -> bool:
        """Return whether an event can happen next, and a class has to expect it."""
        family = self.family
        if refusal(event, self.model, family):
            return False
        if family.purging and family.is_late(event):
            return not family.purging.violation([*self.schedule, event])
        if event[0] != "rem":
            return True
        # with timestamps, a remove has an effect even if it comes before the add; other semantics need not allow that
        may_come_first = "timestamp" in family.events["rem"] and self.law != "agrees"
        return may_come_first or family.shows(self.shown[event[1]], event[2])

    def send(self, name: str) -> None:
        """Keep the present state of a replica, so that it can be delivered later."""
        self.model_network.send(self.model, name, len(self.schedule))
        with self.users_code():
            self.network.send(self.world, name, len(self.schedule))

    def play(self, event: Event) -> None:
        """Apply the next event, and judge the result."""
        self.schedule.append(event)
        self.model_network.play(self.model, len(self.schedule), event)
        called, given, _ = call_parts(event, self.model, self.family)
        for name in called:
            self.right[name] = self.model[name].view()
        with self.users_code():
            before = self.world
            if self.copies:
                self.world = copied(before, [*called, *given], self.freezer)
            self.network.play(self.world, len(self.schedule), event)
            self.shown = {name: view_of(self.world[name]) for name in self.replicas}
            self.failed = self.violates(event, before)

    def violates(self, event: Event, before: World) -> bool:
        """Return whether the event that was just played violates the law."""
        if self.law == "own":
            return bool(self.family.violations(self.version, *self.network.as_merge(event, before, self.world)))
        if self.law == "agrees":
            self.knowledge.record(event)
            return disagree(self.world, self.knowledge.after[-1])
        return any(self.shown[name] != self.right[name] and not gone(self.model[name]) for name in self.replicas)


def failure(subject: Subject, case: Case, copies: bool = False) -> Case | None:
    """Return a case up to the event at which it fails; None if it passes, or if one of its events cannot happen."""
    trial = Trial(subject, case.replicas, case.schedule, copies)
    for event in case.schedule:
        if trial.failed or not trial.allows(event):
            break
        trial.play(event)
    return trial.case if trial.failed else None
