"""Load a class that the user names, and describe the errors that users' code raises."""

from __future__ import annotations

import os
import sys
from importlib import import_module
from importlib.util import module_from_spec, spec_from_file_location
from pathlib import Path
from traceback import FrameSummary, TracebackException, extract_tb
from typing import Any

from ..base.errors import ScheduleError
from ..base.words import listed, short

YOURS = "Your rule"  # the name of the class that contains a learner's function
OURS = str(Path(__file__).parents[1]) + os.sep  # the folder of this package
PYTHON = str(Path(os.__file__).parent) + os.sep  # and that of the standard library


def load(name: str) -> type:
    """Load the class that `package.module:MySet` or `homework.py:MySet` names; raises ScheduleError if that fails."""
    place, _, called = name.rpartition(":")
    try:
        if place.endswith(".py"):
            # it can import its neighbours, as with `python homework.py`
            sys.path.insert(0, str(Path(place).resolve().parent))
            spec: Any = spec_from_file_location(f"their {place}", place)  # a name that no other module can have
            module = sys.modules[spec.name] = module_from_spec(spec)
            spec.loader.exec_module(module)
        else:
            module = import_module(place)
    except (Exception, SystemExit) as error:
        raise ScheduleError(f"{short(name)} cannot be loaded: {describe(error)}") from None
    if not hasattr(module, called):
        classes = [
            key for key, held in vars(module).items() if isinstance(held, type) and held.__module__ == module.__name__
        ]
        raise ScheduleError(f"{short(place)} has no class {short(called)}; it has {listed(classes) or 'none'}")
    found = getattr(module, called)
    if not isinstance(found, type):
        raise ScheduleError(f"{short(name)} is not a class, but {short(found)}")
    return found


def describe(error: BaseException) -> str:
    """Describe an error on one line, with the line of the user's code that caused it, if there is one."""
    text = str(TracebackException.from_exception(error))  # works even if str(error) fails
    said = " ".join(f"{type(error).__name__}: {text}".removesuffix(": ").split())
    said = said.replace(f"'{YOURS}' object", "self")  # learners write no class
    line = users_line(error)
    if isinstance(error, NotImplementedError):  # as in an adapter: the line only repeats the message
        line = line.partition(": raise ")[0]
    return f"{said}{' In' if said.endswith('?') else ', in'} {line}" if line else said


def users_line(error: BaseException) -> str:
    """Return the innermost line of the user's code that an error passed through, or "" if there is none."""
    return next((line for frame in reversed(extract_tb(error.__traceback__)) if (line := place(frame))), "")


def place(frame: FrameSummary) -> str:
    """Return a line of the user's code with its place, or "" for one of this package or of Python's library."""
    file = frame.filename
    if file.startswith((OURS, "<frozen")) or ("site-packages" not in file and file.startswith(PYTHON)):
        return ""
    where = f" of {Path(file).name}" if Path(file).exists() else ""  # a notebook's cell has a random file name
    return f"line {frame.lineno}{where}: {frame.line}"
