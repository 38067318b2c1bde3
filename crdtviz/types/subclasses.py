"""Tell what a user's subclass of one of our classes has changed, without running it."""

from __future__ import annotations

from collections.abc import Collection
from inspect import isfunction, unwrap
from typing import Any


def overridden(version: type, base: type) -> set[str]:
    """Return the methods of `base` that a subclass replaces. A wrapper that limits their time does not count."""
    names = set()
    for name, ours in vars(base).items():
        theirs: Any = getattr(version, name, None)
        if isfunction(ours) and theirs is not ours and unwrap(theirs) is not ours:
            names.add(name)
    return names


def inherits_storage(version: Any, base: Any, updates: Collection[str]) -> bool:
    """Return whether a class is a subclass of `base` that keeps its data in the same attributes."""
    if not issubclass(version, base):
        return False
    if version.__init__ is base.__init__ and getattr(version, "view", None) is getattr(base, "view", None):
        return True  # the usual case, which a search asks about in every step
    own = overridden(version, base)
    if "view" in own and own & {"__init__", *updates}:
        return False
    if own > {"__init__"}:
        code = getattr(unwrap(version.__init__), "__code__", None)
        return code is not None and "__init__" in code.co_names  # it calls that of `base`
    return True
