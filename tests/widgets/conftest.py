"""Settings for the tests of widgets."""

import time
from itertools import count
from types import SimpleNamespace

import pytest

from crdtviz import Playground, Workshop, hunt
from tests.search.conftest import few_runs, short_hunts, small_search  # noqa: F401


@pytest.fixture(autouse=True)
def processor_time(monkeypatch):
    """Time limits count only the time in which this process computes, so that short ones hold on a busy machine."""
    monkeypatch.setattr("crdtviz.user_code.limits.clock", time.process_time)


@pytest.fixture
def no_search(monkeypatch):
    """For tests of what a Workshop does before and after its search: let that end at once, without a find."""
    monkeypatch.setattr(Workshop, "search", lambda self, *_: hunt(self.family, "fixed", max_events=1))


@pytest.fixture
def run_cell(monkeypatch):
    """Create playgrounds, or other panels, as if a cell ran in JupyterLab."""
    runs = count()

    def run(*arguments, cell="of a playground", panel=Playground, code=""):
        asked = {"header": {"msg_id": str(next(runs))}, "metadata": {"cellId": cell}, "content": {"code": code}}
        monkeypatch.setattr("IPython.get_ipython", lambda: SimpleNamespace(parent_header=asked))
        return [panel(*each) for each in arguments]

    return run
