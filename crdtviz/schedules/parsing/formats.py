"""Read the text of a schedule: in our own format, or as people and other programs write it.

Our own format has one event per line, or is a JSON array. A text that follows it is read as it stands. In any other
text, each line or record is understood on its own (see `phrases` and `structured`), and `doubts` then looks at them
together.
"""

import json
import re
import shlex
from ast import literal_eval
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from copy import copy
from functools import partial
from typing import Any, NamedTuple

from ...base.errors import ScheduleError, bounded, check_integer, located
from ...base.words import short
from ..events import COUNT_ROLES, EVENTS, Grammar, event_place, keyed, with_common
from ..writing import LINKS, SAYS, WHOSE
from .amounts import is_insert, single_steps
from .dates import UNIX_FRACTION
from .doubts import Doubt, Step, doubts, names_after_reset
from .forms import SYNONYMS
from .letters import literal_insert
from .phrases import OUR_CLOCK, Reader, between_semicolons
from .refusals import check_separated, not_understood
from .structured import array_step, record_step, row_steps
from .tables import ITEM, SEPARATORS, Lines, columns, empty_cell, header, labelled
from .tokens import IN_FRONT, INVISIBLE, plain_text, undecorated

TEXT = 500_000  # most characters in the text of a schedule
# In our own format, only quotes hold such characters together. Outside them, nobody means them as part of a name.
ODD = re.compile(rf"(?:^|\s)[“”„«‘‚]|[,;](?:\s|$)|[{INVISIBLE}]")
QUOTED = re.compile(r""""[^"]*"|'[^']*'""")
COMMENT = re.compile(r"""("[^"]*"|(?<!\w)'[^']*'(?!\w))|(?:^\s*#|(?<!\S)(?:#(?!\S)|//)).*""")  # #12 is a name
OWN_COMMENT = re.compile(r"""("[^"]*"?|'[^']*'?)|(?<!\S)#.*""", re.DOTALL)  # in our own format
FENCE = re.compile(r"\s*(?:>\s*)?(?:```|~~~)")
DATA = re.compile(r"""\s*(?:[\[{]|\(\s*[(\["'])""")  # how JSON and Python literals begin
NO_DATA = ValueError, SyntaxError, TypeError, MemoryError, RecursionError  # what loading other text raises

Row = Mapping[str, str]  # the cells of a table's row by column; empty for any other line


class Parsed(NamedTuple):
    """The content of a text. Nothing in it is checked yet."""

    events: Any
    replicas: Any = None  # if the text lists them
    lines: Sequence[int] = ()  # the line of each event, unless the text is JSON
    clocks: Any = None  # the wrong clocks, if the text lists any


class Reading(NamedTuple):
    """The content of a text, and what may have been misread.

    A line or record that cannot be read has a ScheduleError in place of its event, so that all can be reported at once.
    """

    parsed: Parsed
    doubts: list[Doubt]
    ticks: int = 0  # how many of its times make a second, if the text shows that

    @property
    def unsettled(self) -> list[Doubt]:
        """The doubts that remain if the user lists the replicas."""
        return [doubt for doubt in self.doubts if not doubt.replica]


def is_json(text: str) -> bool:
    """Return whether a schedule is written in JSON."""
    return text.lstrip()[:1] in ("[", "{")


def unreadable(events: Any) -> bool:
    """Return whether an error stands in place of an event."""
    return isinstance(events, list) and any(isinstance(event, ScheduleError) for event in events)


def parse_with_doubts(text: str, grammar: Grammar) -> Reading:
    """Parse what can be read of a text, and also return what may have been misread."""
    reading = _read(text, grammar)
    renamed = names_after_reset(reading.parsed.events, grammar, reading.parsed.lines)
    return reading._replace(doubts=[*renamed, *reading.doubts])


