"""What a replica's view is: some items, or one value. A display reads such views, and says how they are compared.

The rest of the package handles every view as a sorted list. One value is a list with one item.
"""

from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass
from functools import lru_cache
from itertools import islice
from numbers import Integral
from typing import Any

from ..base.errors import is_integer
from ..base.words import DICTIONARIES, short
from ..schedules.events import EVENTS
from .text_judge import TextJudge

NO_RETURN = "Does it `return` a value in every case?"
VALUES = {  # the types of views that are one value, and what they are called
    bool: ("a bool", "the truth value"),
    int: ("an int", "the number"),
    float: ("a float", "the number"),
    str: ("a str", "the text"),
}


def unreadable(view: Any, remedy: str) -> TypeError:
    """Return the error for a view that does not fit its data type."""
    if view is None:
        remedy = f"{NO_RETURN} {remedy}"
    return TypeError(f"view returned {short(view)}. {remedy}")


class Entry(str):
    """An item of a map. It reads as "key: value", and has both as its `names`, because a key can contain ": " too."""

    names: tuple[str, str]


@lru_cache(EVENTS)  # a long run keeps many views, which then share their items
def entry(key: str, value: str) -> Entry:
    """Return the item for a key and its value."""
    item = Entry(f"{key}: {value}")
    item.names = key, value
    return item


def plain(view: list) -> list:
    """Return a view as programs get it: a new list, in which the items of a map are ordinary strings."""
    return [str(item) if type(item) is Entry else item for item in view]


def only_element(item: Any) -> tuple:
    """Return the names in an item of a set."""
    return (item,)


def key_and_value(item: Any) -> tuple:
    """Return the names in an item of a map. If a user's class has written the text, its key ends at the first ": "."""
    if isinstance(item, Entry):
        return item.names
    return tuple(str(item).split(": ", 1))


@dataclass(frozen=True)
class Items:
    """The display of a view that has items in any order. A dictionary has an item `key: value` for each entry.

    names: as in a Family.
    entries: the types that the values in such a dictionary may have.
    """

    names: Callable[[Any], tuple] = only_element
    entries: type | tuple[type, ...] = str
    description: str = "a list of what"  # … this replica shows
    example: str = "self.data"  # of what an adapter's `view` returns

    is_value = False
    judge = None  # the fixed version decides what is right

    def read(self, view: Any) -> list:
        """Return a view as a sorted list. Raises TypeError if it cannot be compared."""
        if isinstance(view, DICTIONARIES):
            if all(isinstance(value, self.entries) for value in view.values()):
                view = [entry(f"{key}", f"{value}") for key, value in view.items()]
        try:
            some = view if type(view) is list else islice(view, EVENTS + 1)  # it may have no end
            items = sorted(some)
            hash((*items,))  # arrays and the like cannot be compared
            if isinstance(view, (str, *DICTIONARIES)) or len(items) > EVENTS:
                raise TypeError
        except TypeError:
            remedy = "It must return a list of the visible items"
            if isinstance(view, DICTIONARIES):
                remedy += ": for a set, such as the keys, list(…); for a map, each key with only its visible value"
            elif isinstance(view, (list, tuple, set, frozenset)):
                remedy += ", which can be sorted and hashed, such as strings"
            raise unreadable(view, remedy) from None
        return items

    def mistakes(self, seen: Counter, right: Counter) -> Counter:
        """Return the items that each need a cause: those that are too many, then those that are missing."""
        return (seen - right) + (right - seen)


class Value:
    """The display of a view that is one of the VALUES, such as a number. It has the same attributes as `Items`.

    judge: the class that judges a run in place of the fixed version, if more than one result can be right.
    """

    is_value = True
    names = staticmethod(only_element)

    def __init__(self, kind: type, judge: type[TextJudge] | None = None) -> None:
        self.kind, self.judge = kind, judge
        self.type_name, noun = VALUES[kind]
        self.description = f"{noun} that"
        self.example = f"{kind.__name__}(self.data)"

    def read(self, view: Any) -> list:
        """Return a view as a list of one item, and an empty text as []. Raises TypeError if it has another type."""
        if self.kind is int and is_integer(view):
            return [int(view)]
        is_flag = isinstance(view, bool)  # for Python, that is an int too
        if not isinstance(view, self.kind) or is_flag != (self.kind is bool):
            raise unreadable(view, f"It must return {self.type_name}")
        return [] if view == "" else [view]

    def mistakes(self, seen: Counter, right: Counter) -> Counter:
        """Return the right value: a wrong one is one mistake, not two."""
        return right - seen


Display = Items | Value
ITEMS = Items()
MAP = Items(key_and_value, (str, Integral, float), "a dictionary of what", "dict(self.data.items())")
TEXT = Value(str, TextJudge)
