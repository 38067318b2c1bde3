"""Load a class that the user names."""

import os
import sys
from collections.abc import Sequence
from importlib import import_module
from importlib.machinery import ModuleSpec, PathFinder, SourceFileLoader
from importlib.util import module_from_spec, spec_from_file_location
from inspect import isfunction
from itertools import count
from pathlib import Path
from types import ModuleType
from typing import Any

from ..base.errors import ScheduleError
from ..base.words import listed, short
from ..user_code.guard import guarded, users_call
from ..user_code.signatures import signature
from ..user_code.tracebacks import THEIRS, describe

_folders: set[Path] = set()  # from which files were loaded
_package_numbers = count(1)


def load(name: str | Path) -> Any:
    """Load the class that `package.module:MySet` or `homework.py:MySet` names, or a function that stands for a rule.

    A loaded file can import the modules in its folder and in its package. The commands also look for a module such as
    `my_set:MySet` in the current folder. If several folders have a module of the same name, test each class before you
    load the next one.

    Raises ScheduleError if that fails.
    """
    name = str(name)
    place, _, called = name.rpartition(":")
    if not place or called.endswith(".py"):  # on Windows, a path has a colon of its own
        raise ScheduleError(f'{short(name)} does not name both a file and a class; write it as in "homework.py:MySet"')
    result = guarded(users_call, import_file if place.endswith(".py") else import_module, place)
    if result.failed and _is_another_kind_of_file(place):
        remedy = 'copy the class into one, and name it as in "homework.py:MySet"'
        raise ScheduleError(f"{short(place)} is not a .py file; {remedy}")
    if result.failed:
        raise ScheduleError(f"{short(name)} cannot be loaded: {describe(result.error)}")
    module = result.value
    if not hasattr(module, called):
        classes = _class_names(module)
        raise ScheduleError(f"{short(place)} has no class {short(called)}; it has {listed(classes) or 'none'}")
    found = getattr(module, called)
    is_rule = isfunction(found) and "self" in signature(found).parameters
    if not isinstance(found, type) and not is_rule:
        raise ScheduleError(f"{short(name)} is not a class or a function that takes self, but {short(found)}")
    return found


def _is_another_kind_of_file(place: str) -> bool:
    """Return whether a name stands for a file such as a notebook, rather than for a module or a .py file."""
    suffix = Path(place).suffix
    if suffix in ("", ".py"):
        return False
    return suffix == ".ipynb" or os.path.isfile(place)


def _class_names(module: ModuleType) -> list[str]:
    """Return the classes that a module defines. For a module of this package, add the models that it imports."""
    is_ours = module.__name__.startswith("crdtviz.")
    names = []
    for name, held in vars(module).items():
        if not isinstance(held, type):
            continue
        is_defined_here = held.__module__ == module.__name__
        is_model = held.__module__.startswith("crdtviz.models.")
        if is_defined_here or (is_ours and is_model):
            names.append(name)
    return names


def import_file(file: str) -> Any:
    """Import a Python file. It can import its neighbours, as with `python homework.py`, or as part of a package."""
    folder = Path(file).resolve().parent
    _forget_other_neighbours(folder)
    _folders.add(folder)
    sys.path.insert(0, str(folder))
    spec: Any = spec_from_file_location(f"{package_for(folder)}.their file", file)  # a name that no other module has
    module = sys.modules[spec.name] = module_from_spec(spec)
    spec.loader.exec_module(module)
    return module


def package_for(folder: Path) -> str:
    """Return the name of a new package for a file in a folder, so that its relative imports work.

    The package's `__init__.py` runs only if the file imports something from that package.
    """
    if _TheirPackages not in sys.meta_path:
        sys.meta_path.insert(0, _TheirPackages)
    names: list[str] = []
    while folder.name.isidentifier() and (folder / "__init__.py").exists():
        names.insert(0, folder.name)
        folder = folder.parent
    if names and str(folder) not in sys.path:
        sys.path.append(str(folder))  # for imports that begin with the name of the package
    root = ModuleType(f"{THEIRS} {next(_package_numbers)}")
    root.__path__ = [str(folder)]
    sys.modules[root.__name__] = root
    return ".".join([root.__name__, *names])


class _TheirPackages(SourceFileLoader):
    """Imports the packages around a user's file. If an `__init__.py` fails, that is an ImportError.

    A file that tries a relative import and then a plain one thus works as it does with `python homework.py`.
    """

    @classmethod
    def find_spec(
        cls,
        name: str,
        path: Sequence[str] | None,
        target: Any = None,
    ) -> ModuleSpec | None:
        spec = PathFinder.find_spec(name, path) if name.startswith(THEIRS) else None
        if spec and spec.origin and spec.origin.endswith("__init__.py"):
            spec.loader = cls(name, spec.origin)
        return spec

    def exec_module(self, module: ModuleType) -> None:
        try:
            super().exec_module(module)
        except ImportError:
            raise
        except (Exception, SystemExit) as error:
            raise ImportError(f"{type(error).__name__}: {error}").with_traceback(error.__traceback__) from None


def _forget_other_neighbours(folder: Path) -> None:
    """Forget the neighbours of files that were loaded earlier, if this folder has modules with the same names."""
    earlier = _folders - {folder}
    for name in {path.stem for path in folder.glob("*")} - {"crdtviz", "__main__"}:
        spec = getattr(sys.modules.get(name), "__spec__", None)
        if spec is None:
            continue
        places = spec.submodule_search_locations or [spec.origin or ""]
        if any(Path(place).parent in earlier for place in places):
            for loaded in list(sys.modules):
                if loaded.partition(".")[0] == name:
                    del sys.modules[loaded]
