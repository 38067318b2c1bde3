"""What it costs to open lessons 01 to 05 in one window: `make bench ARGS=tabs` writes it into docs/benchmarks.md."""

import sys
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory

import nbformat
from playwright.sync_api import Playwright, sync_playwright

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
# A page counts as idle if it uses at most this share of a processor. Chromium can use about 0.1 just to draw empty
# frames; see crdtviz/widgets/__init__.py.
IDLE = 0.2
PLAIN_LAB = [sys.executable, "-m", "jupyterlab", "--allow-root", "--LabApp.news_url=None"]
WATCH = """() => {
  window.freezes = [0];
  const note = tasks => freezes.push(...tasks.getEntries().map(task => task.duration));
  new PerformanceObserver(note).observe({type: 'longtask'});
}"""


class _Window:
    """JupyterLab in a browser of its own, with the seconds that its main thread has spent on opening notebooks."""

    def __init__(self, playwright: Playwright, lab: Lab, workspace: str) -> None:
        self.total = 0.0
        self.longest_freeze = 0.0
        browser = playwright.chromium.launch(executable_path=CHROMIUM, args=FLAGS)
        self._page = browser.new_page(viewport={"width": 1366, "height": 768})
        self._page.goto(f"{lab.url}/lab/workspaces/{workspace}?token={lab.token}")
        self._page.wait_for_selector(".jp-Launcher", timeout=PATIENCE)
        self._devtools = self._page.context.new_cdp_session(self._page)
        self._devtools.send("Performance.enable", {"timeDomain": "threadTicks"})
        self._wait_until_idle()
        self._page.evaluate(WATCH)

    def open(self, name: str) -> None:
        start = self._processor_time()
        self._page.evaluate(OPEN, name)
        self._wait_until_idle()
        self.total += self._processor_time() - start
        self.longest_freeze = max(self._page.evaluate("freezes")) / 1000

    def _processor_time(self) -> float:
        metrics = self._devtools.send("Performance.getMetrics")["metrics"]
        return next(metric["value"] for metric in metrics if metric["name"] == "TaskDuration")

    def _wait_until_idle(self) -> None:
        """Wait until the page has been almost idle for a second."""
        readings: list[float] = []
        while len(readings) < 3 or readings[-1] - readings[-3] > IDLE:
            self._page.wait_for_timeout(500)
            readings.append(self._processor_time())


def _without_outputs(path: Path) -> nbformat.NotebookNode:
    notebook = nbformat.read(path, as_version=4)
    for cell in notebook.cells:
        if cell.cell_type == "code":
            cell.outputs = []
    return notebook


def _measure(courses: dict[str, list[nbformat.NotebookNode]], our_settings: bool) -> dict[str, _Window]:
    """Open each course in its own window. They take turns, so that a busy minute does not slow down only one."""
    with TemporaryDirectory() as folder, sync_playwright() as playwright:
        root = Path(folder, "notebooks")
        root.mkdir()
        command = [] if our_settings else [*PLAIN_LAB, str(root)]
        with Lab(Path(folder), command) as lab:
            windows = {name: _Window(playwright, lab, name) for name in courses}
            for number in range(len(LESSONS)):
                for name, lessons in courses.items():
                    file = lab.add(f"{name}_{number}.ipynb", lessons[number])
                    windows[name].open(file)
            return windows


def main() -> None:
    """Write the table into docs/benchmarks.md, and print it."""
    courses = {
        "whole": [nbformat.read(path, as_version=4) for path in LESSONS],
        "bare": [_without_outputs(path) for path in LESSONS],
    }
    figures = []
    for our_settings in (True, False):
        runs = [_measure(courses, our_settings) for _ in range(RUNS)]
        for name in courses:
            figures.append(median(run[name].total for run in runs))
        for name in courses:
            figures.append(median(run[name].longest_freeze for run in runs))
    table = TABLE.format(*(f"**{figure:.1f}**" for figure in figures))
    write_figures("bench ARGS=tabs", table)
    print(table)
