"""What the browser tests do in JupyterLab, in the words of someone who uses it."""

import json
import os
import re
import secrets
import subprocess
import sys
import time
import urllib.error
import urllib.request
from collections.abc import Iterator, Sequence
from pathlib import Path

import nbformat
from nbformat.sign import NotebookNotary
from playwright.sync_api import BrowserContext, Locator, expect

from tests.browser.accessibility import serious_findings
from tests.browser.servers import free_port, stop

RESULTS = Path("test-results")
SECOND = 1000
PATIENCE = 120 * SECOND
IN_BACKGROUND = "[style*='content-visibility: hidden']"  # how JupyterLab hides a tab that is not the current one
OPEN = "async path => { await (await jupyterapp.commands.execute('docmanager:open', {path})).revealed }"
THEMES = {"light": "JupyterLab Light", "dark": "JupyterLab Dark"}


def play(player: Locator) -> None:
    """Answers a player's question, if it asks one, and steps it to its end by keys."""
    expect(player).to_be_visible()
    if (guess := player.locator("[name=guess]")).count():
        guess.last.check()
        player.get_by_text("Show answer").click()
        expect(player.locator(".reply").last).to_be_visible()
    list(step_through(player))
    expect(player.locator(".say").last).to_be_visible()


def go_to(step: Locator) -> None:
    """Choose a step of a player by key. A forced click on its hidden input would miss while the page moves."""
    step.press("Space")
    expect(step).to_be_checked()


def step_through(player: Locator) -> Iterator[tuple[int, float]]:
    """Press the right arrow from the first step to the last. Yields each new step, and the player's height there."""
    element = player.element_handle()  # looked up once, because each lookup is slow
    first, *rest = element.query_selector_all("[name=step]")
    first.focus()
    for k, step in enumerate(rest, 1):
        player.page.keyboard.press("ArrowRight")
        chosen, height = element.evaluate("(one, step) => [step.checked, one.getBoundingClientRect().height]", step)
        assert chosen, k
        yield k, height


class Lab:
    """JupyterLab as `crdtviz lab` starts it, or a `command`; no settings or signatures of the user's are touched."""

    def __init__(self, folder: Path, command: Sequence[str] = (), root: Path | None = None, **environment: str):
        self.root = root or folder / "notebooks"
        self.log = folder / "server.log"
        self.token = secrets.token_hex(16)
        self.port = free_port()
        self.url = f"http://127.0.0.1:{self.port}"
        self.command = [*(command or (sys.executable, "-m", "crdtviz", "lab", self.root))]
        self.command += ["--no-browser", "--LabApp.expose_app_in_browser=True", "--ServerApp.ip=127.0.0.1"]
        self.command += [f"--ServerApp.port={self.port}", "--ServerApp.port_retries=0"]
        self.command += [f"--IdentityProvider.token={self.token}"]
        private = {f"JUPYTER_{part.upper()}_DIR": str(folder / part) for part in ("config", "data", "runtime")}
        self.environment = os.environ | environment | private | {"IPYTHONDIR": str(folder / "ipython")}
        (folder / "data").mkdir(exist_ok=True)
        # Whether JupyterLab needs a rebuild is worked out by Node at each page; here nothing can need one.
        page_config = folder / "config" / "labconfig" / "page_config.json"
        page_config.parent.mkdir(parents=True)
        page_config.write_text('{"buildCheck": false, "buildAvailable": false}')

    def __enter__(self) -> Lab:
        with self.log.open("wb") as log:
            self.process = subprocess.Popen(
                self.command, env=self.environment, cwd=self.root.parent, stdout=log, stderr=log
            )
        deadline = time.monotonic() + PATIENCE / SECOND
        while True:
            try:
                self.ask("GET", "/api/status")
                break
            except OSError:
                if self.process.poll() is not None or time.monotonic() > deadline:
                    raise RuntimeError(f"JupyterLab did not start:\n{self.log.read_text()}") from None
                time.sleep(0.1)
        # A save in the middle of a test would change the copy that the next test opens.
        self.set("@jupyterlab/docmanager-extension:plugin", {"autosave": False})
        return self

    def __exit__(self, *_) -> None:
        self.shutdown_kernels()
        stop(self.process)

    def ask(self, method: str, path: str, body: object = None) -> object:
        request = urllib.request.Request(self.url + path, method=method)
        request.add_header("Authorization", f"token {self.token}")
        data = None if body is None else json.dumps(body).encode()
        with urllib.request.urlopen(request, data, timeout=30) as answer:
            text = answer.read()
        return json.loads(text) if text else None

    def set(self, plugin: str, settings: dict) -> None:
        self.ask("PUT", f"/lab/api/settings/{plugin}", {"raw": json.dumps(settings)})

    def set_theme(self, theme: str) -> None:
        """Choose "light" or "dark" for the next page. Unlike a choice in the menu, this holds from its first paint."""
        self.set("@jupyterlab/apputils-extension:themes", {"theme": THEMES[theme]})

    def address_of(self, name: str) -> str:
        """Return an address that opens a notebook in a new workspace, so that no tab of another test comes back."""
        workspace = secrets.token_hex(4)
        return f"{self.url}/lab/workspaces/{workspace}/tree/{name}?reset&token={self.token}"

    def shutdown_kernels(self, names: set[str] | None = None) -> None:
        """Ends the kernels of the notebooks with these names; of all, if none are given."""
        for session in self.ask("GET", "/api/sessions"):
            if names is None or session["path"] in names:
                self.ask("DELETE", f"/api/sessions/{session['id']}")

    def trust(self, name: str) -> None:
        notebook = nbformat.read(self.root / name, as_version=nbformat.NO_CONVERT)
        with NotebookNotary(data_dir=self.environment["JUPYTER_DATA_DIR"]) as notary:
            notary.sign(notebook)

    def add(self, name: str, notebook: nbformat.NotebookNode, trusted: bool = True) -> str:
        """Lay a test's own notebook beside the copies."""
        nbformat.write(notebook, self.root / name)
        if trusted:
            self.trust(name)
        return name

    def read(self, name: str) -> nbformat.NotebookNode:
        """A notebook of the lab's folder, as it lies there."""
        return nbformat.read(self.root / f"{name}.ipynb", as_version=4)

    def untrusted(self, name: str) -> str:
        """A copy that JupyterLab does not trust, as one from a mail or a download would be."""
        notebook = nbformat.read(self.root / name, as_version=nbformat.NO_CONVERT)
        # Trust goes by content: an equal copy would be as trusted as the first.
        notebook.metadata["copy"] = secrets.token_hex(8)
        return self.add(f"untrusted_{name}", notebook, trusted=False)


