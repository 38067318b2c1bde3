"""Edit the text of a schedule: rename replicas, or translate it to another data type. Comments stay."""

import json
import re
from collections.abc import Callable, Mapping, Sequence
from typing import Any

from ...base.errors import ScheduleError
from ...base.words import isolate, series, short
from ...runs.merge_notation import own_or_typed
from ...schedules.events import EVENTS, REPLICA_ROLES, Event, with_common
from ...schedules.parsing.formats import (
    COMMENT,
    Reading,
    is_json,
    own_lines,
    split_words,
    without_comment,
)
from ...schedules.parsing.refusals import refuse, refuse_guesses
from ...schedules.parsing.samples import present_names
from ...schedules.reading import check_event, check_events, named_replicas, parse_text, read_schedule, readable
from ...schedules.writing import show_event
from ...types import FAMILIES, Family
from ..shared.new_names import taking_part

CHANGES = ("add", "rem", "write", "set")  # (kind, replica, item) and, in some data types, a value or a time
SAME = {"add": "write", "write": "add"}  # where a data type lacks one, it may have the other
AS_SET = {"add": (2, "yes"), "write": (1, "value")}  # where it has only `set`: the missing argument, and its place
GRAMMAR = with_common({kind: roles for family in FAMILIES.values() for kind, roles in family.events.items()})


def as_json(events: Sequence) -> str:
    """Write a schedule as JSON, with one event per line."""
    lines = ",\n ".join(json.dumps(event, ensure_ascii=False) for event in events)
    return f"[{lines}]"


def tidied(text: str, listed: Sequence[str], family: Family) -> str:
    """Return a schedule that follows another format in our own; what is no event becomes a comment.

    A line that may have been misread is kept as a comment next to its event.
    A text that cannot be read with this data type and the `listed` replicas comes back unchanged.
    """
    text = own_or_typed(text, family)
    try:
        reading = _certain(text, family)
        events, _, numbers, _ = reading.parsed
        read_schedule(events, listed, family.events)
    except ScheduleError:
        return text
    if is_json(text) and not numbers:
        return text if parse_text(text, {}) == events else as_json(events)
    if own_lines(text, family.events):
        return text
    new: list[str] = []
    doubtful = {doubt.line for doubt in reading.unsettled}
    for number, line in enumerate(text.splitlines(), 1):
        here = [show_event(event) for event, at in zip(events, numbers) if at == number]
        rest = line[len(COMMENT.sub(r"\1", line)) :] if here and number not in doubtful else line
        comment = re.sub(r"^\W*", "# ", rest) if re.search(r"\w", rest) else ""
        new += [*here[:-1], "  ".join(filter(None, [*here[-1:], comment]))]
    return "\n".join(new).strip("\n")


def misread(text: str, family: Family) -> str:
    """Say which lines of a schedule may have been misread, or return ""."""
    try:
        reading = _certain(own_or_typed(text, family), family)
        check_events(reading.parsed, None, family.events)
    except ScheduleError:  # `read` reports it
        return ""
    return "\n".join(f"⚠ {isolate(doubt.message)}." for doubt in reading.unsettled)


def _certain(text: str, family: Family) -> Reading:
    """Parse a schedule. Raises ScheduleError if its meaning is in doubt, whoever takes part."""
    reading = readable(text, family.events)
    refuse_guesses(reading.unsettled)
    return reading


def named_in(text: str, family: Family) -> list[str]:
    """Return the replicas that a schedule names, without warnings. Raises ScheduleError if one of them is in doubt."""
    reading = readable(own_or_typed(text, family), family.events)
    refuse_guesses(reading.doubts)
    return named_replicas(reading._replace(doubts=[]), family.events)


def kind_of(event: Any) -> str:
    """Return the kind of an event that was parsed, or "" if it is too malformed to have one."""
    if event and isinstance(event, list) and isinstance(event[0], str):
        return event[0]
    return ""


def edit(text: str, change: Callable[[list], list]) -> str:
    """Apply `change` to every event in the text of a schedule. Comments and malformed parts stay as they are."""
    if is_json(text):
        try:
            events = parse_text(text, {})
        except ScheduleError:
            return text
        if not isinstance(events, list):
            return text
        return as_json([change(event) if kind_of(event) else event for event in events])
    return "\n".join(edit_line(line, change) for line in text.split("\n"))


def edit_line(line: str, change: Callable[[list], list]) -> str:
    """Do the same for one line of text."""
    code = without_comment(line).rstrip()
    try:
        words: list = split_words(code, "")
    except ScheduleError:
        return line
    new = change(words) if words else words
    return line if new == words else show_event(tuple(new)) + line[len(code) :]


def rename(text: str, replicas: Mapping[str, str]) -> str:
    """Rename replicas in a schedule, given {old name: new name}. Items with the same name do not change."""

    def change(event: list) -> list:
        renamed = list(event)
        for place in _replica_places(event):
            name = event[place]
            renamed[place] = replicas.get(str(name), name)
        return renamed

    return edit(text, change)


