"""What the roles in a grammar mean: which arguments are tried for each, and when an event with them is possible."""

import re
from collections.abc import Collection, Iterator, Sequence
from itertools import cycle
from typing import Any, cast

from ..base.words import amount
from ..schedules.events import REPLICA_ROLES, Event
from ..schedules.writing import show_event
from .family import Family
from .notation import Tombstone
from .replica import AddsOnce, HasLetters, Member, Replica, World

IMPLICIT = "replica", "destination", "number"  # roles that are not arguments of the method
OUTSIDER = "printer"  # the device that is tried for the role `outsider`
ALPHABETS = "xyzuvw", "PQRSTU", "klmnop", "123456"  # one for each replica, so a letter shows who typed it
_MEANS_TOMBSTONES = re.compile("tombstones?|†.+", re.IGNORECASE)  # as the element of a remove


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


def typed(replica: Replica) -> str:
    """Return the letters that a replica of the fixed text has received."""
    return "".join(map(str, cast(HasLetters, replica).letters))


def positions(roles: Collection[str], length: int) -> range:
    """Return where an edit with these roles can happen in a text. Only one with a letter can be at the end."""
    return range(length + 1 if "letter" in roles else length)


def edits(world: World, kind: str, roles: Collection[str]) -> Iterator[Event]:
    """Yield the inserts or the deletes that can happen next in a text. An insert has a new letter, if there is one."""
    used = "".join(map(typed, world.values()))
    for (name, replica), alphabet in zip(world.items(), cycle(ALPHABETS)):
        letter = [min(alphabet, key=used.count)] if "letter" in roles else []
        for position in positions(roles, len(replica.view())):
            yield kind, name, position, *letter


def call_method(replica: Replica, kind: str, arguments: Sequence, family: Family) -> Any:
    """Call the method of a replica for an event, and return its result.

    The positions in a schedule fit the fixed text, but with a different order of letters, a text can become shorter.
    Beyond its end, an insert appends, and a delete does nothing.
    """
    if kind in family.edits:
        position, *letter = arguments
        length = len("".join(family.view(replica)))
        if not letter and position >= length:
            return None
        arguments = min(position, length), *letter
    return getattr(replica, kind)(*arguments)


def refusal(
    event: Event,
    world: World,
    family: Family,
    *,
    from_departed: bool = False,
) -> str | None:
    """Return why `event` cannot happen next, or None if it can. `world` holds the replicas of the fixed version.

    from_departed: whether the state of a replica that has left may still arrive. Searches and games do not try that.
    """
    roles = family.roles(event)
    if "leaver" in family.all_roles:
        sends_state = event[0] == "merge" or family.is_late(event)
        excepted = "source" if from_departed and sends_state else ""
        for role in REPLICA_ROLES:
            if role in roles and role != excepted and gone(world[roles[role]]):
                return f"{roles[role]} has left; choose a replica that is still in the group"
    if "source" in roles and roles["source"] == roles["destination"]:
        return "source and destination are the same; name two replicas"
    if "number" in roles and (roles["source"], roles["number"]) not in world:
        return _no_such_change(roles["source"], world)
    if "new element" in roles and any(roles["new element"] in ever_added(replica) for replica in world.values()):
        return f"{roles['new element']} was added before, and can be added only once; choose another name"
    if "seen element" in roles and roles["seen element"] not in world[roles["replica"]].view():
        return _unseen(roles["replica"], roles["seen element"], world, family)
    if "text position" in roles:
        return wrong_edit(roles, len(world[roles["replica"]].view()))
    if "leaver" in roles and sum(not gone(replica) for replica in world.values()) == 1:
        return f"{roles['leaver']} is the last replica in the group, and one has to stay"
    return None


def _no_such_change(name: str, world: World) -> str:
    """Return why a replica cannot send a delta with a number that it has not reached."""
    if (name, 1) not in world:
        return f"{name} has made no change yet, and can send only its own as deltas; let {name} make one first"
    return f"{name} has not made that many changes; choose an earlier one"


def _unseen(name: str, element: str, world: World, family: Family) -> str:
    """Return why a replica cannot remove an element that it does not show in the fixed version."""
    if Tombstone(element) in family.beside(world[name]):
        reason = f"in the fixed version, {element} was removed at {name} before"
        return f"{reason}, and this model removes an element only once; choose another element"
    if "new element" in family.all_roles and not any(element in ever_added(one) for one in world.values()):
        remedy = "add it first"
        if "purge" in family.events and _MEANS_TOMBSTONES.fullmatch(element):
            purge = show_event(("purge", name))
            remedy = f'to delete tombstones, write "{purge}"'
        return f"{name} does not see {element}, because nobody has added it; {remedy}"
    return f"{name} does not see {element} in the fixed version; let it arrive there first"


def wrong_edit(roles: dict, length: int) -> str | None:
    """Return why an insert or a delete with these arguments does not fit a text of some length, or None."""
    if len(roles.get("letter", "")) > 1:
        return "an insert has one letter; write a step for each"
    last = len(positions(roles, length)) - 1
    if last < 0:
        return f"{roles['replica']}'s text is empty; insert a letter first, or let one arrive"
    if roles["text position"] > last:
        return f"{roles['replica']}'s text has {amount(length, 'letter')}; choose a position from 0 to {last}"
    return None


def outside(replica: Replica, family: Family) -> tuple:
    """Return all in a replica of the fixed version that decides which events are possible."""
    if "letter" in family.all_roles:
        return *family.view(replica), typed(replica)
    if family.display.is_value:
        return (gone(replica),)
    added = ever_added(replica) if "new element" in family.all_roles else ()
    return gone(replica), tuple(family.view(replica)), frozenset(added)
