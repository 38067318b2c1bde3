"""How long users wait, and what a class costs its server.

python -m tests.benchmarks.benchmark         # a step, an edit and a verdict; writes them into docs/benchmarks.md
python -m tests.benchmarks.benchmark class   # what a class of ten costs the machine that serves it
python -m tests.benchmarks.benchmark course  # how much memory one student needs for all lessons
python -m tests.benchmarks.benchmark faults  # how many wrong classes each search finds
python -m tests.benchmarks.benchmark input   # whether the time to read a line grows in proportion to its length
python -m tests.benchmarks.benchmark long    # whether anything piles up in long use
python -m tests.benchmarks.benchmark mutants # which faults in right classes the search misses
python -m tests.benchmarks.benchmark site    # what a visit of the web site costs
python -m tests.benchmarks.benchmark sizes   # how long it takes to run and draw schedules of three sizes
python -m tests.benchmarks.benchmark tabs    # what it costs to open five lessons in one window
python -m tests.benchmarks.benchmark timelines  # how long a timeline takes, with and without states
"""

import asyncio
import re
import sys
import tempfile
from pathlib import Path
from random import Random
from statistics import median
from time import monotonic

from playwright.sync_api import sync_playwright

from crdtviz import FAMILIES, Workshop
from crdtviz.records.cases import RECORDS
from tests import write_figures
from tests.benchmarks import (
    course_memory,
    faults,
    long_input,
    long_use,
    mutated_classes,
    open_lessons,
    sizes,
    timelines,
    visits,
)
from tests.benchmarks.long_use import memory, opened
from tests.browser.conftest import CHROMIUM, FLAGS
from tests.browser.lab import Lab, LabPage
from tests.browser.screens import VIEWS, choose
from tests.browser.walkthrough import comparison, run_it
from tests.notebooks.answers import worked
from tests.notebooks.execute import EVERY, client

TABLE = """
| what | time |
|---|---|
| a step, from the key to the screen | {} ms with phones, {} ms with code, {} ms with merge graphs |
| an edit of the steps, from *Enter* to the screen | {} ms in the notebook, {} ms in full screen |
| the verdict of an exercise | {} s for a wrong rule, {} s for a right one |

"""

# Waits for a key, then for the frame before which another step was chosen, then for that one to be shown.
ARM = """box => {
  const at = () => [...box.querySelectorAll('[name=step]')].findIndex(step => step.checked), k = at();
  const frame = () => new Promise(requestAnimationFrame);
  window.step = new Promise(resolve => document.addEventListener('keydown', async event => {
    do await frame(); while ([k, -1].includes(at()));
    await frame();
    resolve(performance.now() - event.timeStamp);
  }, {capture: true, once: true}));
}"""

# The same for a key after which the kernel replaces the player.
ARM_FOR_EDIT = """box => {
  const player = () => box.querySelector('.run'), old = player();
  const frame = () => new Promise(requestAnimationFrame);
  window.edit = new Promise(resolve => addEventListener('keydown', async event => {
    do await frame(); while ([old, null].includes(player()));
    await frame();
    resolve(performance.now() - event.timeStamp);
  }, {capture: true, once: true}));
}"""


def step_times(page: LabPage) -> list[float]:
    """Return the milliseconds from a key to the next step, for each view of the page's walkthrough."""
    area = comparison(page)
    steps = area.locator(".crdtviz:visible [name=step]")
    last = steps.count() - 1
    there_and_back = ["ArrowRight"] * last + ["ArrowLeft"] * last
    chance = Random(1)
    waits: dict[str, list[float]] = {view: [] for view in VIEWS}
    for view in VIEWS * 4:  # alternate, so that a busy moment does not slow down only one view
        choose(area, view)
        steps.first.focus()
        for key in there_and_back:
            area.evaluate(ARM)
            page.raw.wait_for_timeout(1000)  # until the last picture has stopped moving
            page.raw.wait_for_timeout(20 * chance.random())  # press the key at a random point within a frame
            page.raw.keyboard.press(key)
            waits[view].append(page.raw.evaluate("() => window.step"))
    return [median(waits[view]) for view in VIEWS]


