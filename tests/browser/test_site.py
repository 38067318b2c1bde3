"""The web site, as a learner meets it: from its first page to a solved exercise, without a network."""

import hashlib
import inspect
import json
import re
import threading
import time
from contextlib import closing
from pathlib import Path
from zipfile import ZipFile

import pytest
from playwright.sync_api import expect

from crdtviz import Trace, timeline
from tests import says
from tests.browser.lab import go_to
from tests.browser.measures import FIGURES_CAN_BE_READ, IS_AT_TOP
from tests.browser.servers import Quiet, python_server
from tests.browser.site import EXERCISE, READY, RENDERED, build
from tests.browser.visitors import Chromium, Visitor
from tests.browser.walkthrough import FILLS
from tests.notebooks.designs import NumberedRemoves, OwnTombstones
from tests.notebooks.invited import INVITED, changed_cell
from tests.notebooks.lessons import COUNTER, TEXT, solution
from tests.notebooks.saved import saved_playground
from tests.pictures.painted import words_in
from tools.shared.links import LESSONS

pytestmark = pytest.mark.slow

ELSEWHERE = (
    "performance.getEntriesByType('resource').map(one => one.name).filter(name => !name.startsWith(location.origin))"
)


GAME = ".jp-Cell:has([data-jupyter-id='Break-it']) ~ .jp-CodeCell"
# Replaces the code of a cell, as a paste would.
PUT = """(() => {
  const cell = jupyterapp.shell.currentWidget.content.widgets.find(cell => cell.node == document.querySelector("%s"));
  cell.model.sharedModel.setSource(%s);
  return true;
})()"""
RULE = """from crdtviz import Workshop
from crdtviz.search import stopping
from crdtviz.models import joined

stopping.ALONE = 0.2  # do not wait long for an endless loop

def merge(self, source):
    %s

Workshop("lww_element_set", merge, ["ana", "ben"], ["milk", "eggs"])"""
RIGHT = "self.adds, self.removes = joined(self.adds, source.adds), joined(self.removes, source.removes)"


@pytest.mark.parametrize(
    ("window", "served"), [("chromium", "plain_address"), ("firefox", "address")], indirect=["window"]
)
def test_a_learner_does_a_lesson(window, served, request):
    learner = Visitor(window)
    window.goto(request.getfixturevalue(served))
    assert window.run("isSecureContext") == (served == "address")
    learner.tap("4", ".head b", down=0.8)
    learner.see("phone shows milk. Should be: nothing.")
    learner.tap("one list, two phones")
    learner.tap("Run this lesson live")

    # the first question, while Python loads
    learner.see("Python is loading")
    learner.wait(RENDERED)
    learner.tap("nobody", ".jp-Notebook label")
    learner.tap("Show answer", ".jp-Notebook label")
    learner.see("Correct.")

    # the exercise: its first try, an endless one, and a right one
    learner.tap("▶", f"{EXERCISE} button")
    learner.see("The shortest counterexample")
    learner.tap("Merge graph", f"{EXERCISE} .views label")
    learner.see("does not combine both states")
    for rule, answer in (("while True: pass", "look for an infinite loop in line"), (RIGHT, "✓ Solved")):
        learner.wait(PUT % (EXERCISE, json.dumps(RULE % rule)))
        learner.tap("▶", f"{EXERCISE} button")
        learner.see(answer)
    learner.wait("!/Running the tests|Now searching/.test(document.body.innerText)")

    # the game
    learner.tap("▶", f"{GAME} button")
    for choice in ("ana adds milk", "ana removes milk", "ana merges ben's copy"):
        learner.tap(choice, "button")
    learner.see("You broke it in 3 steps.")
    learner.wait("!jupyterapp.shell.currentWidget.content.model.dirty")
    assert window.run(ELSEWHERE) == []
    assert window.run("document.getElementById('load-failed').hidden")

    # an endless loop in any other code
    learner.tap("Copies", f"{GAME} .cm-content")
    window.press("Control+a")
    learner.write("while 1: 1")
    learner.tap("▶", f"{GAME} button")
    learner.tap("Stop")
    learner.see("Python was stopped, and starts again.")
    learner.wait(READY)

    # what was written stays
    window.run("location.reload()")
    learner.see("Python is loading")
    learner.see("while 1: 1")
    learner.see("Correct.")
    learner.tap("All lessons")
    learner.tap("✓ Solved")
    learner.see("while 1: 1")
    learner.wait("!!document.querySelector('.crdtviz-solved-game')")  # although its cell has lost that result


