"""Read a schedule, from a list or a text, and check it against a grammar and the names of its replicas."""

import json
from collections.abc import Mapping, Sequence
from typing import Any

from ..base.errors import ScheduleError, check_integer, check_list, check_name, located, warn
from ..base.messages import Message, kinds, message_of
from ..base.words import amount, listed, series, short
from .events import (
    COUNT_ROLES,
    EVENTS,
    NAMES,
    REPLICA_ROLES,
    AmbiguousMerge,
    Event,
    Grammar,
    Shortened,
    event_place,
    replica_arguments,
    with_common,
    with_delta_step,
)
from .parsing.doubts import names_after_reset, without_its_word
from .parsing.formats import Parsed, Reading, parse_with_doubts, unreadable
from .parsing.refusals import NotUnderstood, how_to_write, left_out, refuse, refuse_guesses
from .parsing.samples import NamesByRole, present_names, sample_step
from .parsing.spelling import as_listed

Replicas = frozenset[str] | None  # None as long as they are not known


def read_schedule(
    schedule: Any,
    replicas: Any,
    grammar: Grammar,
    *,
    has_clocks: bool = False,
) -> tuple[list[Event], tuple[str, ...]]:
    """Check a schedule and its replicas, and return them as a list of tuples and a tuple of names.

    schedule: a list of events, or text: one event per line, with `#` comments and with quotes around names that contain
        spaces; a JSON array; the output of `run --json` or `hunt --json`; or another form that `forms` lists.
    replicas: a list of names. A name that differs from exactly one of them only in case means that one.
    grammar: the events of the data type, such as `FAMILIES["or_set"].events`.
    has_clocks: whether the run will have wrong clocks. If not, the output of a run that had one gets a warning.

    Raises ScheduleError for any other input and for a step whose meaning is in doubt, with a line of its message for
    each bad event. Issues a ScheduleWarning for a step that is clear, but may have a mistake.

    The project's page docs/schedules.md describes the formats. In more detail:

    - Tense never changes the meaning, and text in quotes is always one name. In a set, "insert" and "delete" mean
      `add` and `rem`. Terminal colours are ignored.
    - A word such as `my` or `the` is not part of the name after it. `my key` is therefore refused next to `her key`
      or `key`, unless both have quotes.
    - A replica can be a word with a capital letter or a number, as in `Phone A` or `node 1`. It needs quotes if that
      label could be something else in all its steps, as in `add node 1 milk`.
    - The text that `run` prints can be read if you repeat its `--clocks`. Sentences about what a replica shows are
      skipped. The text may be refused if a name has punctuation, or is a word such as `the` or `copy`.
    - A table or a JSON object can have an `amount`, or a `length` for a delete. A bare number after the replica of an
      increment is its amount, as in `increment,a,5`; write a time as `at 9:05`, or in a column with a header.
    - In CSV and TSV, a cell with letters is taken literally, even a space, a `#` or a line break. Put quotes around a
      cell that has one letter and spaces, and around spaces in a TSV without a header.
    - A row that begins with `#` is a comment. Below a header, it is refused if the `#` may be part of its first
      cell, as in `#DIV/0!`. A space after the `#` avoids that.
    - A time can be written as `1.2E+01`, if no digit is missing.
    - Dates count in seconds, or in a finer unit if one of them needs it. So do Unix times such as `1774432800.75`.
      Those of 13, 16 or 19 digits count in milli-, micro- or nanoseconds. A time with more than nine decimal places
      is refused. The output uses the unit of the times, and so do the numbers in `--clocks` that have none.
      `run --json` records a unit finer than seconds as `ticks_per_second`.
    - A date without a year is in the next year if it would otherwise be more than half a year before the previous
      date. The first such date is taken to be in a leap year.
    """
    if not isinstance(grammar, Mapping):
        expected = 'the events of a data type, such as FAMILIES["or_set"].events'
        raise ScheduleError(f"the grammar must be {expected}, not {short(grammar)}")
    names = check_replicas(replicas)
    reading = as_reading(schedule, grammar)
    refuse_guesses(reading.unsettled)  # an unlisted replica is refused below
    checked = check_events(reading.parsed, frozenset(names), grammar)
    for doubt in reading.unsettled:
        if not (doubt.clock and has_clocks):
            warn(doubt.message)
    return checked, names


