"""Read, check and write schedules: JSON, or text with one event per line.

A schedule is a list of events. An event is a tuple: its kind, then the arguments that the data type's grammar lists for
that kind, for example `("merge", source, destination)`.
"""

from __future__ import annotations

import json
import shlex
from collections.abc import Mapping, Sequence
from typing import Any

from ..base.errors import ScheduleError, bounded, check_integer, check_list, check_name
from ..base.words import listed, short
from .formats import EVENTS, Parsed, event_place, parse
from .phrases import COUNT_ROLES, REPLICA_ROLES, Grammar, with_common
from .spelling import doubtful

Event = tuple

NAMES = 50  # most replicas in a schedule
STEPS, PEOPLE = 100, 8  # most events and replicas in a picture: drawing time grows with the square


def grammar(text: str) -> Grammar:
    """Return the grammar of a data type that is written as `add: replica, element; merge: source, destination`."""
    forms = (form.split(": ") for form in text.split("; "))
    return {kind: tuple(roles.split(", ")) for kind, roles in forms}


def read_schedule(schedule: Any, replicas: Any, grammar: Grammar) -> tuple[list[Event], tuple[str, ...]]:
    """Check a schedule and its replicas, and return them as a list of tuples and a tuple of names.

    schedule: a list of events, or text: one event per line, with `#` comments and with quotes around names that contain
        spaces; a JSON array; the output of `run --json` or `hunt --json`; or another form that `phrases` understands.
    replicas: a list of names.
    grammar: the events of the data type, such as `FAMILIES["or_set"].events`.

    Raises ScheduleError for any other input.
    """
    names = check_replicas(replicas)
    events, _, lines, _ = parse(schedule, grammar) if isinstance(schedule, str) else Parsed(schedule)
    known, places = frozenset(names), [event_place(*at) for at in enumerate(lines, 1)]
    numbered = enumerate(check_list(events, EVENTS, "events", "the schedule"), 1)
    return [check_event(event, number, known, grammar, *places[number - 1 :][:1]) for number, event in numbered], names


def parse_text(text: str, grammar: Grammar) -> Any:
    """Return the events that a text contains, with counts as integers; raises ScheduleError."""
    return parse(text, grammar).events


def named_replicas(schedule: Any, grammar: Grammar) -> list[str]:
    """List the replicas of a schedule (as for `read_schedule`), in order of first appearance.

    Our own JSON output lists them itself. Malformed events are skipped: `read_schedule` reports them. Raises
    ScheduleError for text that cannot be parsed, or in which a replica seems to be spelled in two ways.
    """
    events, given, lines, _ = parse(schedule, grammar) if isinstance(schedule, str) else Parsed(schedule)
    if given:
        return [*check_replicas(given)]
    uses: dict[str, list[int]] = {}  # the events that name a replica
    idle: set[str] = set()
    for number, event in enumerate(events if isinstance(events, (list, tuple)) else ()):
        if isinstance(event, (list, tuple)) and event and isinstance(event[0], str):
            for role, name in zip(with_common(grammar).get(event[0], ()), event[1:]):
                if role in REPLICA_ROLES and isinstance(name, str):
                    idle |= {name} if role == "source" and name not in uses else set()
                    uses.setdefault(name, []).append(number)
    if isinstance(schedule, str) and len(uses) <= NAMES:
        check_names([event if isinstance(event, (list, tuple)) else () for event in events or ()], uses, idle, lines)
    return list(uses)


def check_names(
    events: Sequence[Sequence], uses: Mapping[str, Sequence[int]], idle: set[str], lines: Sequence[int]
) -> None:
    """Raise ScheduleError if the names in a text are probably not meant like that.

    uses: the places of the events that name each replica.
    idle: the replicas that send their state before they have done or received anything.
    lines: the lines of the events.
    """

    def where(at: int) -> str:
        return event_place(at + 1, lines[at]) if lines else f"event {at + 1}"

    told = {at: [part for part in event if isinstance(part, str)] for at, event in enumerate(events)}
    merging = {name for words in told.values() if words[:1] == ["merge"] for name in words[1:]}
    changes = [at for at, words in told.items() if len(words) > 2 and words[0] in ("add", "rem", "write", "set")]
    if merging and changes and all(told[at][2] in merging and told[at][1] not in merging for at in changes):
        kind, item, replica = told[changes[0]][:3]
        remedy = f"the replica comes first, as in {kind} {short(replica)} {short(item)}"
        raise ScheduleError(f"{where(changes[0])}: {short(replica)} takes part in merges, so it is no item; {remedy}")
    if pair := doubtful({name: len(uses[name]) for name in uses}, idle):
        what = f"{short(pair[0])} and {short(pair[1])} may be the same replica"
        remedy = "use one spelling, or list all replicas yourself, as in --replicas a,b"
        raise ScheduleError(f"{where(max(uses[name][0] for name in pair))}: {what}; {remedy}")


