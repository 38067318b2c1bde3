"""Mark tests and their cases: `make test` leaves out slow ones."""

from collections.abc import Callable, Iterable
from typing import Any

import pytest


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


def selected(request: pytest.FixtureRequest, argument: str) -> list:
    """The values that an argument has in the selected tests of a file. A fixture can prepare them all at once."""
    values = []
    for test in request.session.items:
        arguments = test.callspec.params if hasattr(test, "callspec") else {}
        if test.path == request.path and argument in arguments and arguments[argument] not in values:
            values.append(arguments[argument])
    return values


def _marked_except(mark: Callable, values: Iterable, quick: tuple) -> list:
    values = [*values]
    assert all(value in values for value in quick), f"{quick} are not all among the cases"
    return [value if value in quick else mark(value) for value in values]