@pytest.mark.parametrize("window", ["webkit"], indirect=True)
def test_a_learner_solves_an_exercise_in_webkit(window, address):
    learner = Visitor(window)
    window.goto(f"{address}live/notebooks/index.html?path=01_lww_element_set.ipynb")
    learner.wait(READY)
    learner.tap("▶", f"{EXERCISE} button")
    learner.see("The shortest counterexample")
    learner.tap("Merge graph", f"{EXERCISE} .views label")
    window.wait_until_painted(f'document.querySelector("{EXERCISE} .step:has(:checked) .what")')

    learner.wait(PUT % (EXERCISE, json.dumps(RULE % RIGHT)))
    learner.tap("▶", f"{EXERCISE} button")
    learner.see("✓ Solved")
    learner.wait("!document.getElementById('lesson-now').checkVisibility()", seconds=30)  # no empty message is left


@pytest.fixture
def slow_site(site):
    """The address of a lesson whose files arrive slowly, and an event that publishes another service worker."""
    updated = threading.Event()

    class Slow(Quiet):
        def do_GET(self) -> None:
            if updated.is_set() and "service-worker.js" in self.path:
                self.send_response(200)
                self.send_header("Content-Type", "text/javascript")
                self.end_headers()
                self.wfile.write((site / "live/service-worker.js").read_bytes() + b"\n// another version")
            else:
                super().do_GET()

        def copyfile(self, source, connection) -> None:
            if self.path.endswith(".json.packed"):
                connection.write(source.read(20))
                time.sleep(1)
            super().copyfile(source, connection)

    with python_server(site, Slow) as server:
        yield f"{server}live/notebooks/index.html?path=01_lww_element_set.ipynb", updated


@pytest.mark.parametrize("window", ["chromium", "webkit"], indirect=True)
def test_a_lesson_opens_over_a_slow_network_at_the_first_visit_and_after_an_update(window, slow_site):
    lesson, updated = slow_site
    learner = Visitor(window)
    window.goto(lesson)
    learner.see("Reset lesson")

    learner.tap("All lessons")
    learner.see("one list, two phones")
    updated.set()
    window.goto(lesson)
    learner.see("Reset lesson")


# Looks for another service worker. The site's own listener comes first, and a reload announces itself at once.
UPDATE = """(() => {
  navigation.addEventListener("navigate", () => (window.isLeaving = true));
  navigator.serviceWorker.addEventListener("controllerchange", () => (window.hasStayed = !window.isLeaving));
  navigator.serviceWorker.ready.then(registration => registration.update());
})()"""


@pytest.mark.parametrize("window", ["chromium"], indirect=True)
def test_an_update_of_the_site_does_not_reload_an_open_lesson(window, slow_site):
    lesson, updated = slow_site
    learner = Visitor(window)
    for _ in ("first visit", "later visit"):
        window.goto(lesson)
        learner.see("Reset lesson")
    updated.set()
    window.run(UPDATE)
    learner.wait("window.hasStayed")
    learner.tap("nobody", ".jp-Notebook label")
    assert window.run("window.hasStayed"), "the page was loaded again"


# Replaces the code of the cell with an id, and presses its ▶.
RUN = """(() => {
  const cell = jupyterapp.shell.currentWidget.content.widgets.find(cell => cell.model.id == %s);
  cell.model.sharedModel.setSource(%s);
  cell.node.querySelector(".run-cell").click();
  return true;
})()"""
# Presses Ctrl+Enter in the exercise at the moment when it appears, which is before there is a kernel.
AT_ONCE = """new MutationObserver((_, observer) => {
  const editor = document.querySelector("%s .cm-content");
  if (!editor) return;
  observer.disconnect();
  editor.focus();
  editor.dispatchEvent(new KeyboardEvent("keydown", { key: "Enter", keyCode: 13, ctrlKey: true, bubbles: true }));
}).observe(document, { childList: true, subtree: true })"""
SPARE = "her-test"  # a cell of lesson 08 that tests may fill with any code
# Lesson 04's problem 2, without the body of its rem
NEW_REMOVE = f"""from crdtviz import Exercise
from crdtviz.models import Delta, DeltaFixed
{inspect.getsource(NumberedRemoves)}
class NewRemove(NumberedRemoves):
    def rem(self, element):
        %s

Exercise("remove", NewRemove)"""


