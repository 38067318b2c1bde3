"""What things cost beside what a reader may know: ratios, as they can be compared between machines.

python -m tests.tools.benchmark        # writes them into tests/README.md
python -m tests.tools.benchmark class  # what a class of ten costs the machine that serves it
python -m tests.tools.benchmark faults # only how many wrong classes each search finds
python -m tests.tools.benchmark input  # whether the time to read a line grows in proportion to its length
python -m tests.tools.benchmark long   # whether anything piles up in long use
python -m tests.tools.benchmark site   # what a visit of the web site costs
"""

from __future__ import annotations

import asyncio
import sys
import tempfile
from collections.abc import Callable
from contextlib import suppress
from functools import partial
from pathlib import Path
from random import Random
from statistics import mean, median
from time import monotonic, process_time
from timeit import repeat

import nbformat
from hypothesis import HealthCheck, find, seed, settings
from hypothesis import strategies as st
from hypothesis.errors import NoSuchExample
from hypothesis.stateful import RuleBasedStateMachine, invariant, precondition, rule, run_state_machine_as_test
from playwright.sync_api import sync_playwright

from crdtviz import Trace, hunt
from crdtviz.pictures.figures import image, timeline
from crdtviz.pictures.player import Player
from crdtviz.runs.network import Network
from crdtviz.runs.possible import following
from crdtviz.runs.world import views
from crdtviz.types import FAMILIES
from tests import write_figures
from tests.browser.conftest import CHROMIUM, FLAGS
from tests.browser.lab import Lab, LabPage
from tests.browser.test_walkthrough import comparison, run_it
from tests.notebooks.execute import NOTEBOOKS, client
from tests.search.test_hunt import enumerated
from tests.tools import faults, long_input, long_use, mutated_classes, visits
from tests.tools.long_use import memory, opened, story

TABLE = """
| | |
|---|---|
| a step | `interact`, where the kernel draws the same picture again, takes {} times as long as a player. |
| a merge graph | From key to screen, a step takes {} ms with graphs, and {} ms with phones; a frame lasts 17 \
ms. With the graph, a player takes {} times as long to build. |
| an edit | In the walkthrough of lesson 03, edited steps are on the screen {} ms after Enter, and {} ms in full \
screen. |
| a picture | Matplotlib takes {} times as long to draw one as a player with all its steps takes to build. |
| a hunt | Hypothesis's `find` takes {} times as long, and finds the shortest schedule for {} of our {} types. |
| a stateful test | Hypothesis's `RuleBasedStateMachine` takes {} times as long as a hunt, and finds a fault in {} of \
our {} types. Its schedules have {} steps on average, those of a hunt {}. |
| no cache | Running each schedule of up to 3 steps from its start takes {} times as long as a hunt. |
| twice the steps | A player takes {} times as long for 20 as for 10, and a hunt {} times as long for 4 as for 2. |
| twice the replicas | A player takes {} times as long for 6 as for 3, and a hunt {} times as long for 4 as for 2. |

"""
PAIR = ["a", "b"]
MOST = 8  # steps in a schedule that Hypothesis tries
TRIES = {"max_examples": 1000, "database": None, "deadline": None}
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


def build(family: str, graph: bool = False, **size: int) -> None:
    Player(*story(family, **size), graph=graph).html()


def search(family: str, version: str = "fixed", most: int = 3, people: int = 2) -> int:
    """How long the shortest schedule is that breaks a version; of a fixed one, all that can happen is tried."""
    return len(hunt(family, version, replicas=[*"abcd"[:people]], max_events=most).schedule or ())


@st.composite
def happening(draw: Callable, family: str) -> list:
    """What can happen, event by event: a hunt's events, for Hypothesis."""
    kind, past = FAMILIES[family], []
    model = {name: kind.fixed(name, PAIR) for name in PAIR}
    for k in range(draw(st.integers(1, MOST))):
        past.append(draw(st.sampled_from([*following(model, kind, ["x", "y"], (k + 1, 0))])))
        Network(kind, model).play(past[-1])
    return past


def ask(family: str) -> int:
    """How long the schedule is that Hypothesis finds; 0, if it finds none."""
    steady = {"settings": settings(**TRIES), "random": Random(1)}
    with suppress(NoSuchExample):
        return len(find(happening(family), lambda found: Trace(family, "broken", found, PAIR).fails(), **steady))
    return 0


def machine(family: str, wrong: list) -> type[RuleBasedStateMachine]:
    """A stateful test of the broken version, with a rule for each kind of event. It adds what fails to `wrong`."""
    kind = FAMILIES[family]

    class Machine(RuleBasedStateMachine):
        def __init__(self):
            super().__init__()
            self.past = []
            self.model, self.world = (
                {name: new(name, PAIR) for name in PAIR} for new in (kind.fixed, kind.version("broken"))
            )

        def able(self, event: str) -> list:
            every = following(self.model, kind, ["x", "y"], (len(self.past) + 1, 0))
            return [one for one in every if one[0] == event]

        @invariant()
        def right(self):
            screens = [views(self.world[name], self.model[name], display=kind.display) for name in PAIR]
            differs = any(seen != right for seen, right in screens)
            if kind.display.judge:  # another order can be right as well
                differs = Trace(family, "broken", self.past, PAIR).fails()
            if differs:
                wrong.append(self.past)
                raise AssertionError

    def happens(event: str) -> Callable:
        def happen(self, data):
            self.past.append(data.draw(st.sampled_from(self.able(event))))
            for world in (self.model, self.world):
                Network(kind, world).play(self.past[-1])

        happen.__name__ = event
        return precondition(lambda self: self.able(event))(rule(data=st.data())(happen))

    return seed(1)(type("Rules", (Machine,), {f"does_{event}": happens(event) for event in kind.events}))


