"""Say why lines cannot be read: the words that have no place, the nearest valid line, or where they belong instead.

Nothing here changes what is accepted. The nearest valid line is the one that remains when some words are left out.
"""

from __future__ import annotations

import math
import re
from collections.abc import Collection, Iterator, Sequence
from typing import NamedTuple

from ..base.errors import ScheduleError
from ..base.words import amount, listed, short
from .dates import Calendar
from .doubts import VAGUE, Step, mentions_of
from .events import REPLICA_ROLES, Grammar, grammar
from .forms import NO_NAMES, VERBS, stems
from .phrases import Reader, example
from .tokens import ARROWS, Token, as_sentence, tokens_of, undecorated
from .writing import show_event

REPORTED = 50  # most problems in one message
NEXT_PROBLEM = re.compile(r"\n(?=event \d|… and \d)")  # in such a message; any other line break is part of a name
WORDS, CHARACTERS = 16, 150  # in the longest line for which the nearest valid one is searched

# Where to find an event that a data type lacks. This folder cannot import types/, so a test compares the two.
ELSEWHERE = {
    "or_set": grammar("add: replica, element; rem: replica, element"),
    "lww_map": grammar("set: replica, element, value, timestamp"),
    "mv_register": grammar("write: replica, value"),
    "causal_context": grammar("delta: source, destination, number"),
    "tombstone_gc": grammar("ack: source, destination; observe: outsider, destination; depart: leaver; purge: replica"),
    "counter": grammar("increment: replica; decrement: replica"),
    "text": grammar("insert: replica, text position, letter; delete: replica, text position"),
}
IN_A_TEXT = {"add": "insert", "rem": "delete"}  # a text has these events under other names
CLOCK = re.compile(r"clock.*\b(?:back|forward|fast|slow|wrong|off|skew|drift)|(?:clock|time).*\b(?:ahead|behind)")
NETWORK = re.compile(r"\b(?:o(?:n|ff)-?line|(?:dis|re)?connect|partition|network|wait|sleep|restart|reboot)")
NEGATION = re.compile(r"\b(?:not|never|cannot|fail(?:s|ed))\b|n't\b")
LOOKING = re.compile(r"\b(?:shows?|sees?|displays?|expect(?:s|ed)?|opens?)\b")
PREPOSITIONS = {*"to from on at in into of for by with over via while when after before".split()}
UNLIKELY_NAMES = VAGUE | NO_NAMES | PREPOSITIONS
ANY_VERB = {*" ".join(VERBS.values()).split()}

Names = Collection[str]
Tokens = list[Token]


class Nearest(NamedTuple):
    """What remains of a line without some of its words."""

    line: str
    left_out: Sequence[Token]
    steps: Sequence[Step]
    fault: str  # why it has no steps either


def refuse(problems: Sequence[ScheduleError]) -> None:
    """Raise the first of some errors, if there are any, with a line in its message for each of them."""
    if not problems:
        return
    lines = [str(problem) for problem in problems[:REPORTED]]
    if problems[REPORTED:]:
        lines.append(f"… and {amount(len(problems) - REPORTED, 'more problem')}")
    error = problems[0]
    error.args = ("\n".join(lines),)
    raise error


def data_type_with(kind: object) -> str:
    """Return the name of a data type that has a kind of event, or ""."""
    return next((name for name, events in ELSEWHERE.items() if kind in [*events]), "")


def explained(code: str, events: Grammar, replicas: Names) -> str:
    """Say why a line is no step, and what to write instead.

    events: the grammar of the data type.
    replicas: those in the lines that were understood.
    """
    reader = Reader(events)
    code = bad_part(code, reader)
    line = undecorated(code)
    text = as_sentence(line.text)
    tokens = tokens_of(text)
    words = keywords(tokens[:WORDS])
    refused = f"{short(code)} is not understood"
    if CLOCK.search(words):
        return f"{refused}; {about_clocks(events)}"
    if elsewhere := read_elsewhere(text, events):
        return f"{refused}; {elsewhere}"
    if nearest := nearest_line(text, line.time, reader, replicas):
        left_out = as_written(nearest.left_out, text, omission=" … ")
        return f"in {short(code)}, {short(left_out)} is not understood; {remedy(nearest, reader)}"
    cause = without_a_step(words) or verb_elsewhere(tokens, reader) or how_to_write(tokens, reader)
    return f"{refused}; {cause}"


