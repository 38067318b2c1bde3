"""What the package needs to know about each data type in `models/`: its events, its invariant, and how it is drawn.

`replica` is the contract that each of these classes follows, and `family` describes a data type to the rest of the
package. Each data type has a file with the same name as its model.

To add an event to a data type, add it to `grammar(…)`, to the class and to tests/meaning.py. A new method can change
the verdict on a student's subclass that has one with the same name; see `subclasses`. To word an event differently, add
it to the type's `signs` (timelines), to SAYS in schedules/writing.py (sentences) and to TAPS in
widgets/games/phones.py (buttons).
"""

import re
from collections import ChainMap
from dataclasses import replace
from importlib import import_module

from ..base.errors import pick
from . import playlist
from .family import Family
from .operations import NETWORKS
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
NETWORK = re.compile(rf"[:,+]({'|'.join(NETWORKS)})(?=[:,+]|$)")  # in the name of a data type


def find(family: str | Family) -> Family:
    """Return a data type by its name. Raises ScheduleError for an unknown name.

    `lww_element_set:remove-wins` selects other semantics for the fixed version. `counter:repeated`, `text:reordered`
    and `text:repeated:reordered` select a network for operation-based classes; they can follow other semantics.
    """
    if isinstance(family, Family):
        return family
    if not isinstance(family, str):
        pick(family, KNOWN, "data type")  # it is none of them
    name, _, semantics = without_network(family).partition(":")
    found = KNOWN[pick(name, KNOWN, "data type")]
    if semantics:
        pick(semantics, [*found.promises, *NETWORKS], "semantics or network")
        events = dict(found.events)
        for kind in found.left_out(semantics):
            del events[kind]
        versions = found.versions | {"fixed": found.promises[semantics]}
        found = replace(found, events=events, versions=versions)
    networks = NETWORK.findall(family)
    return found.on(*networks) if networks else found


def without_network(name: str) -> str:
    """Return the name of a data type without the part that selects a network."""
    return NETWORK.sub("", name)


def name_of_type(family: Family) -> str:
    """Return the name by which `find` returns a data type, or "" for one that is not in KNOWN."""
    for name, known in KNOWN.items():
        for semantics, fixed in {"": known.fixed, **known.promises}.items():
            if family.fixed is fixed and family.events.items() <= known.events.items():
                return ":".join(filter(None, [name, semantics, *family.network]))
    return ""
