"""Settings for the tests of homework."""

import pytest


@pytest.fixture(scope="session")
def samples(exams):
    """A function that returns a part of the exam for a data type: enough to tell right classes from wrong ones."""
    return lambda family: exams(family)[:40]


@pytest.fixture
def short_exams(monkeypatch, samples):
    """For tests that are not about exact points: mark homework with these samples."""
    monkeypatch.setattr("crdtviz.homework.marking.exam", samples)