def check_events(
    parsed: Parsed,
    replicas: Replicas,
    grammar: Grammar,
    *,
    earlier: Sequence[Event] = (),
) -> list[Event]:
    """Return events as tuples; raises one ScheduleError for all bad ones.

    earlier: the events before an edit. Examples in messages use their names if the schedule has too few.
    """
    events = check_list(parsed.events, EVENTS, "events", "the schedule")
    names: NamesByRole = {}
    if parsed.lines:  # only a text gets examples
        names = present_names([*events, *earlier], grammar, sorted(replicas or ()))
    checked = []
    problems: dict[object, ScheduleError] = {}
    for number, event in enumerate(events, 1):
        where = event_place(number, parsed.lines[number - 1] if parsed.lines else 0)
        try:
            checked.append(check_event(event, number, replicas, grammar, where, names=names))
        except ScheduleError as error:
            cause = frozenset(kinds(message_of(error)))  # if it has one, a single correction fixes all such events
            problems.setdefault(cause or number, error)
    refuse([*problems.values()])
    return checked


def readable(schedule: Any, grammar: Grammar) -> Reading:
    """Return the content of a schedule. If a line cannot be read, raise ScheduleError for it and all other bad ones."""
    reading = as_reading(schedule, grammar)
    if unreadable(reading.parsed.events):
        check_events(reading.parsed, None, grammar)
    return reading


def as_reading(schedule: Any, grammar: Grammar) -> Reading:
    """Return the content of a text, of a list of events, or of a text that was parsed before."""
    if isinstance(schedule, str):
        return parse_with_doubts(schedule, grammar)
    if isinstance(schedule, Reading):
        return schedule
    if hasattr(schedule, "schedule"):  # such as the result of a hunt
        raise ScheduleError(f"a {type(schedule).__name__} is not a schedule; pass its attribute .schedule")
    return Reading(Parsed(schedule), [])


def parse_text(text: str, grammar: Grammar) -> Any:
    """Return the events that a text contains, with counts as integers; raises ScheduleError."""
    return readable(text, grammar).parsed.events


def named_replicas(schedule: Any, grammar: Grammar) -> list[str]:
    """List the replicas of a schedule (as for `read_schedule`), in order of first appearance.

    Our own JSON output lists them itself. Malformed events are skipped: `read_schedule` reports them. Raises
    ScheduleError for text that cannot be parsed, whose meaning is in doubt, or in which a replica seems to be spelled
    in two ways. Issues a ScheduleWarning for a replica that may be a mistake.
    """
    (events, given, _, _), doubts, _ = readable(schedule, grammar)
    if given:
        return [*check_replicas(given)]
    refuse_guesses(doubts)
    for doubt in doubts:
        if doubt.replica:
            warn(doubt.message)
    names = [name for _, name in replica_arguments(events, grammar)]
    return list(dict.fromkeys(names))


def replicas_or_named(
    replicas: Sequence[str] | None,
    schedule: Any,
    grammar: Grammar,
) -> Sequence[str]:
    """Return the given replicas, or else those that the schedule names. Raises ScheduleError if there are none."""
    if replicas is not None:
        return replicas
    refuse_guesses(names_after_reset(schedule, grammar))  # for a list of events; a text is checked when it is parsed
    if names := named_replicas(schedule, grammar):
        return names
    check_events(as_reading(schedule, grammar).parsed, None, grammar)  # reports malformed events
    raise ScheduleError('the schedule names no replica; add an event, or list the replicas, for example ["a", "b"]')