def bad_part(code: str, reader: Reader) -> str:
    """Return the first part of a line, between semicolons, that is no step; or the line, if its first part is none."""
    parts = [part.strip() for part in code[:CHARACTERS].split("; ")]
    bad = [part for part in parts if not attempt(part, reader)[0]]
    if len(code) > CHARACTERS or not bad or bad[0] == parts[0]:
        return code
    return bad[0]


def about_clocks(events: Grammar) -> str:
    """Say how to give a replica a wrong clock."""
    advice = "a wrong clock is no step: put # before the line, and use --clocks phone=+1h (in Python, clocks=)"
    if any("timestamp" in roles for roles in events.values()):
        return advice
    return f"{advice} with a data type that has times, such as lww_map"


def without_a_step(words: str) -> str:
    """Say why there is no event for what some words describe, if that is known."""
    if NETWORK.search(words):
        return "it needs no step, because replicas exchange data only where a line says so; put # before it"
    if NEGATION.search(words):
        return "what does not happen needs no step; put # before it"
    if LOOKING.search(words):
        return "it needs no step, because the result says what each replica shows; put # before it"
    return ""


def how_to_write(tokens: Sequence[Token], reader: Reader) -> str:
    """Say what a line has to look like, if nothing in it comes close."""
    for token in tokens[:WORDS]:
        if kind := reader.kind(token.keyword):
            form = example({kind: reader.grammar[kind]})
            return f'the words around {short(token.text)} do not fit; write it as in "{form}"'
    use = f'use one of {listed(reader.grammar)}, as in "{example(reader.grammar)}" or "phone -> tablet"'
    return f"it names no event; {use}, or put # before what is no step"


def read_elsewhere(text: str, events: Grammar) -> str:
    """Name a data type that has the event which a line describes, or return ""."""
    for other in ELSEWHERE.values():
        steps, _ = attempt(f"@1 {text[:CHARACTERS]}", Reader(other))
        for step in steps:
            kind = step.event[0]
            is_here = kind in events or IN_A_TEXT.get(kind) in events
            if not step.doubt and not is_here and kind in other:
                return lacking(kind)
    return ""


def verb_elsewhere(tokens: Sequence[Token], reader: Reader) -> str:
    """Name a data type that knows the verb of a line, if that of `reader` does not; or return ""."""
    if any(reader.kind(token.keyword) for token in tokens[:2]):
        return ""
    for events in ELSEWHERE.values():
        for token in tokens[:2]:
            if kind := Reader(events).kind(token.keyword):
                return lacking(kind)
    return ""


def lacking(kind: str) -> str:
    """Say where to find a kind of event."""
    return f"this data type has no event {short(kind)}; use the data type {data_type_with(kind)}"


def attempt(line: str, reader: Reader) -> tuple[list[Step], str]:
    """Read a line on its own. Returns its steps, or the message with which it is refused."""
    reader.calendar = Calendar(line)
    try:
        return reader.steps(line), ""
    except ScheduleError as error:
        return [], str(error)


def nearest_line(text: str, time: str, reader: Reader, replicas: Names) -> Nearest | None:
    """Return the most plausible line that remains of a text without some words. `time` stood in front of it."""
    tokens = tokens_of(text)
    if len(tokens) > WORDS or len(text) > CHARACTERS:
        return None
    best, least = None, math.inf
    for kept in shortened(tokens, reader, replicas):
        line = as_written(kept, text)
        steps, fault = attempt(f"@1 {line}", reader)
        if len(kept) == len(tokens) or not line.isprintable() or not (steps or fault):
            continue
        left_out = [token for token in tokens if token not in kept]
        nearest = Nearest(with_time(line, time, reader), left_out, steps, fault)
        oddness = oddness_of(nearest, reader, replicas)
        if oddness == 0:
            return nearest
        if oddness < least:
            best, least = nearest, oddness
    return best


