"""A student who works in a lesson on the web site."""

import re
from pathlib import Path

import nbformat

from tests.browser.site import RENDERED
from tests.browser.visitors import Visitor
from tests.browser.walkthrough import EXECUTE

LESSON = "01_lww_element_set.ipynb"
CHOSEN = "document.querySelector('[name=guess]:checked')?.closest('label').innerText"
MODEL = "jupyterapp.shell.currentWidget.context.model"
SOURCES = f"{MODEL}.toJSON().cells.map(cell => cell.source).join()"
BAR = "document.getElementById('lesson-bar').innerText"
TAKES_KEYS = "!document.querySelector('.jp-Notebook[inert]')"  # a page that is about to be loaded again does not
# Texts in the first lines of two cells of that lesson
FIRST, SECOND = "import Workshop", "import BreakIt"
LIVE_STEPS = ".crdtviz-live [name=step]"
# Notes when the site next begins to save a lesson: see `withFiles` in storage.js.
WATCH_FOR_A_SAVE = """(() => {
  const { transaction } = IDBDatabase.prototype;
  window.hasBegunToSave = false;
  IDBDatabase.prototype.transaction = function (stores, ...rest) {
    if (Array.isArray(stores)) {
      window.hasBegunToSave = true;
      IDBDatabase.prototype.transaction = transaction;
    }
    return transaction.call(this, stores, ...rest);
  };
})()"""
# Notes when the site gives saved steps to a widget: see schedules.js.
WATCH_FOR_STEPS = """addEventListener("change", ({ target }) => {
  if (target.matches(".crdtviz-saved *")) window.hasGivenSteps = true;
}, true)"""
SCRIPT = "<script>window.hasRun = true</script><img src=x onerror='window.hasRun = true'><b>a stored result</b>"


class Student(Visitor):
    """A visitor of the site at an address."""

    def __init__(self, window, address: str):
        super().__init__(window)
        self.address = address

    def open(self, name: str = LESSON) -> None:
        self.window.goto(f"{self.address}live/notebooks/index.html?path={name}")
        self.wait_for_lesson()

    def wait_for_lesson(self) -> None:
        self.wait(f"document.getElementById('lesson-bar') && {BAR}.includes('Download') && {RENDERED} && {TAKES_KEYS}")
        self.window.run("dispatchEvent(new Event('wheel'))")  # or it keeps scrolling to the place of the last visit
        self.window.run(WATCH_FOR_STEPS)

    def put_cursor(self, line: str) -> None:
        self.tap(line, ".cm-line")
        self.window.press("End")

    def type(self, text: str) -> None:
        """Type word by word, and let a save begin after each."""
        for word in re.findall(r" *\S+", text):
            self.window.run(WATCH_FOR_A_SAVE)
            self.write(word)
            self.wait("window.hasBegunToSave", seconds=30)

    def wait_for_saved_steps(self) -> None:
        """Wait until the page has given saved steps to Python, and Python has dealt with them."""
        self.wait("window.hasGivenSteps")
        self.window.page.evaluate(EXECUTE, "pass")  # the kernel handles its messages in order

    def add(self, line: str, text: str) -> None:
        """Type a text at the end of a line, and wait until it is saved."""
        self.put_cursor(line)
        self.type(f" {text}")
        self.wait(f"!{MODEL}.dirty", seconds=30)

    def stop_python(self) -> None:
        self.window.run("document.querySelector('#lesson-now button').click()")  # it shows only during a long run
        self.see("Python was stopped")
        self.wait("document.getElementById('lesson-now').hidden")

    def stored(self) -> list[str]:
        """Open the lesson and each copy that it links to, and return their code."""
        self.open()
        texts = [self.window.run(SOURCES)]
        links = "[...document.querySelectorAll('#lesson-bar a[href*=copy]')].map(link => link.href)"
        for link in sorted(set(self.window.run(links))):
            self.open(link.partition("=")[2])
            texts.append(self.window.run(SOURCES))
        return texts

    def download(self, path: Path) -> Path:
        with self.window.page.expect_download() as download:
            self.tap("Download", "button")
        download.value.save_as(path)
        return path

    def choose(self, path: Path) -> None:
        with self.window.page.expect_file_chooser() as chooser:
            self.tap("Open a file", "button")
        chooser.value.set_files(path)


def add_scripts(path: Path) -> None:
    """Give each code cell of a notebook an output with a script, and claim that it is trusted."""
    notebook = nbformat.read(path, as_version=4)
    for cell in notebook.cells:
        if cell.cell_type == "code":
            cell.outputs.append(nbformat.v4.new_output("display_data", {"text/html": SCRIPT}))
            cell.outputs.append(nbformat.v4.new_output("display_data", {"application/javascript": "hasRun = true"}))
            cell.metadata.trusted = True
    nbformat.write(notebook, path)