class RunningLesson(Visitor):
    """A learner in lesson 08, once Python is ready. They pressed Ctrl+Enter in the exercise as soon as it appeared."""

    def __init__(self, window: Chromium, address: str):
        super().__init__(window)
        self.requests: list[str] = []
        window.context.on("request", lambda request: self.requests.append(request.url))
        window.page.add_init_script(AT_ONCE % EXERCISE)
        window.goto(f"{address}live/notebooks/index.html?path=08_text.ipynb")
        self.wait(READY)

    def run(self, cell: str, code: str) -> None:
        assert self.window.run(RUN % (json.dumps(cell), json.dumps(code)))

    def see_result(self, code: str, text: str) -> None:
        """Run some code in the spare cell, and wait for a text in its result."""
        self.run(SPARE, code)
        cell = f"jupyterapp.shell.currentWidget.content.widgets.find(cell => cell.model.id == '{SPARE}')"
        self.wait(f"{cell}.outputArea.node.textContent.includes({json.dumps(text)})")

    def solve(self, sources: dict[str, str], name: str, fix: str, cell: str) -> None:
        """Run an exercise with its lesson's own solution in a cell, and wait until it is marked as solved."""
        (starter,) = re.findall(r"^(?:class|def) .*?\n\n\n", sources[name], flags=re.S | re.M)
        self.run(cell, sources[name].replace(starter, solution(sources[fix])))
        self.wait(f"document.querySelector('.crdtviz-solved-{name}')")


@pytest.fixture(scope="class")
def running(chromium, address):
    with closing(Chromium(chromium)) as window:
        yield RunningLesson(window, address)


# Runs the cells of some notebooks in one kernel, and returns those with another text than the notebook has.
REPLAY = """(async notebooks => {
  const kernel = jupyterapp.shell.currentWidget.sessionContext.session.kernel, different = [];
  const text = output => [output.text ?? output.data?.["text/plain"] ?? output.evalue ?? []].flat().join("");
  for (const name of notebooks) {
    const { cells } = await (await fetch(`../files/${name}.ipynb`)).json(); // as published, whatever was saved since
    for (const cell of cells.filter(cell => cell.cell_type == "code")) {
      let found = [], failed = false;
      const code = [cell.source].flat().join(""), run = kernel.requestExecute({ code });
      run.onIOPub = ({ header, content }) => {
        if (/^(stream|display_data|execute_result|error)$/.test(header.msg_type)) found.push(text(content));
        failed ||= header.msg_type == "error";
      };
      await run.done;
      const tested = !cell.metadata.tags?.includes("nbval-ignore-output");
      const same = code.includes("from pycrdt import") // which a browser does not have
        ? found.join("").startsWith("This cell needs pycrdt")
        : found.join("") == cell.outputs.map(text).join("");
      if (failed || (tested && !same))
        different.push([name, cell.source, found, cell.outputs.map(text)]);
    }
  }
  return different;
})(%s)"""


# Prints how many of some modules have to be compiled, the kind of file of a standard one, and how their sources begin.
COMPILED = """import inspect, json, sys
from importlib.machinery import SourceFileLoader
from unittest.mock import patch

import IPython, networkx
from crdtviz import Workshop

with patch.object(SourceFileLoader, "source_to_code") as compiling:
    for module in (IPython, networkx, sys.modules[Workshop.__module__]):
        module.__loader__.get_code(module.__name__)
sources = [inspect.getsource(one).split()[0] for one in (json.loads, networkx.DiGraph, Workshop)]
print("compiled:", compiling.call_count, json.__file__.rpartition(".")[2], *sources)"""