def _read(text: str, grammar: Grammar) -> Reading:
    text = text.removeprefix("\ufeff")  # a byte order mark, as some editors write it
    bounded(text, TEXT, "characters", "the schedule")
    if own := own_lines(text, grammar):
        return Reading(own, doubts(_own_steps(own, text, grammar), [], with_common(grammar)))
    plain = plain_text(text)
    reader = Reader(grammar, plain)
    lines = [(number, COMMENT.sub(r"\1", line).strip()) for number, line in fenced(plain)]
    parsed = data_or_lines(text, lines, reader)
    if reader.calendar.scales_needlessly():
        reader = Reader(grammar, plain)
        reader.calendar.unix_digits = 0
        parsed = data_or_lines(text, lines, reader)
    in_blocks = dict(lines)
    skip([line for line in enumerate(plain.splitlines(), 1) if line[0] not in in_blocks], reader)
    if unreadable(parsed.events):
        return Reading(parsed, [])  # without these lines, names would seem to occur nowhere else
    found = doubts(reader.used, reader.skipped, reader.grammar)
    if parsed.replicas:  # the output of `run --json` or `hunt --json` has no typos
        found = [doubt for doubt in found if not doubt.natural]
    found += _rows_taken_for_comments(plain, lines, reader)
    return Reading(parsed, found + _wrong_clock(lines), reader.calendar.ticks)


def _rows_taken_for_comments(text: str, lines: Lines, reader: Reader) -> Iterator[Doubt]:
    """Yield a doubt for each row below a header whose first cell may itself begin with #, as #DIV/0! does."""
    codes = _filled(lines)
    start, names, separator = header(codes)
    if not names:
        return
    header_line, _ = codes[start - 1]
    replicas = {step.event[1] for step in reader.used}
    for number, line in fenced(text):
        if number < header_line or not re.match(r"\s*#[^ ]", line):
            continue
        first, *others = columns(line, separator) or [""]
        is_row = len(others) + 1 == len(names) or any(map(reader.kind, others))
        cell = first.removeprefix("#")
        is_ordinary = cell[:1].isdigit() or cell in replicas or reader.kind(cell)
        is_commented_out = is_ordinary and names[0] not in ITEM.split()
        if is_row and not is_commented_out:
            remedy = 'if it is a step, correct its first cell or put "…" around it, and otherwise put a space after #'
            yield Doubt(f"line {number}", f"{short(line.strip())} may be a row or a comment; {remedy}", number)


def _filled(lines: Lines) -> list[tuple[int, str]]:
    """Return the lines that have more than separators."""
    return [(number, code) for number, code in lines if code.strip(",;|:-= \t`")]


def _wrong_clock(lines: Lines) -> list[Doubt]:
    """Return a doubt if the lines are our own output for a run with a wrong clock, which is not part of its steps."""
    for number, line in lines:
        if OUR_CLOCK.search(line):
            remedy = "name it again with --clocks (in Python, clocks=), or paste what run --json prints"
            return [Doubt(f"line {number}", f"the wrong clock is ignored; {remedy}", number, clock=True, natural=True)]
    return []


def _own_steps(own: Parsed, text: str, grammar: Grammar) -> list[Step]:
    """Return the steps of a text in our own format. `add milk at 4` fits that, but probably lacks its replica."""
    lines = text.splitlines()
    steps = []
    for number, (event, line) in enumerate(zip(own.events, own.lines), 1):
        code = without_comment(lines[line - 1]).strip()
        roles = grammar.get(event[0], ())
        doubt = ""
        if roles[2:] and roles[-1] == "timestamp" and code.split()[-2] == "at":
            what = f'"at" would be the {roles[-2]}, and {short(event[1])} the replica'
            doubt = f'{what}; write all parts, or put "…" around "at"'
        steps.append(Step(event, doubt=doubt, first_event=number, line=line, text=code))
    return steps