def replicas_in(text: str) -> list:
    """Return the replicas that `rename` can find in a schedule, also in an invalid one."""
    found = []
    for event in _events_in(text):
        found += [event[place] for place in _replica_places(event)]
    return found


def _replica_places(event: list) -> list[int]:
    """Return the positions in an event that name a replica."""
    roles = GRAMMAR.get(event[0], ["replica"])
    given = roles[: len(event) - 1]  # an invalid event may lack arguments
    return [place for place, role in enumerate(given, 1) if role in REPLICA_ROLES]


def translate(text: str, family: Family) -> str:
    """Translate a schedule to another data type: add or remove times, and swap `add`, `write` and `set` where needed.

    An event that has no counterpart stays as it is, and `read` will reject it.
    """
    now = 0

    def change(event: list) -> list:
        nonlocal now
        kind, *parts = event
        if kind == "set" and "set" not in family.events and len(parts) in (3, 4):
            kind = "add" if "add" in family.events else "write"
            del parts[AS_SET[kind][0]]
        elif kind in AS_SET and "set" in family.events and len(parts) in (2, 3):
            place, name = AS_SET[kind]
            kind, *parts = change(["rem", *parts])
            return ["set", *parts[:place], name, *parts[place:]]
        kind = kind if kind in family.events else SAME.get(kind, kind)
        if kind not in CHANGES or kind not in family.events or len(parts) not in (2, 3):
            return event
        last = str(parts[2]) if parts[2:] else ""
        time = int(last) if last.isdecimal() and len(last) < 20 else None
        if kind in family.timed:
            now = max(now + 1 if time is None else time, now)
            return [kind, *parts] if len(parts) == 3 else [kind, *parts, now]
        return [kind, *parts] if time is None else [kind, *parts[:2]]

    return edit(text, change)


def left_out(original: str, translated: str) -> str:
    """Say which parts of its events a schedule has lost in `translate`, or return ""."""
    lost = set()
    for before, after in zip(_events_in(original), _events_in(translated)):
        if _has_time(before) and not _has_time(after):
            lost.add("times")
        if before[0] == "set" and after[0] != "set":
            lost.add("keys" if after[0] == "write" else "values")
    if not lost:
        return ""
    parts = series(sorted(lost))
    return f"This data type leaves out the {parts}. They return if you switch back before you change the schedule."


def _events_in(text: str) -> list[list]:
    """Return the events that `edit` can find in a schedule, also in an invalid one."""
    found = []

    def note(event: list) -> list:
        found.append(event)
        return event

    edit(text, note)
    return found


def _has_time(event: list) -> bool:
    """Return whether an event is an update that has a time as its last argument."""
    untimed = 4 if event[0] == "set" else 3
    return event[0] in CHANGES and len(event) > untimed


class Mismatch(ScheduleError):
    """A schedule that does not fit its data type or its replicas. `cause` is the message without the remedy."""

    def __init__(self, cause: str, remedy: str):
        super().__init__(f"{cause}: {remedy}.")
        self.cause = cause


def read(text: str, replicas: Sequence[str], family: Family) -> tuple[list[Event], tuple[str, ...]]:
    """Check a schedule and its replicas as `read_schedule` does, with messages that name the playground's controls.

    Raises Mismatch if nobody takes part or a step does not fit the data type, NewNames if a step needs somebody else,
    and ScheduleError for other invalid input.
    """
    if not replicas:
        raise Mismatch("Nobody takes part", "write a name under “Who takes part”, for example ana")
    events = _certain(text, family).parsed.events
    problems: list[ScheduleError] = []
    misfits = {}  # the kinds of the events that need another data type, by their step
    listed = events[:EVENTS] if isinstance(events, list) else []  # `read_schedule` reports anything else
    names = {} if is_json(text) else present_names(listed, family.events, replicas)
    for step, event in enumerate(listed, 1):
        kind = kind_of(event)
        if kind and kind not in with_common(family.events):
            misfits[step] = kind
            continue
        try:
            check_event(event, step, None, family.events, names=names)
        except ScheduleError as error:
            problems.append(error)
    if misfits:
        problems.insert(0, _mismatch(misfits, family))
    refuse(problems)
    return read_schedule(events, taking_part(listed, replicas, family.events), family.events)


def _mismatch(kinds: Mapping[int, str], family: Family) -> Mismatch:
    """Return one error for all steps that need another data type, given the kinds of their events."""
    first, *others = kinds
    subject = f"Step {first} uses"
    if others:
        subject = f"{len(kinds)} steps, beginning with step {first}, use"
    used = list(dict.fromkeys(kinds.values()))
    del used[len(GRAMMAR) :]  # JSON can have a different unknown word in each step
    remedy = f"use {series([*family.events], 'or')} instead, or choose another data type"
    for other in FAMILIES.values():
        if used[0] in other.events:
            remedy += f", such as “{other.title}”"
            break
    events = series([short(kind) for kind in used])
    return Mismatch(f"{subject} {events}, which this data type does not have", remedy)
