"""A real JupyterLab in a real Chromium, both private to the tests: see lab.py for what a page can do."""

import fcntl
import os
import re
import threading
from contextlib import closing, suppress
from pathlib import Path

import pytest
from playwright.sync_api import Page, expect, sync_playwright

from tests.browser.firefox import FIREFOX, Firefox
from tests.browser.lab import RESULTS, Lab, LabPage
from tests.browser.servers import NGINX, PLAIN_HOST, Quiet, plain_nginx, python_server
from tests.browser.site import build
from tests.browser.visitors import Chromium, Visitor
from tests.browser.webkit import DRIVER, XVFB, WebKit
from tools.site.browser_python import TOOLS
from tools.worksheets.pdfs import find_browser

CHROMIUM = Path(find_browser() or os.environ.get("CHROMIUM") or "/usr/bin/chromium")
# A busy machine is slow, not wrong: five seconds, the default, would fail there.
expect.set_options(timeout=30_000)
# The browser speaks to nothing but the test's own server: no sandbox in a container, no calls home.
FLAGS = [
    "--no-sandbox",
    "--disable-gpu",
    "--disable-quic",
    "--no-first-run",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
    f"--host-resolver-rules=MAP {PLAIN_HOST} 127.0.0.1",
]


def require(path: Path, remedy: str) -> None:
    """Skip the test if a program or a folder that it needs is missing. In CI, fail."""
    if path.exists():
        return
    if os.environ.get("CI"):
        pytest.fail(f"{path} is missing: {remedy}")
    pytest.skip(f"BROWSER TESTS DID NOT RUN, because {path} is missing: {remedy}")


@pytest.fixture(scope="session")
def chromium():
    """Debian's Chromium, driven by Playwright, which never downloads one of its own."""
    require(CHROMIUM, "apt install chromium, or name a browser in CHROMIUM")
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path=CHROMIUM, args=FLAGS)
        yield browser
        browser.close()


@pytest.fixture(scope="session")
def lab(tmp_path_factory):
    """One server for each worker, on a free port, over a copy of the lessons."""
    with Lab(tmp_path_factory.mktemp("lab")) as server:
        yield server


@pytest.fixture(scope="session")
def context(chromium):
    """One browser profile for all tests: JupyterLab loads faster from a warm cache."""
    with chromium.new_context(reduced_motion="reduce") as profile:
        yield profile


@pytest.fixture(scope="session")
def offline_page(chromium):
    """One page for all tests that use `plain`, because each new page starts a process."""
    with chromium.new_context(java_script_enabled=False, offline=True) as profile:
        yield profile.new_page()


@pytest.fixture
def plain(offline_page):
    """A page on a laptop's screen, without scripts, network or animations. A test gives it new content."""
    offline_page.set_viewport_size({"width": 1280, "height": 720})
    offline_page.emulate_media(media="screen", reduced_motion="reduce")
    offline_page.mouse.move(0, 0)
    yield offline_page
    offline_page.set_content("")


@pytest.fixture
def page(context, lab):
    """A fresh tab, for a test of what happens while JupyterLab loads, or of a theme. Its kernels end with it."""
    lab_page = LabPage(context, lab)
    yield lab_page
    lab_page.close()
    lab.shutdown_kernels(lab_page.opened)


@pytest.fixture(scope="session")
def shared_tab(context, lab):
    with closing(LabPage(context, lab)) as lab_page:
        yield lab_page


@pytest.fixture(scope="module")
def tab(shared_tab, lab):
    """One tab for all tests, which change its notebook with `switch`. Its kernels end with each file of tests."""
    yield shared_tab
    shared_tab.close_notebooks()
    lab.shutdown_kernels(shared_tab.opened)
    shared_tab.opened.clear()


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(item, call):
    report = yield
    if report.failed and call.when != "teardown":
        _keep_screenshots(item)
    return report


def _keep_screenshots(item: pytest.Function) -> None:
    """Save what each page of a failed test shows."""
    screens = set()
    for fixture in item.funcargs.values():
        if isinstance(fixture, LabPage):
            fixture.reusable = False  # a dialog that was left open would make the next tests fail too
            screens.add(fixture.raw)
        elif isinstance(fixture, Visitor):
            screens.add(fixture.window)
        elif isinstance(fixture, Page | Chromium | Firefox | WebKit):
            screens.add(fixture)
    RESULTS.mkdir(exist_ok=True)
    name = re.sub(r"[^\w.-]+", "_", item.name)[:200]
    for number, screen in enumerate(screens, start=1):
        with suppress(Exception):  # the browser may have crashed, and an error here would end the whole run
            screen.screenshot(path=RESULTS / f"{name}-{number}.png")


@pytest.fixture
def phone(chromium):
    """A phone with Chromium, which has stored nothing yet."""
    with closing(Chromium(chromium)) as window:
        yield window


@pytest.fixture(params=["chromium", "firefox"])
def window(request, tmp_path):
    if request.param == "chromium":
        window = Chromium(request.getfixturevalue("chromium"))
    elif request.param == "webkit":
        for program in (DRIVER, XVFB):
            require(program, "apt install webkit2gtk-driver xvfb")
        window = WebKit(tmp_path / "home")
    else:
        require(FIREFOX, "apt install firefox-esr, or name a browser in FIREFOX")
        window = Firefox(tmp_path / "profile")
    yield window
    window.close()


@pytest.fixture(scope="session")
def site(tmp_path_factory):
    """The folder of the site, two levels below a server's root, as a page of somebody's project would be.

    The first worker that needs it builds it for all.
    """
    require(TOOLS, "make test-all installs it")
    shared = tmp_path_factory.getbasetemp()
    if "PYTEST_XDIST_WORKER" in os.environ:
        shared = shared.parent
    folder, finished = shared / "server" / "people" / "course", shared / "site.finished"
    with (shared / "site.lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not finished.exists():
            build(folder)
            finished.touch()
    return folder


@pytest.fixture(scope="session")
def address(site):
    """The site as over HTTPS: it has a service worker."""
    with python_server(site.parents[1]) as server:
        yield f"{server}people/course/"


@pytest.fixture(scope="session")
def without_python(site):
    """The site while Python is still being downloaded. Starting it takes most of the time of a test."""
    finished = threading.Event()

    class Slow(Quiet):
        def do_GET(self) -> None:
            if "pyodide.asm" in self.path:
                finished.wait()
            else:
                super().do_GET()

    with python_server(site.parents[1], Slow) as server:
        yield f"{server}people/course/"
        finished.set()


@pytest.fixture
def plain_address(site, tmp_path):
    """The site over plain HTTP, from an nginx that has only the types of files it comes with."""
    require(NGINX, "apt install nginx")
    with plain_nginx(site.parents[1], tmp_path) as server:
        yield f"{server}people/course/"
