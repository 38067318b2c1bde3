"""What an event is.

A schedule is a list of events. An event is a tuple: its kind, then an argument for each role that the grammar of the
data type lists for that kind, for example `("merge", source, destination)`. Each file in types/ has its own grammar.
"""

import re
from collections.abc import Iterable, Iterator, Mapping

from ..base.errors import Place, ScheduleError
from ..base.words import short

EVENTS = 1000  # most events in a schedule
NAMES = 50  # most replicas in a schedule

Event = tuple

Grammar = Mapping[str, tuple[str, ...]]  # kind of event -> the roles of its arguments, in order
COMMON: Grammar = {  # the events that every data type has
    "reset": ("device",),
    "deliver": ("source", "destination", "step sent"),  # a merge of the state that the source had after an earlier step
}
COUNT_ROLES = {"timestamp": 0, "number": 1, "step sent": 0, "text position": 0}  # role -> the smallest integer allowed
REPLICA_ROLES = ("replica", "source", "destination", "leaver", "device")
PARTY_ROLES = (*REPLICA_ROLES, "outsider")  # all who can take part in an event
BETWEEN_EVENTS = re.compile(r";|\n(?=[^\n;,:]+:)")  # in the text of a grammar


class AmbiguousMerge(list):
    """A merge that was written as `ben gets ana`. Its source may be meant as an item, as in `ben gets pills`."""


class Shortened(str):
    """A name that was written after a word such as `my` or `the`. Another name may differ from it only in that word."""

    word: str

    @property
    def written(self) -> str:
        """The name with that word."""
        return f"{self.word} {self}"


def with_delta_step(remedy: str, grammar: Grammar) -> str:
    """Return the remedy for a merge with a doubtful source. If there are deltas, it also says how to deliver one."""
    if "delta" not in grammar:
        return remedy
    return f'{remedy}; to deliver a delta, write its sender, its receiver and its number, as in "delta ana ben 1"'


def with_common(grammar: Grammar) -> Grammar:
    """Return a grammar with the events that every data type has."""
    return {**grammar, **COMMON, **grammar}  # its own events come first, and replace common ones of the same name


def named_arguments(events: object, grammar: Grammar) -> Iterator[tuple[int, str, str]]:
    """Yield the index of the event, the role and the name of each name in some events. Skip what is malformed."""
    if not isinstance(events, (list, tuple)):
        return
    known = with_common(grammar)
    for index, event in enumerate(events):
        if not isinstance(event, (list, tuple)) or not event:
            continue
        kind, *arguments = event
        if not isinstance(kind, str):
            continue
        for role, name in zip(known.get(kind, ()), arguments):
            if isinstance(name, Shortened):
                yield index, role, str(name)
            elif isinstance(name, str):
                yield index, role, name


def replica_arguments(events: object, grammar: Grammar) -> Iterator[tuple[int, str]]:
    """Yield the index of the event and the name of each replica in some events."""
    for index, role, name in named_arguments(events, grammar):
        if role in REPLICA_ROLES:
            yield index, name


def keyed(roles: Iterable[str]) -> bool:
    """Return whether an event with these arguments sets the value of an element, as in a map."""
    return {"element", "value"} <= {*roles}


def has_times(grammar: Grammar) -> bool:
    """Return whether any event of a data type has a timestamp."""
    return any("timestamp" in roles for roles in grammar.values())


def event_place(number: int, line: int = 0, *, sentence: str = "") -> Place:
    """Return the place of an event, for messages: its number, and its line or what happens in it."""
    detail = f"line {line}" if line else sentence
    place = Place(f"event {number} ({detail})" if detail else f"event {number}")
    place.step = number
    place.sentence = sentence
    return place


def grammar(text: str) -> Grammar:
    """Return the grammar of a data type that is written as `add: replica, element; merge: source, destination`.

    A line break can stand for a semicolon. Raises ScheduleError for a text in another form.
    """
    remedy = 'write it as in "add: replica, element; merge: source, destination"'
    if not isinstance(text, str) or not text.strip("; \t\r\n"):
        raise ScheduleError(f"{short(text)} is not the text of a grammar; {remedy}")
    events = {}
    for written in BETWEEN_EVENTS.split(text):
        form = " ".join(written.split())
        if not form:
            continue
        kind, _, rest = map(str.strip, form.partition(":"))
        roles = tuple(map(str.strip, rest.split(",")))
        if kind in events:
            raise ScheduleError(f"the grammar has the event {short(kind)} twice; list it once")
        if not kind or not all(roles) or ":" in rest:
            raise ScheduleError(f"{short(form)} in the grammar is not one event with its roles; {remedy}")
        mentions_a_replica = any(word in REPLICA_ROLES for word in rest.split())
        if mentions_a_replica and set(roles).isdisjoint(REPLICA_ROLES):
            raise ScheduleError(f"{short(form)} in the grammar lacks a comma between two roles; {remedy}")
        events[kind] = roles
    return events
