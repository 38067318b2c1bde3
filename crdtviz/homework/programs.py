"""Find the program to mark among the files of a submission, without running any of them."""

from __future__ import annotations

import ast
import re
import warnings
from pathlib import Path

from ..schedules.formats import decoded
from ..search.user_classes import calls
from ..types import find
from .cells import code_cells
from .files import CODE, Files


def candidates(files: Files, family: str, wanted: str) -> list[Path]:
    """Return the files that are most likely the student's program. There are several if nothing tells them apart."""
    ranks = {}
    for file, upload in files.uploads.items():
        if file.suffix in CODE:
            has_class, methods = fit(file, family, wanted)
            has_work = (has_class or methods > 0) and not is_outline(file, family)
            ranks[file] = has_work, has_class, not upload.replaced, methods
    best = max(ranks.values(), default=None)
    return [file for file, rank in ranks.items() if rank == best]


def fit(file: Path, family: str, wanted: str) -> tuple[bool, int]:
    """Return whether a file defines the class to mark, and how many of its methods: the largest is the best."""
    text = code_in(file)
    methods = sum(bool(re.search(rf"\bdef {name}\b", text)) for name in calls(find(family)))
    return bool(re.search(rf"\bclass {re.escape(wanted)}\b", text)), methods


def is_outline(file: Path, family: str) -> bool:
    """Return whether the methods in a file are still empty, as they were handed out."""
    try:
        with warnings.catch_warnings(action="ignore"):  # the teacher need not hear of a student's escape sequences
            tree = ast.parse(code_in(file))
    except (SyntaxError, ValueError, RecursionError, MemoryError):
        return False
    names = calls(find(family))
    methods = [node for node in ast.walk(tree) if isinstance(node, ast.FunctionDef) and node.name in names]
    return bool(methods) and all(is_placeholder(statement) for method in methods for statement in method.body)


def is_placeholder(statement: ast.stmt) -> bool:
    """Return whether a statement only stands for code that is still to be written, like `pass` or `return []`."""
    if isinstance(statement, (ast.Expr, ast.Return)):
        value = statement.value
        return value is None or isinstance(value, ast.Constant) or ast.unparse(value) in ("[]", "{}", "set()")
    return isinstance(statement, (ast.Pass, ast.Raise))


def code_in(file: Path) -> str:
    """Return the code in a Python file or a notebook; or, if the file is damaged, whatever can be read."""
    data = file.read_bytes()
    try:
        text = decoded(data).removeprefix("\ufeff")
        if file.suffix != ".ipynb":
            return text
        return "\n".join(code_cells(text).values())
    except (ValueError, LookupError, TypeError, RecursionError):
        return data.decode("latin-1")
