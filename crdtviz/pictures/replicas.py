"""What pictures do with real objects: they replay a recording, and refuse a replica on its own."""

from typing import Any, Protocol, runtime_checkable

from ..base.errors import ScheduleError
from ..runs.calls import RecordedTrace
from ..runs.trace import Trace
from ..schedules.events import Event
from ..types import FAMILIES
from ..types.family import THREE, Version
from .fields.rows import FieldHistory, fields_in_run


class Replay(RecordedTrace):
    """The steps of a recording, run again with new replicas."""

    recorded_versions: tuple[Version, ...] = ()  # the version as the recording was given it, and as a class
    other_data = ""  # where its data first differs from the recorded data, as "at ana after step 2"
    recorded_fields: FieldHistory | None = None  # what the real replicas stored, unless the story is long

    def play(self, event: Event) -> None:
        """Apply the next event. If a finished replay goes on, the recorded fields no longer cover its steps."""
        super().play(event)
        self.recorded_fields = None


@runtime_checkable
class Recorded(Protocol):
    """A Recording. Pictures cannot import that class, because it shows a player itself."""

    replicas: list

    def replay(self) -> Trace: ...


def as_trace(given: Any) -> Any:
    """Return the replay of a recording, and anything else as it is."""
    return given.replay() if isinstance(given, Recorded) else given


def field_history(trace: Trace) -> FieldHistory:
    """Return the fields to draw for a trace. For a replay, these are the ones that were recorded."""
    if isinstance(trace, Replay) and trace.recorded_fields:
        return trace.recorded_fields
    return fields_in_run(trace)


def refuse_beside_recording(**arguments: Any) -> None:
    """Raise ScheduleError if one of the arguments that a recording replaces was given too."""
    for name, value in arguments.items():
        if value is not None:
            remedy = 'pass it alone, or with named arguments such as versions=["broken", "fixed"]'
            raise ScheduleError(f"a recording is drawn as it happened, so it takes no {name}; {remedy}")


def refuse_replicas(*arguments: Any) -> None:
    """Raise ScheduleError if one of the arguments is a replica, or a list with one."""
    for argument in arguments:
        items = argument if isinstance(argument, (list, tuple)) else [argument]
        for item in items:
            if _is_replica(item):
                remedy = f"take your replicas from a recording, as in `{_example(item)}`, and pass `story`"
                raise ScheduleError(f"a picture needs steps, and not a replica; {remedy}")


def refuse_version(schedule: Any) -> None:
    """Raise ScheduleError if a version is given in the place of the schedule, which is where a Trace takes it."""
    is_name = isinstance(schedule, str) and schedule in THREE
    if is_name or callable(schedule):
        order = "data type, schedule, replicas, versions=[…]"
        raise ScheduleError(f"the second argument is a version; pass the arguments in this order: {order}")


def _is_replica(value: Any) -> bool:
    if isinstance(value, type):
        return False
    receives = hasattr(value, "merge") or hasattr(value, "apply")
    return receives and hasattr(value, "view")


def _example(replica: Any) -> str:
    """Return code that records the class of a replica. The data type of a user's own class is not known."""
    fitting = [name for name, family in FAMILIES.items() if isinstance(replica, family.base)]
    family = f'"{fitting[0]}"' if fitting else "data_type"
    version = type(replica).__name__
    return f'story = Recording({family}, {version}, ["ana", "ben"]); ana, ben = story.replicas'
