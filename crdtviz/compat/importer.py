"""Make the paths and names in `table` importable."""

from __future__ import annotations

import sys
from collections.abc import Callable
from importlib import import_module
from importlib.machinery import ModuleSpec, PathFinder
from importlib.util import module_from_spec
from types import ModuleType
from typing import Any

from .table import FORMER


def restore_names(module: ModuleType) -> None:
    """Give a module the names that it had in earlier releases. Its present names and `__all__` stay as they are."""
    for entry in FORMER[module.__name__.removeprefix("crdtviz.")].split():
        if "=" in entry:
            name, _, place = entry.partition("=")
            path, _, new_name = place.rpartition(".")
            names = {name: getattr(import_module(f"crdtviz.{path}"), new_name)}
        else:
            names = public_names(import_module(f"crdtviz.{entry}"))
        for name, value in names.items():
            vars(module).setdefault(name, value)


def _fill(module: ModuleType) -> None:
    """Give a module that no longer has a file its names, and an `__all__`."""
    restore_names(module)
    # `import *` must not replace a user's variables with submodules, such as `trace` or `player`
    vars(module)["__all__"] = [name for name, value in public_names(module).items() if type(value) is not ModuleType]


def public_names(module: ModuleType) -> dict[str, Any]:
    """Return what `from module import name` can import, except private names."""
    return {name: value for name, value in vars(module).items() if not name.startswith("_")}


class _RestoringLoader:
    """Wraps the loader of a module that still has a file, but has lost some names. The file can be in a ZIP archive."""

    def __init__(self, loader: Any):
        self._loader = loader

    def __getattr__(self, name: str) -> Any:
        return getattr(self._loader, name)

    def exec_module(self, module: ModuleType) -> None:
        self._loader.exec_module(module)
        restore_names(module)


class FormerModules:
    """The finder of all modules in the table, and the loader of those that no longer have a file."""

    def find_spec(self, name: str, path: Any = None, target: Any = None) -> ModuleSpec | None:
        package, _, former = name.partition(".")
        if package != "crdtviz" or former not in FORMER:
            return None
        on_disk = PathFinder.find_spec(name, path or [])
        if on_disk and on_disk.origin:  # without an origin, it is only an old folder that still has a __pycache__
            on_disk.loader = _RestoringLoader(on_disk.loader)  # type: ignore[assignment]
            return on_disk
        had_modules = any(other.startswith(f"{former}.") for other in FORMER)
        return ModuleSpec(name, self, is_package=had_modules)  # type: ignore[arg-type]

    def create_module(self, spec: ModuleSpec) -> None:
        """Let Python create an empty module."""

    def exec_module(self, module: ModuleType) -> None:
        first, *others = FORMER[module.__name__.removeprefix("crdtviz.")].split()
        if others or hasattr(module, "__path__"):
            _fill(module)
        else:  # it moved as a whole, so both paths lead to the same object
            sys.modules[module.__name__] = import_module(f"crdtviz.{first}")


def install(*functions: Callable) -> None:
    """Serve former paths from now on, and restore the former names of the modules that are loaded.

    functions: public functions with the name of a former module. They get its names, as in `crdtviz.hunt.seek`.
    """
    sys.meta_path.insert(0, FormerModules())
    for former in FORMER:
        module = sys.modules.get(f"crdtviz.{former}")
        if module and module.__name__ == f"crdtviz.{former}":
            restore_names(module)
    for function in functions:
        # loaded now, because a later import would replace the function in `crdtviz` with the module
        module = module_from_spec(ModuleSpec(f"crdtviz.{function.__name__}", None))
        _fill(module)
        sys.modules[module.__name__] = module
        vars(function).update(public_names(module))