WAITS_FOR_THE_TEST = """import asyncio, js
may_finish, channel = asyncio.Event(), js.BroadcastChannel.new("test")
channel.onmessage = lambda _: may_finish.set()
await may_finish.wait()
channel.close()"""
# After a run, the result fades in. The page scrolls to it meanwhile, if it does.
LET_IT_FINISH = """async result => {
  const channel = new BroadcastChannel("test");
  await Promise.all(result.getAnimations().map(animation => animation.finished));
  while (!result.getAnimations().length) {
    channel.postMessage("finish");
    await new Promise(requestAnimationFrame);
  }
  await result.getAnimations()[0].finished;
}"""


class TestInOneRunningLesson:
    """These tests share a page, because Python takes long to start. None of them may leave or reload it."""

    def test_a_cell_runs_as_soon_as_it_appears(self, running):
        running.see("The shortest counterexample")

    def test_a_learner_types_into_the_editors_and_solves_the_text(self, running):
        running.tap("▶", ".jp-CodeCell button")
        for name, key, text in (("ana", "Home", "a big "), ("ben", "End", " pot")):
            running.tap(name, ".editors label")
            running.window.press(key)
            running.write(text)
        for name in ("ben", "ana"):
            running.tap(f"Send to {name}", "button")
        running.see("they see different texts")
        ana, ben = running.window.run("[...document.querySelectorAll('.editors input')].map(field => field.value)")
        assert ben == "a big hot tea pot" and sorted(ana) == sorted(ben)
        running.solve(TEXT, "rule", "rule-fix", cell="rule")

    def test_a_learner_solves_the_counters(self, running):
        running.solve(COUNTER, "counter", "counter-fix", cell=SPARE)
        running.solve(COUNTER, "operations", "operations-fix", cell=SPARE)

    def test_the_check_of_lesson_01_works(self, running):
        code = 'from crdtviz import Exercise\nfrom crdtviz.models import LwwFixed\nExercise("one-pair", LwwFixed)'
        running.see_result(code, "stores too much")

    def test_the_check_of_lesson_04_works(self, running):
        running.see_result(NEW_REMOVE % "while True: pass", "infinite loop")
        running.see_result(NEW_REMOVE % "return super().rem(element)", "✓ Solved")

    def test_a_file_that_a_cell_writes_can_be_downloaded(self, running):
        running.run(SPARE, "from crdtviz import Player; Player(ask='who-sees-milk').save_html('talk.html')")
        running.wait("document.getElementById('file talk.html')")
        with running.window.page.expect_download() as download:
            running.tap("talk.html")
        assert "Who should see milk now?" in download.value.path().read_text(encoding="utf-8")

    @pytest.mark.parametrize("lesson", INVITED)
    def test_the_invited_change_redraws_the_timeline(self, running, lesson):
        change = INVITED[lesson]
        running.run(SPARE, changed_cell(lesson))
        figure = running.window.page.get_by_role("img", name=f"{change.step}. {change.sentence}")
        figure.wait_for()
        expect(figure.locator("svg")).to_contain_text(f"{change.step}. ")

    @pytest.mark.parametrize("states", [True, False])
    def test_the_timeline_of_a_design_has_the_same_texts_as_the_figure(self, running, states):
        steps = "add a x; a -> c; rem a x; a -> b; b -> c"
        imports = "from crdtviz import Trace, save, timeline; from crdtviz.models import OrFixed"
        call = f"timeline(Trace('or_set', OwnTombstones, {steps!r}), states={states})"
        running.run(SPARE, f"{imports}\n{inspect.getsource(OwnTombstones)}\n{call}")
        expected = timeline(Trace("or_set", OwnTombstones, steps), states=states)
        figure = running.window.page.get_by_role("img", name="run by OwnTombstones")
        expect(figure.locator("text")).to_have_text(words_in(expected))

    def test_the_table_of_acknowledgements_follows_its_controls(self, running):
        running.run(SPARE, "from crdtviz import Acknowledgements; Acknowledgements()")
        page = running.window.page
        page.get_by_label("the laptop has left").check()
        expect(page.locator(".minimum td:visible")).to_have_text(["2", "2", "2"])

    @pytest.mark.parametrize("moves_on", [False, True])
    def test_the_page_scrolls_to_a_result_unless_the_learner_has_moved_on(self, running, moves_on):
        page = running.window.page
        long_comment = "#\n" * 80  # the result is out of sight below it
        running.run(SPARE, f"{long_comment}print('Begun', {moves_on}, flush=True)\n{WAITS_FOR_THE_TEST}")
        running.see(f"Begun {moves_on}")
        cell = page.locator(".jp-CodeCell", has_text=f"Begun {moves_on}")
        place = page.locator(".jp-MarkdownCell h1") if moves_on else cell.locator(".run-cell")
        place.evaluate("element => element.scrollIntoView({ block: 'center' })")
        cell.locator(".jp-OutputArea").evaluate(LET_IT_FINISH)
        expect(place if moves_on else cell.locator(".jp-OutputArea")).to_be_in_viewport()

    def test_libraries_are_loaded_from_bytecode_and_keep_their_sources(self, running):
        running.run(SPARE, COMPILED)
        running.see("compiled: 0 pyc def class class")

    def test_all_lessons_give_the_same_results_in_a_browser(self, running):
        assert running.window.run(REPLAY % json.dumps([*LESSONS])) == []
        assert not any(url.startswith("https:") for url in running.requests)


