"""Copy objects of any class, and tell whether two of them behave alike."""

import sys
from functools import lru_cache
from io import BytesIO
from pickle import Pickler, Unpickler
from threading import Lock, RLock
from types import FunctionType, ModuleType, NoneType
from typing import Any

SHARED = type, FunctionType, ModuleType, type(Lock()), type(RLock()), type(lru_cache(len))
# recognized first, because searches spend much of their time here
PLAIN = {int, tuple, list, set, frozenset, dict, bool, float, bytes, NoneType}
REMEDY = (
    "Store only data such as sets and lists in it, or else define both __getstate__, which returns such data, "
    "and __setstate__, which restores the object from that data"
)
FLATTEN = "Let __getstate__ return its data as a flat list, and let __setstate__ restore the object from that"
DEPTH = 6000  # pickle needs five levels for each node of a tree, and a schedule has up to 1,000 steps


class Freezer:
    """A converter between objects and bytes. Objects with equal bytes behave alike.

    Objects that copies may share are stored as references: strings, classes, functions, modules, locks, and plain
    `object()` instances.
    """

    def __init__(self) -> None:
        self.places: dict[Any, int] = {}
        self.kept: list = []
        # as classes: in Python 3.13.0 these methods cannot be set on an object (cpython#125631)
        self.pickler = type("Freezer", (Pickler,), {"persistent_id": staticmethod(self.place)})
        self.unpickler = type("Thawer", (Unpickler,), {"persistent_load": staticmethod(self.kept.__getitem__)})

    def freeze(self, held: Any) -> bytes:
        """Return an object as bytes. Raises TypeError if it cannot be copied."""
        try:
            self.pickler(file := BytesIO(), protocol=5).dump(held)
        except RecursionError:
            return self.freeze_deep(held)
        except Exception as error:
            raise TypeError(f"the object cannot be copied ({error}). {REMEDY}") from None
        return file.getvalue()

    def freeze_deep(self, held: Any) -> bytes:
        """Freeze an object that is nested too deeply for Python's usual limit, such as a tree of letters."""
        usual = sys.getrecursionlimit()
        if usual >= DEPTH:
            raise TypeError(f"the object cannot be copied, because it is nested too deeply. {FLATTEN}")
        sys.setrecursionlimit(DEPTH)
        try:
            return self.freeze(held)
        finally:
            sys.setrecursionlimit(usual)

    def thaw(self, frozen: bytes) -> Any:
        """Return a new object made from bytes. Raises TypeError if it cannot be restored."""
        try:
            return self.unpickler(BytesIO(frozen)).load()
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


class LiteralFreezer(Freezer):
    """A Freezer that copies all attributes of an object, including those that its `__getstate__` leaves out."""

    def __init__(self) -> None:
        super().__init__()
        self.pickler = type("LiteralFreezer", (self.pickler,), {"reducer_override": staticmethod(by_attributes)})


class DataFreezer(Freezer):
    """A Freezer only for comparing objects: it ignores which classes, functions, modules and locks they refer to."""

    def place(self, held: Any) -> int | None:
        return -1 if isinstance(held, SHARED) else super().place(held)


def by_attributes(held: Any) -> Any:
    """Tell pickle to rebuild an object from its attributes, if it is a plain one with a `__getstate__` of its own."""
    kind: Any = type(held)
    has_own_state = isinstance(getattr(kind, "__getstate__", None), FunctionType)
    if not has_own_state or kind.__new__ is not object.__new__ or not hasattr(held, "__dict__"):
        return NotImplemented
    return object.__new__, (kind,), vars(held), None, None, set_attributes


def set_attributes(held: Any, attributes: dict) -> None:
    vars(held).update(attributes)


def stored_size(held: Any) -> int:
    """Return about how many bytes an object stores."""
    freezer = Freezer()
    return len(freezer.freeze(held)) + sum(len(text) for text in freezer.kept if type(text) is str)
