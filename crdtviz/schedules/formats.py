"""Read the text of a schedule: in our own format, or as people and other programs write it.

Our own format has one event per line, or is a JSON array. A text that follows it is read as it stands. In any other
text, each line or record is understood on its own (see `phrases`).
"""

from __future__ import annotations

import json
import re
import shlex
import unicodedata
from ast import literal_eval
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from typing import Any, NamedTuple

from ..base.errors import ScheduleError, bounded
from ..base.words import listed, short
from .events import COUNT_ROLES, EVENTS, Grammar, keyed, with_common
from .phrases import COLUMNS, EVENT, IN_FRONT, LINKS, SYNONYMS, WHOSE, Reader, column, columns, example, loose_words
from .writing import SAYS

TEXT = 500_000  # most characters in the text of a schedule
INVISIBLE = "\u200b\u200e\u200f\u2060\ufeff\u2066\u2067\u2068\u2069\u202a\u202b\u202c\u202d\u202e"
PLAIN = str.maketrans({**dict.fromkeys("“”„‟«»", '"'), **dict.fromkeys("‘’‚‛", "'"), **dict.fromkeys(INVISIBLE, "")})
PLAIN |= dict.fromkeys(map(ord, "\xa0\u202f\u2007\u2009\u3000"), " ")
COLOURS = re.compile(r"\x1b(?:\[[0-?]*[ -/]*[@-~]|\][^\x07\x1b]*(?:\x07|\x1b\\))")
# In our own format, only quotes hold such characters together. Outside them, nobody means them as part of a name.
ODD = re.compile(rf"(?:^|\s)[“”„«‘‚]|[,;](?:\s|$)|[{INVISIBLE}]")
QUOTED = re.compile(r""""[^"]*"|'[^']*'""")
COMMENT = re.compile(r"""((?<!\S)(?:"[^"]*"|'[^']*')(?!\S))|(?:^\s*#|(?<!\S)(?:#(?!\S)|//)).*""")  # #12 is a name
FENCE = re.compile(r"\s*(?:>\s*)?(?:```|~~~)")
DATA = re.compile(r"""\s*(?:[\[{]|\(\s*[(\["'])""")  # how JSON and Python literals begin


class Parsed(NamedTuple):
    """The content of a text. Nothing in it is checked yet."""

    events: Any
    replicas: Any = None  # if the text lists them
    lines: Sequence[int] = ()  # the line of each event, unless the text is JSON
    clocks: Any = None  # the wrong clocks, if the text lists any


def is_json(text: str) -> bool:
    """Return whether a schedule is written in JSON."""
    return text.lstrip()[:1] in ("[", "{")


def decoded(data: bytes) -> str:
    """Decode a file as editors save it: in UTF-8, in UTF-16, or in the Western encoding of Windows.

    Raises ScheduleError for other encodings.
    """
    marked = data.startswith((b"\xff\xfe", b"\xfe\xff"))
    wide = "utf-16" if marked else "utf-16-le" if data[1:2] == b"\0" else "utf-16-be" if data[:1] == b"\0" else ""
    try:
        return data.decode(wide or "utf-8")
    except UnicodeDecodeError as error:
        if not wide and not re.search(rb"[\x80-\xff]{3}", data):  # only a few letters of a word have accents
            with suppress(UnicodeDecodeError):
                return data.decode("cp1252")
        at = f"byte {error.start + 1} is 0x{data[error.start]:02x}"
        raise ScheduleError(f"not UTF-8 text ({at}); save it as UTF-8") from None


def parse(text: str, grammar: Grammar) -> Parsed:
    """Parse the text of a schedule. Raises ScheduleError if it cannot be read at all."""
    text = text.removeprefix("\ufeff")  # a byte order mark, as some editors write it
    bounded(text, TEXT, "characters", "the schedule")
    if own := own_lines(text, grammar):
        return own
    plain = unicodedata.normalize("NFC", COLOURS.sub("", text).translate(PLAIN))
    reader = Reader(grammar, plain)
    lines = [(number, COMMENT.sub(r"\1", line).strip()) for number, line in fenced(plain)]
    body = "\n".join(line for _, line in lines)
    if DATA.match(body) and not IN_FRONT.match(body.lstrip()):
        data = loaded(text, body)
        if not isinstance(data, ValueError):
            return records(data, reader)
        if not reader.events(body.strip().partition("\n")[0]):  # [phone] add milk
            raise ScheduleError(f'schedule: this is not JSON ({data}); write [["add", …], …]')
    return foreign_lines(lines, reader)


