"""The full search, which decides whether a class counts as right: for `seek`, `verify`, the Workshop and marks."""

from collections.abc import Callable, Collection, Iterator, Sequence
from dataclasses import replace
from math import inf
from typing import NamedTuple

from ..base.errors import check_seconds
from ..base.messages import Message, combined
from ..base.words import amount, series
from ..runs.possible import first_schedule
from ..runs.storage import clock_readings
from ..schedules.events import Event
from ..schedules.reading import check_replicas
from ..types import Family, find
from ..types.family import Version
from ..types.operations import Logged
from ..types.subclasses import kind_of
from ..user_code.guard import Case, Outcome, as_callback, guarded, users_call
from ..user_code.limits import now
from .exhaustive import Progress, shortest
from .found import Found, nothing_found
from .hunt import bounds, check_law, try_all
from .reliance import reliance
from .replay import report
from .simplify import simpler_finds, violates
from .spaces import Path
from .stopping import Tally, within_limits
from .swarm import (
    BEYOND_ASCII,
    PLACES,
    AlphabetRun,
    BurstRun,
    CountingRun,
    EarlyPurgeRun,
    Names,
    OfflineRun,
    PurgeRun,
    RandomRun,
    TypingRun,
    more_replicas,
    short_runs,
    varied_elements,
    varied_replicas,
)
from .trial import Subject

# Up to so many steps, every schedule is tried: with the given names; with two replicas and one element; with three
# replicas and one element; and after a fixed start.
SHORT, DEEP, WIDE, CONTINUED = 5, 7, 5, 4
AFTER_CONFLICT = {0: 7, 1: 6}  # steps after two concurrent adds, by how many of them may be adds
# Random runs for a rule; a whole class gets twice as many.
RUNS = {12: 120, 30: 100, 80: 20}  # by length
BURSTS = {12: 16, 70: 6, 270: 1}  # by the number of adds or writes in a row
OFFLINE = 100  # runs, on a network that reorders operations
TYPED = 120  # letters in a row at one place of a text
PURGES = {10: 100}  # by the number of steps before the purge
EARLY_PURGES = {4: 60}  # the same, if an element is removed before every member has it
COUNT = 12  # how far one replica counts, in one more run for each group of names
SITUATIONS = 5000  # after the first stage, schedules are not extended once they lead to more different situations
SECONDS = 60  # for each stage, unless a limit is given
REPEATED = 10  # short runs whose merges are repeated
UNWATCHED = 10  # short runs in which `view` is called only on copies
RANDOM = "A random schedule, reduced to the steps it needs, breaks it"  # … after 8 steps:
NO_LATE_STATES = "Only the random schedules include late states. In the others, a merge gets the current state."


class FarEnough(Exception):
    """Ends a stage whose schedules lead to more than SITUATIONS different situations."""


class Stage(NamedTuple):
    """One part of the search: what it tries, in words, and the function that does it.

    The function returns a find that is not explained yet. If it finds nothing, its result has a `note` only if it has
    tried less.
    """

    tries: str
    search: Callable[[], Found]
    is_hunt: bool = False


