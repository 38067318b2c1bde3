"""Mark the cases of a test: `make test` leaves out everyday and slow ones, and .ci/run leaves out slow ones."""

from collections.abc import Callable, Iterable
from typing import Any

import pytest


def slow(*arguments: Any, **options: Any) -> Any:
    """A case that only `make test-all` runs, as in `[1366, slow(390)]` or `[("or_set", 4), slow("text", 5)]`."""
    return pytest.param(*arguments, marks=pytest.mark.slow, **options)


def everyday(*arguments: Any, **options: Any) -> Any:
    """A case that .ci/run includes, and `make test` does not."""
    return pytest.param(*arguments, marks=pytest.mark.everyday, **options)


def slow_except(values: Iterable, *kept: Any) -> list:
    """The values of one argument, all slow but some, as in `slow_except(FAMILIES, "or_set")`."""
    return _marked_except(slow, values, kept)


def everyday_except(values: Iterable, *kept: Any) -> list:
    """Like `slow_except`, but .ci/run includes the other values."""
    return _marked_except(everyday, values, kept)


def selected(request: pytest.FixtureRequest, argument: str) -> list:
    """The values that an argument has in the selected tests of a file. A fixture can prepare them all at once."""
    values = []
    for test in request.session.items:
        arguments = test.callspec.params if hasattr(test, "callspec") else {}
        if test.path == request.path and argument in arguments and arguments[argument] not in values:
            values.append(arguments[argument])
    return values


def _marked_except(mark: Callable, values: Iterable, kept: tuple) -> list:
    values = [*values]
    assert all(value in values for value in kept), f"{kept} are not all among the cases"
    return [value if value in kept else mark(value) for value in values]
