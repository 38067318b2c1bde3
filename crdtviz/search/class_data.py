"""Find data that a class keeps outside its objects, where all replicas and all runs share it."""

from collections.abc import Callable
from typing import Any

from ..base.messages import Message
from ..runs.storage import containers, refill
from ..user_code.guard import never_fails


def shared_container(version: type, fails: Callable[[], object]) -> str:
    """Name the container whose content makes a test fail, with the remedy; or return "".

    Each one is emptied for some runs of the test, and then restored. An error must count as a failure, because the
    class may need that content.
    """

    def fails_without_content(held: Any) -> object:
        held.clear()
        return fails()

    for place, held in [*containers(version)]:
        if not held or not fails():
            continue
        content = held.copy()
        try:
            if never_fails(fails_without_content, held):
                remedy = "create it in __init__, and store it in self"
                return Message(f"All replicas share {place}: {remedy}", "shared-data")
        finally:
            refill(held, content)
    return ""
