"""Run a schedule on plain objects, next to the fixed version, which defines the right result.

Real replicas share no memory: if a merge leaves two of them with the same set object, a Trace copies it before the next
event.
"""

from __future__ import annotations

from bisect import bisect_left
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from functools import cached_property, partial
from math import inf
from typing import Any

from ..base.errors import located, pick
from ..base.guard import in_time
from ..base.words import amount, series
from ..compat.traces import FormerTrace
from ..schedules.events import Event, event_place, with_common
from ..schedules.reading import read_schedule, replicas_or_named
from ..schedules.writing import sentence, worded
from ..types import Family, find
from ..types.family import Version
from ..types.operations import Logged, sends_operations
from ..types.text import Text, misplaced
from ..types.text_judge import Mistake
from .clocks import stamped, with_clocks, wrong_clock
from .deliveries import arrivals
from .laws import LAWS
from .network import Network
from .run import Run, step_number
from .storage import STORAGE_LAWS

LONG = 100  # a run with more events is long: no picture shows it, and to examine each pair of steps would be too slow


class Trace(FormerTrace, Run):
    """The run of one version: the state of every replica after 0, 1, … events.

    family: a data type, such as "or_set".
    version: "broken", "attempt", "fixed", a class of your own, or a function that stands for the rule.
    schedule: a list of events, or text with one event per line or in JSON.
    replicas: their names. By default, those that occur in the schedule.
    clocks: which replicas have a wrong clock, as {"phone": -5} for one that is behind by 5, or {"phone": (-5, 8)} if
        that is so from time 8 on. The schedule has the right times, and the right state follows from these. No clock
        shows less than 0.
    seconds: a time limit, after which TimeoutError is raised. By default, there is none.

    Attributes: `schedule` and `replicas`, a list of tuples and a tuple of names; `worlds`, the replicas after 0, 1, …
    events, as objects by name; `violations`, how each event violated the invariant, as pairs (element, sentence).

    Methods take a step as its number: 0 is the start, 1 the first event, and -1 the last.

    Raises ScheduleError if an event is malformed or cannot happen at that point. An exception that your class raises
    has the schedule up to that event as `error.schedule`.
    """

    tests_invariant = True

    def __init__(
        self,
        family: str | Family,
        version: Version,
        schedule: Any,
        replicas: Sequence[str] | None = None,
        clocks: Mapping[str, Any] | None = None,
        *,
        seconds: float | None = None,
    ):
        family = find(family)
        self.name = getattr(version, "__name__", str(version))
        version = family.version(version)
        replicas = replicas_or_named(replicas, schedule, family.events)
        schedule, replicas = read_schedule(schedule, replicas, family.events)
        family = with_clocks(family.for_version(version), clocks, replicas)
        for k, (kind, *_) in enumerate(schedule, 1):
            if kind not in with_common(family.events):
                raise located(event_place(k), f"an operation-based class has no {kind}; use updates and merges")
        super().__init__(family, version, replicas, schedule, copies=True)
        self.seconds = inf if seconds is None else seconds
        self.repairs: dict[int, Network] = {}  # runs with the fixed rule, by the first event that uses it
        self.clock_runs: dict[tuple, Trace] = {}  # by the clocks that are still wrong
        self.effort = 0  # how many events were played again, and how many states copied or viewed, to find causes
        self.operation_steps: dict[tuple, int] = {}  # for an operation-based class: the step that made each operation
        self.unsent: dict[int, str] = {}  # and the updates that changed a screen, but returned no operation
        in_time(self.seconds, self.run_schedule)

    def __repr__(self) -> str:
        run = f"{amount(len(self), 'step')} with {series(self.replicas)}"
        wrong = [k for k in range(len(self.screens)) if self.wrong(k)]
        result = f"first wrong view after step {wrong[0]}" if wrong else "all views are right"
        return f"<Trace of {self.name} ({self.family.title}): {run}; {result}>"

    def play(self, event: Event) -> None:
        """Apply the next event. For an operation-based class, it gets a sentence that says which operations arrive."""
        source, at = self.family.parties(event)
        if not issubclass(self.version, Logged):
            super().play(worded(event) if sends_operations(self.version) else event)
        elif source:
            sent = event[3] if self.family.is_late(event) else len(self)
            sender = self.worlds[sent][source]
            remark = arrivals(self.family, sender, self.worlds[-1][at], self.operation_steps)
            super().play(worded(event, remark))
        else:
            super().play(event)
            self.note_operation(event, at)

    def note_operation(self, event: Event, at: str) -> None:
        """Note which operation the last event has made, or that it should have made one."""
        k = len(self)
        before, after = self.worlds[k - 1][at], self.worlds[k][at]
        for key in after.log.keys() - before.log.keys():
            self.operation_steps[key] = k
        changed = self.view(k - 1, at) != self.view(k, at)
        if changed and before.log == after.log and self.family.is_update(event):
            self.unsent[k] = f"{event[0]} returned nothing, so nothing was sent"
            self.schedule[-1] = worded(event, self.unsent[k])

    def drawn(self, k: int, name: str) -> list:
        """Return what `name` shows after k events, plus what a picture adds, such as †lamp for a tombstone."""
        return self.view(k, name) + self.beside(k, name)

    def beside(self, k: int, name: str) -> list:
        """Return only what a picture adds."""
        if not self.is_known:
            return []
        return list(self.family.beside(self.worlds[k][name]))

    def views(self, k: int) -> list[list]:
        """Return what each replica shows after k events, in the order of `replicas`."""
        return [self.view(k, name) for name in self.replicas]

    def right(self, k: int) -> list[list]:
        """Return what each replica should show after k events, in the order of `replicas`."""
        return [list(right) for _, right in self.screens[k].values()]

    def fails(self, law: str = "shows") -> bool:
        """Return whether the version ever violates `law`: "shows", "own" or "agrees", as in `hunt`.

        Four more laws are about how data is stored. "isolated": the views are the same if replicas are not copied
        between events. "unwatched": they stay right if `view` is not called between events. "repeats": repeating the
        last merge does not make a state grow without end. "frees": neither does repeating the steps from the last add
        to a final purge.
        """
        if pick(law, [*LAWS, *STORAGE_LAWS], "law") in STORAGE_LAWS:
            return bool(in_time(self.seconds, STORAGE_LAWS[law], self))
        return any(self.violates(law, k) for k in range(len(self) + 1))

    def repaired_view(self, at: int, k: int, name: str) -> list:
        """Return what `name` would show after k events if the fixed rule had applied from event `at` on."""
        at = step_number(at, self.schedule)
        k = step_number(k, self.schedule)
        if at not in self.repairs or len(self.repairs[at].schedule) > k:
            branch = self.branch(at - 1, self.family.fixed)
            self.effort += len(branch.world) + len(branch.sent)
            self.repairs[at] = branch
        network = self.repairs[at]
        events = self.schedule[len(network.schedule) : k]
        for event in events:
            network.play(event)
        self.effort += len(events) + 1
        return self.family.view(network.world[name])

    def why(
        self,
        k: int,
        *,
        replicas: Sequence[str] = (),
        effort: float = inf,
    ) -> dict[int, str]:
        """Return the causes of the mistakes after k events, as {number of the event: sentence}.

        A wrong element is due to a wrong clock if correcting that clock makes it right. Otherwise, its cause is the
        latest event at which the fixed rule would still have prevented it. If the fixed version makes the same mistake,
        it is a state that arrived too late for its rule. For a text, see `cause_in_text`. In a run of more than
        100 events, the cause is such an event too, but not always the latest one.

        replicas: whose mistakes to explain; by default, all.
        effort: no more mistakes are examined once `self.effort` is greater.
        """
        k = step_number(k, self.schedule)
        if not self.wrong(k):
            return {}
        unsafe = [at for at in self.unsafe if at <= k]
        if unsafe and self.screens[k] == self.twin.screens[k]:
            twin = self.twin
            changing = [at for at in unsafe if twin.views(at) != twin.views(at - 1)]
            return {at: self.unsafe[at] for at in changing if twin.wrong(at)}
        causes: dict[int, dict] = {}  # the sentences of each event are keys, so that each occurs once
        for name in replicas or self.wrong(k):
            for at, text in self.causes_of_screen(k, name, effort):
                causes.setdefault(at, {})[text] = None
        if not causes and not self.is_known:
            return self.changed_sources(k)
        return {at: ", and ".join(causes[at]) for at in sorted(causes)}

    def causes_of_screen(self, k: int, name: str, effort: float) -> Iterator:
        """Yield why the screen of `name` is wrong after k events, as (number of an event, sentence)."""
        for at, cause in self.unsent.items():
            if self.parties(at)[1] != name and at in self.received_steps(k, name):
                yield at, cause
                return
        if self.judge:
            mistake = self.mistakes[k].get(name)
            if mistake and mistake.step:
                yield mistake.step, self.cause_in_text(name, mistake)
            return
        shown, right = map(Counter, self.screens[k][name])
        for item in self.family.display.mistakes(shown, right):
            if self.effort <= effort:
                yield from self.causes(k, name, item, right[item])

    def cause_in_text(self, name: str, mistake: Mistake) -> str:
        """Say how `place` made the text of `name` wrong, if it did; or else which condition the text violates.

        `place` is compared with RGA, so it is blamed only if the text should be in RGA's order.
        """
        has_tree = self.is_known and issubclass(self.version, Text)
        if has_tree and self.has_fixed_order(mistake.step):
            before, after = self.worlds[mistake.step - 1 : mistake.step + 1]
            for _, cause in misplaced(before[name], after[name]):
                return cause
        return mistake.cause

    def causes(self, k: int, name: str, item: Any, count: int) -> Iterator:
        """Yield why `name` does not show an item `count` times after k events, as (number of an event, sentence)."""
        family = self.family
        element = family.element(item)

        def is_right_with(*wrong_clocks: str) -> bool:
            return self.with_wrong_clocks(*wrong_clocks).view(k, name).count(item) == count

        if family.clocks and is_right_with():
            blamed = self.wrong_times(k, name, element)
            harmless: list[str] = []
            while found := next(filter(partial(is_right_with, *harmless), blamed), None):
                harmless.append(found)
                del blamed[found]
            for clock, at in blamed.items():
                yield at, wrong_clock(clock, *family.clocks[clock])
        elif self.is_known:
            if at := self.too_late(k, name, item, count):
                yield at, self.fault(at, element)
            elif family.clocks:  # the rule and a clock would each be enough to cause it
                yield from self.punctual.causes(k, name, item, count)

    def wrong_times(self, k: int, name: str, element: Any) -> dict[str, int]:
        """Return each replica's last update of an element that has a wrong time, and has reached `name`."""
        steps = {}
        for at in self.received_steps(k, name):
            event = self.schedule[at - 1]
            updated = self.family.roles(event).get("element", element)
            if self.family.element(updated) == element and stamped(event, self.family) != event:
                steps[event[1]] = at
        return steps

    def with_wrong_clocks(self, *names: str) -> Trace:
        """Return the same run, in which only some of the clocks are still wrong."""
        if names not in self.clock_runs:
            family = self.family.with_wrong_clocks(*names)
            self.clock_runs[names] = Trace(family, self.version, *self.case)
            self.effort += 4 * len(self)  # a Trace plays each event twice, and copies
        return self.clock_runs[names]

    @cached_property
    def unsafe(self) -> dict[int, str]:
        """The events that violate what the fixed version assumes about the network, as {number: sentence}."""
        purging, found = self.family.purging, {}
        for k, event in enumerate(self.schedule, 1):
            if purging and self.family.is_late(event):
                if text := purging.violation(self.schedule[:k]):
                    found[k] = f"{text}, but even the fixed rule is safe only if {purging.assumption}"
        return found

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

    @property
    def punctual(self) -> Trace:
        """The same run with right clocks."""
        return self.with_wrong_clocks()

    @cached_property
    def twin(self) -> Trace:
        """The same schedule run by the fixed version."""
        if self.version is self.family.fixed:
            return self
        return Trace(self.family, "fixed", *self.case)

    def has_fixed_order(self, k: int) -> bool:
        """Return whether the right texts after k events are those of the fixed version. Others can be right as well."""
        return self.right(k) == self.twin.right(k)

    def surprises(self, k: int) -> list[str]:
        """Explain why the result of event k is right if it may be surprising; usually there is nothing to explain."""
        k = step_number(k, self.schedule)
        family = self.family
        made = [stamped(event, family) for event in self.schedule[:k]]
        if not k or not family.surprises or made[-1][0] not in family.events:
            return []
        return [*family.surprises(made, self.twin.worlds[: k + 1])]

    def too_late(self, k: int, name: str, element: Any, count: int) -> int:
        """Return the last event at which the fixed rule would still have made `element` right after event k, or 0.

        A long run is bisected. That finds an event at which the rule would have helped, but not from the next one on.
        """
        k = step_number(k, self.schedule)

        def is_too_late(at: int) -> bool:
            return at > k or self.repaired_view(at, k, name).count(element) != count

        if len(self) > LONG:
            return bisect_left(range(1, len(self) + 1), True, key=is_too_late)
        at = k
        while at and is_too_late(at):
            at -= 1
        return at

    def fault(self, at: int, element: Any) -> str:
        """Return how event `at` violated the invariant for `element` or, if it did not, a description of the event."""
        at = step_number(at, self.schedule)
        same = [text for spoiled, text in self.violations[at] if spoiled == element]
        others = [text for _, text in self.violations[at]]
        return (same or others or [sentence(self.schedule[at - 1])])[0]

    def changed_sources(self, k: int) -> dict[int, str]:
        """Return the merges after which their source is wrong: the only cause known for a user's own class."""
        k = step_number(k, self.schedule)
        causes = {}
        for at, (kind, source, *rest) in enumerate(self.schedule[:k], 1):
            if kind == "merge" and source in self.wrong(at) and source not in self.wrong(at - 1):
                causes[at] = f"{rest[0]}'s merge changes {source}"
        return causes