def test_networkx_comes_with_its_licence_and_without_its_tests(site):
    (wheel,) = site.rglob("networkx-*.whl")
    with ZipFile(wheel) as packed:
        names = [Path(name).name for name in packed.namelist()]
    assert "LICENSE.txt" in names
    assert not any(name.startswith("test_") for name in names)


@pytest.mark.parametrize("file", ["config-utils.js", "live.js", "comlink.worker", "pyodide.asm.wasm", "crdtviz-"])
def test_the_page_says_which_file_could_not_be_loaded(phone, site, file):
    class Incomplete(Quiet):
        def do_GET(self) -> None:
            if file in self.path:
                self.send_error(404)
            else:
                super().do_GET()

    with python_server(site, Incomplete) as server:
        phone.goto(f"{server}live/notebooks/index.html?path=01_lww_element_set.ipynb")
        Visitor(phone).tap("If that does not help")
        Visitor(phone).see(file)
        text = phone.run("document.body.innerText")
    assert says(text, "could not be loaded … reload") and "is loading" not in text


def test_on_a_phone_a_stored_figure_scrolls_instead_of_shrinking(phone, without_python):
    phone.goto(f"{without_python}live/notebooks/index.html?path=01_lww_element_set.ipynb")
    Visitor(phone).see("The figure shows step 6")
    Visitor(phone).wait(FIGURES_CAN_BE_READ)


def test_no_single_key_deletes_a_cell(phone, without_python):
    learner, count = Visitor(phone), "jupyterapp.shell.currentWidget.content.widgets.length"
    phone.goto(f"{without_python}live/notebooks/index.html?path=01_lww_element_set.ipynb")
    learner.see("Reset lesson")
    cells = phone.run(count)
    learner.tap("one list, two phones", ".jp-MarkdownCell")
    for key in ("x", "d", "d", "a", "Control+x", "Escape", "x"):
        phone.press(key)
    assert phone.run(count) == cells


def test_shift_enter_keeps_an_answer_while_python_is_loading(phone, without_python):
    learner, active = Visitor(phone), "jupyterapp.shell.currentWidget.content.activeCellIndex"
    phone.goto(f"{without_python}live/notebooks/index.html?path=01_lww_element_set.ipynb")
    learner.see("Reset lesson")
    learner.wait(RENDERED)
    learner.tap("", ".ask label")
    question = phone.run(active)
    phone.press("Shift+Enter")
    learner.wait(f"{active} == {question + 1}", seconds=30)
    assert phone.run("document.querySelectorAll('.ask :checked').length") == 1


