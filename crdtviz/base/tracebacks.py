"""Describe an error in a user's code on one line, with the place where it was raised."""

from __future__ import annotations

import os
from pathlib import Path
from traceback import FrameSummary, TracebackException, extract_tb

from .messages import Message, combined, parts

YOURS = "Your rule"  # the name of the class that contains a learner's function
OURS = str(Path(__file__).parents[1]) + os.sep  # the folder of this package
PYTHON = str(Path(os.__file__).parent) + os.sep  # and that of the standard library


def describe(error: BaseException) -> str:
    """Describe an error on one line, with the line of the user's code that caused it, if there is one."""
    text = str(TracebackException.from_exception(error))  # works even if str(error) fails
    said = " ".join(f"{type(error).__name__}: {text}".removesuffix(": ").split())
    said = said.replace(f"'{YOURS}' object", "a replica")  # learners write no class
    line = users_line(error)
    if not line:
        return said
    if isinstance(error, NotImplementedError):  # as in an adapter: the code only repeats the message
        line, _ = parts(line)[0]
    return combined(said, " In " if said.endswith("?") else ", in ", line)


def users_line(error: BaseException) -> str:
    """Return the innermost line of the user's code that an error passed through, or "" if there is none."""
    return next((line for frame in reversed(extract_tb(error.__traceback__)) if (line := place(frame))), "")


def place(frame: FrameSummary) -> str:
    """Return a line of the user's code with its place, or "" for one of this package or of Python's library."""
    file = frame.filename
    if file.startswith((OURS, "<frozen")) or ("site-packages" not in file and file.startswith(PYTHON)):
        return ""
    where = f" of {Path(file).name}" if Path(file).exists() else ""  # a notebook's cell has a random file name
    return combined(f"line {frame.lineno}{where}", Message(f"{frame.line}", "code"), separator=": ")
