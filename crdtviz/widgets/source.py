"""Show source code in a lesson, exactly as it runs."""

from __future__ import annotations

import ast
import inspect
from collections.abc import Sequence
from textwrap import dedent
from typing import Any


class Program(str):
    """Python source, which a notebook shows with syntax highlighting."""

    whole = ""  # the class that it is a part of, as Markdown, to unfold below

    def _repr_markdown_(self) -> str:
        code = f"```python\n{self}\n```"
        rest = f"\n\n<details><summary>The whole class</summary>\n\n{self.whole}\n\n</details>"
        return code + rest if self.whole else code


def program(*parts: Any, only: Sequence[str] = (), whole: type | None = None) -> Program:
    """Return the source code of classes and functions, for a notebook to show.

    parts: the classes and functions.
    only: the methods to show in full, by name; of the others, only the signature is shown. By default, all of them.
    whole: a class whose source can be unfolded below, for example the one that a method belongs to.

    For example, `program(MvRegister, only=["write"])` or `program(MvRegister.write, whole=MvRegister)`.
    """
    gap = "\n\n\n" if isinstance(parts[0], type) else "\n\n"
    sources = [dedent(inspect.getsource(part)).rstrip() for part in parts]
    source = Program(gap.join(folded(source, only) if only else source for source in sources))
    if whole:
        source.whole = program(whole)._repr_markdown_()
    return source


def folded(source: str, only: Sequence[str]) -> str:
    """Return the source of a class with `...` as the body of every method that is not in `only`."""
    lines = source.splitlines()
    for part in reversed(ast.parse(source).body[0].body):  # type: ignore[attr-defined]
        if isinstance(part, ast.FunctionDef) and part.name not in only:
            indent = " " * part.col_offset
            returns = f" -> {ast.unparse(part.returns)}" if part.returns else ""
            signature = f"{indent}def {part.name}({ast.unparse(part.args)}){returns}: ..."
            lines[part.lineno - 1 : part.end_lineno] = [signature]
    return "\n".join(lines)
