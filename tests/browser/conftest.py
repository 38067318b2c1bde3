"""A real JupyterLab in a real Chromium, both private to the tests: see lab.py for what a page can do."""

from __future__ import annotations

import os
from pathlib import Path
from shutil import which

import pytest
from playwright.sync_api import expect, sync_playwright

from tests.browser.lab import Lab, LabPage

# The headless shell has the same engine as the full browser, and opens pages faster.
CHROMIUM = Path(os.environ.get("CHROMIUM") or which("chromium-headless-shell") or "/usr/bin/chromium")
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
]


@pytest.fixture(scope="session")
def chromium():
    """Debian's Chromium, driven by Playwright, which never downloads one of its own."""
    if not CHROMIUM.exists():
        remedy = f"{CHROMIUM} is missing: apt install chromium, or name a browser in CHROMIUM"
        if os.environ.get("CI"):
            pytest.fail(f"the browser tests cannot run: {remedy}")
        pytest.skip(f"THE BROWSER TESTS DID NOT RUN: {remedy}")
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


@pytest.fixture
def page(context, lab):
    """A fresh tab. Its kernels end with it."""
    lab_page = LabPage(context, lab)
    yield lab_page
    lab_page.close()
    lab.shutdown_kernels(lab_page.opened)


@pytest.fixture(scope="module")
def tab(context, lab):
    """One tab for all tests of a file, which change its notebook with `switch`."""
    lab_page = LabPage(context, lab)
    yield lab_page
    lab_page.close()
    lab.shutdown_kernels(lab_page.opened)


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(item, call):
    report = yield
    if call.when == "call":
        item.report = report
        for fixture in item.funcargs.values():
            if report.failed and isinstance(fixture, LabPage):
                fixture.keep(item.name)
    return report