def event_place(number: int, line: int) -> str:
    """Return the place of an event in a text, for messages."""
    return f"event {number} (line {line})"


def own_lines(text: str, grammar: Grammar) -> Parsed | None:
    """Parse a text with one event per line in our own format, or return None if it differs from that."""
    events, numbers, lines, grammar = [], [], text.splitlines(), with_common(grammar)
    if is_json(text):
        return None
    for number, line in enumerate(lines, 1):
        code = without_comment(line)
        try:
            words = split_words(code, "")
            roles = grammar[words[0]] if words else ()
            plain = QUOTED.sub("_", code)
            linking = LINKS if keyed(roles) else WHOSE if roles[:1] == ("source",) else set()
            if words and (len(words) != len(roles) + 1 or ODD.search(plain) or linking & {*plain.split()}):
                return None
            event = with_counts(words, roles, "")
        except (ScheduleError, KeyError):
            return None
        if words:
            events.append(event)
            numbers.append(number)
    sentences = len(numbers) > 1 and all(lines[number - 1].rstrip().endswith(".") for number in numbers)
    return None if sentences else Parsed(events, None, numbers)


def fenced(text: str) -> Iterator[tuple[int, str]]:
    """Yield the lines of a text with their numbers; if it has blocks of code in Markdown, only the lines in these."""
    lines = [*enumerate(text.splitlines(), 1)]
    fences = [number for number, line in lines if FENCE.match(line)]
    if not fences:
        yield from lines
    for start, end in zip(fences[::2], [*fences[1::2], len(lines) + 1]):
        yield from lines[start : end - 1]


def loaded(text: str, body: str) -> Any:
    """Return the data in a text: JSON, a JSON value per line, or Python literals. If it has none, return the error."""

    def each_line(text: str) -> list:
        return [json.loads(line) for line in text.splitlines() if line.strip()]

    first: Exception | None = None
    attempts: list[tuple[Callable, str]] = [(json.loads, text), (json.loads, body), (each_line, body)]
    for load, source in (*attempts, (literal_eval, body.strip())):
        try:
            return load(source)
        except (ValueError, SyntaxError, TypeError, MemoryError, RecursionError) as error:
            first = first or error
    return ValueError(first)


def records(data: Any, reader: Reader) -> Parsed:
    """Return the events in JSON data: a list of events, or an object that contains one."""
    replicas = clocks = None
    if isinstance(data, dict):
        clocks = data.get("clocks")
        name = next((name for name in ("schedule", "events", "steps") if name in data), None)
        if name == "schedule" and data[name] is None:
            raise ScheduleError("schedule: there is none, because this hunt found no counterexample")
        single = reader.event(reader.record(data))
        replicas, data = data.get("replicas"), data[name] if name else [single] if single else data
    if not isinstance(data, (list, tuple)):
        return Parsed(data, replicas, (), clocks)
    if data and isinstance(data[0], str) and reader.event(data):
        data = [data]  # a single event
    return Parsed([record(item, reader) for item in data], replicas, (), clocks)


def record(item: Any, reader: Reader) -> Any:
    """Return the event that an item of a JSON list describes; or the item, if it describes none."""
    if isinstance(item, dict):
        return reader.event(words := reader.record(item)) or (words if words[0] else item)
    if isinstance(item, str):
        events = reader.events(item)
        return events[0] if len(events) == 1 else item
    return reader.event(item) or item if isinstance(item, (list, tuple)) else item


