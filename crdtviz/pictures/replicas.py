"""Tell a user who passes a replica to a picture how to write its steps as a schedule."""

from __future__ import annotations

from typing import Any

from ..base.errors import ScheduleError
from ..schedules.samples import sample_event
from ..types import FAMILIES


def refuse_replicas(*arguments: Any) -> None:
    """Raise ScheduleError if one of the arguments is a replica, or a list with one."""
    for argument in arguments:
        items = argument if isinstance(argument, (list, tuple)) else [argument]
        for item in items:
            if _is_replica(item):
                remedy = f"write your calls as a schedule, as in {_example(item)}"
                raise ScheduleError(f"a replica does not remember its steps, so it cannot be drawn; {remedy}")


def _is_replica(value: Any) -> bool:
    if isinstance(value, type):
        return False
    receives = hasattr(value, "merge") or hasattr(value, "apply")
    return receives and hasattr(value, "view")


def _example(replica: Any) -> str:
    """Return the code of a player for the data type of a replica. For a user's own class, that is the OR-Set."""
    fitting = [name for name, family in FAMILIES.items() if isinstance(replica, family.base)]
    name = fitting[0] if fitting else "or_set"
    family = FAMILIES[name]
    update = family.updates[0]
    _kind, _replica, *values = sample_event(update, family.events[update], {})
    call = f"omar.{update}({', '.join(map(repr, values))})"
    return f'Player("{name}", "{call}; nora.merge(omar)", ["nora", "omar"])'
