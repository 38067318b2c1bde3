"""Choose the schedules that homework is marked with, by the classes that they tell apart.

Most random schedules are so easy that a plain set passes them, and few expose the bug of a lesson. So a schedule with
merges counts only if it needs metadata, and those that expose the same wrong versions share their weight.
"""

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from itertools import cycle, islice
from random import Random

from ..records.cases import RECORDS, SOLVES, fixtures
from ..runs.run import Run
from ..runs.trace import Trace
from ..schedules.events import Event
from ..search.swarm import Names, PurgeRun, RandomRun
from ..search.trial import Subject, failure
from ..types import Family, find, without_network
from .scale import Test

NAMES, ELEMENTS = ("ana", "ben", "eva"), ("milk", "eggs")
RANDOM = (  # part, number of schedules, replicas, and about how many random steps they have
    ("alone", 40, NAMES[:1], range(4)),
    ("together", 120, NAMES[:2], range(2, 10)),
    ("long", 100, NAMES, range(8, 14)),
)
DRAWN = 1000  # schedules for one part, at most
FEW = 8  # schedules; a smaller group has less weight, so that no single test is worth many points


class _ExamRun(RandomRun):
    """A run in which the replicas share one update, make some more apart, go on at random, and then all merge."""

    def events(self, length: int) -> Iterator[Event]:
        self.clock = 1, 1
        self.kinds = list(self.family.events)  # without late states
        yield from self.draw(self.kinds[0], self.replicas)
        yield from self.exchange()
        busy = [*self.replicas, self.replicas[0], self.replicas[0]]  # the first does most
        for kind in self.chance.choices(self.family.updates, k=length // 2 + 1):
            yield from self.draw(kind, busy)
        if self.family.has_deltas:  # to leave a gap
            yield from self.draw("delta", busy)
            yield from self.draw("delta", busy)
        yield from self.phase(length // 2)
        yield from self.exchange()


def exam(family: str) -> list[Test]:
    """Return the tests for a data type: the same in every run, and mixed, so that a part of the list is a fair sample.

    An empty class passes none of them.
    """
    data_type = find(family)
    tests: list[Test] = []
    for part, number, replicas, lengths in RANDOM:
        runs = filter(_is_telling, _random_runs(data_type, replicas, lengths))
        tests += _weighted(part, [(run, "") for run in islice(runs, number)])
    name = without_network(family)
    if name in RECORDS and name not in SOLVES:
        tests += _weighted("published", _published_runs(data_type, name))
    Random(0).shuffle(tests)
    return tests


def _published_runs(family: Family, name: str) -> Iterator[tuple[Run, str]]:
    """Yield a run and a title for each published case that a plain union fails."""
    for case in fixtures(name):
        run = Trace(family, "fixed", *case.args)
        if not _only_unites(run):
            yield run, case.case


def _random_runs(
    family: Family,
    replicas: Sequence[str],
    lengths: Sequence[int],
) -> Iterator[Run]:
    """Yield runs of the fixed version."""
    subject = Subject(family, family.fixed, "shows")
    names = Names([replicas], [(*ELEMENTS, "tea")])
    kinds: list[type[RandomRun]] = [_ExamRun]
    if family.purging and len(replicas) > 1:
        kinds.append(PurgeRun)
    for seed, kind, length in zip(range(DRAWN), cycle(kinds), cycle(lengths)):
        yield kind(subject, names, seed).run(length)


def _is_telling(run: Run) -> bool:
    """Return whether an empty class fails a run and, if it has merges, a class that stores only what it shows."""
    if len(run.replicas) == 1:
        steps = range(len(run) + 1)
        return any(run.view(k, *run.replicas) for k in steps)
    return not _only_unites(run) and not _only_chooses(run)


def _merges(run: Run) -> Iterator[tuple[list, list, list]]:
    """Yield three views for each merge: that of its source, and those of its destination before and after it."""
    for k, (kind, *names) in enumerate(run.schedule):
        if kind == "merge":
            source, destination = names
            before, after = run.view(k, destination), run.view(k + 1, destination)
            yield run.view(k, source), before, after


def _only_unites(run: Run) -> bool:
    """Return whether each merge gives the union of the two views. In a map, the values of the source win."""
    for source, before, after in _merges(run):
        union = {run.family.element(item): item for item in before + source}
        if after != sorted(union.values()):
            return False
    return True


def _only_chooses(run: Run) -> bool:
    """Return whether each merge gives the view of its source or, for a single value, either view, as `max` does."""
    for source, before, after in _merges(run):
        choices = [source] if run.family.removal else [source, before]
        if after not in choices:
            return False
    return True


def _weighted(part: str, runs: Iterable[tuple[Run, str]]) -> Iterator[Test]:
    """Yield a test for each run and its title. The runs that expose the same wrong versions are a group."""
    grouped = [(run, title, _exposed(run)) for run, title in runs]
    sizes = Counter(group for *_, group in grouped)
    for run, title, group in grouped:
        weight = 1 / max(sizes[group], FEW)
        yield Test(part, run.replicas, run.schedule, weight, title)


def _exposed(run: Run) -> frozenset[type]:
    """Return the wrong versions that fail the schedule of a run."""
    wrong = set(run.family.versions.values()) - {run.family.fixed}
    subjects = [Subject(run.family, version, "shows") for version in wrong]
    return frozenset(subject.version for subject in subjects if failure(subject, run.case))