def foreign_lines(lines: Sequence[tuple[int, str]], reader: Reader) -> Parsed:
    """Parse lines, without their comments, that people or other programs wrote, among them tables with a header."""
    codes = [(number, code) for number, code in lines if code.strip(",;|:-= \t`")]
    if all(code.endswith(".") for _, code in codes):
        codes = [(number, code[:-1]) for number, code in codes]
    elif codes[-1][1].endswith(".") and not any(codes[-1][1].split()[-1] in code for _, code in codes[:-1]):
        codes[-1] = codes[-1][0], codes[-1][1][:-1]  # the end of a sentence, not of a name
    start, names, separator = header([code for _, code in codes[:20]])
    events: list = []
    numbers: list[int] = []
    for number, code in codes[start:]:
        where = event_place(len(events) + 1, number)
        if len(events) > EVENTS:  # too many, which will be reported
            events.append(code)
            continue
        if code.count('"') % 2 or re.search(r"(?<!\S)'[^']*$", code):
            split_words(code, where)  # reports a missing quote
        try:
            row = reader.record(dict(zip(names, columns(code, separator))))
            event = reader.event(row)
            found = [event] if event else [] if names and separator in code else reader.events(code)
        except ScheduleError as error:
            raise ScheduleError(f"{where}: {error}") from None
        if not found and code.endswith(":"):
            continue  # a heading
        if not found:
            words = row if row[0] else reader.closest(code) or loose_words(code)
            if words[0] not in {*reader.grammar, *SYNONYMS, *SAYS} and not row[0]:
                use = f"use one of {listed(reader.grammar)}, with one step per line"
                as_in = f'as in "{example(reader.grammar)}" or "phone -> tablet"; put # before what is no step'
                raise ScheduleError(f"{where}: {short(code)} is not understood; {use}, {as_in}")
            found = [with_counts(words, roles := reader.grammar.get(words[0], ()), where)]
            if roles and len(words) == len(roles) + 1:
                remedy = 'name both replicas, as in "phone -> tablet", or put "…" around a name'
                raise ScheduleError(f"{where}: it is not clear what {short(code)} means; {remedy}")
        events += found
        numbers += [number] * len(found)
    return Parsed(events, None, numbers)


def header(codes: Sequence[str]) -> tuple[int, list[str], str]:
    """Find the header of a table: the place of the first row, the names of the columns, and what separates them."""
    for place, code in enumerate(codes, 1):
        for separator in (mark for mark in ",;\t|" if mark in code):
            names = [column(name) for name in columns(code, separator)]
            if {*names} & {*EVENT.split()} and {*names} & {*COLUMNS["source"].split()}:
                return place, names, separator
    return 0, [], ","


def without_comment(line: str) -> str:
    """Return the line up to a `#` that starts a word outside quotes: issue#12 is a name."""
    quote = ""
    for place, character in enumerate(line):
        if quote:
            quote = "" if character == quote else quote
        elif character in "\"'":
            quote = character
        elif character == "#" and line[place - 1 : place].strip() == "":
            return line[:place]
    return line


def split_words(text: str, where: str, separators: str = " \t\r\n") -> list[str]:
    """Split a text into words; quotes hold one together. Raises ScheduleError with `where` for a missing quote."""
    lexer = shlex.shlex(text, posix=True)
    lexer.whitespace, lexer.whitespace_split = separators, True
    lexer.commenters = lexer.escape = ""
    try:
        return list(lexer)
    except ValueError as error:
        raise ScheduleError(f'{where}: {error}; put "…" around a name that contains a quote or a space') from None


def with_counts(words: list[str], roles: tuple[str, ...], where: str) -> list:
    """Convert the counts among the words of one line to integers; raises ScheduleError for a word that is none."""
    event: list = list(words)
    if len(words) != len(roles) + 1:
        return event  # which will be reported
    for place, (role, word) in enumerate(zip(roles, words[1:]), 1):
        if role in COUNT_ROLES:
            if not word.isascii() or not word.isdigit() or len(word) > 1000:
                least = COUNT_ROLES[role]
                raise ScheduleError(f"{where}: {role} must be an integer of at least {least}, not {short(word)}")
            event[place] = int(word)
    return event
