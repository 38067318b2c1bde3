"""What the roles in a grammar mean: which arguments are tried for each, and when an event with them is possible."""

from __future__ import annotations

from typing import Any

from ..schedules.events import REPLICA_ROLES, Event
from . import Family
from .replica import World


def gone(replica: Any) -> bool:
    """Return whether a replica of the fixed version has left the group."""
    return hasattr(replica, "departed") and replica.me in replica.departed


def refusal(event: Event, world: World, family: Family) -> str | None:
    """Return why `event` cannot happen next, or None if it can. `world` holds the replicas of the fixed version."""
    roles = family.roles(event)
    for role in REPLICA_ROLES:
        if role in roles and gone(world[roles[role]]):
            return f"{roles[role]} has left; choose a replica that is still in the group"
    if "source" in roles and roles["source"] == roles["destination"]:
        return "source and destination are the same; name two replicas"
    if "number" in roles and (roles["source"], roles["number"]) not in world:
        return f"{roles['source']} has not made that many changes; choose an earlier one"
    if "new element" in roles and any(roles["new element"] in replica.added for replica in world.values()):
        return f"{roles['new element']} was added before, and can be added only once; choose another name"
    if "seen element" in roles and roles["seen element"] not in world[roles["replica"]].view():
        return f"{roles['replica']} does not see {roles['seen element']}; let it arrive there first"
    if "leaver" in roles and sum(not gone(replica) for replica in world.values()) == 1:
        return f"{roles['leaver']} is the last replica in the group, and one has to stay"
    return None


def outside(replica: Any, family: Family) -> tuple:
    """Return all that `following` depends on in a replica of the fixed version."""
    once = any("new element" in roles for roles in family.events.values())
    return gone(replica), tuple(replica.view()), frozenset(replica.added if once else ())
