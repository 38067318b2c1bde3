"""A world holds all replicas. Create and copy one, and find who takes part in an event."""

from collections.abc import Collection, Sequence
from typing import Any

from ..models.common import fields_of
from ..schedules.events import Event
from ..types import Family
from ..types.replica import World
from ..user_code.copies import Freezer

PRIME = "\u2032"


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
    if "leaver" in roles and family.rejoin:
        roles["leaver"] = _present_name(roles["leaver"], world)
    return [here] if here else list(world), given, list(roles.values())


def _present_name(name: str, world: World) -> str:
    """Return the name that a replica got in its last reset, or else the given one."""
    own_name = str(getattr(world[name], "me", ""))
    return own_name if own_name.startswith(name + PRIME) else name


def next_delta(world: World, name: str) -> tuple[str, int]:
    """Return the key of the next delta that `name` makes."""
    return name, 1 + sum(isinstance(part, tuple) and part[0] == name for part in world)


def copied(world: World, parts: Collection | None = None, freezer: Freezer | None = None) -> World:
    """Return a world in which some `parts`, or all, are copies that share no mutable data with anything else."""
    freezer, parts = freezer or Freezer(), world if parts is None else parts
    return {part: freezer.copy(held) if part in parts else held for part, held in world.items()}


def as_version(replica: object, version: type) -> Any:
    """Return a replica that shares the data of this one, but has the rule of another version."""
    other: Any = object.__new__(version)
    for name, value in fields_of(replica).items():
        object.__setattr__(other, name, value)
    return other
