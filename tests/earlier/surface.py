"""List what a version of the package offers: its exports, their public members, and what lessons and docs import.

A line is `module`, `module:name` or `module:Class.name`. Arguments follow in brackets; `=` marks an optional one.
Attributes that only instances have are not listed: a file in programs/ has to read them.
"""

from __future__ import annotations

import ast
import inspect
import json
import pkgutil
import re
from collections.abc import Iterator
from enum import EnumType
from functools import cached_property
from importlib import import_module
from pathlib import Path
from types import FunctionType, ModuleType
from typing import Any

from tools.shared.course import lesson_files

DOCS = ["README.md", "CONTRIBUTING.md", *Path("docs").glob("*.md")]
METHODS = (FunctionType, classmethod, staticmethod, property, cached_property)


def arguments(held: Any) -> str:
    """Return the arguments of a function or class, as in `(family, version, law=, *, graph=)`; or else ""."""
    if not inspect.isclass(held) and not inspect.isfunction(inspect.unwrap(held)):
        return ""
    if isinstance(held, EnumType):  # its arguments depend on the version of Python
        return ""
    try:
        given = inspect.signature(held).parameters.values()
    except ValueError:  # a class that takes the arguments of a built-in one
        return ""
    plain = [one.replace(annotation=one.empty, default=one.empty if one.default is one.empty else 0) for one in given]
    return str(inspect.Signature(plain)).replace("=0", "=")


def defined(module: ModuleType) -> set[str]:
    """Return the public names that a module defines, or exports with `import name as name`."""
    names = set()
    for node in ast.parse(inspect.getsource(module)).body:
        if isinstance(node, ast.FunctionDef | ast.ClassDef):
            names.add(node.name)
        elif isinstance(node, ast.Assign | ast.AnnAssign):
            targets = node.targets if isinstance(node, ast.Assign) else [node.target]
            names |= {part.id for target in targets for part in ast.walk(target) if isinstance(part, ast.Name)}
        elif isinstance(node, ast.ImportFrom):
            names |= {alias.name for alias in node.names if alias.name == alias.asname}
    return {name for name in names if not name.startswith("_")}


def public_members(held: type, docs: str) -> Iterator[str]:
    """Yield the public methods and properties of a class, and the attributes that its docstring or the docs name."""
    own = inspect.getdoc(held) or ""
    headings = " ".join(re.findall(r"^([\w, ]+):", own, re.MULTILINE))
    named = {*re.findall(r"\w+", headings), *re.findall(r"`(\w+)[`(]", own), *re.findall(r"[\w)\]]\.(\w+)", docs)}
    for base in held.__mro__:
        if not base.__module__.startswith("crdtviz"):
            continue
        for name, member in vars(base).items():
            if not name.startswith("_") and (name in named or isinstance(member, METHODS)):
                yield name


def imported(docs: str) -> Iterator[tuple[str, str]]:
    """Yield the module and the name of everything that the lessons and the docs import from the package."""
    lessons = [json.loads(file.read_text(encoding="utf-8")) for file in lesson_files()]
    cells = ["".join(cell["source"]) for lesson in lessons for cell in lesson["cells"]]
    for path, names in re.findall(r"from (crdtviz[\w.]*) import (\w+(?:, \w+)*)", "\n".join([docs, *cells])):
        yield from ((path, name) for name in names.split(", "))


def exported() -> Iterator[tuple[str, str]]:
    """Yield the module and the name of every export, both in the package and where it is defined."""
    package = import_module("crdtviz")
    yield from (("crdtviz", name) for name in package.__all__)
    for _, path, _ in pkgutil.walk_packages(["crdtviz"], "crdtviz."):
        module = import_module(path)
        for name in defined(module) & {*package.__all__}:
            if getattr(module, name) is getattr(package, name):
                yield path, name


def surface() -> Iterator[str]:
    """Yield the lines for the package in the current folder."""
    docs = "\n".join(Path(file).read_text(encoding="utf-8") for file in DOCS)
    for path, name in sorted({*exported(), *imported(docs)}):
        held = getattr(import_module(path), name)
        yield f"{path}:{name}{arguments(held)}"
        if path == "crdtviz" and inspect.isclass(held) and held.__name__ == name:
            for member in sorted({*public_members(held, docs)}):
                yield f"{path}:{name}.{member}{arguments(getattr(held, member))}"
