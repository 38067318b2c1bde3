"""Write values, lists and numbers as text: for messages, verdicts and pictures."""

import builtins
import json
import re
import unicodedata
from collections.abc import Sequence
from contextlib import suppress
from reprlib import recursive_repr
from typing import Any

DICTIONARIES = dict, getattr(builtins, "frozendict", dict)  # frozendict is new in Python 3.15
RIGHT_TO_LEFT = "\u2068?([\u0590-\u08ff\ufb1d-\ufefc]+(?: [\u0590-\u08ff\ufb1d-\ufefc]+)*)\u2069?"
HIDDEN_SPACE = re.compile(r"[^\S ]| (?= )|(?<= ) ")  # all but a single space
SPACE_SIGNS = {"\n": "↵", "\r": "↵", "\t": "⇥"}
SEPARATOR = re.compile(", | and ")  # between the items of a list
ADDRESS = re.compile(" at 0x[0-9a-fA-F]+")  # in the `repr` of an object; it differs in each run
LONG_ID = re.compile(r"(?=[a-f.:-]*\d)[\da-f.:-]{16,}")  # such as a UUID, a random number or the time


def series(names: Sequence[str], last: str = "and") -> str:
    """Join names as in a sentence: "broken, attempt and fixed"."""
    return f" {last} ".join(filter(None, (", ".join(names[:-1]), names[-1])))


def capitalized(text: str) -> str:
    """Return a text with a capital letter at its start; the rest stays as it is."""
    return text[:1].upper() + text[1:]


def common_start(one: Sequence, other: Sequence) -> int:
    """Return how many letters two texts have in common at their start."""
    count = 0
    for mine, theirs in zip(one, other):
        if mine != theirs:
            break
        count += 1
    return count


def unindented(source: str) -> str:
    """Remove the first line's indentation from each line. Unlike `dedent`, this works if a comment is indented less."""
    indentation = source.removesuffix(source.lstrip(" \t"))
    return "\n".join(line.removeprefix(indentation) for line in source.split("\n"))


def filled(template: str, parts: Sequence) -> str:
    """Fill in the parts of an event. Return "" if it has too few, as a user's event of the same name may."""
    try:
        return template.format(*parts)
    except IndexError:
        return ""


def steps(schedule: Sequence) -> str:
    """Count the steps of a schedule: "1 step", "2 steps"."""
    return amount(len(schedule), "step")


def amount(number: int, item: str) -> str:
    """Count items: "1 step", "2,000 steps"."""
    return f"{number:,} {item}{'' if number == 1 else 's'}"


def listed(names: Any) -> str:
    """Join quoted names for an error message, in their order."""
    return ", ".join(short(name) for name in names)


def short(value: Any) -> str:
    """Return any value as text of at most about 40 characters, for an error message."""
    if isinstance(value, str):
        text = json.dumps(value[:60], ensure_ascii=False)
        text = text.replace("\xa0", r"\u00a0")  # or else `plain_spaces` would change the value
    else:
        try:
            text = ADDRESS.sub("", repr(value))
        except Exception:  # a hostile __repr__ must not hide the real error
            text = f"a {type(value).__name__}"
    text = text.encode("utf-8", "backslashreplace").decode()
    return text if len(text) <= 42 else text[:40] + "…"


def abridged(text: str) -> str:
    """Leave out the middle of long ids in a text. Their ends stay, because times differ only in their last digits."""
    return LONG_ID.sub(lambda found: f"{found[0][:4]}…{found[0][-4:]}", text)


def visible(value: Any) -> Any:
    """Return a text so that all its white space can be seen, and any other value as it is.

    A text that begins or ends with a space gets quotes. Repeated spaces and other white space get signs.
    """
    if not isinstance(value, str):
        return value
    text = HIDDEN_SPACE.sub(lambda found: SPACE_SIGNS.get(found[0], "␣"), value)
    return text if text == text.strip() else f'"{text}"'


def plain_spaces(text: str) -> str:
    """Return a plain string without the no-break spaces that pictures need, so that people can search it."""
    return str(text).replace("\xa0", " ")


def printable(line: str) -> str:
    """Escape control characters, so that a name can neither break the line nor control the terminal."""
    if line.isprintable():  # much faster
        return line
    return "".join(
        c.encode("unicode_escape").decode() if unicodedata.category(c) in ("Cc", "Zl", "Zp") else c for c in line
    )


def shown(held: Any) -> str:
    """Return stored data as short text, always in the same order: tables as `milk: 1`, tags and dots in brackets."""
    if isinstance(held, DICTIONARIES):
        entries = [f"{visible(key)}: {shown(item)}" for key, item in held.items()]
        return "{" + ", ".join(sorted(entries)) + "}" if entries else "nothing"
    if isinstance(held, tuple):
        return "(" + ", ".join(map(shown, held)) + ")"
    if isinstance(held, (set, frozenset)):
        return ", ".join(sorted(map(shown_item, held))) or "nothing"
    if isinstance(held, list):
        return ", ".join(map(shown_item, held)) or "nothing"
    with suppress(Exception):
        bare: Any = object.__repr__  # it would show an address
        if type(held).__repr__ is not bare:
            return str(visible(held))
    return inside(held)


def shown_item(item: Any) -> str:
    """Return an item of a list as text, in quotes if it would read like several."""
    text = shown(item)
    if not isinstance(item, str) or not SEPARATOR.search(item):
        return text
    has_quotes = item != item.strip()  # from `visible`
    return text if has_quotes else f'"{text}"'


@recursive_repr()
def inside(self: Any) -> str:
    """Return the attributes of an object as text, with `...` in place of a reference to itself."""
    return shown(getattr(self, "__dict__", type(self).__name__))


def isolate(text: Any) -> Any:
    """Isolate Hebrew and Arabic words (U+2068, U+2069), once: otherwise "merge A B" is displayed as "merge B A"."""
    return (
        re.sub(RIGHT_TO_LEFT, lambda found: f"\u2068{found[1]}\u2069", text)
        if type(text) is str and not text.isascii()
        else text
    )
