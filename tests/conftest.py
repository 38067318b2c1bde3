"""Settings for all tests."""

import gc
import sys
import time
from importlib.util import find_spec

import pytest

from tests.homework.marks import SANDBOX


def set_up_hypothesis():
    from hypothesis import HealthCheck, settings

    # the same examples on every run, no deadline, and nothing written to disk
    settings.register_profile(
        "steady",
        derandomize=True,
        database=None,
        deadline=None,
        suppress_health_check=[HealthCheck.too_slow, HealthCheck.data_too_large],
    )
    settings.register_profile(
        "fuzz", database=None, deadline=None, max_examples=1000, suppress_health_check=list(HealthCheck)
    )
    settings.load_profile("steady")


def start_hypothesis():
    """Run a first test, in which Hypothesis prepares itself. After `gc.freeze`, that would cause a warning."""
    from hypothesis import given, strategies

    # Hypothesis times the garbage collector, for deadlines. A time limit that interrupts its callback causes a warning.
    callbacks = list(gc.callbacks)
    given(strategies.none())(lambda _: None)()
    gc.callbacks[:] = callbacks


if find_spec("hypothesis"):  # `make nbval` does not install it
    set_up_hypothesis()


@pytest.hookimpl(tryfirst=True)
def pytest_collectreport(report):
    """Without the tools of `make test`, stop at the first file that needs one, instead of listing all their errors."""
    has_tools = find_spec("hypothesis") and find_spec("playwright")
    if "ModuleNotFoundError" in report.longreprtext and not has_tools:
        raise pytest.UsageError(
            "The tests need more packages: run `make test`, which installs them, "
            "or replay only the lessons with `pytest --nbval notebooks`."
        )


def pytest_collection_finish():
    """Searches create millions of small objects. Do not let the collector go through all loaded modules each time."""
    if find_spec("hypothesis"):
        start_hypothesis()
    gc.freeze()
    gc.set_threshold(50_000)


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport():
    """Let pytest's summary give each reason for skipping once, instead of once for each test."""
    report = yield
    if report.skipped and isinstance(report.longrepr, tuple):
        _, _, reason = report.longrepr
        report.longrepr = "tests", None, reason
    return report


@pytest.fixture
def short_limits(monkeypatch):
    """For code that never ends: give up on it after a moment, not after several seconds."""
    monkeypatch.setattr("crdtviz.search.stopping.ALONE", 0.2)
    monkeypatch.setattr("crdtviz.records.cases.CASE_SECONDS", 0.2)


@pytest.fixture
def forever(monkeypatch):
    """A function that never returns. The clock of time limits runs only in it, so no other code can be too slow."""
    elapsed = 0

    def wait(*_):
        nonlocal elapsed
        while True:
            time.sleep(0.01)
            elapsed += 0.01

    monkeypatch.setattr("crdtviz.user_code.limits.clock", lambda: elapsed)
    return wait


@pytest.fixture(scope="session", autouse=True)
def marking_without_landlock():
    """On a computer that has no sandbox, the tests mark their own submissions without one."""
    with pytest.MonkeyPatch.context() as patch:
        if SANDBOX is None:
            patch.setattr("crdtviz.homework.sandbox.prepare", lambda: None)
        yield


@pytest.fixture(scope="session", autouse=True)
def marking_on_any_python():
    """Remarks on homework are the same whichever Python runs the tests."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr("crdtviz.homework.choices._NEWEST_PYTHON", sys.version_info[:2])
        yield


@pytest.fixture
def limit_memory(monkeypatch):
    """A function that sets how many bytes a search may use."""
    return lambda size: monkeypatch.setattr("crdtviz.search.exhaustive.MEMORY", size)


@pytest.fixture
def as_svg(monkeypatch):
    """A function that calls `timeline` or `draw_merge_graph` as on the web site, and returns the cell's output."""

    def output(draw, *arguments, **options):
        with monkeypatch.context() as site:
            site.setitem(sys.modules, "matplotlib", None)
            return draw(*arguments, **options)._repr_mimebundle_()

    return output


@pytest.fixture
def only_matplotlibs_fonts(monkeypatch):
    """Hide the fonts of this computer from figures, which may or may not have Chinese characters."""
    bundled = ["cmr10", "DejaVu Sans", "Last Resort High-Efficiency", "STIXGeneral"]
    monkeypatch.setattr("crdtviz.pictures.primitives.lettering.get_font_names", lambda: bundled)
