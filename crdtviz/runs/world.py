"""A world holds all replicas. Create and copy one, find who takes part in an event, and ask a replica what it shows."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from itertools import islice
from typing import Any

from ..base.copies import Freezer
from ..base.words import short
from ..schedules.events import EVENTS, Event
from ..types import Family
from ..types.replica import Replica, World
from ..types.roles import gone

PRIME = "\u2032"
NO_RETURN = "Is a `return` missing, or inside a loop that had nothing to do?"


def new_world(version: type, replicas: Sequence, members: Sequence = ()) -> World:
    """Return new replicas of a version. Each is told the names of the `members`, by default those of all replicas."""
    return {name: version(name, members or replicas) for name in replicas}


def identities(schedule: Sequence[Event]) -> list[str]:
    """Return what replicas call themselves after each reset in a schedule: the name, with one more prime each time."""
    resets: list[str] = []
    names = []
    for kind, name, *_ in schedule:
        if kind == "reset":
            resets.append(name)
            names.append(name + PRIME * resets.count(name))
    return names


def call_parts(event: Event, world: World, family: Family) -> tuple[list, list, list]:
    """Return who runs the event (all replicas if it names none), the keys of the objects they get, other arguments."""
    roles = family.roles(event)
    here = roles.pop("replica", None) or roles.pop("destination", None)
    given = []
    if "number" in roles:  # the key of a delta
        given.append((roles.pop("source"), roles.pop("number")))
    elif "source" in roles:
        given.append(roles.pop("source"))
    return [here] if here else list(world), given, list(roles.values())


def next_delta(world: World, name: str) -> tuple[str, int]:
    """Return the key of the next delta that `name` makes."""
    return name, 1 + sum(isinstance(part, tuple) and part[0] == name for part in world)


def copied(world: World, parts: Collection | None = None, freezer: Freezer | None = None) -> World:
    """Return a world in which some `parts`, or all, are copies that share no mutable data with anything else."""
    freezer, parts = freezer or Freezer(), world if parts is None else parts
    return {part: freezer.copy(held) if part in parts else held for part, held in world.items()}


def call_method(replica: Replica, kind: str, arguments: Sequence, family: Family) -> Any:
    """Call the method of a replica for an event, and return its result.

    The positions in a schedule fit the fixed text, but with a different order of letters, a text can become shorter.
    Beyond its end, an insert appends, and a delete does nothing.
    """
    if kind in family.edits:
        position, *letter = arguments
        length = len(replica.view())
        if kind == "delete" and position >= length:
            return None
        arguments = min(position, length), *letter
    return getattr(replica, kind)(*arguments)


def views(
    replica: Replica,
    model: Replica,
    *,
    single: type | None = None,
) -> tuple[list, list]:
    """Return what a replica shows and what it should show. Once it has left the group, anything it shows is right."""
    seen = view_of(replica, single)
    return seen, seen if gone(model) else right_view(model, single)


def right_view(model: Replica, single: type | None) -> list:
    """Return what a replica of the fixed version shows."""
    return view_of(model, single) if single else list(model.view())


def as_only_item(shown: Any, single: type) -> list:
    """Return a number or a text as a list of one item, and an empty text as []. Raises TypeError for anything else."""
    if single is int and isinstance(shown, list) and len(shown) == 1:
        shown = shown[0]  # as in earlier lessons
    if not isinstance(shown, single) or isinstance(shown, bool):
        right = f"It must return {'an int' if single is int else 'a str'}"
        if shown is None:
            right = f"{NO_RETURN} {right}"
        raise TypeError(f"view returned {short(shown)}. {right}")
    return [] if shown == "" else [shown]


def view_of(replica: Replica, single: type | None = None) -> list:
    """Return what a replica shows, sorted; a map as `key: value`. Raises TypeError if that cannot be compared.

    single: as in the data type.
    """
    shown = replica.view()
    if single:
        return as_only_item(shown, single)
    if isinstance(shown, dict) and all(isinstance(value, str) for value in shown.values()):
        shown = [f"{key}: {value}" for key, value in shown.items()]
    try:
        seen = sorted(islice(shown, EVENTS + 1))  # it may have no end
        hash((*seen,))  # arrays and the like cannot be compared
        if isinstance(shown, (str, dict)) or len(seen) > EVENTS:
            raise TypeError
    except TypeError:
        right = "It must return a list of the visible items"
        if shown is None:
            right = f"{NO_RETURN} {right}"
        elif isinstance(shown, dict):
            right += ": for a set, such as the keys, list(…); for a map, each key with only its visible value"
        elif isinstance(shown, (list, tuple, set, frozenset)):
            right += ", which can be sorted and hashed, such as strings"
        raise TypeError(f"view returned {short(shown)}. {right}") from None
    return seen