def stateful(family: str) -> int:
    """How long the schedule is that Hypothesis's stateful search finds; 0, if it finds none."""
    wrong: list = []
    quiet = settings(**TRIES, stateful_step_count=MOST, suppress_health_check=[*HealthCheck], print_blob=False)
    with suppress(AssertionError):
        run_state_machine_as_test(machine(family, wrong), settings=quiet)
    return len(wrong[-1]) if wrong else 0  # the last run repeats the shortest schedule


def times(slow: Callable, fast: Callable) -> float:
    """How many times as long one takes as the other: the median of the types, of each the best of two runs."""
    runs = {"timer": process_time, "repeat": 2, "number": 1}
    return median(min(repeat(partial(slow, f), **runs)) / min(repeat(partial(fast, f), **runs)) for f in FAMILIES)


def step() -> list[float]:
    """Milliseconds from the key to the screen: for a player, for `interact`, and for a player with merge graphs."""
    family, events, names = story("or_set")
    player = f"from crdtviz import Player\nPlayer({family!r}, {events}, {names})"
    redraw = f"lambda step=0: Player({family!r}, {events}[:step], {names}, end=True)"
    graph = f"Player({family!r}, {events}, {names}, graph=True, code=True)"
    chance, found = Random(1), []
    with opened(player, f"from ipywidgets import interact\ninteract({redraw}, step=(0, 10));", graph) as page:
        for cell, focus in ((1, "[name=step]"), (2, "[role=slider]"), (3, "[name=step]")):
            box, waits = page.cell(cell), []
            box.locator(focus).first.focus()
            for number in range(42):  # there and back, each at a moment that no frame sets
                box.evaluate(ARM)
                page.raw.wait_for_timeout(30 + 20 * chance.random())
                page.raw.keyboard.press("ArrowLeft" if number // 10 % 2 else "ArrowRight")
                waits.append(page.raw.evaluate("() => window.step"))
            found.append(median(waits[2:]))  # the first two warm up
    return found


def edit() -> list[float]:
    """Milliseconds from Enter to the new picture of a walkthrough: in its lesson, and in full screen."""
    found = []
    with opened() as page:
        page.switch("03_mv_register", width=1366, height=768)
        run_it(page)
        area = comparison(page)
        field = area.get_by_role("textbox")
        steps = field.input_value()
        what_if = steps.replace("write noah Beach; mia -> noah", "mia -> noah; write noah Beach")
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
            found.append(median(waits[2:]))
    return found


def main() -> None:
    """Write the table into tests/README.md, and print it."""
    hunted = partial(search, version="broken", most=5)
    lengths = {family: length for family in FAMILIES if (length := stateful(family))}
    phones, redrawn, graphs = step()
    figures = [
        redrawn / phones,
        graphs,
        phones,
        times(partial(build, graph=True), build),
        *edit(),
        times(lambda family: image(timeline(Player(*story(family)).traces).figure), build),
        times(ask, hunted),
        sum(ask(family) == hunted(family) for family in FAMILIES),
        len(FAMILIES),
        times(stateful, hunted),
        len(lengths),
        len(FAMILIES),
        mean(lengths.values()),
        mean(map(hunted, lengths)),
        times(lambda family: enumerated(family, "fixed", ("x", "y"), 3), search),
        times(partial(build, events=20), build),
        times(partial(search, most=4), partial(search, most=2)),
        times(partial(build, people=6), build),
        times(partial(search, people=4), search),
    ]
    rounded = [f"**{round(figure, figure < 10):g}**" for figure in figures]
    table = TABLE.format(*rounded)
    write_figures("bench", table)
    print(table)
    faults.main()
    mutated_classes.main()


async def learner(path: Path, done: asyncio.Barrier) -> float:
    """Runs a lesson in a kernel of its own; its megabytes, once all who learn are done."""
    runner = client(nbformat.read(path, as_version=4), path.parent)
    async with runner.async_setup_kernel():
        for number, cell in enumerate(runner.nb.cells):
            await runner.async_execute_cell(cell, number)
        await done.wait()
        return memory(runner.km.provisioner.pid)


async def together(paths: list[Path]) -> list[float]:
    done = asyncio.Barrier(len(paths))
    return await asyncio.gather(*(learner(path, done) for path in paths))


def classroom(size: int = 10) -> None:
    """Prints what a kernel holds after each lesson, and what a class does to one server."""
    every = sorted(NOTEBOOKS.glob("*.ipynb"))
    for path in every:
        print(f"  kernel after {path.stem:22}{asyncio.run(together([path]))[0]:7.0f} MB", flush=True)
    began = monotonic()
    held = asyncio.run(together([every[1]] * size))
    print(f"  {size} kernels run {every[1].stem} at once: {monotonic() - began:.0f} s, {sum(held):.0f} MB", flush=True)
    with tempfile.TemporaryDirectory() as folder, Lab(Path(folder)) as lab, sync_playwright() as playwright:
        browser, began = playwright.chromium.launch(executable_path=CHROMIUM, args=FLAGS), monotonic()
        pages = [LabPage(browser.new_context(), lab) for _ in range(size)]
        for page in pages:
            page.open(every[1].stem, wait=False)
        for page in pages:
            page.notebook.locator(".crdtviz").first.wait_for(timeout=300_000)
        print(f"  {size} pages open it: all show it after {monotonic() - began:.0f} s; ", end="")
        print(f"the server holds {memory(lab.process.pid):.0f} MB", flush=True)


if __name__ == "__main__":
    PARTS = {
        "class": classroom,
        "faults": faults.main,
        "input": long_input.main,
        "long": long_use.main,
        "mutants": mutated_classes.main,
        "site": visits.main,
    }
    sys.exit(PARTS.get(sys.argv[-1], main)())
