"""Show the values that the variables of a learner's function had when it raised an error."""

import sys
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from reprlib import Repr
from traceback import FrameSummary, walk_tb
from types import CodeType, FrameType, NoneType
from typing import Any

from ...base.words import ADDRESS, DICTIONARIES, series
from ...user_code.tracebacks import place

DATA = NoneType, int, float, str, tuple, list, set, frozenset, *DICTIONARIES


@contextmanager
def noting_variables() -> Iterator[None]:
    """Save the local variables at the moment of each error. Those of a comprehension would be gone afterwards."""
    former = sys.gettrace()
    sys.settrace(_note)
    try:
        yield
    finally:
        sys.settrace(former)


def _note(frame: FrameType, event: str, raised: Any) -> Any:
    frame.f_trace_lines = False
    if event == "exception":
        _, error, _ = raised
        noted = vars(error).setdefault("_variables", {})
        noted.setdefault(frame, dict(frame.f_locals))
    return _note


def values_at(error: BaseException | None) -> str:
    """Return a sentence with the variables of the learner's function in which an error was raised, or "".

    The values are complete only if the error was raised inside a `noting_variables` block.
    """
    variables: dict[str, Any] = {}
    noted = getattr(error, "_variables", {})
    for frame, line in walk_tb(error.__traceback__ if error else None):
        code = frame.f_code
        if not place(FrameSummary(code.co_filename, line, code.co_name)):
            continue
        if code.co_name.isidentifier():  # a generator expression only adds to the variables of its function
            variables = {}
        variables |= _variables(code, noted.get(frame, frame.f_locals))
    values = [f"`{name} = {as_python(value)}`" for name, value in variables.items()]
    return f"At that point, it had {series(values)}." if values else ""


def _variables(code: CodeType, local: Mapping[str, Any]) -> dict[str, Any]:
    """Return the local variables of a call. For an object such as `self`, return the fields that the code uses."""
    found = {}
    for name, value in local.items():
        if name.startswith(("_", ".")):  # it is unused, or Python's own
            continue
        if isinstance(value, DATA):
            found[name] = value
        elif hasattr(value, "__dict__") and not callable(value):
            for field, held in vars(value).items():
                if field in code.co_names and isinstance(held, DATA):
                    found[f"{name}.{field}"] = held
    return found


def as_python(value: Any) -> str:
    """Return a value as Python prints it, but shortened, with its sets in order, and without addresses."""
    printer = Repr()
    printer.maxother = 200  # characters
    if isinstance(value, dict):
        value = dict(value)  # a defaultdict would also print its class
    return ADDRESS.sub("", printer.repr(value))
