"""List what a version of the package offers: its modules, the public names that they define, and their arguments.

To record a release, run this at the top of its checkout:

    python - < tests/earlier/surface.py > tests/earlier/names_COMMIT.txt

A line is `module`, `module:name` or `module:Class.name`. Arguments follow in brackets; `=` marks an optional one.
"""

from __future__ import annotations

import ast
import inspect
import pkgutil
from collections.abc import Iterator
from importlib import import_module
from types import ModuleType
from typing import Any


def arguments(held: Any) -> str:
    """Return the arguments of a function or class, as in `(family, version, law=, *, graph=)`; or else ""."""
    if not inspect.isclass(held) and not inspect.isfunction(inspect.unwrap(held)):
        return ""
    try:
        given = inspect.signature(held).parameters.values()
    except ValueError:  # a class that takes the arguments of a built-in one
        return ""
    plain = [one.replace(annotation=one.empty, default=one.empty if one.default is one.empty else 0) for one in given]
    return str(inspect.Signature(plain)).replace("=0", "=")


def defined(module: ModuleType) -> set[str]:
    """Return the public names that a module defines, or exports with `__all__` or `import name as name`."""
    names = set(getattr(module, "__all__", ()))
    for node in ast.parse(inspect.getsource(module)).body:
        if isinstance(node, ast.FunctionDef | ast.ClassDef):
            names.add(node.name)
        elif isinstance(node, ast.Assign | ast.AnnAssign):
            targets = node.targets if isinstance(node, ast.Assign) else [node.target]
            names |= {part.id for target in targets for part in ast.walk(target) if isinstance(part, ast.Name)}
        elif isinstance(node, ast.ImportFrom):
            names |= {alias.name for alias in node.names if alias.name == alias.asname}
    return {name for name in names if not name.startswith("_")}


def surface() -> Iterator[str]:
    """Yield the lines for the package in the current folder."""
    for path in ["crdtviz", *(found.name for found in pkgutil.walk_packages(["crdtviz"], "crdtviz."))]:
        yield path
        module = import_module(path)
        for name in sorted(defined(module)):
            held = getattr(module, name)
            yield f"{path}:{name}{arguments(held)}"
            if inspect.isclass(held) and held.__module__ == path:
                for member in sorted(member for member in vars(held) if not member.startswith("_")):
                    yield f"{path}:{name}.{member}{arguments(getattr(held, member))}"


if __name__ == "__main__":
    print("\n".join(surface()))
