"""Write a schedule in the many forms that people use, and read it again."""

import csv
import io
import json
from contextlib import suppress

from crdtviz import FAMILIES, ScheduleError, read_schedule
from crdtviz.schedules.reading import named_replicas
from crdtviz.schedules.writing import sentence

GRAMMARS = {name: family.events for name, family in FAMILIES.items()}
OR, LWW = GRAMMARS["or_set"], GRAMMARS["lww_element_set"]
OWN = [("add", "phone", "milk"), ("merge", "phone", "tablet"), ("rem", "tablet", "milk")]
PIECES = ["a. ", "a -> ", "1. ", "a: ", "-", "a=", "'a ", "“", "*a ", "merge(", "\u0301\u0316"]


def read(text, grammar=OR):
    """Read a text as the command line does: the replicas are those that occur in it."""
    return read_schedule(text, named_replicas(text, grammar), grammar)[0]


def word(part):
    return f'"{part}"' if " " in str(part) else str(part)


def line(event):
    return " ".join(map(word, event))


def actor_first(event, grammar):
    return f"{word(event[1])}: {line((event[0], *event[2:]))}" if grammar[event[0]][0] == "replica" else line(event)


def called(event, grammar):
    if grammar[event[0]][0] != "replica" or " " in event[1]:
        return line(event)
    return f"{event[1]}.{event[0]}({', '.join(json.dumps(part, ensure_ascii=False) for part in event[2:])})"


def table(schedule, separator, header=None):
    file = io.StringIO()
    csv.writer(file, delimiter=separator, lineterminator="\n").writerows([*[header] * bool(header), *schedule])
    return file.getvalue()


def columns(schedule, grammar):
    """A table with a column for each role."""
    roles = [*dict.fromkeys(role.split()[-1] for roles in grammar.values() for role in roles)]
    rows = []
    for event in schedule:
        named = dict(zip([role.split()[-1] for role in grammar[event[0]]], event[1:]))
        rows.append([event[0], *(named.get(role, "") for role in roles)])
    return ["event", *roles], rows


def objects(schedule, grammar):
    header, rows = columns(schedule, grammar)
    return [{name: value for name, value in zip(header, row) if value != ""} for row in rows]


def lines(form):
    return lambda schedule, grammar: "\n".join(form(event, grammar) for event in schedule)


def numbered(form):
    return lambda schedule, _: "".join(form.format(k, line(event)) + "\n" for k, event in enumerate(schedule, 1))


FORMS = {
    "our own": lines(lambda event, _: line(event)),
    "capital letters": lines(lambda event, _: line(event).capitalize() if line(event).islower() else line(event)),
    "a numbered list": numbered("{}. {}"),
    "numbers in brackets": numbered("({}) {}"),
    "steps": numbered("Step {}: {}"),
    "bullets": numbered("  * {1}"),
    "boxes to tick": numbered("- [x] {1}"),
    "an answer to a mail": numbered("> {1}"),
    "code in a list": numbered("{}. `{}`"),
    "full stops": numbered("{1}."),
    "semicolons": lambda schedule, _: "; ".join(map(line, schedule)),
    "no-break spaces": lambda schedule, _: "\n".join(line(event).replace(" ", "\xa0") for event in schedule),
    "colours": numbered("\x1b[32m{1}\x1b[0m"),
    "Windows": lambda schedule, _: "\ufeff" + "\r\n".join(map(line, schedule)),
    "actor first": lines(actor_first),
    "commas": lines(lambda event, _: f"{event[0]} {', '.join(map(word, event[1:]))}"),
    "curly quotes": lines(lambda event, _: " ".join([event[0], *(f"“{part}”" for part in event[1:])])),
    "method calls": lines(called),
    "CSV": lambda schedule, _: table(schedule, ","),
    "a German spreadsheet": lambda schedule, _: table(schedule, ";"),
    "tabs": lambda schedule, _: table(schedule, "\t"),
    "CSV with a header": lambda schedule, grammar: table(
        *columns(schedule, grammar)[1:], ",", columns(schedule, grammar)[0]
    ),
    "a Markdown table": lambda schedule, _: "\n".join(f"| {' | '.join(map(str, event))} |" for event in schedule),
    "a block of code": lambda schedule, _: "It fails:\n\n```text\n" + "\n".join(map(line, schedule)) + "\n```\nWhy?",
    "a log": numbered("2026-06-19 14:19:{:02},123 INFO {}"),
    "times in brackets": numbered("[14:19:{:02}] {}"),
    "JSON": lambda schedule, _: json.dumps(schedule),
    "JSON objects": lambda schedule, grammar: json.dumps(objects(schedule, grammar), indent=1),
    "a JSON array per line": lambda schedule, _: "\n".join(map(json.dumps, schedule)),
    "a JSON object per line": lambda schedule, grammar: "\n".join(map(json.dumps, objects(schedule, grammar))),
    "Python": lambda schedule, _: repr(tuple(schedule)),
    "our own sentences": lines(lambda event, _: sentence(event)),
}


def read_long_line(piece, length):
    with suppress(ScheduleError):
        read("phone adds " + piece * (length // len(piece)))
