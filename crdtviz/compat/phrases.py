"""Released helpers of `crdtviz.phrases` that the reader of schedules no longer uses."""

from __future__ import annotations

import re
from collections.abc import Iterator

from ..schedules.dates import CLOCK, MOMENT
from ..schedules.forms import LINKS, SYNONYMS, WHOSE
from ..schedules.tables import columns
from ..schedules.tokens import CALL, IN_FRONT, MARK

OUTCOME = re.compile(r"\.\s(?=.*\bshows? ).*")  # our own output continues with what a replica shows
AT_TIME = re.compile(r"\s(?:at(?:\s+time)?|time|@|t=|time=)\s*(?=\d)")
WORD = re.compile(
    rf"""\s*(?:"((?:[^"]|"")*)":?|'([^']*)':?(?=[\s,;|]|$)|((?:{MOMENT}|{CLOCK})(?=[\s,;|]|$)|[^\s,;|]+))""",
    re.IGNORECASE,
)
BEFORE_NAMES = re.compile(rf"""("[^"]*"|'[^']*')|(?<!\S)(?:{"|".join(sorted(WHOSE))})\s+(?=\S)""", re.IGNORECASE)

ARROW = r"\s*(?:-+>|=+>|→|⇒|⟶|➜)\s*"
NAME = r"""("[^"]+"|'[^']+'|[^\s,;:"'<>=-][^\s,;"']*?)"""
SYNC = rf"(?:{'|'.join(['merge', *SYNONYMS['merge'].split()])})(?:s|es)?"
READ = r"(?:merge|read|pull|fetch|get|receive|load)(?:s|es)?"
TRANSFER = re.compile(rf"{SYNC}|{READ}", re.IGNORECASE)
MERGES = [  # a sentence about two replicas, and who sends to whom
    (re.compile(form.replace("A", NAME).replace("B", rf"{NAME}(?:'s(?: \w+)?)?"), re.IGNORECASE), pairs)
    for form, pairs in (
        (r"A\s*(?:<-+>|<=+>|↔|⇔|⟷)\s*B", (0, 1, 1, 0)),
        (rf"A{ARROW}B", (0, 1)),
        (r"A\s*(?:<-+|<=+|←|⇐|⟵)\s*B", (1, 0)),
        (rf"{SYNC}\s+(?:from\s+)?A\s+(?:in|on)?to\s+B", (0, 1)),
        (rf"A:?\s+{SYNC}\s+(?:in|on)?to\s+B", (0, 1)),
        (rf"A:?\s+{SYNC}\s+from\s+B", (1, 0)),
        (rf"A:?\s+{READ}\s+(?:from\s+)?B", (1, 0)),
        (rf"A:?\s+{SYNC}\s+B", (0, 1)),
        (rf"{SYNC}\s+A\s+(?:with|and)\s+B", ()),
        (rf"A:?\s+{SYNC}\s+with\s+B", ()),
        (rf"A\s+and\s+B\s+{SYNC}", ()),
    )
]


def loose_words(text: str) -> list[str]:
    """Split a text at spaces, commas, semicolons and bars. Quotes around a word hold it together."""
    return [quoted.replace('""', '"') or single or bare for quoted, single, bare in WORD.findall(text)]


def sentence_form(template: str) -> tuple[re.Pattern[str], list[int]]:
    """Return a pattern for the sentences that a template of `SAYS` makes, and the place of each name in the event."""
    parts = re.split(r"\{(\d)\}", template)
    return re.compile("".join(NAME if at % 2 else re.escape(part) for at, part in enumerate(parts))), [
        int(part) for part in parts[1::2]
    ]


def beginnings(line: str) -> Iterator[tuple[str, str]]:
    """Yield a line as it is, and then without what stands before its event: bullets, numbers, and a time."""
    rest, time = line.strip("`* \t"), ""
    while rest:
        yield rest, time
        if (short := OUTCOME.sub("", rest)) != rest:
            yield short, time
        if (short := BEFORE_NAMES.sub(r"\1", rest)) != rest:
            yield short, time  # my phone
        if call := CALL.fullmatch(rest):
            yield " ".join(filter(None, call.groups())), time  # phone.add("milk")
        if front := IN_FRONT.match(rest):
            time, rest = front[1], rest[front.end() :]
        elif mark := MARK.match(rest):
            rest = rest[mark.end() :].strip("`* ")
        else:
            return


def ways(rest: str) -> Iterator[list[str]]:
    """Yield the words of a line in the ways in which they can be separated and ordered."""
    for separator in (mark for mark in ",;\t|" if mark in rest):
        row = columns(rest, separator)
        while row and not row[-1]:  # a spreadsheet fills short rows
            row.pop()
        yield row
        yield [*loose_words("".join(row[:1])), *row[1:]]  # add phone, oat milk
    words = loose_words(AT_TIME.sub(" ", rest).strip("[]()"))
    yield from orders(words)
    if (actor := re.match(r"([^:\"]{2,60}): +(?=\S)", rest)) and " " in actor[1] and not MARK.match(rest):
        kind, *more = loose_words(AT_TIME.sub(" ", rest[actor.end() :]))
        yield [kind, actor[1], *more]  # my old phone: add milk
        yield [kind, actor[1], *(word for word in more if word.lower() not in LINKS)]
    parts = [part for word in words if word.lower() not in LINKS for part in word.split("=", 1)]
    yield from orders([part for part in parts if part])  # set note to text, or note=text


def orders(words: list[str]) -> Iterator[list[str]]:
    """Yield words in the orders in which they can name an event."""
    yield words
    if len(words) > 1:
        actor, kind, *more = words
        if len(more) > 1 and more[0].lower() in ("on", "at", "in", "from"):
            yield [kind, more[1], actor, *more[2:]]  # milk added on phone
        if not TRANSFER.fullmatch(kind):
            yield [kind, actor.strip("[]<>:"), *more]  # phone: add milk
        if len(more) > 1 and not TRANSFER.fullmatch(actor) and more[0].lower() in ("on", "at", "to", "from", "in"):
            yield [actor, more[1], kind, *more[2:]]  # add milk to phone
