"""Run a schedule quickly, only to learn whether it fails.

Unlike a Trace, a trial does not copy replicas between events. So it is many times faster, and it also fails if replicas
share data by mistake.
"""

from collections.abc import Iterable, Sequence
from itertools import takewhile
from typing import NamedTuple, Self

from ..runs.run import Run
from ..runs.trace import Trace
from ..runs.world import copied
from ..schedules.events import Event
from ..types import Family
from ..types.roles import refusal
from ..user_code.guard import Case, goes_wrong


class Subject(NamedTuple):
    """What is tested: a version of a data type, for a law. With `causal`, deltas arrive once, in causal order."""

    family: Family
    version: type
    law: str
    causal: bool = False

    def trace(self, case: Case) -> Trace:
        """Run a case. As in a hunt, it is an error if the last states cannot be copied."""
        trace = Trace(self.family, self.version, *case)
        with trace.users_code:
            copied(trace.worlds[-1])
        return trace

    def fails(self, case: Case) -> bool:
        """Return whether the regression test for a case would fail, by a violation of the law or by an error."""
        return goes_wrong(lambda: self.trace(case).fails(self.law))


class Trial(Run):
    """A run that ends as soon as it has `failed`: it violates the law, or the class raises an error."""

    def __init__(
        self,
        subject: Subject,
        replicas: Sequence[str],
        planned: Sequence[Event] = (),
        copies: bool = False,
    ) -> None:
        self.subject = subject
        self.tests_invariant = subject.law == "own"
        self.failed = False
        super().__init__(subject.family, subject.version, replicas, planned, copies or self.tests_invariant)

    def allows(self, event: Event) -> bool:
        """Return whether an event can happen next, and a class has to expect it."""
        family = self.family
        if refusal(event, self.model, family):
            return False
        if family.purging and family.is_late(event):
            schedule = [*self.schedule, event]
            return not family.purging.violation(schedule) and not family.purging.untried(schedule)
        if event[0] == "delta" and self.subject.causal:
            return self.is_next_in_causal_order(*event[1:])
        if event[0] != family.removal:
            return True
        # with timestamps, a remove has an effect even if it comes before the add; other semantics need not allow that
        may_come_first = family.removal in family.timed and self.subject.law != "agrees"
        return may_come_first or family.shows(self.seen[event[1]], event[2])

    def is_next_in_causal_order(self, source: str, destination: str, number: int) -> bool:
        """Return whether a change is the only update that its source had then, and that the destination lacks."""
        change = source, number
        past = next(known[source] for known in self.received if change in known[source])
        return past - self.received[-1][destination] == {change}

    def send(self, name: str) -> None:
        """Keep the present state of a replica, so that it can be delivered later."""
        self.model_network.freezer = self.network.freezer  # to make a second one takes as long as several steps
        self.model_network.send(name)
        with self.users_code:
            self.network.send(name)

    def run(self, events: Iterable[Event]) -> Self:
        """Play events until the first failure. Each is taken from `events` only after those before it were played."""
        with self.same_chances():
            self.failed = goes_wrong(self.finds_violation, events)
        return self

    def finds_violation(self, events: Iterable[Event]) -> bool:
        self.start()
        for event in events:
            self.play(event)
            if self.violates(self.subject.law, -1):
                return True
        return False


def failure(
    subject: Subject,
    case: Case,
    copies: bool = False,
    kind: type[Trial] = Trial,
) -> Case | None:
    """Return a case up to the event at which it fails; None if it passes, or if one of its events cannot happen."""
    trial = kind(subject, case.replicas, case.schedule, copies)
    trial.run(takewhile(trial.allows, case.schedule))
    return trial.case if trial.failed else None
