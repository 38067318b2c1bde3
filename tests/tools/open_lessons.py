"""What it costs to open lessons 01 to 05 in one window: `make bench ARGS=tabs` writes it into docs/benchmarks.md."""

from __future__ import annotations

import sys
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory
from typing import NamedTuple

import nbformat
from playwright.sync_api import CDPSession, Page, sync_playwright

from tests import write_figures
from tests.browser.conftest import CHROMIUM, FLAGS
from tests.browser.lab import OPEN, PATIENCE, Lab
from tests.notebooks.lessons import LESSONS

TABLE = """
| settings | all five lessons | without their outputs | longest freeze | without their outputs |
|---|---|---|---|---|
| ours | {} s | {} s | {} s | {} s |
| JupyterLab's | {} s | {} s | {} s | {} s |

"""
RUNS = 3
PLAIN_LAB = [sys.executable, "-m", "jupyterlab", "--allow-root", "--LabApp.news_url=None"]
WATCH = """() => {
  window.freezes = [0];
  const note = tasks => freezes.push(...tasks.getEntries().map(task => task.duration));
  new PerformanceObserver(note).observe({type: 'longtask'});
}"""


class Cost(NamedTuple):
    """Seconds of the page's main thread."""

    total: float
    longest_freeze: float


def _time_when_idle(page: Page, devtools: CDPSession) -> float:
    """Wait until the page has been almost idle for a second, and return its processor time so far."""
    readings: list[float] = []
    while len(readings) < 3 or readings[-1] - readings[-3] > 0.05:
        page.wait_for_timeout(500)
        metrics = devtools.send("Performance.getMetrics")["metrics"]
        readings += [metric["value"] for metric in metrics if metric["name"] == "TaskDuration"]
    return readings[-1]


def _open_all(page: Page, names: list[str]) -> Cost:
    devtools = page.context.new_cdp_session(page)
    devtools.send("Performance.enable", {"timeDomain": "threadTicks"})
    start = end = _time_when_idle(page, devtools)
    page.evaluate(WATCH)
    for name in names:
        page.evaluate(OPEN, name)
        end = _time_when_idle(page, devtools)
    return Cost(end - start, max(page.evaluate("freezes")) / 1000)


def _read(path: Path, with_outputs: bool) -> nbformat.NotebookNode:
    notebook = nbformat.read(path, as_version=4)
    for cell in notebook.cells:
        if cell.cell_type == "code" and not with_outputs:
            cell.outputs = []
    return notebook


def measure(lessons: list[Path], our_settings: bool, with_outputs: bool) -> Cost:
    """Open some lessons one after the other, with a new server and a new browser."""
    with TemporaryDirectory() as folder, sync_playwright() as playwright:
        root = Path(folder, "notebooks")
        root.mkdir()
        command = [] if our_settings else [*PLAIN_LAB, str(root)]
        with Lab(Path(folder), command) as lab:
            names = [lab.add(path.name, _read(path, with_outputs)) for path in lessons]
            browser = playwright.chromium.launch(executable_path=CHROMIUM, args=FLAGS)
            page = browser.new_page(viewport={"width": 1366, "height": 768})
            page.goto(f"{lab.url}/lab/workspaces/empty?token={lab.token}")
            page.wait_for_selector(".jp-Launcher", timeout=PATIENCE)
            return _open_all(page, names)


def main() -> None:
    """Write the table into docs/benchmarks.md, and print it."""
    figures = []
    for our_settings in (True, False):
        whole, bare = [], []
        for _ in range(RUNS):  # alternate, so that a busy moment does not slow down only one kind
            whole.append(measure(LESSONS, our_settings, with_outputs=True))
            bare.append(measure(LESSONS, our_settings, with_outputs=False))
        for runs in (whole, bare):
            figures.append(median(run.total for run in runs))
        for runs in (whole, bare):
            figures.append(median(run.longest_freeze for run in runs))
    table = TABLE.format(*(f"**{figure:.1f}**" for figure in figures))
    write_figures("bench ARGS=tabs", table)
    print(table)
