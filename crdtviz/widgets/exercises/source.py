"""Show source code in a lesson, exactly as it runs."""

import ast
import inspect
import linecache
from collections.abc import Iterator, Sequence
from contextlib import suppress
from typing import Any

from ...base.errors import ScheduleError
from ...base.words import short, unindented


class Program(str):
    """Python source, which a notebook shows with syntax highlighting."""

    def _repr_markdown_(self) -> str:
        return f"```python\n{self}\n```"


def program(*parts: Any, imports: Sequence[Any] = ()) -> Program:
    """Return the source code of classes and functions, for a notebook to show.

    parts: the classes and functions.
    imports: classes and functions that the parts need. The source begins with a line that imports each.

    For example, `program(MvRegister)` or `program(MvRegister.write)`.
    """
    gap = "\n\n\n" if isinstance(parts[0], type) else "\n\n"
    sources = [unindented(_source(part)).rstrip() for part in parts]
    if imports:
        lines = [f"from {needed.__module__} import {needed.__name__}" for needed in imports]
        sources.insert(0, "\n".join(lines))
    return Program(gap.join(sources))


def _source(part: Any) -> str:
    """Return the source of a class or function. Raises ScheduleError if it has none."""
    try:
        return inspect.getsource(part)
    except OSError, TypeError:
        if isinstance(part, type) and (source := _class_in_cell(part)):
            return source
    raise ScheduleError(f"{short(part)} has no source code; pass a class or function that a cell or a file defines")


def _class_in_cell(made: type) -> str:
    """Return the source of a class from a notebook, which `inspect` cannot find; or "".

    Of several definitions with its name, it is the one that contains a method of the class, or else the latest.
    """
    methods = [member.__code__ for member in vars(made).values() if inspect.isfunction(member)]
    source = ""
    for cell, node in _definitions(made.__name__):
        start = node.decorator_list[0].lineno if node.decorator_list else node.lineno
        lines = linecache.getlines(cell)[start - 1 : node.end_lineno]
        source = "".join(lines)
        numbers = range(start, start + len(lines))
        if any(code.co_filename == cell and code.co_firstlineno in numbers for code in methods):
            break
    return source


def _definitions(name: str) -> Iterator[tuple[str, ast.ClassDef]]:
    """Yield each definition of a class in the cells that have run, as (the cell's key in linecache, its node)."""
    for cell, entry in list(linecache.cache.items()):
        if len(entry) == 1 or entry[1] is not None:  # only files are loaded lazily or have a modification time
            continue
        with suppress(SyntaxError):
            tree = ast.parse("".join(linecache.getlines(cell)))
            for node in ast.walk(tree):
                if isinstance(node, ast.ClassDef) and node.name == name:
                    yield cell, node
