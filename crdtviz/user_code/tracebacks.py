"""Describe an error in a user's code on one line, with the place where it was raised."""

import ast
import linecache
import os
import re
from pathlib import Path
from traceback import FrameSummary, TracebackException, walk_tb

from ..base.errors import OURS
from ..base.messages import Message, combined, parts

YOURS = "Your rule"  # the name of the class that contains a learner's function
THEIRS = "their folder"  # begins the name of the package in which a user's file is loaded
PYTHON = str(Path(os.__file__).parent) + os.sep  # the folder of the standard library


def describe(error: BaseException) -> str:
    """Describe an error on one line, with the line of the user's code that caused it, if there is one."""
    try:
        text = str(TracebackException.from_exception(error))  # works even if str(error) fails
    except Exception:  # Python 3.15 lists the files beside a missing module, and fails if it cannot find its package
        text = str(error)
    said = " ".join(f"{type(error).__name__}: {text}".removesuffix(": ").split())
    said = said.replace(f"'{YOURS}' object", "a replica")  # learners write no class
    said = re.sub(rf"{THEIRS} \d+\.?", ".", said)
    if isinstance(error, ImportError) and str(error.name).startswith(THEIRS) and not error.path:
        said += " (replace this import with the code that it needs, or copy or hand in the whole folder of the package)"
    if attribute := _meant_attribute(error):
        said = f"{said.partition('. Did you ')[0]}. Did you mean self.{attribute}?"
    line = users_line(error)
    if not line:
        return said
    if isinstance(error, NotImplementedError):  # as in an adapter: the code only repeats the message
        line, _ = parts(line)[0]
    return combined(said, " In " if said.endswith("?") else ", in ", line)


def _meant_attribute(error: BaseException) -> str:
    """Return the name in a NameError if the user's `self` has such an attribute, or else ""."""
    if type(error) not in (NameError, UnboundLocalError):
        return ""
    name = re.search(r"'(\w+)'", str(error))
    for frame, _ in walk_tb(error.__traceback__):
        is_method = "self" in frame.f_locals and not frame.f_code.co_filename.startswith(OURS)
        if name and is_method and name[1] in dir(frame.f_locals["self"]):
            return name[1]
    return ""


def loop_line(interrupt: BaseException | None) -> str:
    """Return the first line of the user's loop in which an interrupt arrived; without a loop, the line that ran.

    It is the outermost `while` or, if there is none, the outermost `for`.
    """
    if interrupt is None:  # the code has caught it
        return ""
    frames = _users_frames(interrupt)
    for kind in (ast.While, ast.For):
        for frame in frames:
            if number := _enclosing(kind, frame):
                return place(FrameSummary(frame.filename, number, frame.name))
    return users_line(interrupt)


def _enclosing(kind: type[ast.stmt], frame: FrameSummary) -> int:
    """Return the number of the line at which the outermost statement of a kind begins that a frame is in, or 0."""
    try:
        tree = ast.parse("".join(linecache.getlines(frame.filename)))
    except SyntaxError:
        return 0
    for node in ast.walk(tree):
        if isinstance(node, kind) and node.end_lineno:
            lines = range(node.lineno, node.end_lineno + 1)
            if frame.lineno in lines:
                return node.lineno
    return 0


def users_line(error: BaseException) -> str:
    """Return the innermost line of the user's code that an error passed through, or "" if there is none."""
    frames = _users_frames(error)
    return place(frames[-1]) if frames else ""


def _users_frames(error: BaseException) -> list[FrameSummary]:
    """Return the frames of the user's code that an error passed through, the outermost first."""
    frames = []
    for running, number in walk_tb(error.__traceback__):
        code = running.f_code
        linecache.checkcache(code.co_filename)  # the file may have been edited
        linecache.lazycache(code.co_filename, running.f_globals)
        frame = FrameSummary(code.co_filename, number, code.co_name)
        if place(frame):
            frames.append(frame)
    return frames


def place(frame: FrameSummary) -> str:
    """Return a line of the user's code with its place, or "" for one of this package or of Python's library."""
    file = frame.filename
    if file.startswith((OURS, "<frozen")) or ("site-packages" not in file and file.startswith(PYTHON)):
        return ""
    where = f" of {Path(file).name}" if Path(file).exists() else ""  # a notebook's cell has a random file name
    return combined(f"line {frame.lineno}{where}", Message(f"{frame.line}", "code"), separator=": ")