def data_or_lines(text: str, lines: Lines, reader: Reader) -> Parsed:
    """Parse a text, which has these lines without comments, as data such as JSON; or else line by line."""
    body = "\n".join(line for _, line in lines)
    if DATA.match(body) and not IN_FRONT.match(body.lstrip()):
        data = loaded(text, body)
        if not isinstance(data, ValueError):
            return records(data, reader)
        if not reader.steps(body.strip().partition("\n")[0]):  # [phone] add milk
            raise ScheduleError(f'schedule: this is not JSON ({data}); write [["add", …], …]')
    return foreign_lines(lines, reader, text)


def own_lines(text: str, grammar: Grammar) -> Parsed | None:
    """Parse a text with one event per line in our own format, or return None if it differs from that."""
    events: list = []
    numbers: list[int] = []
    lines, grammar = text.splitlines(), with_common(grammar)
    if is_json(text):
        return None
    for number, line in enumerate(lines, 1):
        code = without_comment(line)
        plain = QUOTED.sub("_", code)
        if ODD.search(plain):  # first, because splitting a long line is slow
            return None
        try:
            words = split_words(code, "")
            if not words:
                continue
            roles = grammar[words[0]]
            linking = LINKS if keyed(roles) else WHOSE if roles[:1] == ("source",) else set()
            if len(words) != len(roles) + 1 or "" in words:
                return None
            if linking & {*plain.split()}:
                return None
            found = single_steps(with_counts(words, roles), grammar, len(events))
        except ScheduleError, KeyError:
            return None
        events += found
        numbers += [number] * len(found)
    used = [lines[number - 1].rstrip() for number in set(numbers)]
    sentences = len(used) > 1 and all(line.endswith(".") for line in used)
    return None if sentences else Parsed(events, None, numbers)


def fenced(text: str) -> Iterator[tuple[int, str]]:
    """Yield the lines of a text with their numbers; if it has blocks of code in Markdown, only the lines in these."""
    lines = [*enumerate(text.splitlines(), 1)]
    fences = [number for number, line in lines if FENCE.match(line)]
    if not fences:
        yield from lines
    for start, end in zip(fences[::2], [*fences[1::2], len(lines) + 1]):
        yield from lines[start : end - 1]


def _exact(number: str) -> str | float:
    """Read a number with a fraction in JSON. A Unix time stays text, because a float cannot hold nanoseconds."""
    return number if UNIX_FRACTION.fullmatch(number) else float(number)


def loaded(text: str, body: str) -> Any:
    """Return the data in a text: JSON, a JSON value per line, or Python literals. If it has none, return the error."""
    from_json = partial(json.loads, parse_float=_exact)
    try:
        return from_json(text)
    except NO_DATA as error:
        with suppress(*NO_DATA):
            return from_json(body)
        with suppress(*NO_DATA):
            return [from_json(line) for line in body.splitlines() if line]
        with suppress(*NO_DATA):
            return literal_eval(body.strip())
        return ValueError(error)


def records(data: Any, reader: Reader) -> Parsed:
    """Return the events in JSON data: a list of events, or an object that contains one."""
    replicas = clocks = None
    if isinstance(data, dict):
        clocks = data.get("clocks")
        if (ticks := data.get("ticks_per_second")) is not None:
            check_integer(ticks, "ticks_per_second", "schedule", 1)
            reader.calendar.ticks = ticks
        name = next((name for name in ("schedule", "events", "steps") if name in data), None)
        if name == "schedule" and data[name] is None:
            raise ScheduleError("schedule: there is none, because this hunt found no counterexample")
        replicas = data.get("replicas")
        if name:
            data = data[name]
        elif reader.event(record_step(data, reader).event):
            data = [data]  # a single event
    if not isinstance(data, (list, tuple)):
        return Parsed(data, replicas, (), clocks)
    if reader.event(array_step(data, reader).event):
        data = [data]  # a single event
    bounded(data, EVENTS, "events", "the schedule")
    events: list = []
    for item in data:
        try:
            events += record_events(item, reader, len(events))
        except ScheduleError as error:
            events.append(located(event_place(len(events) + 1), error))
    return Parsed(events, replicas, (), clocks)


