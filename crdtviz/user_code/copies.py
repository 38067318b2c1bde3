"""Copy objects of any class, and tell whether two of them behave alike."""

import ast
import builtins
import copyreg
from functools import lru_cache
from io import BytesIO
from itertools import count, repeat
from operator import length_hint
from pickle import Pickler, Unpickler
from threading import Lock, RLock
from types import FunctionType, ModuleType, NoneType
from typing import Any, TypeAliasType, TypeVar

SHARED: tuple[type, ...] = type, FunctionType, ModuleType
SHARED += Lock, type(RLock()), type(lru_cache(len))
SHARED += TypeVar, TypeAliasType  # pickle finds these only if they have a global name
if hasattr(builtins, "sentinel"):  # new in Python 3.15
    SHARED += (builtins.sentinel,)
# recognized first, because searches spend much of their time here
PLAIN = {int, tuple, list, set, frozenset, dict, bool, float, bytes, NoneType}
REMEDY = (
    "Store only data such as sets and lists in it, or else define both __getstate__, which returns such data, "
    "and __setstate__, which restores the object from that data"
)
FLATTEN = "Let __getstate__ return its data as a flat list, and let __setstate__ restore the object from that"


def _reduce_count(counter: count) -> tuple:
    """Tell pickle how to rebuild a counter. Only its `repr`, such as `count(3, 2)`, shows the next number and step."""
    arguments = repr(counter).removeprefix("count(").removesuffix(")")
    return count, ast.literal_eval(f"({arguments},)")


def _reduce_repeat(repeater: repeat) -> tuple:
    """Tell pickle how to rebuild an endless `repeat`, as in `zip(repeat(me), count())`."""
    if length_hint(repeater, -1) != -1:  # asking for its value would use one up
        raise TypeError("cannot pickle an 'itertools.repeat' object that ends")
    return repeat, (next(repeater),)


# Python cannot copy these, but classes number their tags with them.
_REDUCERS: dict[type, Any] = {count: _reduce_count, repeat: _reduce_repeat}


class Freezer:
    """A converter between objects and bytes. Objects with equal bytes behave alike.

    Objects that copies may share are stored as references: strings, classes and other types, functions, modules,
    locks, and markers such as `object()`.
    """

    pickler: Any = Pickler

    def __init__(self) -> None:
        self.places: dict[Any, int] = {}
        self.kept: list = []

    def freeze(self, held: Any) -> bytes:
        """Return an object as bytes. Raises TypeError if it cannot be copied."""
        file = BytesIO()
        pickler = self.pickler(file)
        pickler.persistent_id = self.place
        pickler.dispatch_table = _REDUCERS | copyreg.dispatch_table
        try:
            pickler.dump(held)
        except RecursionError:
            raise TypeError(f"the object cannot be copied, because it is nested too deeply. {FLATTEN}") from None
        except Exception as error:
            raise TypeError(f"the object cannot be copied ({error}). {REMEDY}") from None
        return file.getvalue()

    def thaw(self, frozen: bytes) -> Any:
        """Return a new object made from bytes. Raises TypeError if it cannot be restored."""
        unpickler: Any = Unpickler(BytesIO(frozen))
        unpickler.persistent_load = self.kept.__getitem__
        try:
            return unpickler.load()
        except Exception as error:
            raise TypeError(f"the copy of the object cannot be restored ({error}). {REMEDY}") from error

    def copy(self, held: Any) -> Any:
        """Return a copy of an object that shares no mutable data with it."""
        return self.thaw(self.freeze(held))

    def place(self, held: Any) -> int | None:
        """Return the number of an object to store as a reference, or None for one to copy."""
        kind = type(held)
        if kind in PLAIN:
            return None
        if kind is str and held in self.places:
            return self.places[held]
        if kind not in (str, object) and not isinstance(held, SHARED):
            return None
        place = self.places.setdefault(held if kind is str else id(held), len(self.kept))
        if place == len(self.kept):
            self.kept.append(held)
        return place


class _LiteralPickler(Pickler):
    def reducer_override(self, held: Any) -> Any:
        """Rebuild an object from its attributes, if it is a plain one with a `__getstate__` of its own."""
        kind: Any = type(held)
        has_own_state = isinstance(getattr(kind, "__getstate__", None), FunctionType)
        if not has_own_state or kind.__new__ is not object.__new__ or not hasattr(held, "__dict__"):
            return NotImplemented
        return object.__new__, (kind,), vars(held), None, None, set_attributes


class LiteralFreezer(Freezer):
    """A Freezer that copies all attributes of an object, including those that its `__getstate__` leaves out."""

    pickler = _LiteralPickler


class DataFreezer(Freezer):
    """A Freezer only for comparing objects: it ignores which classes, functions, modules and locks they refer to."""

    def place(self, held: Any) -> int | None:
        return -1 if isinstance(held, SHARED) else super().place(held)


def set_attributes(held: Any, attributes: dict) -> None:
    vars(held).update(attributes)


def stored_size(held: Any) -> int:
    """Return about how many bytes an object stores."""
    freezer = Freezer()
    return len(freezer.freeze(held)) + sum(len(text) for text in freezer.kept if type(text) is str)
