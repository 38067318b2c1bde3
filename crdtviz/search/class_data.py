"""Find data that a class keeps outside its objects, where all replicas and all runs share it."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from inspect import signature
from types import FunctionType
from typing import Any

from ..base.messages import Message
from ..types.operations import original

CONTAINERS = list, set, dict


def containers(version: type) -> Iterator[tuple[str, Any]]:
    """Yield the lists, sets and dictionaries in a class and in its default arguments, each with its description."""
    for owner in original(version).__mro__:
        for name, held in vars(owner).items():
            if isinstance(held, CONTAINERS) and not name.startswith("__"):
                yield f"the class attribute `{name}`", held
            elif isinstance(held, FunctionType):
                for argument in signature(held).parameters.values():
                    if isinstance(argument.default, CONTAINERS):
                        yield f"the default value of `{argument.name}` in {name}", argument.default


def shared_container(version: type, fails: Callable[[], object]) -> str:
    """Name the container whose content makes a test fail, with the remedy; or return "".

    Each one is emptied for one run of the test, and then restored. An error must count as a failure, because the
    class may need that content.
    """
    for place, held in [*containers(version)]:
        if not held or not fails():
            continue
        content = held.copy()
        held.clear()
        try:
            if not fails():
                remedy = "create it in __init__, and store it in self"
                return Message(f"All replicas share {place}: {remedy}", "shared-data")
        finally:
            held.clear()
            (held.extend if isinstance(held, list) else held.update)(content)
    return ""
