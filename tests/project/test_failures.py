"""The last 40 lines of a failed run name each failed test and its reason."""

import subprocess
import sys

import pytest

from tests import REPOSITORY, says

pytestmark = pytest.mark.everyday
FAILING = """
import os
import pytest

@pytest.fixture
def server():
    raise OSError("no port is free")

def test_set_up(server):
    pass

def test_long_difference():
    assert list(range(500)) == list(range(1, 501)), "the looks differ"

def test_crash():
    os._exit(1)

@pytest.mark.parametrize("number", range({cases}))
def test_cases(number):
    raise ValueError(f"case {{number}} is wrong")
"""


@pytest.mark.parametrize(("cases", "said"), [(2, "test_cases[1] … case 1 is wrong"), (50, "test_cases … 50 … wrong")])
def test_the_end_of_the_log_has_each_failure(tmp_path, monkeypatch, cases, said):
    (tmp_path / "test_all.py").write_text(FAILING.format(cases=cases), encoding="utf-8")
    monkeypatch.setenv("CI", "true")  # pytest then shortens nothing
    monkeypatch.setenv("PYTHONPATH", str(REPOSITORY))
    monkeypatch.setenv("PYTEST_DISABLE_PLUGIN_AUTOLOAD", "1")
    command = [sys.executable, "-m", "pytest", "-p", "tests.failures", "-p", "xdist.plugin", "-n", "1"]
    log = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True).stdout
    end = log.splitlines()[-39:]  # make adds one line
    reasons = ["test_set_up … no port is free", "test_long_difference … the looks differ", "test_crash … crashed", said]
    assert [reason for reason in reasons if not any(says(line, reason) for line in end)] == []
