"""The one way to run code that users wrote: limit its time, capture its output, and report how it ended.

An error counts as the user's only if it passed through their code: `record_origin` notes that. Errors of this
package and of callbacks are raised as usual, and so is a Ctrl+C.
"""

from collections.abc import Callable, Sequence
from contextlib import nullcontext
from enum import Enum
from math import inf
from typing import Any, NamedTuple

from .limits import TooLong, at_most, now
from .output import captured


class Outcome(Enum):
    """How a call or a search ended. Only a search can find a violation or an endless loop."""

    PASSED = "passed"
    VIOLATION = "violation"  # of the property that was tested
    ERROR = "error"  # in the user's code
    ENDLESS_LOOP = "endless loop"
    UNFINISHED = "unfinished"  # a limit on time or memory was reached


class Case(NamedTuple):
    """A schedule and its replicas. As the origin of an error, it ends with the event that raised it."""

    schedule: Sequence[tuple] = ()
    replicas: Sequence[str] = ()


class Result[Value](NamedTuple):
    """The result of `guarded`: what the call returned or, if it has `failed`, the error and its origin."""

    outcome: Outcome
    value: Value  # None if the call has failed
    error: Any = None
    origin: Case = Case()
    printed: str = ""

    @property
    def failed(self) -> bool:
        """Whether the call ended with an error or at its time limit."""
        return self.outcome is not Outcome.PASSED

    @property
    def timed_out(self) -> bool:
        """Whether the call reached its time limit."""
        return self.outcome is Outcome.UNFINISHED


def guarded[Value](
    action: Callable[..., Value],
    *arguments: Any,
    seconds: float = inf,
    quiet: bool = False,
) -> Result[Value]:
    """Call a function that runs a user's code, and return how that ended.

    quiet: whether to capture what is printed, and to refuse `input`.

    Once the time is up, the call is unfinished however it ends: the user's code may have caught the interrupt, and then
    returned something wrong or raised another error.
    """
    own_limit: type[TooLong] = TooLong
    if seconds < inf:  # a class of its own tells this limit from those of enclosing calls
        own_limit = type("TooLong", (TooLong,), {})
    value: Any = None
    error = None
    began = now()
    with captured() if quiet else nullcontext() as output:
        try:
            with at_most(seconds, error=own_limit):
                value, error = value_or_error(action, arguments)
        except own_limit as interrupt:
            error = interrupt
    printed = output.getvalue() if output else ""
    origin = None if error is None else origin_of(error)
    interrupted = seconds < inf and isinstance(error, own_limit)
    if isinstance(error, KeyboardInterrupt) and not interrupted:
        raise error
    if interrupted or now() - began > seconds:
        value = None
        return Result(Outcome.UNFINISHED, value, error, origin or Case(), printed)
    if error is None:
        return Result(Outcome.PASSED, value, printed=printed)
    if origin is None:
        raise error
    return Result(Outcome.ERROR, value, error, origin, printed)


def value_or_error(action: Callable, arguments: tuple) -> tuple[Any, BaseException | None]:
    """Call a function. Its error must not pass through a context manager, which would fail on a frozen dataclass."""
    try:
        return action(*arguments), None
    except BaseException as error:  # native libraries raise more than Exception, and `exit` does too
        return None, error


def goes_wrong(test: Callable, *arguments: Any, seconds: float = inf) -> bool:
    """Return whether a test finds a mistake. An error in the user's code counts as one, and so does a time-out."""
    result = guarded(test, *arguments, seconds=seconds)
    return result.failed or bool(result.value)


def never_fails(test: Callable, *arguments: Any) -> bool:
    """Return whether a test finds no mistake in many runs. A class with random results can pass a few by chance."""
    return not any(test(*arguments) for _ in range(20))


def in_time[Value](
    seconds: float,
    action: Callable[..., Value],
    *arguments: Any,
) -> Value:
    """Return the value of a call. Raises TimeoutError after `seconds`, and passes on the errors of the user's code."""
    result = guarded(action, *arguments, seconds=seconds)
    if result.timed_out:
        step = len(result.origin.schedule)
        raise TimeoutError(f"step {step} did not end in {seconds} seconds") from result.error
    if result.failed:
        raise result.error
    return result.value


def users_call(function: Callable, *arguments: Any) -> Any:
    """Call a function, and count all its errors as the user's, as in `guarded(users_call, rule, 1, 2)`."""
    try:
        return function(*arguments)
    except BaseException as error:
        if not origin_of(error):
            record_origin(error)
        raise


def record_origin(error: BaseException, schedule: Sequence = (), replicas: Sequence = ()) -> None:
    """Record that an error was raised in a user's code, and where."""
    vars(error)["_origin"] = Case(tuple(schedule), tuple(replicas))


def as_callback(function: Callable) -> Callable:
    """Return a function whose errors do not count against the code under test, even if it runs a class of its own."""

    def call(*arguments: Any) -> None:
        try:
            function(*arguments)
        except BaseException as error:
            vars(error).pop("_origin", None)
            raise

    return call


def origin_of(error: BaseException) -> Case | None:
    """Return where a user's code raised an error or was interrupted; None if it was not their code."""
    return vars(error).get("_origin")
