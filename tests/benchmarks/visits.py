"""What a visit of the web site costs: `make bench ARGS=site` writes it into docs/benchmarks.md."""

import time
from collections.abc import Callable
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory
from threading import Lock
from typing import BinaryIO

from playwright.sync_api import sync_playwright

from tests import write_figures
from tests.browser.conftest import CHROMIUM, FLAGS
from tests.browser.servers import Quiet, python_server
from tests.browser.site import EXERCISE, READY, build
from tests.browser.visitors import Chromium, Visitor

TABLE = """
| until | first visit | second visit |
|---|---|---|
| a lesson's page can be stepped through | {} MB, {} s | {} MB, {} s |
| the live lesson can be stepped through | {} MB, {} s | {} MB, {} s |
| Python is ready | {} MB, {} s | {} MB, {} s |
| the exercise has its answer | {} MB, {} s | {} MB, {} s |

"""
RUNS = 5


class Counting(Quiet):
    """A server that does not compress, as `python3 -m http.server`, and counts the bytes that it sends."""

    sent = 0
    lock = Lock()  # each request has its own thread

    def copyfile(self, source: BinaryIO, target: BinaryIO) -> None:
        with Counting.lock:
            Counting.sent += Path(source.name).stat().st_size
        super().copyfile(source, target)


def visit(window: Chromium, address: str) -> list[float]:
    """Megabytes and seconds from the first click to the answer of an exercise."""
    learner, figures = Visitor(window), []

    def until(*steps: Callable[[], object]) -> None:
        for step in steps:
            step()
        figures.extend([Counting.sent / 1e6, time.monotonic() - began])

    can_step = "document.querySelectorAll('.crdtviz [name=step]').length > 9"
    Counting.sent, began = 0, time.monotonic()
    until(lambda: window.goto(f"{address}01_lww_element_set.html"), lambda: learner.wait(can_step))
    Counting.sent, began = 0, time.monotonic()
    live = f"{address}live/notebooks/index.html?path=01_lww_element_set.ipynb"
    until(lambda: window.goto(live), lambda: learner.wait(f"window.jupyterapp && {can_step}"))
    until(lambda: learner.wait(READY))
    until(lambda: learner.tap("▶", f"{EXERCISE} button"), lambda: learner.see("The shortest counterexample"))
    return figures


def main() -> None:
    """Write the table into docs/benchmarks.md, and print it."""
    first_visits, second_visits = [], []
    with TemporaryDirectory() as folder, sync_playwright() as playwright:
        with python_server(build(Path(folder, "site")), Counting) as address:
            for _ in range(RUNS):
                browser = playwright.chromium.launch(executable_path=CHROMIUM, args=FLAGS)
                window = Chromium(browser)
                first_visits.append(visit(window, address))
                second_visits.append(visit(window, address))
                browser.close()
    first = [median(values) for values in zip(*first_visits)]
    second = [median(values) for values in zip(*second_visits)]
    pairs = zip(first[::2], first[1::2], second[::2], second[1::2])
    rounded = [f"{figure:.1f}" for pair in pairs for figure in pair]
    table = TABLE.format(*(f"**{figure}**" for figure in rounded))
    write_figures("bench ARGS=site", table)
    print(table)
