"""Measure each way to run or draw a schedule: at the usual size, at ten times that, and at the limits."""

import resource
import tempfile
from collections.abc import Callable, Iterator
from concurrent.futures import ProcessPoolExecutor
from contextlib import redirect_stdout
from io import StringIO
from pathlib import Path
from random import Random
from time import process_time
from typing import NamedTuple

from crdtviz import FAMILIES, Player, Trace, merge_graph, timeline
from crdtviz.cli.entry import main as command
from crdtviz.records.cases import RECORDS
from tests import write_figures

MEMORY = 2 * 10**9  # bytes of address space


class Size(NamedTuple):
    steps: int
    replicas: int
    letters: int  # in each name of a replica or an item


USUAL = Size(6, 2, 4)
TEN_TIMES = Size(60, 8, 4)
LARGEST_PICTURE = Size(100, 8, 36)  # as in UUIDs; a figure with much longer names is refused
LARGEST_SCHEDULE = Size(1000, 50, 200)


def random_steps(family: str, size: Size, seed: int = 0) -> Iterator[str]:
    """Yield steps of which about half are merges. Each update has a new item, so that states keep growing."""
    chance = Random(seed)
    names = [f"r{number}".ljust(size.letters, "x") for number in range(size.replicas)]
    added: dict[str, list[str]] = {name: [] for name in names}
    for step in range(size.steps):
        name, other = chance.sample(names, 2)
        item = f"e{step}".ljust(size.letters, "x")
        time = step if FAMILIES[family].timed else ""
        if chance.random() < 0.5:
            yield f"merge {name} {other}"
        elif family == "mv_register":
            yield f"write {name} {item}"
        elif added[name] and chance.random() < 0.4:
            yield f"rem {name} {added[name].pop()} {time}"
        else:
            added[name].append(item)
            yield f"add {name} {item} {time}"


def _trace(family: str, path: Path) -> Trace:
    return Trace(family, "broken", path.read_text(encoding="utf-8"))


def _player(family: str, path: Path) -> None:
    Player(family, path.read_text(encoding="utf-8"), graph=True).html()


def _timeline(family: str, path: Path) -> None:
    timeline(_trace(family, path), states=True)._repr_mimebundle_()


def _merge_graph(family: str, path: Path) -> None:
    merge_graph(_trace(family, path), nodes="states")


def _draw(family: str, path: Path) -> None:
    picture = path.with_suffix(".png")
    assert command(["draw", family, "--schedule", str(path), "--out", str(picture)]) == 0


def _run(family: str, path: Path) -> None:
    with redirect_stdout(StringIO()):
        assert command(["run", family, "broken", str(path)]) == 0


Use = Callable[[str, Path], object]
ROWS: list[tuple[str, Use, Size]] = [
    ("`Trace`", _trace, LARGEST_SCHEDULE),
    ("`Player` with merge graphs", _player, LARGEST_PICTURE),
    ("`timeline` with states", _timeline, LARGEST_PICTURE),
    ("`merge_graph` of states", _merge_graph, LARGEST_SCHEDULE),
    ("`crdtviz draw` to a PNG", _draw, LARGEST_PICTURE),
    ("`crdtviz run`", _run, LARGEST_SCHEDULE),
]


def seconds(use: Use, family: str, size: Size) -> float:
    """Return the processor time for a schedule. Another one runs first, so that loading modules does not count."""
    resource.setrlimit(resource.RLIMIT_AS, (MEMORY, MEMORY))
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder, "steps.txt")
        path.write_text("\n".join(random_steps(family, USUAL, seed=1)), encoding="utf-8")
        use(family, path)
        path.write_text("\n".join(random_steps(family, size)), encoding="utf-8")
        began = process_time()
        use(family, path)
        return process_time() - began


def _slowest(use: Use, size: Size) -> str:
    """Return the cell of the table for the slowest of the five models. Each gets a new process."""
    with ProcessPoolExecutor(1, max_tasks_per_child=1) as pool:
        times = [pool.submit(seconds, use, family, size) for family in RECORDS]
        longest = max(time.result() for time in times)
    return f"**{longest:.3f}** s" if longest < 1 else f"**{longest:.1f}** s"


def main() -> None:
    """Write the table into docs/benchmarks.md, and print it."""
    rows = ["| what | usual | ten times that | at the limits |", "|---|---|---|---|"]
    for name, use, limit in ROWS:
        cells = [_slowest(use, size) for size in (USUAL, TEN_TIMES, limit)]
        rows.append(f"| {name} | {' | '.join(cells)} |")
        print(rows[-1], flush=True)
    table = "\n".join(rows)
    write_figures("bench ARGS=sizes", f"\n{table}\n\n")
