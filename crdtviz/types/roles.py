"""What the roles in a grammar mean: which arguments are tried for each, and when an event with them is possible."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from typing import cast

from ..schedules.events import REPLICA_ROLES, Event
from .family import Family
from .replica import AddsOnce, Member, Replica, World

OUTSIDER = "printer"  # the device that is tried for the role `outsider`


def candidates(world: World, elements: Sequence[str], times: Sequence[int]) -> dict[str, Sequence]:
    """Return the arguments to try for each role."""
    replicas = [part for part in world if not isinstance(part, tuple)]
    return {
        **dict.fromkeys(REPLICA_ROLES, replicas),
        **dict.fromkeys(("element", "value", "new element", "seen element"), elements),
        "timestamp": times,
        "outsider": [] if OUTSIDER in world else [OUTSIDER],
        "number": sorted({part[1] for part in world if isinstance(part, tuple)}),  # of a delta
    }


def gone(replica: Replica) -> bool:
    """Return whether a replica of the fixed version has left the group. Only a Member can leave."""
    if not hasattr(replica, "departed"):
        return False
    member = cast(Member, replica)
    return member.me in member.departed


def ever_added(replica: Replica) -> Collection[str]:
    """Return the elements that were added at a replica of the fixed version, and cannot be added again."""
    return cast(AddsOnce, replica).added


def refusal(event: Event, world: World, family: Family) -> str | None:
    """Return why `event` cannot happen next, or None if it can. `world` holds the replicas of the fixed version."""
    roles = family.roles(event)
    if "leaver" in family.all_roles:
        for role in REPLICA_ROLES:
            if role in roles and gone(world[roles[role]]):
                return f"{roles[role]} has left; choose a replica that is still in the group"
    if "source" in roles and roles["source"] == roles["destination"]:
        return "source and destination are the same; name two replicas"
    if "number" in roles and (roles["source"], roles["number"]) not in world:
        return f"{roles['source']} has not made that many changes; choose an earlier one"
    if "new element" in roles and any(roles["new element"] in ever_added(replica) for replica in world.values()):
        return f"{roles['new element']} was added before, and can be added only once; choose another name"
    if "seen element" in roles and roles["seen element"] not in world[roles["replica"]].view():
        return f"{roles['replica']} does not see {roles['seen element']}; let it arrive there first"
    if "leaver" in roles and sum(not gone(replica) for replica in world.values()) == 1:
        return f"{roles['leaver']} is the last replica in the group, and one has to stay"
    return None


def outside(replica: Replica, family: Family) -> tuple:
    """Return all in a replica of the fixed version that decides which events are possible."""
    once = any("new element" in roles for roles in family.events.values())
    return gone(replica), tuple(replica.view()), frozenset(ever_added(replica) if once else ())
