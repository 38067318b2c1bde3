"""List the events that can happen next."""

from collections.abc import Iterator, Sequence
from itertools import product

from ..schedules.events import Event, keyed
from ..types import Family
from ..types.replica import World
from ..types.roles import candidates, edits, refusal
from .world import new_world

COLOURS = "red", "blue", "green", "yellow", "white", "black", "orange", "brown", "grey"  # values of an element


def following(
    world: World, family: Family, elements: Sequence[str], times: Sequence[int], blind: bool = False
) -> Iterator[Event]:
    """Yield every event that can happen next, in a fixed order. With `blind`, also removes of elements not shown.

    A value is one of the elements or, if the event names an element as well, a new colour.
    """
    pools = candidates(world, elements, times)
    shown = {}
    for name in pools["replica"]:
        view = family.view(world[name])
        shown[name] = [*map(family.display.names, view)]
    for kind, roles in family.events.items():
        if kind in family.edits:
            yield from edits(world, kind, roles)
            continue
        choices: list[Sequence]
        if coloured := keyed(roles):
            new = {element: new_colour(element, shown) for element in elements}
            choices = [[None] if role == "value" else pools[role] for role in roles]
        else:
            choices = [pools[role] for role in roles]
        for parts in product(*choices):
            if coloured:
                parts = tuple(new[parts[roles.index("element")]] if part is None else part for part in parts)
            if kind == family.removal and not blind:
                name, element, *_ = parts
                if all(names[0] != element for names in shown[name]):
                    continue
            if not refusal((kind, *parts), world, family):
                yield kind, *parts


def new_colour(element: str, shown: dict[str, list[tuple]]) -> str:
    """Return a colour that no replica shows as the value of an element, so that it makes a difference to write it."""
    taken = {names for view in shown.values() for names in view}
    return next((colour for colour in COLOURS if (element, colour) not in taken), COLOURS[0])


def first_schedule(family: Family, replicas: Sequence[str], elements: Sequence[str] = ("x",)) -> list[Event]:
    """Return the simplest schedule: one change and, if there are two replicas, a merge of it."""
    change = next(following(new_world(family.fixed, replicas), family, elements, [1]))
    return [change, *(("merge", replicas[0], name) for name in replicas[1:2])]


def latest(path: Sequence[Event], family: Family) -> int:
    """Return the latest timestamp in a schedule, or 0."""
    return max((family.roles(event).get("timestamp", 0) for event in path), default=0)


def ticks(path: Sequence[Event], family: Family) -> tuple[int, ...]:
    """Return the timestamps that can follow a schedule if clocks agree, but are coarse: the next one, or the latest."""
    now = latest(path, family)
    return (now + 1, now) if now else (1,)


def clock(number: int) -> tuple[int, ...]:
    """Return the timestamps to try for an event: they can be equal or go back, and 0 catches `if not time`."""
    return tuple(dict.fromkeys((number, max(number - 1, 1), 0)))
