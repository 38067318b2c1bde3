"""Read one event as people write it: `phone: add milk`, `sync phone tablet`, `ben reads ana's list`."""

from __future__ import annotations

import csv
import json
import re
from collections.abc import Iterator, Mapping, Sequence
from itertools import pairwise
from typing import Any

from ..base.errors import ScheduleError
from ..base.words import listed
from .dates import CLOCK, MOMENT, Calendar
from .events import COUNT_ROLES, REPLICA_ROLES, Grammar, keyed, with_common
from .writing import SAYS

SYNONYMS = {
    "rem": "remove delete del rm discard erase unset",
    "add": "insert append put",
    "write": "set put assign update edit change save",
    "set": "write put assign update edit change save",
    "merge": "sync synchronize synchronise send push copy replicate rep transfer join",
    "ack": "acknowledge confirm",
}
WHOSE = {*"the my your his her its our their".split()}  # these stand before a name
NO_NAMES = WHOSE | {*"this that these those it them again also then now all both everything to from with and".split()}
NO_NAMES |= {*"changes notes data files successfully completely automatically manually".split()}
LINKS = {"to", "as", "="}  # in `set note to text`
# The names that columns and JSON keys have elsewhere. Where an event needs several, the first that is there counts.
EVENT = "event kind action operation op type method command"
ITEM = "element item key name thing object note title field record document file row task entry what value"
REPLICA = "replica device node actor who client user peer site machine host"
COLUMNS = {
    "replica": f"{REPLICA} source from",
    "leaver": f"leaver {REPLICA}",
    "device": REPLICA,
    "source": f"source from src sender {REPLICA}",
    "outsider": f"outsider source from {REPLICA}",
    "destination": f"destination to dst dest target receiver {REPLICA} {ITEM}",
    "element": ITEM,
    "value": f"value text content body new {ITEM}",
    "timestamp": "timestamp time ts at when date clock updated modified created",
    "number": "number n change",
    "sent": "sent",
}

KNOWN_COLUMNS = {*" ".join((EVENT, *COLUMNS.values())).split()}
IN_FRONT = re.compile(rf"\[?({MOMENT}|{CLOCK}|\d{{9,}}(?:\.\d+)?)\]?[,:]?\s+", re.IGNORECASE)
MARK = re.compile(  # what can stand before an event: a bullet, a number, a word of a log
    r"(?:[>|*•●○◦▪–—+$-]+|\[[ xX✓]?\]|\(?\d+[.):]|step\s+\d+[.:)]?|\d+(?=\s)|(?:then|next|finally|on)\b,?"
    r"|\[\s*\d+\.\d+\]|\[?(?:debug|info|notice|warn(?:ing)?|error)\]?:?)\s*",
    re.IGNORECASE,
)
OUTCOME = re.compile(r"\.\s(?=.*\bshows? ).*")  # our own output continues with what a replica shows
AT_TIME = re.compile(r"\s(?:at(?:\s+time)?|time|@|t=|time=)\s*(?=\d)")
WORD = re.compile(
    rf"""\s*(?:"((?:[^"]|"")*)":?|'([^']*)':?(?=[\s,;|]|$)|((?:{MOMENT}|{CLOCK})(?=[\s,;|]|$)|[^\s,;|]+))""",
    re.IGNORECASE,
)
BEFORE_NAMES = re.compile(rf"""("[^"]*"|'[^']*')|(?<!\S)(?:{"|".join(sorted(WHOSE))})\s+(?=\S)""", re.IGNORECASE)
FROM_STEP = re.compile(r"(.*\S) from step ([0-9]+)")
CALL = re.compile(r"(?:([^\s.()]+)\.)?(\w+)\s*\((.*)\);?")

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


def column(name: Any) -> str:
    """Return the name of a column or a JSON key as in `COLUMNS`, for example `note` for `noteId`."""
    plain = re.sub(r"[^a-z]", "", str(name).lower())
    forms = (plain, *(plain.removesuffix(end) for end in ("id", "name", "at")))
    return next((form for form in forms if form in KNOWN_COLUMNS), str(name).strip())


