"""The memory that one student needs for all lessons: `make bench ARGS=course` writes it into docs/benchmarks.md."""

from contextlib import ExitStack
from pathlib import Path
from tempfile import TemporaryDirectory

from nbclient import NotebookClient

from tests import write_figures
from tests.benchmarks.long_use import memory
from tests.browser.lab import Lab
from tests.notebooks.answers import worked
from tests.notebooks.execute import CORE, client

TABLE = """
| what | memory |
|---|---|
| the server and the kernels of all lessons | {} MB |
| each further run of a large figure | {} MB |

"""
RUNS = 20


def _kernel_memory(runner: NotebookClient) -> float:
    return memory(runner.km.provisioner.pid)


def _growth_per_run(runner: NotebookClient, cell_id: str) -> float:
    """Run a cell many times, and return the megabytes that a run adds on average."""
    number = [cell.id for cell in runner.nb.cells].index(cell_id)
    before = _kernel_memory(runner)
    for _ in range(RUNS):
        runner.execute_cell(runner.nb.cells[number], number)
    return (_kernel_memory(runner) - before) / RUNS


def main() -> None:
    """Write the table into docs/benchmarks.md, and print it."""
    runners = {path.stem: client(worked(path), path.parent) for path in CORE}
    with TemporaryDirectory() as folder, Lab(Path(folder)) as lab, ExitStack() as kernels:
        for runner in runners.values():
            kernels.enter_context(runner.setup_kernel())
            for number, cell in enumerate(runner.nb.cells):
                runner.execute_cell(cell, number)
        total = memory(lab.process.pid) + sum(map(_kernel_memory, runners.values()))
        growth = _growth_per_run(runners["05_tombstone_gc"], "problem")
    table = TABLE.format(f"**{total:.0f}**", f"**{growth:.1f}**")
    write_figures("bench ARGS=course", table)
    print(table)