def check_event(event: Any, number: int, replicas: frozenset[str], grammar: Grammar, where: str = "") -> Event:
    """Return event `number` as a tuple if the grammar and the replicas allow it; raises ScheduleError otherwise."""
    where = where or f"event {number}"
    if not isinstance(event, (list, tuple)) or not event:
        raise ScheduleError(f"{where}: an event is a list such as {as_list(grammar)}, not {short(event)}")
    kind, *arguments = event
    known = with_common(grammar)
    roles = known.get(kind) if isinstance(kind, str) else None
    if roles is None:
        raise ScheduleError(f"{where}: unknown event {short(kind)}; use one of {listed(known)}")
    if len(arguments) != len(roles):
        form = f"argument{'s' * (len(roles) > 1)} ({' '.join((kind, *roles))})"
        quotes = '; put "…" around a name with a space' if len(arguments) > len(roles) else ""
        late = len(arguments) == len(roles) - 1 and roles[-1] == "timestamp" and type(arguments[-1]) is str
        time = "; the time is missing: write it at the end, or in front of the line as a date or as 9:05" * late
        raise ScheduleError(f"{where}: {kind} takes {len(roles)} {form}, not {len(arguments)}{quotes}{time}")
    for role, value in zip(roles, arguments):
        if role in COUNT_ROLES:
            check_integer(value, role, where, COUNT_ROLES[role])
        else:
            check_name(value, role, where)
        if role in REPLICA_ROLES and value not in replicas:
            raise ScheduleError(f"{where}: unknown replica {short(value)}; use one of {listed(sorted(replicas))}")
        if role == "outsider" and value in replicas:
            raise ScheduleError(f"{where}: {short(value)} is a member; an observer needs a name of its own")
    return tuple(event)


def check_replicas(replicas: Any, what: str = "replicas") -> tuple[str, ...]:
    """Return the names of the replicas as a tuple; raises ScheduleError if there are none, or one occurs twice."""
    given = check_list(replicas, NAMES, "names", what)
    names = tuple(check_name(name, f"name {i}", what) for i, name in enumerate(given, 1))
    if not names:
        raise ScheduleError(f'{what}: name at least one, for example ["a", "b"]')
    if twice := sorted({name for name in names if names.count(name) > 1}):
        raise ScheduleError(f"{what}: {listed(twice)} occurs twice; list each name once")
    return names


def check_picture(schedule: Sequence[Event], replicas: Sequence[str]) -> None:
    """Raise ScheduleError if a schedule has too many events or replicas for a picture."""
    bounded(schedule, STEPS, "steps", "the picture")
    bounded(replicas, PEOPLE, "replicas", "the picture")


def as_list(grammar: Grammar) -> str:
    """Return the form of the grammar's first event as JSON, for error messages."""
    kind, roles = next(iter(grammar.items()))
    return json.dumps([kind, *roles])


def show_event(event: Event) -> str:
    """Write an event as a line of text that `read_schedule` accepts: `merge a b`, with quotes where needed."""
    return " ".join(str(part) if isinstance(part, int) else quoted(part) for part in event)


def quoted(name: str) -> str:
    """Write a name as in the text of a schedule, with quotes where needed."""
    safe = name if name.isalnum() else shlex.quote(name)
    return f"'{name}'" if safe == name and name.endswith((",", ";", ".")) else safe


def show_schedule(schedule: str | Sequence[Event]) -> str:
    """Write a schedule as text that `read_schedule` accepts: one event per line, or JSON if a name has a line break."""
    if isinstance(schedule, str):  # it is text already
        return schedule
    if any(str(part).splitlines() != [str(part)] for event in schedule for part in event):
        return json.dumps(schedule, ensure_ascii=False)
    return "\n".join(show_event(event) for event in schedule)
