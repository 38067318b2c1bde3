"""Whether anything piles up in long use of the lessons, the playground and a page. `make bench ARGS=long` asks that."""

import gc
import os
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory

import ipywidgets.widgets.widget as live
import nbformat
from playwright.sync_api import sync_playwright

from crdtviz.types import FAMILIES
from crdtviz.widgets.playground.playground import Playground
from tests.browser.conftest import CHROMIUM, FLAGS
from tests.browser.lab import Lab, LabPage, tiny
from tests.notebooks.execute import EVERY, NOTEBOOKS, client
from tests.runs.random_schedules import at_random
from tests.widgets.playground.buttons import begin, change

ROUNDS = 20
# IPython keeps every result, and what it showed, as long as its kernel lives (its issue 10082). The rest is ours.
COUNT = """\
%reset -f out
get_ipython().history_manager.outputs.clear()
import ipywidgets.widgets.widget as live
len(live._instances)"""


def memory(process: int) -> float:
    """Megabytes of a process; of what it shares with others, its part."""
    lines = Path(f"/proc/{process}/smaps_rollup").read_text().splitlines()
    return sum(int(line.split()[1]) for line in lines if line.startswith("Pss:")) / 1024


def story(family: str) -> tuple[str, list, list[str]]:
    """A story as a Player takes it."""
    names = ["a", "b", "c"]
    return family, [*at_random(family, 10, 1, names)], names


@contextmanager
def opened(*sources: str) -> Iterator[LabPage]:
    """A notebook with these cells, run in a JupyterLab of its own."""
    with TemporaryDirectory() as folder, Lab(Path(folder)) as lab, sync_playwright() as playwright:
        page = LabPage(playwright.chromium.launch(executable_path=CHROMIUM, args=FLAGS).new_context(), lab)
        page.open(lab.add("cells.ipynb", tiny(*sources)))
        page.run_all()
        yield page


def lessons() -> Iterator[dict[str, float]]:
    """All lessons in one kernel, again and again."""
    cells = [cell for path in EVERY for cell in nbformat.read(path, as_version=4).cells]
    sources = [cell.source for cell in cells if cell.cell_type == "code"]
    runner = client(tiny(*sources, COUNT), NOTEBOOKS)
    with runner.setup_kernel():
        for _ in range(ROUNDS):
            for number, cell in enumerate(runner.nb.cells):
                runner.kc.session.metadata["cellId"] = str(number)  # as JupyterLab says which cell it runs
                runner.execute_cell(cell, number)
            widgets = int(runner.nb.cells[-1].outputs[-1].data["text/plain"])
            yield {"MB in the kernel": memory(runner.km.provisioner.pid), "widgets in the kernel": widgets}


def changes(each: int = 15) -> Iterator[dict[str, float]]:
    """So many changes a round in one playground."""
    ground = Playground()
    for k in range(ROUNDS * each):
        change(ground, k)
        if k % each == each - 1:
            begin(ground)  # the number of widgets depends on the schedule, so every round counts them for the same one
            gc.collect()
            yield {"MB with a playground": memory(os.getpid()), "widgets of a playground": len(live._instances)}
    kept = sum(len(str(value)) for state in ground.past for value in state)
    print(f"  after {k + 1} changes, Undo keeps {len(ground.past)} states, {kept / 1000:.0f} kB", flush=True)


def steps(each: int = 5) -> Iterator[dict[str, float]]:
    """So many times a round, 50 steps in one page; after a quarter, its kernel starts again."""
    stories = [story(family) for family in FAMILIES]
    # ipywidgets leaves nodes behind whenever a cell that shows a widget runs again, so none of these is a widget
    shown = f"display(*(Player(*story) for story in {stories}))"
    with opened(f"from crdtviz import Player\n{shown}") as page:
        devtools = page.raw.context.new_cdp_session(page.raw)
        devtools.send("Performance.enable")
        for number in range(ROUNDS):
            # before what is compared: an output that had keys, even plain HTML, stays behind when its cell runs again
            if number == ROUNDS // 4:
                page.raw.evaluate("() => jupyterapp.shell.currentWidget.sessionContext.session.kernel.restart()")
                page.run_all()
            for _ in range(each):
                for place in range(len(stories)):
                    choices = page.notebook.locator(".crdtviz").nth(place).locator("[name=step]")
                    choices.first.focus()
                    for _ in range(10):
                        page.raw.keyboard.press("ArrowRight")
                    assert choices.last.is_checked()
            devtools.send("HeapProfiler.collectGarbage")
            found = {metric["name"]: metric["value"] for metric in devtools.send("Performance.getMetrics")["metrics"]}
            yield {"MB of scripts in the page": found["JSHeapUsedSize"] / 2**20, "nodes in the page": found["Nodes"]}


def main() -> str | None:
    """Prints what each check counts. Out: a sentence, if anything still grows in the second half."""
    growing = []
    for check in (lessons, changes, steps):
        rounds = [*check()]
        for what in rounds[0]:
            counts = [found[what] for found in rounds]
            third = len(counts) // 3
            early, late = median(counts[third:-third]), median(counts[-third:])
            print(f"  {what}: {counts[0]:.0f} after a round, then {early:.0f}, and {late:.0f} in the end", flush=True)
            growing += [what] if late > early * (1 if "widgets" in what else 1.1) else []
    return f"This keeps growing: {', '.join(growing)}." if growing else None
