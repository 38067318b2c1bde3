"""Operation-based classes. They have `apply(operation)` instead of `merge`, and each update returns its operation.

The rest of the package knows only states. So such a class runs inside a replica that keeps a log of operations, and
whose merge is the network: by default, it delivers the operations that are missing, once and in causal order.
A network that repeats delivers all operations of the sender, except those that the receiver has made since its last
reset. `Family.on("repeated")` selects it for a data type of your own.

An operation is copied when it is returned. A step names up to ten of the operations that arrive; if that sentence is
read as a schedule, the network decides their order again. In a player with both kinds of classes, the steps are worded
for the operation-based one.
"""

from collections.abc import Callable, Iterable, Sequence
from functools import wraps
from random import Random
from typing import Any, Self

from ..user_code.copies import Freezer

NETWORKS = {  # the other networks, and what a class needs if it fails there
    "repeated": "each operation exactly once",
    "reordered": "its operations in causal order",
}
REVERSED = 3  # so many operations are reordered by reversing them; more are shuffled


class Logged:
    """A replica of an operation-based class, with the operations that it has applied.

    The key of an operation is (how many operations its origin had applied before, its origin). So an operation has a
    higher number than all that happened before it.
    """

    sends_operations = True
    original: type
    network: Sequence[str]  # some of the NETWORKS
    freezer: Freezer  # operations are stored as bytes, as a network would carry them

    def __init__(self, me: str, members: Sequence[str]) -> None:
        self.me = me
        self.replica = self.original(me, members)
        self.log: dict[tuple[int, str], bytes] = {}

    def arriving(self, source: Self) -> list[tuple[int, str]]:
        """Return the keys of the operations that one step delivers from `source`, in the order of their arrival."""
        sent = source.log.keys() - self.log.keys()
        if "repeated" in self.network:
            sent = {key for key in source.log if key[1] != self.me}
        keys = sorted(sent, reverse=len(self.log) % 2 == 1)  # to vary the order of concurrent operations
        keys.sort(key=lambda key: key[0])
        if "reordered" not in self.network or len(keys) < 2:
            return keys
        keys.reverse()
        if len(keys) > REVERSED:
            Random(len(self.log)).shuffle(keys)
        if "repeated" in self.network:  # a repeat can also arrive while the original still waits for earlier ones
            keys.insert(0, keys[0])
        return keys

    def merge(self, source: Self) -> None:
        for key in self.arriving(source):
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


def with_log(version: type, updates: Iterable[str], network: Sequence[str]) -> type:
    """Return an operation-based class as a state-based one with these `updates`."""
    attributes = {"original": version, "network": network, "freezer": Freezer()}
    attributes["__module__"] = version.__module__
    attributes["__qualname__"] = version.__qualname__
    for kind in updates:
        if method := getattr(version, kind, None):
            attributes[kind] = logged(kind, method)
    return type(version.__name__, (Logged,), attributes)


def assumption(version: type) -> str:
    """Return what a verdict on a class assumes about the network, if it is operation-based; or ""."""
    if not issubclass(version, Logged):
        return ""
    how_often = "once or more" if "repeated" in version.network else "once"
    order = "out of" if "reordered" in version.network else "in"
    return f"The network delivers each operation {how_often}, and {order} causal order."


def sends_operations(version: type) -> bool:
    """Return whether a class is operation-based. One whose own merge stands for the network can say so."""
    return getattr(version, "sends_operations", False)


def without_log(replica: Any) -> Any:
    """Return what a replica itself stores."""
    return replica.replica if isinstance(replica, Logged) else replica


def original(version: type) -> type:
    """Return a class as its author wrote it, without a log."""
    return version.original if issubclass(version, Logged) else version
