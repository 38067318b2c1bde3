"""Write any stored value much as Python does, but in a fixed order and without addresses.

Unlike `words.shown`, this distinguishes values that a program can confuse, such as 9 and "9".
"""

import re
import sys
from collections import UserDict, UserList
from collections.abc import Container, Mapping, Sequence, Set
from datetime import date, timedelta
from enum import Enum
from itertools import count
from numbers import Number
from types import NoneType, SimpleNamespace
from typing import Any, NamedTuple
from uuid import UUID

from ...base.words import visible
from ...models.common import fields_of
from ...user_code.copies import SHARED, Freezer

DEEPEST = 5  # levels of nesting; with more, objects that refer to each other would take too long to write
SIMPLE = NoneType, Number, Enum, UUID, bytes, bytearray, range, count, date, timedelta  # `str` shows all of these
_COLLECTIONS = str, list, tuple, set, frozenset, dict, UserDict, UserList
PLAIN_WORD = re.compile(r"[^\W\d]+\d*\u2032*")  # a reset adds a prime to a name
RESERVED = "None", "True", "False", "inf", "nan", "empty"
NUMBER = re.compile(r"(-?\d+(?:\.\d+)?(?:e[+-]\d+)?)")


class Entry(NamedTuple):
    """A part of a collection or an object. Its `key` is "milk: " in a dictionary, "time=" in an object, or else ""."""

    key: str
    value: str

    def __str__(self) -> str:
        return self.key + self.value


class Written(NamedTuple):
    """A value as one text and, if it has parts, as their texts.

    has_positions: whether it is a tuple or a list of numbers, whose entries mean little without their positions.
    """

    text: str
    entries: Sequence[Entry] | None = None
    has_positions: bool = False


def written(value: Any, parents: tuple = (), levels: int = DEEPEST) -> Written:
    """Write a value that is inside some `parents`, up to some `levels` of nesting.

    If it cannot be read, write only its type, as in `<Doc>`.
    """
    try:
        return _written(value, parents, levels)
    except Exception:  # reading a user's collection runs its code
        return _only_type(value)


def _written(value: Any, parents: tuple, levels: int) -> Written:
    if hasattr(type(value), "tolist"):  # a NumPy array or number
        value = value.tolist()
    if isinstance(value, SIMPLE):
        return Written(str(value))
    if isinstance(value, str):
        is_plain = PLAIN_WORD.fullmatch(value) and value not in RESERVED
        return Written(value if is_plain else visible(repr(value)))
    if levels == 0 or any(value is parent for parent in parents):
        return Written("…")
    return _with_entries(value, (*parents, value), levels - 1)


def _with_entries(value: Any, parents: tuple, levels: int) -> Written:
    def text(part: Any) -> str:
        return written(part, parents, levels).text

    if isinstance(value, Mapping):
        entries = [Entry(f"{text(key)}: ", text(part)) for key, part in value.items()]
        return _joined("{", sorted(entries, key=_numbers_by_value), "}")
    if isinstance(value, Set):
        entries = [Entry("", text(part)) for part in value]
        return _joined("{", sorted(entries, key=_numbers_by_value), "}")
    if isinstance(value, Sequence):
        entries = [Entry("", text(part)) for part in value]
        if isinstance(value, tuple):
            return _joined("(", entries, ")", has_positions=True)
        is_vector = all(isinstance(part, Number) for part in value)
        return _joined("[", entries, "]", has_positions=is_vector)
    if _is_plain_object(value):
        fields = named_fields(value)
        entries = [Entry(f"{name}=", text(fields[name])) for name in fields]
        return _joined(f"{type(value).__name__}(", entries, ")")
    return _only_type(value)


def _joined(
    opening: str,
    entries: Sequence[Entry],
    closing: str,
    has_positions: bool = False,
) -> Written:
    content = ", ".join(map(str, entries))
    return Written(opening + content + closing, entries, has_positions and bool(entries))


def _only_type(value: Any) -> Written:
    return Written(f"<{type(value).__name__}>")


def named_fields(value: Any) -> dict[str, Any]:
    """Return the fields of an object, with `__n` for `_Inner__n`. Python's own, like `__orig_class__`, are left out."""
    if _is_named_tuple(value):
        return dict(value._asdict())
    prefixes = [f"_{parent.__name__.lstrip('_')}" for parent in type(value).__mro__]
    fields = {}
    for name, part in fields_of(value).items():
        if name.startswith("__") and name.endswith("__"):
            continue
        prefix, underscores, rest = name.partition("__")
        in_source = underscores + rest
        if rest and prefix in prefixes and in_source not in fields:
            name = in_source
        fields[name] = part
    return fields


def consists_of_fields(value: Any) -> bool:
    """Return whether a value is an object whose fields have all its data. It may still behave like a collection."""
    if isinstance(value, SIMPLE + _COLLECTIONS):
        return _is_named_tuple(value)
    try:
        return _is_plain_object(value)
    except Exception:  # the test calls the object's `__getstate__`, which may fail
        return False


def _is_named_tuple(value: Any) -> bool:
    return isinstance(value, tuple) and hasattr(value, "_asdict")


def _is_plain_object(value: Any) -> bool:
    """Return whether all data of an object is in its fields. If not, pickle needs special code for it, or fails."""
    if isinstance(value, SHARED) or _is_standard_tool(value):
        return False
    kind: Any = type(value)
    if kind.__reduce__ not in (object.__reduce__, SimpleNamespace.__reduce__):
        return False
    try:
        Freezer().freeze(value)
    except TypeError:
        return False
    return bool(fields_of(value))


def _is_standard_tool(value: Any) -> bool:
    """Return whether an object is from the standard library and is not a container, such as a queue or an event."""
    kind = type(value)
    package, _, _ = kind.__module__.partition(".")
    if package not in sys.stdlib_module_names or isinstance(value, Container | SimpleNamespace):
        return False
    module = sys.modules.get(kind.__module__)
    return getattr(module, kind.__name__, None) is kind  # a user's class can name a module that lacks it


def _numbers_by_value(entry: Entry) -> tuple[list, str]:
    """Return a key for sorting with which (a, 9) comes before (a, 10)."""
    text = str(entry)
    parts: list = NUMBER.split(text)
    parts[1::2] = map(float, parts[1::2])
    return parts, text
