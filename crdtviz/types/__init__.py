"""The models: one file for each data type, with its events, its invariant, and three versions of its rule.

`replica` is the contract that each of these classes follows, `family` describes a data type to the rest of the package,
`roles` says which arguments its events can have, and `purging` when it may forget a tombstone. `displays` reads and
compares its views; `text_judge` judges those of a text, which has more than one right result. `looks` and `notation`
say how pictures show it. `operations` wraps an operation-based class, so that it can be run like the others.
"""

from collections import ChainMap
from dataclasses import replace
from importlib import import_module

from ..base.errors import pick
from . import playlist
from .family import Family
from .replica import Replica

__all__ = ["FAMILIES", "Family", "Replica", "find"]

FILES = [  # first the five failure families, in the order of the lessons
    "lww_element_set",
    "or_set",
    "mv_register",
    "causal_context",
    "tombstone_gc",
    "lww_map",
    "counter",
    "text",
]
FAMILIES: dict[str, Family] = {name: import_module(f".{name}", __name__).FAMILY for name in FILES}
# also a project for students, with no version to study; and what a program adds to FAMILIES
KNOWN: ChainMap[str, Family] = ChainMap({"playlist": playlist.FAMILY}, FAMILIES)


def find(family: str | Family) -> Family:
    """Return a data type by its name; `lww_element_set:remove-wins` selects other semantics for the fixed version.

    Raises ScheduleError for an unknown name.
    """
    if isinstance(family, Family):
        return family
    name, _, semantics = family.partition(":") if isinstance(family, str) else (family, "", "")
    found = KNOWN[pick(name, KNOWN, "data type")]
    if not semantics:
        return found
    return replace(
        found, versions=found.versions | {"fixed": found.promises[pick(semantics, found.promises, "semantics")]}
    )