def record_events(item: Any, reader: Reader, before: int) -> list:
    """Return the events that an item of a JSON list describes, after so many others; or else what is to be reported."""
    step = Step([])
    if isinstance(item, (list, tuple)):
        step = array_step(item, reader)
    elif isinstance(item, dict):
        step = record_step(item, reader)
    elif isinstance(item, str) and len(steps := reader.steps(item)) == 1:
        step = steps[0]._replace(text=item)
    # A sentence is already an event. Reading it again would turn an AmbiguousMerge into a plain list.
    event = step.event if isinstance(item, str) else reader.event(step.event)
    if not event:
        return [step.event if isinstance(item, dict) and step.kind else item]
    return _events_of([step._replace(event=event)], "", reader, before, line=0)


def foreign_lines(lines: Lines, reader: Reader, text: str) -> Parsed:
    """Parse lines, without their comments, that people or other programs wrote, among them tables with a header.

    text: the whole text as it was written, for the letters in a table.
    """
    codes = _filled(lines)
    start, names, separator = header(codes)
    skipped = codes[: max(start - 1, 0)]  # a title above the table
    has_letters = any(map(is_insert, reader.grammar.values()))
    written = text.splitlines(keepends=True) if has_letters else []
    events: list = []
    numbers: list[int] = []
    next_line = 0  # a cell can have several lines
    for number, code in codes[start:]:
        where = event_place(len(events) + 1, number)
        if number < next_line:
            continue
        if len(events) > EVENTS:  # too many, which will be reported
            events.append(code)
            continue
        row = {}
        if names and separator in code:
            row = labelled(names, columns(code, separator))
        calendar = copy(reader.calendar)
        try:
            steps, length = literal_insert(written[number - 1 : number + EVENTS], names, reader)
            next_line = number + length
            steps = steps or steps_of(code, row, reader)
            found = _events_of(steps, code, reader, len(events), number)
            if not steps and not code.endswith(":"):
                found = [malformed(code, row, reader)]
        except ScheduleError as error:
            found = [located(where, error)]
            if not row:
                reader.calendar = calendar  # the times in the line are read again
                found = _part_by_part(code, reader, len(events), number) or found
        if not found:  # a heading
            skipped.append((number, code[:-1]))
            bounded(skipped, EVENTS, "headings", where)
        events += found
        numbers += [number] * len(found)
    skip(skipped, reader)
    return Parsed(events, None, numbers)


def _events_of(
    steps: Sequence[Step],
    code: str,
    reader: Reader,
    before: int,
    line: int,
) -> list:
    """Return the single events of the steps in a line, and add these steps to `reader.used`.

    before: how many events come before them.
    """
    events: list = []
    for step in steps:
        earlier = before + len(events)
        events += single_steps(step.event, reader.grammar, earlier, step.amount)
        placed = step._replace(first_event=earlier + 1, line=line)
        reader.used.append(placed.written_as(code))
    return events


def _part_by_part(code: str, reader: Reader, before: int, line: int) -> list:
    """Read the parts between the semicolons of a refused line, so that each problem has the number of its own step.

    Returns [] unless some parts are steps, and some are not.
    """
    parts = between_semicolons(code)
    if len(parts) > EVENTS:
        return []
    events: list = []
    understood = 0
    for part in parts:
        earlier = before + len(events)
        try:
            steps = steps_of(part, {}, reader)
            if steps:
                events += _events_of(steps, part, reader, earlier, line)
                understood += 1
            else:
                events.append(malformed(part, {}, reader))
        except ScheduleError as error:
            events.append(located(event_place(earlier + 1, line), error))
    return events if 0 < understood < len(parts) else []


def steps_of(code: str, row: Row, reader: Reader) -> list[Step]:
    """Return the steps in a line or a row of a table. Raises ScheduleError if it is clear why it has none."""
    if code.count('"') % 2 or re.search(r"(?<!\S)'[^']*$", code):
        split_words(code, "")  # reports a missing quote
    reader.calendar.unclear = ""
    steps = row_steps(row, reader) if row else line_steps(code, reader)
    if not steps and reader.calendar.unclear and not code.endswith(":"):
        raise ScheduleError(reader.calendar.unclear)
    return steps


