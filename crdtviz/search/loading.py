"""Load a class that the user names."""

from __future__ import annotations

import sys
from importlib import import_module
from importlib.util import module_from_spec, spec_from_file_location
from inspect import isfunction, signature
from pathlib import Path
from typing import Any

from ..base.errors import ScheduleError
from ..base.guard import guarded, users_call
from ..base.tracebacks import describe
from ..base.words import listed, short


def load(name: str) -> Any:
    """Load the class that `package.module:MySet` or `homework.py:MySet` names, or a function that stands for a rule.

    Raises ScheduleError if that fails.
    """
    place, _, called = name.rpartition(":")
    result = guarded(users_call, import_file if place.endswith(".py") else import_module, place)
    if result.failed:
        raise ScheduleError(f"{short(name)} cannot be loaded: {describe(result.error)}")
    module = result.value
    if not hasattr(module, called):
        classes = [
            key for key, held in vars(module).items() if isinstance(held, type) and held.__module__ == module.__name__
        ]
        raise ScheduleError(f"{short(place)} has no class {short(called)}; it has {listed(classes) or 'none'}")
    found = getattr(module, called)
    is_rule = isfunction(found) and "self" in signature(found).parameters
    if not isinstance(found, type) and not is_rule:
        raise ScheduleError(f"{short(name)} is not a class or a function that takes self, but {short(found)}")
    return found


def import_file(file: str) -> Any:
    """Import a Python file. It can import its neighbours, as with `python homework.py`."""
    sys.path.insert(0, str(Path(file).resolve().parent))
    spec: Any = spec_from_file_location(f"their {file}", file)  # a name that no other module can have
    module = sys.modules[spec.name] = module_from_spec(spec)
    spec.loader.exec_module(module)
    return module
