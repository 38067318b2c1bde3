"""Run a student's file or notebook, one statement at a time."""

import ast
import codeop
import os
import sys
from collections.abc import Callable, Iterator
from pathlib import Path
from types import ModuleType
from typing import Any, NamedTuple

from ..base.decoding import decoded
from ..search.loading import package_for
from ..user_code.guard import guarded, users_call
from ..user_code.tracebacks import describe
from .cells import code_cells
from .classes import Definitions
from .line_limit import Guard, Stopped

IMPORTS = ast.Import, ast.ImportFrom
DEFINITIONS = ast.FunctionDef, ast.ClassDef, ast.Assign, ast.AnnAssign, ast.TypeAlias
BLOCKS = ast.If, ast.For, ast.While, ast.With, ast.Try


def sources(file: Path) -> Iterator[Path]:
    """Yield a student's file, or each code cell of a notebook as a file, so that messages can name the line."""
    text = decoded(file.read_bytes())
    if file.suffix != ".ipynb":
        file.write_text(text, encoding="utf-8", newline="")
        yield file
        return
    for number, code in code_cells(text).items():
        place = file.with_name(f"cell {number}")
        place.write_text(code, encoding="utf-8")
        yield place


class Loaded(NamedTuple):
    """The result of running a student's file.

    error: the first statement that failed, or "". It may explain why there is no class. A failed import or an error of
        the system counts only if nothing else has failed.
    is_theirs: whether the student would get this error too, because no statement before it was left out or stopped.
    """

    names: dict[str, Any]
    error: str
    is_theirs: bool


def run(file: Path, guard: Guard, definitions: Definitions) -> Loaded:
    """Run a student's file.

    Statements run one by one, so that an error costs only what depends on it. Of a notebook, only imports,
    assignments, functions and classes are run.

    definitions: where to note the classes, and the definitions that fail.
    """
    name = "homework" if file.stem.partition(".")[0] in sys.modules else file.stem
    module, first, obstacle = ModuleType(name), "", ""
    has_run_all = True
    their_errors = set()
    vars(module)["get_ipython"] = guard.get_ipython
    module.__package__ = package_for(file.parent)
    sys.modules[name] = module
    sys.path.insert(0, str(file.parent))
    sys.path += [str(folder) for folder in file.parents[1:] if folder.is_relative_to(Path.cwd())]  # for `import src.a`
    os.chdir(file.parent)  # as in Jupyter

    # Unlike `compile`, this applies an import from __future__ to the statements that follow.
    compile_statement: Callable = codeop.Compile()

    def execute(statement: ast.stmt, source: Path) -> None:
        guard.enter(_place(statement, source))
        code = ast.Module([statement], [])
        exec(compile_statement(code, str(source), "exec"), vars(module))

    try:
        for source in sources(file):
            text = source.read_text(encoding="utf-8")
            try:
                tree = ast.parse(text, source.name)
            except (SyntaxError, ValueError) as error:
                definitions.note_failure(text, describe(error))
                first = first or describe(error)
                their_errors.add(describe(error))
                continue
            for statement in tree.body:
                if isinstance(statement, BLOCKS):  # in a notebook or under `if __name__`, it is not run
                    guard.lacking |= _needs_block(statement, source)
                if file.suffix == ".ipynb" and not (_imports(statement) or isinstance(statement, DEFINITIONS)):
                    has_run_all = False
                    continue
                guard.within(30 if _imports(statement) else 5)
                result = guarded(users_call, execute, statement, source)
                defined_at = source.name if file.suffix == ".ipynb" else f"line {statement.lineno}"
                definitions.note(vars(module), defined_at)
                if not result.failed:
                    continue
                if cause := guard.obstacle_behind(result.error):
                    obstacle = cause
                else:
                    cause = describe(result.error)
                    first = first or cause
                if isinstance(result.error, Stopped):
                    has_run_all = False
                if has_run_all:
                    their_errors.add(cause)
                guard.lacking |= dict.fromkeys(defined_by(statement), cause)
                definitions.note_failure(ast.unparse(statement), cause)
    except Exception as error:  # the notebook is damaged, for example
        return Loaded(vars(module), describe(error), is_theirs=True)
    cause = first or obstacle
    return Loaded(vars(module), cause, is_theirs=cause in their_errors)


def _place(statement: ast.stmt, source: Path) -> str:
    """Return where a statement is, as in "line 3 of cell 2"."""
    return f"line {statement.lineno} of {source.name}"


def _needs_block(block: ast.stmt, source: Path) -> dict[str, str]:
    """Return the names that a block defines, each with what to say if a method needs it and does not find it."""
    where = _place(block, source)
    return {name: f"`{name}` is defined only in the block at {where}, which was not run" for name in defined_by(block)}


def _imports(statement: ast.stmt) -> bool:
    """Return whether a statement is an import, or tries one."""
    if isinstance(statement, ast.Try):
        return any(map(_imports, statement.body))
    return isinstance(statement, IMPORTS)


def defined_by(statement: ast.stmt) -> Iterator[str]:
    """Yield the names that a statement may define, and "*" if it imports all names of a module."""
    for node in ast.walk(statement):
        if isinstance(node, ast.alias):
            yield node.asname or node.name.partition(".")[0]
        elif isinstance(node, (ast.ClassDef, ast.FunctionDef)):
            yield node.name
        elif isinstance(node, ast.Name) and isinstance(node.ctx, ast.Store):
            yield node.id
