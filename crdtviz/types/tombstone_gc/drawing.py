"""What pictures show of a replica with tombstones, and of the acknowledgements that it has."""

from collections.abc import Iterator
from typing import Any

from ...base.words import printable, series, shown
from ...schedules.events import Event
from ..family import previous
from ..notation import EMPTY, Field, Row, cells, detail, initials, item, picture_of
from ..replica import World
from .invariant import asked_and_acks, reported, unconfirmed


def rows(world: World, me: str) -> list[Row]:
    """Return a row for each element and each tombstone, and one for the version vector."""
    replica = world[me]
    found = [[item(element)] for element in sorted(replica.live)]
    for element, *_ in sorted(replica.tombstones):
        found.append([item(element, removed=True), detail("tombstone")])
    if not replica.delivered:
        return found
    vector = cells(world, replica.delivered, initials(world, replica.delivered))
    return [*found, vector] if found else [[EMPTY], vector]


def evidence(event: Event, before: World, after: World) -> list[str]:
    """Say what an acknowledgement reports, or which numbers were acknowledged when a replica tried to purge."""
    kind, name, *_ = event
    if kind == "ack":
        return [printable(f"{name} acks {shown(before[name].delivered)}")]
    if kind != "purge" or not before[name].tombstones:
        return []
    replica = before[name]
    asked, acks = asked_and_acks(replica)
    members = replica.members - replica.departed
    stone = decisive_tombstone(replica, after[name].tombstones)
    element, origin, needed = stone
    silent = unconfirmed(stone, members, acks)
    others = unconfirmed(stone, set(asked) - members, acks)
    reports = _reports(origin, [*sorted(members), *others], acks)
    if not silent and not others:
        reports += " (all\xa0members)"
    needs = f"Needed for {element}" if len(replica.tombstones) > 1 else "Needed"
    notes = {needs: f"{origin}'s update\xa0{needed}", "Reported": reports}
    if others:
        notes["Waits for"] = shown(others)
    return [f"{printable(heading)}:\n{printable(text)}" for heading, text in notes.items()]


def _reports(origin: str, names: list[str], acks: dict) -> str:
    """Say how many updates of `origin` some devices have reported."""
    reports = [f"{reported(name, origin, acks)}\xa0by\xa0{name}" for name in names if name in acks]
    if missing := [name for name in names if name not in acks]:
        reports.append(f"none\xa0by\xa0{shown(missing)}")
    return ", ".join(reports)


def decisive_tombstone(replica: Any, kept: set[tuple]) -> tuple:
    """Return a tombstone that a purge treats wrongly, or else one that it drops, or else any."""
    _, acks = asked_and_acks(replica)
    members = replica.members - replica.departed
    stones: list[tuple] = sorted(replica.tombstones)
    purged = [stone for stone in stones if stone not in kept]
    stable = [stone for stone in stones if not unconfirmed(stone, members, acks)]
    mistaken = [stone for stone in stones if (stone in purged) != (stone in stable)]
    return (mistaken or purged or stones)[0]


def confirmations(worlds: list[World], me: str) -> Iterator[tuple[str, Row]]:
    """Yield what `me` stores and, for the tombstones that it may purge or has just purged, who has acknowledged."""
    yield from picture_of(rows)(worlds, me)
    before, mine = previous(worlds)[me], worlds[-1][me]
    alike: dict[tuple[Field, ...], list[str]] = {}  # the elements with the same acknowledgements
    for stone in sorted(before.tombstones | mine.tombstones):
        if mine.acks or stone[1] == mine.me or stone not in mine.tombstones:
            fields = acknowledgements(mine, stone)
            alike.setdefault(fields, []).append(stone[0])
    for fields, elements in alike.items():
        if fields:
            yield f"removal of {series(elements)}" if len(alike) > 1 else "", list(fields)
    removed, known = set(), set()
    for world in worlds:
        known |= {stone[0] for stone in world[me].tombstones}
        for replica in world.values():
            removed |= {stone[0] for stone in replica.tombstones}
    for how, names in (("has forgotten", known), ("does not know", removed - known)):
        if missed := sorted(names & mine.live):
            verb = "was" if len(missed) == 1 else "were"
            yield "", [Field(f"{how} that {series(missed)} {verb} removed", "off")]


def acknowledgements(replica: Any, stone: tuple) -> tuple[Field, ...]:
    """Return a field for each other device: whether it has acknowledged a removal, or is not waited for."""
    asked, acks = asked_and_acks(replica)
    fields = []
    for name in sorted({*replica.members, *acks} - {replica.me}):
        departed = name in replica.departed
        if name not in asked:
            fields.append(Field(name, "off", "has left" if departed else "is not waited for"))
        elif unconfirmed(stone, [name], acks):
            note = "sent an ack that does not cover the removal" if name in acks else "has not acknowledged"
            fields.append(Field(name, "no", "has left, but is waited for" if departed else note))
        else:
            fields.append(Field(name, "yes", "has acknowledged"))
    return tuple(fields)


def stores(replica):
    """Yield the lines of a state in a merge graph."""
    held = [*sorted(replica.live), *(f"tombstone of {element}" for element, *_ in sorted(replica.tombstones))]
    if held:
        yield f"has {', '.join(held)}"
    if replica.delivered:
        yield f"vector {shown(replica.delivered)}"