def line_steps(code: str, reader: Reader) -> list[Step]:
    """Return the steps in a line. Our own format has more ways to use quotes than the forms, so it is tried too."""
    steps = reader.steps(code)
    if not steps and "'\"" in code and (own := own_lines(code, reader.grammar)):
        steps = [*map(Step, own.events)]
    marked = []
    for step in steps:
        own = own_lines(step.text or code, reader.grammar)
        marked.append(step._replace(own=bool(own)))
    return marked


def malformed(code: str, row: Row, reader: Reader) -> list:
    """Return the words of a line if `check_event` can say what they lack. Otherwise, raise ScheduleError."""
    written = record_step(row, reader).event  # [""] if the line is no row
    words = written
    if not written[0]:
        _check_cells(code, reader)
        if len(between_semicolons(code)) > 1:
            raise not_understood(code, reader)  # `_part_by_part` then finds the bad step
        check_separated(code, reader)
        written = code.split()
        words = reader.closest(code) or written
    roles = reader.grammar.get(words[0], ())
    missing = len(roles) + 1 - len(words)
    if written[0] not in reader.grammar and written[0] in {*SYNONYMS, *SAYS}:
        return written  # an event of another data type
    lacks_time = missing == 1 and roles[-1] == "timestamp"
    if lacks_time or (missing > 0 and written[0] == words[0]):
        return words
    if roles[-1:] == ("timestamp",) and missing == -1 and words[-2] == "at":
        words = [*words[:-2], words[-1]]
    with_counts(words, roles)  # reports a wrong number
    raise not_understood(code, reader)


def _check_cells(code: str, reader: Reader) -> None:
    """Raise ScheduleError if a line is a row without a header, and has an empty cell or begins with its time."""
    for separator in SEPARATORS:
        first, *cells = columns(undecorated(code).text, separator) or [""]
        if IN_FRONT.fullmatch(f"{first} ") and any(map(reader.kind, cells)):
            raise ScheduleError("rows that begin with their time need a header, such as time,event,replica,item")
        kind = reader.kind(first) or ""
        for role, cell in zip(reader.grammar.get(kind, ()), cells):
            if not cell:
                raise empty_cell(kind, role)


def skip(lines: Lines, reader: Reader) -> None:
    """Note the steps in lines that are not part of the schedule, because they may be meant as a part of it."""
    for number, line in lines[:EVENTS]:
        with suppress(ScheduleError):
            for step in reader.steps(COMMENT.sub(r"\1", line)):
                reader.skipped.append(step._replace(line=number, text=line.strip()))


def without_comment(line: str) -> str:
    """Return the line up to a `#` that starts a word outside quotes: issue#12 is a name."""
    return OWN_COMMENT.sub(r"\1", line)


def split_words(text: str, where: str, separators: str = " \t\r\n") -> list[str]:
    """Split a text into words; quotes hold one together. Raises ScheduleError with `where` for a missing quote."""
    lexer = shlex.shlex(text, posix=True)
    lexer.whitespace, lexer.whitespace_split = separators, True
    lexer.commenters = lexer.escape = ""
    try:
        return list(lexer)
    except ValueError as error:
        raise located(where, f'{error}; put "…" around a name that contains a quote or a space') from None


def with_counts(words: list[str], roles: tuple[str, ...]) -> list:
    """Convert the counts among the words of one line to integers; raises ScheduleError for a word that is none."""
    event: list = list(words)
    if len(words) != len(roles) + 1:
        return event  # which will be reported
    for place, (role, word) in enumerate(zip(roles, words[1:]), 1):
        if role in COUNT_ROLES:
            if not word.isascii() or not word.isdigit() or len(word) > 1000:
                least = COUNT_ROLES[role]
                raise ScheduleError(f"{role} must be an integer of at least {least}, not {short(word)}")
            event[place] = int(word)
    return event
