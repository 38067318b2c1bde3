"""What an event is.

A schedule is a list of events. An event is a tuple: its kind, then an argument for each role that the grammar of the
data type lists for that kind, for example `("merge", source, destination)`. Each file in types/ has its own grammar.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping

from ..base.errors import Place

EVENTS = 1000  # most events in a schedule

Event = tuple

Grammar = Mapping[str, tuple[str, ...]]  # kind of event -> the roles of its arguments, in order
COMMON: Grammar = {  # the events that every data type has
    "reset": ("device",),
    "deliver": ("source", "destination", "step sent"),  # a merge of the state that the source had after an earlier step
}
COUNT_ROLES = {"timestamp": 0, "number": 1, "step sent": 0, "text position": 0}  # role -> the smallest integer allowed
REPLICA_ROLES = ("replica", "source", "destination", "leaver", "device")


def with_common(grammar: Grammar) -> Grammar:
    """Return a grammar with the events that every data type has."""
    return {**grammar, **COMMON, **grammar}  # its own events come first, and replace common ones of the same name


def keyed(roles: Iterable[str]) -> bool:
    """Return whether an event with these arguments sets the value of an element, as in a map."""
    return {"element", "value"} <= {*roles}


def event_place(number: int, line: int = 0, *, sentence: str = "") -> Place:
    """Return the place of an event, for messages: its number, and its line or what happens in it."""
    detail = f"line {line}" if line else sentence
    place = Place(f"event {number} ({detail})" if detail else f"event {number}")
    place.step = number
    place.sentence = sentence
    return place


def grammar(text: str) -> Grammar:
    """Return the grammar of a data type that is written as `add: replica, element; merge: source, destination`."""
    forms = (form.split(": ") for form in text.split("; "))
    return {kind: tuple(roles.split(", ")) for kind, roles in forms}