class Judge:
    """A search in stages. Those with the shortest counterexamples come first.

    law, replicas, elements, progress, omit_advice: as in `hunt`.
    keep_names: whether no other replicas or elements may be used, if some are given.
    seconds: the time limit for each stage.
    total: the time limit for all stages together.

    Its `tally` says how far it has come, also after a Ctrl+C: `done` is about the first stage, and `tried` about all.
    """

    def __init__(
        self,
        family: str | Family,
        version: Version,
        law: str = "shows",
        replicas: Sequence[str] = (),
        elements: Sequence[str] = (),
        *,
        keep_names: bool = False,
        seconds: float | None = None,
        total: float | None = None,
        progress: Progress = lambda *_: None,
        omit_advice: Collection[str] = (),
    ) -> None:
        self.version, self.law = find(family).version(version), law
        self.family = find(family).for_version(self.version)
        self.subject = Subject(self.family, self.version, law)
        self._kind = kind_of(self.family, self.version)
        self.replicas = check_replicas(replicas or ("a", "b"))
        self.elements = check_replicas(elements or ("x", "y"), "elements")
        check_law(self.family, self.version, law)
        for limit in (seconds, total):
            if limit is not None:
                check_seconds(limit)
        self.three = more_replicas(self.replicas, 3)
        self.names = Names(varied_replicas(self.replicas), varied_elements(self.elements))
        if keep_names and replicas:
            self.three = self.replicas[:3]
            self.names = self.names._replace(replicas=[self.replicas])
        if keep_names and elements:
            self.names = self.names._replace(elements=[self.elements])
        self.seconds = seconds or total or SECONDS
        self.end = now() + (total or inf)
        self.progress = as_callback(progress)
        self.omit_advice = omit_advice
        self.nothing = nothing_found(self.subject, self.replicas)
        self.tally = Tally()
        # what the network does to messages; for a state-based class, a late state is a repeat
        self.faults = self.version.network if issubclass(self.version, Logged) else ["repeated"]

    def verdict(self) -> Found:
        """Return the first find. Without one, `note` says what was tried, and `error` what could not be finished."""
        finished: list[str] = []
        unfinished: list[str] = []
        reason = ""
        for stage in self.stages():
            if unfinished and now() > self.end:
                unfinished.append(stage.tries)
                continue
            seconds = self.time_limit()
            found = within_limits(self.subject, stage.search, self.nothing, seconds, copied=stage.is_hunt)
            if found.schedule is not None:
                return self.explain(found._replace(tried=self.tally.tried), stage.is_hunt)
            if found.outcome is Outcome.UNFINISHED:
                unfinished.append(stage.tries)
                reason = reason or found.error
            else:
                finished.append(found.note or stage.tries)
        notes = [f"Tried: {'; '.join(finished)}."] if finished else []
        if finished and self._has_late_states():
            notes.append(NO_LATE_STATES)
        if self.family.purging:
            assumption = f"The search assumes that {self.family.purging.assumption}."
            notes.append(Message(assumption, "network"))
        if not unfinished and "reliance" not in self.omit_advice:
            two = self.three[:2]
            notes.append(reliance(self.subject, two, self.elements, self.tally.done))
        error = combined(reason, f" Not finished: {'; '.join(unfinished)}.") if unfinished else ""
        note = combined(*notes, separator=" ")
        return self.nothing._replace(most=self.tally.done, tried=self.tally.tried, error=error, note=note)

    def stages(self) -> Iterator[Stage]:
        """Yield the stages that apply to this data type and law."""
        two, one, purging = self.replicas[:2], self.elements[:1], self.family.purging
        wide, deep = WIDE, DEEP
        if purging:  # it has many kinds of events, and a stage of its own below
            wide = WIDE - 1
        elif self.family.edits:  # each letter adds positions
            wide, deep = WIDE - 1, SHORT
        yield self.exhaustive(self.law, self.replicas, self.elements, SHORT)
        if self._may_tag_with_time():
            yield Stage("two adds at the same time", self._simultaneous_adds)
        if len(self.three) > len(self.replicas):
            yield self.exhaustive(self.law, self.three, one, wide, "With three replicas, a schedule breaks it")
        if deep > SHORT:
            yield self.exhaustive(self.law, two, one, deep, "A longer schedule breaks it")
        if self.law == "shows" and self._kind.is_explained:
            how = "Every screen is right in the short schedules. But there is a mistake that no screen shows yet,"
            hidden = self.exhaustive("own", two, one, deep, how)
            yield hidden._replace(tries="the same for mistakes that no screen shows")
        if purging:
            start = purging.opening(self.three, one[0])
            yield self.continued(self.subject, start, self.three, CONTINUED, "a removal")
        if self.family.edits and "reordered" in self.faults:
            start = first_schedule(self.family, two)
            yield self.continued(self.subject, start, two, CONTINUED, "a shared letter")
        if self._is_add_wins_set() and self._kind.needs_full_search and len(self.three) == 3:
            for adds, steps in AFTER_CONFLICT.items():
                yield self._after_conflict(adds, steps)
        # before the long runs, in which a state that doubles with each merge would fill the memory
        if "repeated" in self.faults:
            yield Stage("whether repeated merges make a state grow", self.repeated_merges)
        yield Stage(self.describe_runs(), self.random_runs)
        if self.law == "shows" and self._kind.needs_full_search:
            yield Stage("some without calls of view between the steps", self.without_views)
        if purging and self.law == "shows" and self.names.elements[1:]:
            yield Stage("whether purges free memory", self.repeated_purges)

    def time_limit(self) -> float:
        """Return the seconds for a stage that begins now."""
        return max(min(self.seconds, self.end - now()), 0.001)

    def exhaustive(
        self,
        law: str,
        replicas: tuple[str, ...],
        elements: Sequence[str],
        most: int,
        how: str = "",
    ) -> Stage:
        """Return a stage that is a hunt. All but the first have a `how`, which introduces their find."""
        tally = Tally() if how else self.tally
        progress = self._limited_progress if how else self.progress

        def tries(length: int) -> str:
            return f"all schedules of up to {length} steps with {bounds(self.family, replicas, elements)}"

        def search() -> Found:
            try:
                found = try_all(self.subject._replace(law=law), replicas, elements, most, progress, tally)
                return found._replace(how=how or found.how)
            except FarEnough:
                return self.nothing._replace(note=tries(tally.done))
            finally:
                if how:
                    self.tally.tried += tally.tried

        return Stage(tries(most), search, is_hunt=True)

    def continued(
        self,
        subject: Subject,
        start: Sequence[Event],
        replicas: tuple[str, ...],
        most: int,
        after: str,
        allows: Callable[[Path], bool] | None = None,
    ) -> Stage:
        """Return a stage that tries every sequence of a few more steps after some events. `after` says what these are.

        allows: as for `shortest`. A search that it narrows goes far, so it also ends at the limit of SITUATIONS.
        """
        progress = self._limited_progress if allows else self.progress
        elements = self.elements[:1]
        tally = Tally()

        def tries(length: int) -> str:
            return f"all sequences of {amount(length, 'more step')} after {after}"

        def search() -> Found:
            try:
                path = shortest(subject, replicas, elements, most, progress, tally, start=start, allows=allows)
            except FarEnough:
                return self.nothing._replace(note=tries(tally.done - len(start)))
            finally:
                self.tally.tried += tally.tried
            if path is None:
                return self.nothing
            return self.find(Case(path, replicas), self.law, "A longer schedule breaks it")

        return Stage(tries(most), search)

    def _is_add_wins_set(self) -> bool:
        """Return whether this is a set in which a wrong add or merge can stay hidden until a remove."""
        has_plain_add = self.family.events.get("add") == ("replica", "element")
        return has_plain_add and bool(self.family.removal)

    def _remove_of_one_add(self) -> Case:
        """Return the shortest case in which a set goes wrong if two replicas make the same tag."""
        first, second = self.three[:2]
        element = self.elements[0]
        adds = [("add", first, element), ("add", second, element)]
        schedule = *adds, ("rem", first, element), ("merge", first, second)
        return Case(schedule, (first, second))

    def _may_tag_with_time(self) -> bool:
        """Return whether this is a set that reads the clock, and is tested for what it shows."""
        if self.law != "shows" or not self._is_add_wins_set() or len(self.three) < 2:
            return False
        scope = self.family, self.version, self._remove_of_one_add()
        return bool(guarded(users_call, clock_readings, *scope, seconds=self.time_limit()).value)

    def _after_conflict(self, adds: int, steps: int) -> Stage:
        """Return a stage that begins with two concurrent adds. To get far, it allows few more, and no deltas."""
        start = [("add", name, self.elements[0]) for name in self.three[:2]]
        events = {kind: roles for kind, roles in self.family.events.items() if kind != "delta"}

        def allows(path: Path) -> bool:
            if path[-1][0] != "add":
                return True
            kinds = [event[0] for event in path[len(start) :]]
            return kinds.count("add") <= adds and len(kinds) <= steps // 2

        after = "two concurrent adds, with merges and removes"
        if adds:
            after = f"two concurrent adds, with merges, removes and {amount(adds, 'more add')} in the first half"
        subject = self.subject._replace(family=replace(self.family, events=events))
        return self.continued(subject, start, self.three, steps, after, allows)

    def _limited_progress(self, length: int, done: int, total: int, tried: int) -> None:
        if total > SITUATIONS:
            raise FarEnough
        self.progress(length, done, total, tried)

    def explain(self, found: Found, is_hunt: bool) -> Found:
        """Return a find as it is shown. A hunt's is the shortest; any other is simplified first."""
        finds, omit = [found], [*self.omit_advice]
        if not is_hunt:
            omit.append("intended")  # a class with semantics of its own would have differed in a short schedule
            if found.outcome is Outcome.VIOLATION:
                simpler = simpler_finds(self.subject, self.names, found)
                guarded(finds.extend, simpler, seconds=self.time_limit())  # a long counterexample is better than none
        return report(self.subject, finds[-1], self.names, self.seconds, omit, is_hunt)

    def find(self, case: Case, law: str, how: str) -> Found:
        """Return a failing case as a find that is not explained yet."""
        found = self.nothing.at(case)
        return found._replace(most=self.tally.done, law=law, how=how)

    # The searches of the other stages

    def _simultaneous_adds(self) -> Found:
        case = self._remove_of_one_add()
        self.tally.tried += 1
        if violates(self.subject, "simultaneous", case):
            return self.find(case, "simultaneous", "If two replicas read the same time, it goes wrong")
        return self.nothing

    def repeated_merges(self) -> Found:
        for trial in short_runs(self.subject, Names([self.three], [self.elements]), REPEATED):
            self.tally.tried += 1
            if trial.failed:
                return self.find(trial.case, self.law, RANDOM)
            ends = {event[0]: k for k, event in enumerate(trial.schedule, 1) if event[0] in ("merge", "delta")}
            for k in ends.values():
                if violates(self.subject, "repeats", case := Case(trial.case.schedule[:k], self.three)):
                    return self.find(case, "repeats", "Repeating a merge makes the state grow without end")
        return self.nothing

    def without_views(self) -> Found:
        subject = self.subject._replace(family=self.family.unwatched())
        for trial in short_runs(subject, Names([self.replicas], [self.elements]), UNWATCHED):
            self.tally.tried += 1
            if trial.failed and violates(self.subject, "unwatched", trial.case):
                return self.find(trial.case, "unwatched", "Without calls of view between the steps, it goes wrong")
        return self.nothing

    def repeated_purges(self) -> Found:
        assert self.family.purging
        for replicas in dict.fromkeys([self.three[:2], self.three]):
            for schedule in self.family.purging.rounds(replicas, self.elements[0]):
                self.tally.tried += 1
                if violates(self.subject, "frees", case := Case(tuple(schedule), replicas)):
                    return self.find(case, "frees", "The screens are right, but memory is not freed")
        return self.nothing

    def runs(self) -> list[tuple[type[RandomRun], int]]:
        """List the kind and the length of each random run."""
        times = 2 if self._kind.needs_full_search else 1
        runs: list = [(CountingRun, COUNT)] * len(self.names.replicas)
        kinds = {RandomRun: RUNS, PurgeRun: PURGES, BurstRun: BURSTS, EarlyPurgeRun: EARLY_PURGES}
        if not self.family.purging:
            del kinds[PurgeRun], kinds[EarlyPurgeRun]
        elif len(self.three) < 3:
            del kinds[EarlyPurgeRun]
        for kind, numbers in kinds.items():
            for length, number in numbers.items():
                # the fixed version of a project goes through the whole history for each view
                if not self.family.bounded or length < 50:
                    runs += [(kind, length)] * number * times
        if "reordered" in self.faults:
            runs += [(OfflineRun, 80)] * OFFLINE
        if self.family.edits and self._kind.needs_full_search:
            runs += [(TypingRun, TYPED)] * len(PLACES)
            runs.append((AlphabetRun, len(BEYOND_ASCII)))
        return runs

    def _has_late_states(self) -> bool:
        """Return whether a state can arrive after newer ones."""
        return len(self.three) > 1 and "merge" in self.family.events and "repeated" in self.faults

    def describe_runs(self) -> str:
        features = [f"up to {amount(max(map(len, self.names.replicas)), 'replica')}"]
        if self._has_late_states():
            features.append("late states")
        if self.names.replicas[1:] or self.names.elements[1:]:
            features.append("similar names")
        if self.family.timed:
            features.append("large times")
        return f"{len(self.runs())} longer random schedules with {series(features)}"

    def random_runs(self) -> Found:
        runs = self.runs()
        for seed, (kind, length) in enumerate(runs):
            self.progress(length, seed, len(runs), self.tally.tried)
            self.tally.tried += 1
            trial = kind(self.subject, self.names, seed).run(length)
            if trial.failed:
                return self.find(trial.case, self.law, RANDOM)
        return self.nothing