def test_an_updated_lesson_says_so_and_keeps_what_was_written(phone, without_python):
    learner, model = Visitor(phone), "jupyterapp.shell.currentWidget.content.model"
    phone.goto(f"{without_python}live/notebooks/index.html?path=01_lww_element_set.ipynb")
    learner.see("Reset lesson")
    assert phone.run("!document.body.innerText.includes('was updated')")
    learner.tap("Workshop", f"{EXERCISE} .cm-content")
    learner.write("mine ")
    phone.run(f"{model}.setMetadata('lesson', 'made from an older edition')")
    learner.wait(f"!{model}.dirty")

    phone.run("location.reload()")
    learner.see("This lesson was updated since you started it.")
    learner.see("mine")
    learner.tap("Open the new one")
    learner.see("My copy 1")
    assert phone.run("!/mine|was updated/.test(document.body.innerText)")
    learner.tap("My copy 1")
    learner.see("mine")


CELLS = "jupyterapp.shell.currentWidget.content.model.toJSON().cells.map(cell => [cell.id, cell.source])"
SAVE = """jupyterapp.serviceManager.contents
  .save("06_playground.ipynb", { type: "notebook", format: "json", content: %s })
  .then(() => true)"""


def test_a_saved_playground_keeps_its_counter_which_still_runs(phone, address):
    learner, saved = Visitor(phone), saved_playground()
    cells = [[cell.id, cell.source] for cell in saved.cells]
    phone.goto(f"{address}live/notebooks/index.html?path=00_start_here.ipynb")
    learner.see("Reset lesson")
    assert phone.run(SAVE % json.dumps(saved))

    phone.goto(f"{address}live/notebooks/index.html?path=06_playground.ipynb#counter")  # this link runs the cell
    learner.see("This lesson was updated since you started it.")
    assert phone.run(CELLS) == cells
    learner.wait("document.querySelector('.crdtviz-solved-counter')")

    learner.tap("Open the new one")
    learner.see("My copy 1")
    assert "counter" not in dict(phone.run(CELLS))
    learner.tap("My copy 1")
    learner.see("Back to the lesson")
    assert phone.run(CELLS) == cells


def test_only_the_required_links_to_do_count_as_exercises_also_below_a_banner(phone, without_python):
    learner = Visitor(phone)
    phone.goto(f"{without_python}live/notebooks/index.html?path=07_counter.ipynb")
    learner.see("To look up")
    learner.see("Reset lesson")
    model = "jupyterapp.shell.currentWidget.content.model.sharedModel"
    assert phone.run(f"!!{model}.insertCell(0, {{ cell_type: 'markdown', source: 'CS 451' }})")
    marks = {"text/html": "<i class=crdtviz-solved-counter hidden></i><i class=crdtviz-solved-game hidden></i>"}
    outputs = json.dumps([{"output_type": "display_data", "data": marks, "metadata": {}}])
    phone.run(f"{model}.cells.find(cell => cell.id == 'counter').setOutputs({outputs})")
    learner.see("Your work is only in this browser")
    learner.tap("All lessons")
    learner.see("Continue: 1 of 2 solved")  # two counters; the game is one of three optional exercises


ALL_DRAWN = """document.fonts.status == "loaded" && jupyterapp.shell.currentWidget.content.widgets.every(cell => {
  const drawn = [...cell.node.querySelectorAll(".jp-RenderedMarkdown, .jp-OutputArea-output")];
  return drawn.length >= (cell.model.outputs?.length ?? 1) && drawn.every(part => part.hasChildNodes());
})"""


def test_a_link_on_a_page_starts_an_exercise_and_one_to_a_heading_shows_that_heading(phone, without_python):
    learner, live = Visitor(phone), f"{without_python}live/notebooks/index.html"
    phone.goto(f"{without_python}07_counter.html")
    learner.tap("Run this part live", "a[href$='#counter']")  # the place to which the reader would come back
    learner.see("Reset lesson")
    learner.see("Then your code runs.")
    assert phone.run("location.search") == "?path=07_counter.ipynb"
    phone.goto(f"{live}?path=08_text.ipynb")
    learner.see("Reset lesson")
    learner.tap("glossary", "a")
    learner.see("Counter: the concert hall")
    learner.see("Reset lesson")
    learner.wait(ALL_DRAWN)  # until then, the pictures above it grow
    top = "document.querySelector('[data-jupyter-id=Glossary]').getBoundingClientRect().top"
    learner.wait(f"0 < {top} && {top} < 800")


