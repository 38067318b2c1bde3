"""Mark tests and their cases: `make test` leaves out slow ones, and some need a library that has a wheel."""

from collections.abc import Callable, Iterable
from typing import Any

import pytest
from packaging.requirements import Requirement

from tests import GROUPS


def slow(*arguments: Any) -> Any:
    """A slow case, as in `[1366, slow(390)]` or `[("or_set", 4), slow("text", 5)]`."""
    return pytest.param(*arguments, marks=pytest.mark.slow)


def everyday(*arguments: Any, **options: Any) -> Any:
    """A slow case that .ci/run includes."""
    return pytest.param(*arguments, marks=[pytest.mark.slow, pytest.mark.everyday], **options)


def slow_except(values: Iterable, *quick: Any) -> list:
    """The values of one argument, of which only some are quick, as in `slow_except(FAMILIES, "or_set")`."""
    return _marked_except(slow, values, quick)


def everyday_except(values: Iterable, *quick: Any) -> list:
    """Like `slow_except`, but .ci/run includes the slow values."""
    return _marked_except(everyday, values, quick)


def _marked_except(mark: Callable, values: Iterable, quick: tuple) -> list:
    values = [*values]
    assert all(value in values for value in quick), f"{quick} are not all among the cases"
    return [value if value in quick else mark(value) for value in values]


def left_out(**environment: str) -> set[str]:
    """The libraries that `make test` does not install here, or on another Python: `left_out(python_version="3.15")`."""
    conditional = [one for one in map(Requirement, GROUPS["test"]) if one.marker]
    return {one.name for one in conditional if not one.marker.evaluate(environment)}


def needs(library: str) -> pytest.MarkDecorator:
    """Skip a test where a library is left out. If it is missing for another reason, the test fails."""
    return pytest.mark.skipif(library in left_out(), reason=f"{library} has no wheel for this version of Python")
