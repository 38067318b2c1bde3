"""The process that marks one file."""

import os
from threading import Event

import pytest

from crdtviz.homework.choices import mark
from crdtviz.homework.downloads import single
from crdtviz.homework.process import Marking
from tests.homework.marks import SANDBOX
from tests.homework.mocks import HERE


@pytest.fixture
def macos(monkeypatch):
    """There, a signal to a group whose processes have ended, but were not yet waited for, is not permitted."""

    def killpg(group, signal):
        raise PermissionError(1, "Operation not permitted")

    monkeypatch.setattr(os, "killpg", killpg, raising=False)


@pytest.mark.slow
def test_a_submission_is_marked_although_its_group_cannot_be_signalled(macos):
    row = mark(single(HERE / "right_tags.py"), Marking("or_set", "MySet", Event(), SANDBOX))
    assert row.result.total == 100


def test_a_process_that_does_not_end_is_stopped_although_its_group_cannot_be_signalled(macos, monkeypatch):
    monkeypatch.setattr("crdtviz.homework.process.SECONDS", 0)
    row = mark(single(HERE / "endless_rem.py"), Marking("or_set", "MySet", Event(), SANDBOX))
    assert "--seconds" in row.result.unmarked