class LabPage:
    """One browser tab. `page.raw` is Playwright's own page, for whatever is not said here."""

    def __init__(self, context: BrowserContext, lab: Lab):
        self.lab = lab
        self.raw = context.new_page()
        self.raw.set_default_timeout(30 * SECOND)
        self.errors: list[str] = []
        self.opened: set[str] = set()
        self.reusable = False  # whether `switch` can do without loading JupyterLab
        self.raw.on("pageerror", lambda error: self.errors.append(str(error)))
        self.raw.on("console", lambda line: line.type == "error" and self.errors.append(line.text))

    def open(self, name: str, theme: str = "light", width: int = 1300, height: int = 900, wait: bool = True) -> None:
        """Open a notebook; returns when its cells are on screen, whether or not its kernel is up."""
        name = name if name.endswith(".ipynb") else f"{name}.ipynb"
        self.opened.add(name)
        self.lab.set_theme(theme)
        self.raw.set_viewport_size({"width": width, "height": height})
        self.raw.goto(self.lab.address_of(name))
        self.notebook = self.raw.locator(f".jp-NotebookPanel:not({IN_BACKGROUND}) .jp-Notebook")
        if wait:
            self.wait_open(name, theme)
            self.reusable = True

    def switch(self, name: str, width: int = 1300, height: int = 900, kernel: bool = True) -> None:
        """Close the notebook without saving, and open another one. JupyterLab is loaded only for the first."""
        if not self.reusable:
            self.errors.clear()
            return self.open(name, width=width, height=height)
        name = name if name.endswith(".ipynb") else f"{name}.ipynb"
        self.opened.add(name)
        self.close_notebooks()
        self.raw.set_viewport_size({"width": width, "height": height})
        self.errors.clear()
        options = {"path": name, "kernelPreference": {"shouldStart": kernel}}
        self.raw.evaluate("async options => { await jupyterapp.commands.execute('docmanager:open', options) }", options)
        self.wait_open(name, "light")

    def close_notebooks(self) -> None:
        """Close all notebooks without saving them. Their kernels go on."""
        self.raw.evaluate(
            "[...window.jupyterapp?.shell.widgets('main') ?? []].forEach(tab => tab.context && tab.dispose())"
        )

    def wait_open(self, name: str, theme: str) -> None:
        cells = len(nbformat.read(self.lab.root / name, as_version=nbformat.NO_CONVERT).cells)
        expect(self.notebook.locator(".jp-Cell")).to_have_count(cells, timeout=PATIENCE)
        expect(self.raw.locator(f"body[data-jp-theme-name='{THEMES[theme]}']")).to_be_attached(timeout=PATIENCE)
        expect(self.raw.locator("#jupyterlab-splash")).to_have_count(0, timeout=PATIENCE)
        # The list of files would take half of a narrow window.
        if self.raw.locator("#jp-left-stack").is_visible():
            self.command("application:toggle-left-area")
            expect(self.raw.locator("#jp-left-stack")).to_be_hidden()

    def show_files(self) -> None:
        """Open the list of files, as JupyterLab does at its start. That makes the notebook narrower."""
        self.command("application:toggle-left-area")
        expect(self.raw.locator("#jp-left-stack")).to_be_visible()

    def command(self, name: str, wait: bool = True) -> object:
        """A command of JupyterLab, by the name that its menus and shortcuts use."""
        # Kept in the page, so that a test can go on and ask for the end later: wait_run.
        self.raw.evaluate(f"() => {{ window.lastCommand = window.jupyterapp.commands.execute({name!r}) }}")
        return self.command_result() if wait else None

    def command_result(self) -> object:
        # Some commands return what cannot cross to Python: only the plain answers do.
        return self.raw.evaluate(
            f"""() => Promise.race([
              window.lastCommand.then(result => typeof result === 'boolean' ? result : null),
              new Promise((_, reject) => setTimeout(() => reject(new Error('not done in time')), {PATIENCE})),
            ])"""
        )

    # the kernel

    def wait_idle(self, timeout: float = PATIENCE) -> None:
        # The circle in the toolbar is empty before there is a kernel too, and a run asked for then is lost.
        self.raw.wait_for_function(
            """() => {
              const session = window.jupyterapp?.shell?.currentWidget?.sessionContext;
              const kernel = session?.isReady && session.session?.kernel;
              return kernel && kernel.connectionStatus === 'connected' && kernel.status === 'idle';
            }""",
            timeout=timeout,
        )

    def run_all(self, wait: bool = True) -> None:
        """Run every cell, as the menu's Run All Cells does."""
        self.wait_idle()
        self.command("notebook:run-all-cells", wait=False)
        if wait:
            self.wait_run()

    def wait_run(self) -> None:
        """Until every cell of the last run is done; fails with the error's text where a cell raised."""
        went_well = self.command_result()
        raised = self.notebook.locator(".jp-OutputArea-output[data-mime-type$='stderr']").all_inner_texts()
        assert went_well is not False, "\n".join(raised)
        prompts = self.notebook.locator(".jp-CodeCell .jp-InputPrompt")
        expect(prompts.filter(has_text=re.compile(r"\[[ *]\]:"))).to_have_count(0)
        self.wait_idle()

    # what is on screen

    def dialogs(self) -> Locator:
        """Everything that asks or announces: dialogs and pop-up notes."""
        return self.raw.locator(".jp-Dialog, .Toastify__toast")

    def cell(self, which: int | str) -> Locator:
        """A cell by its place from 0, all kinds counted, or by a text in it."""
        cells = self.notebook.locator(".jp-Cell")
        return cells.nth(which) if isinstance(which, int) else cells.filter(has_text=which).first

    def output(self, which: int | str) -> Locator:
        return self.cell(which).locator(".jp-OutputArea-output")

    def findings(self, selector: str) -> list[dict]:
        """The serious and critical findings of axe-core inside `selector`, as axe tells them."""
        return serious_findings(self.raw, selector)

    def close(self) -> None:
        self.raw.close()


class LateKernel:
    """Holds back a page's requests for a kernel, as a busy server does."""

    def __init__(self, page):
        self.is_late = True
        self.held = []
        page.raw.route("**/api/sessions*", self._answer)

    def _answer(self, route):
        if self.is_late and route.request.method == "POST":
            self.held.append(route)
        else:
            route.continue_()

    def arrive(self):
        self.is_late = False
        for route in self.held:
            route.continue_()


def tiny(*sources: str) -> nbformat.NotebookNode:
    cells = [nbformat.v4.new_markdown_cell("# Tiny"), *map(nbformat.v4.new_code_cell, sources)]
    metadata = {"kernelspec": {"display_name": "Python 3 (ipykernel)", "language": "python", "name": "python3"}}
    return nbformat.v4.new_notebook(cells=cells, metadata=metadata)
