"""Write events: as lines that can be read again, and as sentences."""

import json
import re
import shlex
from collections.abc import Sequence
from typing import Any

from ..base.words import filled, visible
from .events import COMMON, Event, Shortened

SAYS = {  # an event that is not here is described by its name: ana adds milk
    "set": "{0} sets {1} to {2}",
    "rem": "{0} removes {1}",
    "merge": "{1} merges {0}'s copy",
    "delta": "{1} gets {0}'s change {2}",
    "ack": "{0} acknowledges to {1} what it has received",
    "purge": "{0} tries to purge",  # it may have to keep every tombstone
    "depart": "{0} leaves",
    "reset": "{0} loses its data and starts again with a new name",
    "observe": "{0} reports to {1}, but has no list",
}
RECEIVES = "{1} receives {0}'s operations"  # in place of a merge, for an operation-based class
EDITS = {"insert": "{0} inserts {2} {at}\xa0{1}", "delete": "{0} deletes {at}\xa0{1}"}  # in a text
WHOSE = {*"the my your his her its our their".split()}  # these stand before a name
LINKS = {"to", "as", "="}  # in `set note to text`
KEYWORDS = WHOSE | LINKS | {"at"}  # without quotes, they would be read as parts of a sentence
NEEDS_QUOTES = re.compile(r"""[ ",;|]|^['=]|[.:]$|->|<-""")  # what would end a name in a sentence
LINE_BREAKS = str.maketrans({mark: json.dumps(mark).strip('"') for mark in "\x85\u2028\u2029"})  # JSON may keep these


class Worded(tuple):
    """An event with a sentence of its own, its `text`. It is equal to the plain event."""

    text: str


def worded(event: Event, remark: str = "") -> Worded:
    """Return an event in the words for an operation-based class, with a remark in brackets."""
    text = sentence(tuple(event), merge=RECEIVES)
    result = Worded(event)
    result.text = f"{text} ({remark})" if remark else text
    return result


def show_event(event: Event) -> str:
    """Write an event as a line of text that `read_schedule` accepts: `merge a b`, with quotes where needed."""
    return " ".join(_words(event))


def _words(event: Event) -> list[str]:
    return [str(part) if isinstance(part, int) else quoted(part) for part in event]


def show_step(event: Event, roles: Sequence[str]) -> str:
    """Write an event as the lessons do: a merge or a late state as an arrow, and a time after "at"."""
    kind, *parts = event
    if roles[-1:] == ("timestamp",):
        return f"{show_event(event[:-1])} at {event[-1]}"
    is_merge = kind == "merge" and roles == ("source", "destination")
    is_late = kind == "deliver" and roles == COMMON["deliver"]
    if not is_merge and not is_late:
        return show_event(event)
    arrow = f"{quoted(parts[0])} -> {quoted(parts[1])}"
    return f"{arrow} from step {parts[2]}" if is_late else arrow


def quoted(name: str) -> str:
    """Write a name as in the text of a schedule, with quotes where needed."""
    safe = name if name.isalnum() else shlex.quote(name)
    return f"'{name}'" if safe == name and (name.endswith((",", ";", ".")) or name in KEYWORDS) else safe


def show_schedule(schedule: str | Sequence[Event]) -> str:
    """Write a schedule as text that `read_schedule` accepts: one event per line, or JSON if a name has a line break."""
    if isinstance(schedule, str):  # it is text already
        return schedule
    if any(str(part).splitlines() != [str(part)] for event in schedule for part in event):
        return json.dumps(schedule, ensure_ascii=False).translate(LINE_BREAKS)
    lines = [_words(event) for event in schedule]
    with_item = [words for words in lines if len(words) > 2]
    added = {words[2] for words in with_item if words[0] in ("add", "set")}
    for words in with_item:
        kind, _, item, *_ = words
        if kind == "rem" and item not in added and not item.startswith("'"):
            words[2] = f"'{item}'"  # without quotes, the reader would warn that it is never added
    return "\n".join(map(" ".join, lines))


def in_sentence(name: Any) -> Any:
    """Write a name for a sentence, with quotes if it would not be read as one word. A number stays as it is."""
    if isinstance(name, str) and NEEDS_QUOTES.search(name):
        name = _in_quotes(name)
    return visible(name)


def _in_quotes(name: str) -> str:
    inside = name.replace('"', '""')
    return f'"{inside}"'


def in_advice(name: str, is_plain: bool = False) -> str:
    """Write a name so that it means the same if the line that a message suggests is pasted into the schedule.

    is_plain: whether it was read without quotes. A single word then gets none.
    """
    if is_plain and name.isalnum():
        text = name
    elif '"' in name and "'" not in name:
        text = f"'{name}'"  # our own format does not know doubled quotes
    else:
        text = _in_quotes(name)
    return f"{name.word} {text}" if isinstance(name, Shortened) else text


def sentence(event: tuple, *, at: str = "at position", merge: str = SAYS["merge"]) -> str:
    """Describe an event: who does what. `at` stands before a position in a text, and `merge` is as in SAYS."""
    if isinstance(event, Worded):
        return event.text
    kind, *parts = map(in_sentence, event)
    if kind == "deliver" and len(parts) == 3:  # a user's data type may have another event of this name
        return f"{merge.format(*parts)} from step {parts[2]}"
    has_position = len(parts) > 1 and isinstance(parts[1], int)
    if kind in EDITS and has_position:  # in a user's data type, an insert may have none
        return EDITS[kind].format(*parts, at=at)
    names = [part for part in parts if isinstance(part, str)]
    words = names[0], f"{kind}s", *names[1:2]
    template = merge if kind == "merge" else SAYS.get(kind, "")
    said = filled(template, parts) or " ".join(words)
    timed = kind != "delta" and isinstance(parts[-1], int)  # a delta ends with its number
    return f"{said} at time\xa0{parts[-1]}" if timed else said


def predicate(event: tuple) -> str:
    """Describe an event briefly, without the one who does it: "inserts x at 0"."""
    kind, _, *rest = event
    return sentence((kind, "", *rest), at="at").lstrip()


def plot(schedule: Sequence[tuple]) -> str:
    """Describe a schedule on one line."""
    return "; ".join(map(sentence, schedule)) or "nothing"