def check_event(
    event: Any,
    number: int,
    replicas: Replicas,
    grammar: Grammar,
    where: str = "",
    *,
    names: NamesByRole | None = None,
    exact_case: bool = False,
) -> Event:
    """Return event `number` as a tuple if the grammar and the replicas allow it; raises ScheduleError otherwise.

    names: for an event that was written as text, the `present_names`. Messages then give examples with them.
    exact_case: whether "Ana" is refused if the replica is called "ana".
    """
    where = where or event_place(number)
    if isinstance(event, NotUnderstood):
        examples = how_to_write(grammar, event.kind, names=names or {})
        raise located(event.place, event.reason + examples)
    if isinstance(event, ScheduleError):  # a line that could not be read
        raise located(event.place, event.reason)
    if not isinstance(event, (list, tuple)) or not event:
        kind, first_roles = next(iter(grammar.items()))
        example = json.dumps([kind, *first_roles])
        raise located(where, f"an event is a list such as {example}, not {short(event)}")
    kind, *arguments = event
    known = with_common(grammar)
    roles = known.get(kind) if isinstance(kind, str) else None
    if roles is None:
        remedy = how_to_write(grammar, names=names) if names else f"use one of {listed(known)}"
        reason = left_out([str(kind)], grammar) if names else ""
        raise located(where, f"unknown event {short(kind)}; {reason or remedy}")
    if len(arguments) != len(roles):
        raise located(where, _wrong_length(event, roles, names))
    for place, (role, value) in enumerate(zip(roles, arguments)):
        if role in COUNT_ROLES:
            arguments[place] = check_integer(value, role, where, COUNT_ROLES[role])
        else:
            check_name(value, role, where)
        if isinstance(value, Shortened):
            if role in REPLICA_ROLES and replicas and as_listed(value.written, replicas) in replicas:
                raise located(where, without_its_word(value))
            arguments[place] = value = str(value)
        if role in REPLICA_ROLES and replicas is not None and value not in replicas:
            arguments[place] = as_listed(value, replicas)
            if exact_case or arguments[place] not in replicas:
                text = f"unknown replica {short(value)}; use one of {listed(sorted(replicas))}"
                if role == "source" and isinstance(event, AmbiguousMerge):
                    text = with_delta_step(text, grammar)
                raise located(where, Message(text, f"unknown replica {value}"))
        if role == "step sent" and value >= number:
            raise located(where, f"step {value} has not happened yet; name an earlier step, or 0 for the start")
        if role == "outsider" and replicas and as_listed(value, replicas) in replicas:
            raise located(where, f"{short(value)} is a member; an observer needs a name of its own")
    return kind, *arguments


def _wrong_length(event: Sequence, roles: Sequence[str], names: NamesByRole | None) -> str:
    """Say that an event has too few or too many arguments."""
    kind, *arguments = event
    if names and roles:
        what = f"{kind} needs the {series(roles)}, as in {sample_step(kind, roles, names)}"
    else:
        what = f"{kind} takes {amount(len(roles), 'argument')} ({' '.join((kind, *roles))}), not {len(arguments)}"
    if len(arguments) > len(roles):
        return f'{what}; put "…" around a name with a space'
    if len(arguments) == len(roles) - 1 and roles[-1] == "timestamp" and arguments:
        return f"{what}; {_time_or_other(arguments[-1], roles)}"
    return what


def _time_or_other(last: Any, roles: Sequence[str]) -> str:
    """Say what an event with a time lacks, if it has one argument too few and ends with `last`."""
    no_time = "the time is missing: write it at the end, or in front of the line as a date or as 9:05"
    other = f"add the {series(roles[:-1], 'or')}"
    if not isinstance(last, str):  # a number cannot be a name, so it is the time
        return other
    if last[:1].isdigit():
        return f"if {short(last)} is the time, {other}; otherwise, {no_time}"
    return no_time


def check_replicas(replicas: Any, what: str = "replicas") -> tuple[str, ...]:
    """Return the names of the replicas as a tuple; raises ScheduleError if there are none, or one occurs twice."""
    given = check_list(replicas, NAMES, "names", what)
    names = tuple(check_name(name, f"name {i}", what) for i, name in enumerate(given, 1))
    if not names:
        raise ScheduleError(f'{what}: name at least one, for example ["a", "b"]')
    if twice := sorted({name for name in names if names.count(name) > 1}):
        raise ScheduleError(f"{what}: {listed(twice)} occurs twice; list each name once")
    return names