def test_a_lesson_never_upgrades_its_database(phone, without_python):
    """An upgrade closes the database. If JupyterLite reads at that moment, it waits forever."""
    learner = Visitor(phone)
    phone.goto(f"{without_python}live/notebooks/index.html?path=01_lww_element_set.ipynb")
    learner.tap("Reset lesson")
    learner.see("starts again")
    assert [database["version"] for database in phone.run("indexedDB.databases()")] == [1]


def test_a_build_gives_the_same_bytes_and_no_more_than_60_mb(site, tmp_path):
    def codes(folder: Path) -> dict[str, str]:
        files = [path for path in folder.rglob("*") if path.is_file()]
        return {str(path.relative_to(folder)): hashlib.sha256(path.read_bytes()).hexdigest() for path in files}

    assert codes(build(tmp_path / "again")) == codes(site)
    assert sum(path.stat().st_size for path in site.rglob("*")) < 60e6


@pytest.mark.parametrize("window", ["chromium"], indirect=["window"])
def test_a_link_within_a_live_lesson_arrives_and_leaves_the_address_alone(window, without_python):
    learner = Visitor(window)
    window.goto(f"{without_python}live/notebooks/index.html?path=02_or_set.ipynb")
    learner.see("Python is loading")
    learner.tap("fix the program")
    learner.wait(f"({IS_AT_TOP})(document.querySelector('[data-jupyter-id=Your-turn]'))")
    assert window.run("location.hash") == ""


@pytest.mark.parametrize("window", ["chromium"], indirect=["window"])
def test_what_if_waits_for_python_and_keeps_the_step(window, address):
    learner, page = Visitor(window), window.page
    page.set_viewport_size({"width": 1366, "height": 768})
    window.goto(f"{address}live/notebooks/index.html?path=02_or_set.ipynb")
    learner.see("Python is loading")
    page.get_by_role("link", name="compare the three versions").click()
    area = page.locator(".jp-OutputArea:has(.crdtviz-walkthrough)")
    go_to(area.locator("[name=step]").nth(3))
    area.get_by_role("button", name="What if").click()
    learner.see("Edit the steps")
    expect(area.locator("[name=step]").nth(3)).to_be_checked()
    expect(area).to_be_in_viewport(ratio=0.99)


@pytest.mark.parametrize("window", ["chromium"], indirect=["window"])
def test_a_learner_asks_what_if(window, address):
    learner, page = Visitor(window), window.page
    window.goto(f"{address}03_mv_register.html")
    page.get_by_role("link", name="compare the three versions").tap()
    assert window.run("document.querySelector('p:has(> :target) + h2').innerText").startswith("Broken, attempt, fixed")
    learner.tap("What if", ".views button")  # on this page, it leads to the live lesson
    learner.see("Edit the steps")
    steps = page.get_by_role("textbox", name="Steps")
    steps.fill("write mia Zoo; mia -> noah; write noah Lake; noah -> mia")
    steps.press("Enter")
    learner.see("mia should show only Lake")
    page.get_by_role("combobox", name="Then").select_option("pia merges noah's copy")
    learner.see("noah -> pia")
    expect(page.locator(".jp-Cell:has(.crdtviz-walkthrough) .crdtviz:visible")).to_have_count(1)

    # the edit is still on offer after the cell has run again
    learner.tap("▶", f"{EXERCISE} button")
    learner.see("Not yet")
    learner.tap("▶", ".jp-Cell:has(.crdtviz-walkthrough) .run-cell")
    learner.see("To get your edits back")
    page.get_by_role("combobox", name="Example").select_option("Your own steps")
    expect(page.locator(".crdtviz-live [name=step]")).to_have_count(6)  # the new picture can move the controls
    learner.tap("yours", ".crdtviz-controls label")
    learner.see("run by 4 versions")
    go_to(page.locator(".crdtviz-live [name=step]").last)
    learner.see("mia should show only Lake")
    page.set_viewport_size({"width": 1366, "height": 768})
    learner.tap("Full screen")
    learner.wait(f"({FILLS})(4)")
    learner.tap("What if", ".views button")
    learner.tap("yours", ".crdtviz-controls label")
    learner.wait(f"({FILLS})(3)")
