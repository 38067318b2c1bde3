"""Find the programs among the files of a submission, the most likely first, without running any of them."""

import ast
import re
from pathlib import Path
from typing import NamedTuple

from ..base.decoding import decoded
from ..search.user_classes import calls
from ..types import find
from .cells import code_cells, sources, syntax_tree
from .files import CODE, Files


class Rank(NamedTuple):
    """How likely a file is to be the student's program. An earlier field matters more than a later one."""

    has_work: bool  # it has the class or one of its methods, and is not the empty outline
    is_whole: bool  # it has the class, or all of its methods
    is_latest: bool
    has_class: bool
    methods: int


def ranked(files: Files, family: str, wanted: str) -> dict[Path, Rank]:
    """Return the files that may be the student's program, the most likely first."""
    ranks = {}
    for file, upload in files.uploads.items():
        if file.suffix in CODE:
            has_class, methods = fit(file, family, wanted)
            has_work = (has_class or methods > 0) and not is_outline(file, family)
            is_whole = has_class or methods == len(calls(find(family)))
            ranks[file] = Rank(has_work, is_whole, not upload.replaced, has_class, methods)
    best = max(ranks.values(), default=None)
    possible = [file for file, rank in ranks.items() if rank.has_work or rank == best]
    possible.sort(key=lambda file: ranks[file], reverse=True)
    return {file: ranks[file] for file in possible}


def fit(file: Path, family: str, wanted: str) -> tuple[bool, int]:
    """Return whether a file defines the class to mark, and how many of its methods: the largest is the best."""
    names = {name for code in _code_in(file) for name in _defined_in(code)}
    return wanted in names, len(names.intersection(calls(find(family))))


def is_outline(file: Path, family: str) -> bool:
    """Return whether the methods in a file are still empty, as they were handed out."""
    names = calls(find(family))
    with_methods = [code for code in _code_in(file) if not _defined_in(code).isdisjoint(names)]
    return bool(with_methods) and all(has_only_placeholders(code, family) for code in with_methods)


def has_stray_methods(file: Path, family: str) -> bool:
    """Return whether a file has a method that is not in a class at its top level, but in a block or in text."""
    names = calls(find(family))
    code = _code_in(file) if file.suffix in CODE else []
    for tree in filter(None, map(_parsed, code)):
        classes = [node for node in tree.body if isinstance(node, ast.ClassDef)]
        in_classes = [member for node in classes for member in node.body]
        for node in ast.walk(tree):
            if isinstance(node, ast.FunctionDef) and node.name in names and node not in in_classes:
                return True
            if isinstance(node, ast.Attribute) and node.attr in names and _is_set_on_a_class(node):
                return True
    text = _text_in(file)
    return "self." in text and any(f"def {name}(" in text for name in names)  # an outline does not use `self.`


def _is_set_on_a_class(attribute: ast.Attribute) -> bool:
    """Return whether an attribute is assigned as in `MySet.merge = …`."""
    return isinstance(attribute.ctx, ast.Store) and ast.unparse(attribute.value) != "self"


def _text_in(file: Path) -> str:
    """Return what is never run in a file: the text cells of a notebook, or all of a file that is not a program."""
    if file.suffix == ".py":
        return ""
    text = decoded(file.read_bytes())
    if file.suffix != ".ipynb":
        return text
    try:
        return "\n".join(sources(text, code=False).values())
    except ValueError, LookupError, TypeError, RecursionError:
        return ""


def has_only_placeholders(code: str, family: str) -> bool:
    """Return whether some code is valid Python in which no method of a data type has been filled in."""
    tree = _parsed(code)
    if tree is None:
        return False
    names = calls(find(family))
    methods = [node for node in ast.walk(tree) if isinstance(node, ast.FunctionDef) and node.name in names]
    return all(is_placeholder(statement) for method in methods for statement in method.body)


def is_placeholder(statement: ast.stmt) -> bool:
    """Return whether a statement only stands for code that is still to be written, like `pass` or `return []`."""
    if isinstance(statement, (ast.Expr, ast.Return)):
        value = statement.value
        return value is None or isinstance(value, ast.Constant) or ast.unparse(value) in ("[]", "{}", "set()")
    return isinstance(statement, (ast.Pass, ast.Raise))


def _defined_in(code: str) -> set[str]:
    """Return the names of the classes, functions and methods in some code, even if it has a syntax error."""
    tree = _parsed(code)
    if tree is None:
        return set(re.findall(r"(?m)^[^#\n]*?\b(?:class|def) +(\w+)", code))
    kinds = ast.ClassDef, ast.FunctionDef
    return {node.name for node in ast.walk(tree) if isinstance(node, kinds)}


def _parsed(code: str) -> ast.Module | None:
    """Return the syntax tree of some code, or None if it is not valid Python."""
    try:
        return syntax_tree(code)
    except SyntaxError, ValueError, RecursionError, MemoryError:
        return None


def _code_in(file: Path) -> list[str]:
    """Return the code of a Python file, or that of each cell of a notebook; or, if it is damaged, what can be read."""
    text = decoded(file.read_bytes())
    if file.suffix != ".ipynb":
        return [text]
    try:
        return list(code_cells(text).values())
    except ValueError, LookupError, TypeError, RecursionError:
        return [text]