def example(grammar: Grammar) -> str:
    """Return a line with the first event of a grammar: `add phone milk`."""
    kind, roles = next(iter(grammar.items()))
    names = {"element": "milk", "value": "text", "timestamp": "5"}
    return " ".join([kind, *(names.get(role.split()[-1], "phone") for role in roles)])


def loose_words(text: str) -> list[str]:
    """Split a text at spaces, commas, semicolons and bars. Quotes around a word hold it together."""
    return [quoted.replace('""', '"') or single or bare for quoted, single, bare in WORD.findall(text)]


def columns(line: str, separator: str) -> list[str]:
    """Split a row of a table into its cells."""
    line = line.strip("|") if separator == "|" else line
    try:
        row = next(csv.reader([line], delimiter=separator, skipinitialspace=True), [])
    except csv.Error:  # such a long line is no row
        return []
    return [cell.strip() for cell in row]


class Reader:
    """A reader of single lines, for the events of one data type.

    text: all lines, because it depends on them how a date is read.
    """

    def __init__(self, grammar: Grammar, text: str = ""):
        self.grammar, self.calendar = with_common(grammar), Calendar(text)
        self.spoken = [(kind, sentence_form(SAYS[kind])) for kind in self.grammar if kind in SAYS]

    def kind(self, word: Any) -> str | None:
        """Return the kind of event that a word means, for example `rem` for `Deleted`."""
        if not isinstance(word, str):
            return None
        name: str = word.lower().strip(":")
        for stem in (name, *(name.removesuffix(end) for end in ("s", "es", "d", "ed") if name.endswith(end))):
            if stem in self.grammar:
                return stem
            for kind, others in SYNONYMS.items():
                if kind in self.grammar and stem in others.split():
                    return kind
        return None

    def count(self, word: Any) -> int | None:
        """Return a number, a date or a time of day as an integer, or None if a word is none of these."""
        if type(word) is int:
            return word if word >= 0 else None
        if not isinstance(word, str):
            return None
        return self.calendar.number(word)

    def event(self, words: Sequence[Any], time: str = "") -> list | None:
        """Return the event that words name in the order of its arguments, or None. `time` is used if it needs one."""
        kind = self.kind(words[0]) if words else None
        if kind is None:
            return None
        roles, event = self.grammar[kind], [kind, *words[1:]]
        if time and roles[-1:] == ("timestamp",) and len(event) == len(roles):
            event.append(time)
        told = event[-1]
        for place, role in enumerate(roles[: len(event) - 1], 1):
            event[place] = self.count(event[place]) if role in COUNT_ROLES else event[place]
        unnamed = any(role in REPLICA_ROLES and str(name).lower() in NO_NAMES for role, name in zip(roles, event[1:]))
        if len(event) != len(roles) + 1 or None in event or unnamed:
            return None
        if roles[-1:] == ("timestamp",) and isinstance(told, str):
            self.calendar.use(told)
        return event

    def record(self, record: Mapping[str, Any]) -> list:
        """Return the words of a record, such as a JSON object or a row below a header, in the order of the event."""
        values = {column(key): value for key, value in record.items() if value not in ("", None)}
        named: Any = next((values.pop(name) for name in EVENT.split() if name in values), "")
        words = [kind := self.kind(named) or named]
        for role in self.grammar.get(kind, ()) if isinstance(kind, str) else ():
            place = next((name for name in COLUMNS.get(role.split()[-1], role).split() if name in values), None)
            held = [values.pop(place)] if place else []
            words += (
                held
                if role in COUNT_ROLES
                else [json.dumps(one) if type(one) in (int, float, bool) else one for one in held]
            )
        if len(words) <= len(self.grammar.get(kind, ())) and (strange := sorted({*values} - KNOWN_COLUMNS)):
            known = "event, replica, element, value, timestamp, source, destination"
            raise ScheduleError(f"{listed(strange)} is no known column or key; use names such as {known}")
        return words

    def events(self, line: str) -> list[list]:
        """Return the events that a line describes; none if it cannot be understood.

        Raises ScheduleError if it is not clear who sends to whom.
        """
        for rest, time in beginnings(line):
            for words in ways(rest):
                linked = keyed(self.grammar.get(self.kind(words[:1] and words[0]) or "", ()))
                if not (linked and LINKS & {*words}) and (event := self.event(words, time)):
                    # in other words, it would be a guess who sends a late state, and whether the number is a step
                    if "step sent" not in self.grammar[event[0]] or loose_words(rest) == ["deliver", *words[1:]]:
                        return [event]
            if events := self.told(rest):
                return events
        parts = [self.events(part) for part in line.split(";") if part.strip()] if ";" in line else []
        return [event for part in parts for event in part] if all(parts) else []

    def told(self, rest: str) -> list[list]:
        """Return the events of a sentence, such as `tablet merges phone's copy`."""
        if len(rest) > 1000:  # no sentence is that long
            return []
        if late := FROM_STEP.fullmatch(rest):
            merges = self.told(late[1])
            if len(merges) == 1 and merges[0][0] == "merge":
                return [["deliver", *merges[0][1:], int(late[2])]]
        # a merge has no time
        rest = re.sub(rf"{AT_TIME.pattern}(?:{MOMENT}|{CLOCK}|\d+)$", "", rest, flags=re.IGNORECASE)
        if inner := nested(rest):
            return inner[0]
        chain = re.split(ARROW, rest)
        if len(chain) > 2 and all(re.fullmatch(NAME, name) for name in chain):
            return [["merge", *pair] for pair in pairwise(name.strip("\"'") for name in chain)]
        for form, pairs in MERGES if "merge" in self.grammar else ():
            if found := form.fullmatch(rest):
                names = [name.strip("\"'") for name in found.groups()]
                if {*map(str.lower, names)} & NO_NAMES:
                    continue
                if not pairs:
                    ways = f"{names[0]} -> {names[1]}, or {names[0]} <-> {names[1]} for both directions"
                    raise ScheduleError(f"it is not clear who sends to whom; write {ways}")
                return [["merge", names[one], names[other]] for one, other in zip(pairs[::2], pairs[1::2])]
        for kind, (form, order) in self.spoken:
            if found := form.fullmatch(rest):
                words = [word for _, word in sorted(zip(order, found.groups()))]
                if event := self.event([kind, *(word.strip("\"'") for word in words)]):
                    return [event]
        return []

    def closest(self, line: str) -> list[str] | None:
        """Return the words of a line that names a kind of event, but not all that it needs; or None."""
        for rest, _ in beginnings(line):
            words = loose_words(rest)
            for order in (words, [*words[1:2], *(word.strip(":") for word in words[:1]), *words[2:]]):
                if order and (kind := self.kind(order[0])):
                    linked = keyed(self.grammar[kind])
                    return [kind, *(word for word in order[1:] if not linked or word not in LINKS)]
        return None


def nested(text: str) -> tuple[list[list], str] | None:
    """Return the events of merges inside one another, as in `merge(b, merge(a, c))`, and who has the result."""
    if re.fullmatch(NAME, text := text.strip()) and "(" not in text:
        return [], text.strip("\"'")
    call = re.fullmatch(rf"{SYNC}\s*\((.*)\)", text, re.IGNORECASE)
    inside = call[1] if call else ""
    commas = [at for at, mark in enumerate(inside) if mark == "," and inside[:at].count("(") == inside[:at].count(")")]
    if len(commas) != 1:
        return None
    before, after = nested(inside[: commas[0]]), nested(inside[commas[0] + 1 :])
    if not before or not after:
        return None
    (first, source), (second, result) = before, after
    return [*first, *second, ["merge", source, result]], result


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
