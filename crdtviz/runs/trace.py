"""Run a schedule on plain objects, next to the fixed version, which defines the right result.

Real replicas share no memory: if a merge leaves two of them with the same set object, a Trace copies it before the next
event.
"""

from collections.abc import Mapping, Sequence
from math import inf
from typing import Any, Self

from ..base.errors import check_seconds, located, pick
from ..base.words import amount, series
from ..schedules.events import Event, event_place, with_common
from ..schedules.reading import read_schedule, replicas_or_named
from ..schedules.writing import worded
from ..types import Family, find
from ..types.family import Version
from ..types.operations import Logged, sends_operations
from ..user_code.guard import in_time
from .causes import ExplainedRun
from .clocks import stamped, with_clocks
from .deliveries import arrivals
from .properties import LAWS
from .run import step_number
from .storage import STORAGE_LAWS


class Trace(ExplainedRun):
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
        if seconds is not None:
            check_seconds(seconds)
        family = find(family)
        self.name = getattr(version, "__name__", str(version))
        version = family.version(version)
        replicas = replicas_or_named(replicas, schedule, family.events)
        schedule, replicas = read_schedule(schedule, replicas, family.events, has_clocks=bool(clocks))
        family = with_clocks(family.for_version(version), clocks, replicas)
        for k, (kind, *_) in enumerate(schedule, 1):
            if kind not in with_common(family.events):
                raise located(event_place(k), f"an operation-based class has no {kind}; use updates and merges")
        super().__init__(family, version, replicas, schedule)
        self.seconds = inf if seconds is None else seconds
        self.operation_steps: dict[tuple, int] = {}  # for an operation-based class: the step that made each operation
        in_time(self.seconds, self.run_schedule)

    def __repr__(self) -> str:
        run = f"{amount(len(self), 'step')} with {series(self.replicas)}"
        wrong = self.wrong_steps()
        result = f"first wrong view after step {wrong[0]}" if wrong else "all views are right"
        return f"<Trace of {self.name} ({self.family.title}): {run}; {result}>"

    def _run_again(self, family: Family, version: Version) -> Self:
        return type(self)(family, version, *self.case)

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

    def fails(self, law: str = "shows") -> bool:
        """Return whether the version ever violates `law`: "shows", "own" or "agrees", as in `hunt`.

        Five more laws are about how data is made and stored. "isolated": the views are the same if replicas are not
        copied between events. "unwatched": they stay right if `view` is not called between events. "simultaneous":
        they stay right if every reading of the clock gives the same time. "repeats": repeating the last merge does not
        make a state grow without end. "frees": neither does repeating the steps from the last add to a final purge.
        """
        if pick(law, [*LAWS, *STORAGE_LAWS], "law") in STORAGE_LAWS:
            return bool(in_time(self.seconds, STORAGE_LAWS[law], self))
        return any(self.violates(law, k) for k in range(len(self) + 1))

    def surprises(self, k: int) -> list[str]:
        """Explain why the result of event k is right if it may be surprising; usually there is nothing to explain."""
        k = step_number(k, self.schedule)
        family = self.family
        if not k or not family.surprises:
            return []
        made = [stamped(event, family) for event in self.schedule[:k]]
        if made[-1][0] not in family.events and not family.rejoin:  # it knows nothing of resets and late states
            return []
        return [*family.surprises(made, self.twin.worlds[: k + 1])]
