"""Choose the class to mark among those that a student's file has defined."""

import inspect
import re
from collections.abc import Mapping
from textwrap import dedent
from typing import Any, NamedTuple

from ..base.errors import ScheduleError
from ..base.words import listed, series, unindented
from ..search.user_classes import calls, lacking
from ..types import Family, find
from .programs import has_only_placeholders


class Definition(NamedTuple):
    """A class, with the name that it was given and the place where that happened, such as "line 3" or "cell 2"."""

    name: str
    version: type
    place: str


class Definitions:
    """What a file has defined while it ran.

    classes: all classes in order, also those that a later one of the same name has replaced.
    failed: the classes and functions whose last definition could not be run, each with its error.
    """

    def __init__(self) -> None:
        self.classes: list[Definition] = []
        self.failed: dict[str, str] = {}
        self._seen: dict[str, Any] = {}

    def note(self, names: Mapping[str, Any], place: str) -> None:
        """Note what the statement at a place has changed in the names of the file."""
        self.classes = [each for each in self.classes if each.name in names]  # not those that were deleted
        for name, held in list(names.items()):
            if name in self._seen and self._seen[name] is held:
                continue
            self._seen[name] = held
            self.failed.pop(name, None)
            if isinstance(held, type):
                self.classes.append(Definition(name, held, place))

    def note_failure(self, code: str, error: str) -> None:
        """Note the classes and functions in some code that could not be run."""
        for name in re.findall(r"(?m)^(?:class|def) +(\w+)", dedent(code)):
            self.failed[name] = error

    def candidates(self, family: str, wanted: str) -> list[Definition]:
        """Return the class to mark, followed by the other classes that have all methods. Or raise ScheduleError.

        An empty outline is chosen only if there is nothing else.
        """
        data_type = find(family)
        suitable = [each for each in self.classes if _is_suitable(each.version, data_type)]
        written = [each for each in suitable if not is_empty(each.version, family)]
        latest = {each.name: each.version for each in written or suitable}
        chosen = choose(latest, data_type, wanted)
        by_class = {each.version: each for each in written or suitable}  # a class can have two names
        first = by_class.pop(chosen)
        others = [each for each in by_class.values() if written and not lacking(each.version, data_type)]
        return [first, *reversed(others)]


def choose(found: dict[str, type], family: Family, wanted: str) -> type:
    """Return the suitable class to mark: the one with the wanted name, or else the only one. Or raise ScheduleError."""
    for same in (str, lambda name: name.casefold().replace("_", "")):
        if alike := [held for name, held in found.items() if same(name) == same(wanted)]:
            return alike[-1]
    bases = {base for held in found.values() for base in held.__mro__[1:]}
    missing = {name: len(lacking(held, family)) for name, held in found.items() if held not in bases}
    best = [name for name in missing if missing[name] == min(missing.values())]
    if not best:
        raise ScheduleError(f"There is no class with the methods {series([*calls(family).values()])} at the top level")
    if best[1:]:
        raise ScheduleError(f"Several classes are suitable: {listed(best)}. Rename the one to mark to {wanted}")
    return found[best[0]]


def _is_suitable(held: type, family: Family) -> bool:
    """Return whether a class is a student's, and has an update."""
    if held.__module__.startswith("crdtviz."):
        return False
    return any(hasattr(held, kind) for kind in family.updates)


def is_empty(version: type, family: str) -> bool:
    """Return whether the methods of a class are still empty, as they were handed out."""
    for name in calls(find(family)):
        if not hasattr(version, name):
            continue
        try:
            code = unindented(inspect.getsource(getattr(version, name)))
        except OSError, TypeError:  # it is not written in Python
            return False
        if not code.startswith(f"def {name}(") or not has_only_placeholders(code, family):
            return False
    return True
