"""Which faults the search misses if nobody chooses them. `make bench ARGS=mutants` prints that.

For each of the five families, one right class that is unlike ours is mutated with the operators of `make mutants`. A
mutant that `verify` accepts gets a much longer search, and is known to be wrong if either finds a mistake. The long
search checks only views, so it does not notice a tombstone that is kept too long.
"""

import ast
import subprocess
import sys
from collections.abc import Iterator
from itertools import cycle
from pathlib import Path
from tempfile import TemporaryDirectory
from time import monotonic
from typing import NamedTuple

from crdtviz import hunt, load
from crdtviz.search.judge import Judge
from tests import REPOSITORY
from tests.search.corpus import FOLDER
from tests.tools.mutants import apart, mutants

CLASSES = {
    "lww_element_set": "right_lww_one_table.py",
    "or_set": "right_or_no_tombstones.py",
    "mv_register": "right_mv_dotted.py",
    "causal_context": "right_cc_dot_map.py",
    "tombstone_gc": "right_gc_waiting_lists.py",
}
LONGER = 30  # a mutant that passes gets a search that takes so many times as long
VERIFY = """
import sys, time, crdtviz
verify, version = crdtviz.verify, crdtviz.load(sys.argv[2])
began = time.monotonic()
try:
    verify(sys.argv[1], version)
    print(time.monotonic() - began)
except (AssertionError, crdtviz.ScheduleError):
    pass
"""


class Mutant(NamedTuple):
    family: str
    name: str  # for `load`
    change: str


class Verdicts(NamedTuple):
    wrong: bool
    found: bool


def write_mutants(family: str, folder: Path) -> Iterator[Mutant]:
    """Write a file for each mutant of a data type's class."""
    tree = ast.parse((FOLDER / CLASSES[family]).read_text(encoding="utf-8"))
    for number, mutant in enumerate(mutants(CLASSES[family], tree)):
        node, field, wrong = mutant.fault
        right = getattr(node, field)
        file = folder / f"{family}_{number}.py"
        setattr(node, field, wrong)
        file.write_text(ast.unparse(tree), encoding="utf-8")
        setattr(node, field, right)
        yield Mutant(family, f"{file}:Subject", mutant.text)


def seconds_to_accept(mutant: Mutant) -> float | None:
    """Return how long `verify` takes to accept a mutant, or None if it rejects it."""
    output = subprocess.check_output([sys.executable, "-c", VERIFY, mutant.family, mutant.name], cwd=REPOSITORY)
    return float(output) if output else None


def fails_long_search(mutant: Mutant, seconds: float) -> bool:
    """Use half of the time for all schedules of growing length, and the rest for random runs with new seeds."""
    end = monotonic() + seconds
    version = load(mutant.name)
    for replicas, elements in ((["a", "b", "c"], ["x"]), (["a", "b"], ["x", "y"])):
        if hunt(mutant.family, version, "shows", replicas, elements, None, seconds / 4).schedule:
            return True
    judge = Judge(mutant.family, version)
    for seed, (kind, length) in enumerate(cycle(judge.runs()), 10**6):
        if monotonic() > end:
            break
        if kind(judge.subject, judge.names, seed).run(length).failed:
            return True
    return False


def verdicts(mutant: Mutant) -> Verdicts:
    """Judge a mutant with `verify` and, if that accepts it, with the long search."""
    seconds = seconds_to_accept(mutant)
    if seconds is None:
        return Verdicts(wrong=True, found=True)
    return Verdicts(wrong=fails_long_search(mutant, LONGER * seconds), found=False)


def judged(family: str) -> Iterator[Verdicts]:
    """Yield the verdicts on each mutant of a data type. Print the mutants that `verify` accepts."""
    with TemporaryDirectory() as folder:
        for mutant, result in apart(write_mutants(family, Path(folder)), verdicts):
            if not result.found:
                print(f"{family}: {mutant.change}\n    {result}", flush=True)
            yield result


def main() -> None:
    """Print how many of the wrong mutants `verify` finds."""
    results = [result for family in CLASSES for result in judged(family)]
    wrong = sum(result.wrong for result in results)
    found = sum(result.found for result in results)
    print(f"Of {len(results)} mutants, {wrong} are known to be wrong. `verify` finds {found} of these.")