def with_time(line: str, time: str, reader: Reader) -> str:
    """Return a line with the time that stood in front of it or, if it needs one, with an example."""
    if time:
        return f"@{time} {line}" if time.isdigit() else f"{time} {line}"
    steps, _ = attempt(line, reader)
    return line if steps else f"{line} at 1"


def is_verb(word: str, reader: Reader) -> bool:
    """Return whether a word can name an event."""
    if word in ARROWS or reader.kind(word):
        return True
    return not ANY_VERB.isdisjoint(stems(word))


def shortened(tokens: Tokens, reader: Reader, replicas: Names) -> Iterator[Tokens]:
    """Yield tokens without a run of those after the verb, and with all before it or only the one who acts.

    People add details at the end of a sentence, so the run begins as late as it can.
    """
    verbs = [place for place, token in enumerate(tokens) if is_verb(token.keyword, reader)]
    if not verbs or NEGATION.search(keywords(tokens[: verbs[0]])):
        return
    verb = verbs[0]
    beginnings = [tokens[:verb]]
    if verb > 1:
        beginnings.append(actor(tokens[:verb], replicas))
    for start in range(len(tokens), verb, -1):
        for end in range(start, len(tokens) + 1):
            if end > start or start == len(tokens):
                rest = tokens[verb:start] + tokens[end:]
                yield from (beginning + rest for beginning in beginnings)


def actor(tokens: Tokens, replicas: Names) -> Tokens:
    """Return the token before a verb that most likely names who acts; none if there are only marks and fillers."""
    known = [token for token in tokens if token.text in replicas]
    names = [token for token in tokens if token.sort != "mark" and token.keyword not in UNLIKELY_NAMES]
    without_adverbs = [token for token in names if not token.text.endswith("ly")]
    return (known or without_adverbs or names)[-1:]


def oddness_of(nearest: Nearest, reader: Reader, replicas: Names) -> int:
    """Return a measure of how much speaks against a line being what was meant."""
    oddness = 0
    for step in nearest.steps:
        if step.doubt:
            oddness += 2
        if step.event[0] == "merge" and re.search(r"\b(?:from|to)\b", keywords(nearest.left_out)):
            oddness += 2  # the other replica follows that word
        for name, role, *_ in mentions_of(step, reader.grammar):
            if role not in REPLICA_ROLES or name in replicas:
                continue
            if replicas:
                oddness += 1
            if name.isdigit() or name.lower() in UNLIKELY_NAMES or is_verb(name, reader):
                oddness += 1
    return oddness


def remedy(nearest: Nearest, reader: Reader) -> str:
    """Say what to do about the words that were left out. If there is a line to copy, it stands at the end."""
    line, left_out, steps, fault = nearest
    if not steps:
        return fault
    kind, *names = steps[-1].event
    number = re.search(r"\b[1-9][0-9]*\b", keywords(left_out))
    is_detail = left_out[0].keyword in PREPOSITIONS
    if kind == "merge" and number and reader.grammar.get("delta") == ELSEWHERE["causal_context"]["delta"]:
        advice, line = "", show_event(("delta", *names[:2], int(number[0])))
    elif is_detail:
        advice = ""
    elif kind == "merge" and number:
        advice = "a merge takes all that a replica has, and only causal_context sends single changes; "
    elif kind == "merge":
        advice = "a merge takes all that a replica has; "
    elif left_out[0].text.isdigit() and "timestamp" not in reader.grammar[kind]:
        advice = 'this event has no time; put "…" around a name with a space; '
    else:
        advice = 'write one step per line, and put "…" around a name with a space; '
    return f"{advice}the nearest valid line is: {line}"


def keywords(tokens: Sequence[Token]) -> str:
    """Return the words of some tokens in lower case, except those in quotes."""
    return " ".join(token.keyword for token in tokens)


def as_written(tokens: Sequence[Token], text: str, omission: str = " ") -> str:
    """Return some tokens of a text, with their quotes. `omission` stands for other words between them."""
    written = ""
    end = tokens[0].start
    for token in tokens:
        gap = text[end : token.start]
        if gap:
            written += omission if gap.strip(" \t,|") else " "
        written += text[token.start : token.end]
        end = token.end
    return written