def edit_times(page: LabPage) -> list[float]:
    """Return the milliseconds from Enter to the new graphs of lesson 03: in the notebook, and in full screen."""
    run_it(page)
    area = comparison(page)
    choose(area, "Merge graph")
    field = area.get_by_role("textbox")
    steps = field.input_value()
    what_if = "write mia Park; mia -> noah; write noah Beach; noah -> pia; write pia Garden; pia -> noah"
    assert what_if != steps  # the same steps would not be drawn again
    found = []
    for full_screen in (False, True):
        if full_screen:
            area.get_by_role("button", name="Full screen").click()
            area.get_by_role("button", name="What if").click()
        waits = []
        for text in [what_if, steps] * 6:
            field.fill(text)
            area.evaluate(ARM_FOR_EDIT)
            page.raw.wait_for_timeout(1000)  # until the last picture has stopped moving
            field.press("Enter")
            waits.append(page.raw.evaluate("() => window.edit"))
        found.append(median(waits[2:]))  # the first two warm up
    return found


def verdict_time(version: str) -> float:
    """Return the seconds that a `Workshop` needs for the rule of a version, as the median of the five families."""
    waits = []
    for name in RECORDS:
        family = FAMILIES[name]
        rule = getattr(family.version(version), family.rule)
        began = monotonic()
        workshop = Workshop(name, rule)
        waits.append(monotonic() - began)
        assert workshop.solved == (version == "fixed")
    return median(waits)


def main() -> None:
    """Write the table into docs/benchmarks.md, and print it."""
    with opened() as page:
        page.switch("03_mv_register", width=1366, height=768)
        page.wait_idle()
        page.notebook.get_by_role("link", name="compare the three versions").click()
        milliseconds = [*step_times(page), *edit_times(page)]
    seconds = [verdict_time("broken"), verdict_time("fixed")]
    figures = [f"**{figure:.0f}**" for figure in milliseconds]
    figures += [f"**{figure:.1f}**" for figure in seconds]
    table = TABLE.format(*figures)
    write_figures("bench", table)
    print(table)


def peak_memory(process: int) -> float:
    """The most megabytes that a process has held, including what it shares with others."""
    status = Path(f"/proc/{process}/status").read_text()
    return int(re.search(r"VmHWM:\s*(\d+)", status)[1]) / 1024


async def learner(path: Path, done: asyncio.Barrier) -> float:
    """Run a lesson with its answers in a new kernel, wait for the other learners, and return its peak memory."""
    runner = client(worked(path), path.parent)
    async with runner.async_setup_kernel():
        for number, cell in enumerate(runner.nb.cells):
            await runner.async_execute_cell(cell, number)
        await done.wait()
        return peak_memory(runner.km.provisioner.pid)


async def together(paths: list[Path]) -> list[float]:
    done = asyncio.Barrier(len(paths))
    return await asyncio.gather(*(learner(path, done) for path in paths))


def classroom(size: int = 10) -> None:
    """Prints the memory that a kernel needs for each lesson, and what a class does to one server."""
    for path in EVERY:
        print(f"  peak of a kernel in {path.stem:22}{asyncio.run(together([path]))[0]:7.0f} MB", flush=True)
    began = monotonic()
    held = asyncio.run(together([EVERY[1]] * size))
    print(f"  {size} kernels run {EVERY[1].stem} at once: {monotonic() - began:.0f} s, {sum(held):.0f} MB", flush=True)
    with tempfile.TemporaryDirectory() as folder, Lab(Path(folder)) as lab, sync_playwright() as playwright:
        browser, began = playwright.chromium.launch(executable_path=CHROMIUM, args=FLAGS), monotonic()
        pages = [LabPage(browser.new_context(), lab) for _ in range(size)]
        for page in pages:
            page.open(EVERY[1].stem, wait=False)
        for page in pages:
            page.notebook.locator(".crdtviz").first.wait_for(timeout=300_000)
        print(f"  {size} pages open it: all show it after {monotonic() - began:.0f} s; ", end="")
        print(f"the server holds {memory(lab.process.pid):.0f} MB", flush=True)


if __name__ == "__main__":
    PARTS = {
        "class": classroom,
        "course": course_memory.main,
        "faults": faults.main,
        "input": long_input.main,
        "long": long_use.main,
        "mutants": mutated_classes.main,
        "site": visits.main,
        "sizes": sizes.main,
        "tabs": open_lessons.main,
        "timelines": timelines.main,
    }
    sys.exit(PARTS.get(sys.argv[-1], main)())
