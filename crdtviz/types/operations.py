"""Operation-based classes. They have `apply(operation)` instead of `merge`, and each update returns its operation.

The rest of the package knows only states. So such a class runs inside a replica that keeps a log of operations, and
whose merge applies those that it lacks.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from functools import wraps
from typing import Any, Self

from ..base.copies import Freezer

ASSUMPTION = "The class is operation-based: a merge step delivers the missing operations, once and in causal order."


class Logged:
    """A replica of an operation-based class, with the operations that it has applied.

    The key of an operation is (how many operations its origin had applied before, its origin). So an operation has a
    higher number than all that happened before it.
    """

    original: type
    freezer: Freezer  # operations are stored as bytes, as a network would carry them

    def __init__(self, me: str, members: Sequence[str]) -> None:
        self.me = me
        self.replica = self.original(me, members)
        self.log: dict[tuple[int, str], bytes] = {}

    def merge(self, source: Self) -> None:
        missing = source.log.keys() - self.log.keys()
        by_origin = sorted(missing, reverse=len(self.log) % 2 == 1)  # to vary the order of concurrent operations
        for key in sorted(by_origin, key=lambda key: key[0]):
            self.replica.apply(self.freezer.thaw(source.log[key]))
        self.log = dict(sorted({**self.log, **source.log}.items()))  # sorted, so that equal logs are equal bytes

    def view(self) -> Any:
        return self.replica.view()


def logged(kind: str, method: Callable) -> Callable:
    """Return an update of a Logged replica. One that returns None has nothing to send."""

    @wraps(method)
    def update(self: Logged, *arguments: Any) -> None:
        operation = getattr(self.replica, kind)(*arguments)
        if operation is not None:
            self.log[len(self.log), self.me] = self.freezer.freeze(operation)

    return update


def with_log(version: type, updates: Iterable[str]) -> type:
    """Return an operation-based class as a state-based one with these `updates`."""
    attributes = {"original": version, "freezer": Freezer()}
    attributes["__module__"] = version.__module__
    attributes["__qualname__"] = version.__qualname__
    for kind in updates:
        if method := getattr(version, kind, None):
            attributes[kind] = logged(kind, method)
    return type(version.__name__, (Logged,), attributes)


def assumption(version: type) -> str:
    """Return what a verdict on a class assumes about the network, if it is operation-based; or ""."""
    return ASSUMPTION if issubclass(version, Logged) else ""


def without_log(replica: Any) -> Any:
    """Return what a replica itself stores."""
    return replica.replica if isinstance(replica, Logged) else replica


def original(version: type) -> type:
    """Return a class as its author wrote it, without a log."""
    return version.original if issubclass(version, Logged) else version
