"""What it costs to open lessons 01 to 05 in one window: `make bench ARGS=tabs` writes it into docs/benchmarks.md."""

import subprocess
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory
from typing import NamedTuple

import nbformat
from playwright.sync_api import Playwright, sync_playwright

from tests import REPOSITORY, write_figures
from tests.browser.conftest import CHROMIUM, FLAGS
from tests.browser.lab import OPEN, PATIENCE, Lab
from tests.notebooks.lessons import LESSONS

TABLE = """
| lessons | processor time for all five | longest freeze |
|---|---|---|
| today's | {} s | {} s |
| today's, without their outputs | {} s | {} s |
| those of 0.16.0, with `windowingMode` set to `none` | {} s | {} s |

"""
RUNS = 3
IDLE = 0.1  # a page counts as idle if it uses at most this share of a processor
LAST_WITHOUT_WINDOWING = "47e29aa4"  # 0.16.0
WATCH = """() => {
  window.freezes = [0];
  const note = tasks => freezes.push(...tasks.getEntries().map(task => task.duration));
  new PerformanceObserver(note).observe({type: 'longtask'});
}"""


class _Course(NamedTuple):
    """Lessons, and the settings of JupyterLab's notebooks with which they are opened."""

    lessons: list[nbformat.NotebookNode]
    settings: dict[str, str]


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


def _released(path: Path) -> nbformat.NotebookNode:
    command = ["git", "show", f"{LAST_WITHOUT_WINDOWING}:notebooks/{path.name}"]
    text = subprocess.check_output(command, cwd=REPOSITORY, encoding="utf-8")
    return nbformat.reads(text, as_version=4)


def _measure(courses: dict[str, _Course]) -> dict[str, _Window]:
    """Open each course in its own window. They take turns, so that a busy minute does not slow down only one."""
    with TemporaryDirectory() as folder, sync_playwright() as playwright, Lab(Path(folder)) as lab:
        windows = {}
        for name, course in courses.items():
            lab.set("@jupyterlab/notebook-extension:tracker", course.settings)  # a window reads them as it loads
            windows[name] = _Window(playwright, lab, name)
        for number in range(len(LESSONS)):
            for name, course in courses.items():
                file = lab.add(f"{name}_{number}.ipynb", course.lessons[number])
                windows[name].open(file)
        return windows


def main() -> None:
    """Write the table into docs/benchmarks.md, and print it."""
    courses = {
        "whole": _Course([nbformat.read(path, as_version=4) for path in LESSONS], {}),
        "bare": _Course([_without_outputs(path) for path in LESSONS], {}),
        "released": _Course([_released(path) for path in LESSONS], {"windowingMode": "none"}),
    }
    runs = [_measure(courses) for _ in range(RUNS)]
    figures = []
    for name in courses:
        figures.append(median(run[name].total for run in runs))
        figures.append(median(run[name].longest_freeze for run in runs))
    table = TABLE.format(*(f"**{figure:.1f}**" for figure in figures))
    write_figures("bench ARGS=tabs", table)
    print(table)
