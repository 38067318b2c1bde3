"""Turn what a user passes to a picture into traces.

A player or a walkthrough takes a recording or a schedule, and begins with `read_scene`. A figure takes a recording or
finished traces, and begins with `figure_traces`.
"""

from collections.abc import Iterable, Mapping, Sequence
from copy import copy
from typing import Any, NamedTuple, Protocol, runtime_checkable

from ..base.errors import ScheduleError, bounded
from ..base.words import short
from ..runs.run import LONG
from ..runs.trace import Trace
from ..schedules.events import Event
from ..schedules.reading import read_schedule, replicas_or_named
from ..types import FAMILIES, Family, find
from ..types.family import Version, Versions, labelled_versions
from ..user_code.guard import Case
from .replicas import Recorded, Replay, as_trace, refuse_beside_recording, refuse_replicas, refuse_version

STEPS, PEOPLE = LONG, 8  # most events and replicas in a picture: drawing time grows with the square


class Scene(NamedTuple):
    """The arguments that say what a player or a walkthrough shows. An argument that was left out is None."""

    family: Any
    schedule: Any
    replicas: Any
    versions: Any
    clocks: Any = None
    replay: Trace | None = None  # of the recording, if the steps come from one

    def completed(self, defaults: dict[str, Any]) -> Scene:
        """Fill in what was left out. Raises ScheduleError if the data type or the schedule is still missing."""
        fields = self._asdict()
        for name, value in fields.items():
            if value is None:
                fields[name] = defaults.get(name)
        missing = [name for name in ("family", "schedule") if fields[name] is None]
        if missing:
            lacks = " and no ".join(missing)
            raise ScheduleError(f"a player got no {lacks}: pass what is missing, or the name of a question")
        return Scene(**fields)

    def checked_steps(self) -> Case:
        """Return the events and replicas without running them. Raises ScheduleError if they cannot be drawn."""
        grammar = find(self.family).events
        replicas = replicas_or_named(self.replicas, self.schedule, grammar)
        events, replicas = read_schedule(self.schedule, replicas, grammar)
        check_picture(events, replicas)
        return Case(events, replicas)

    def traces(self, trace_class: type[Trace]) -> list[Trace]:
        """Return a run for each version. Raises ScheduleError if there is none."""
        labelled = labelled_versions(self.versions)
        if not labelled:
            raise ScheduleError('versions: name at least one, for example ["broken"]')
        traces = []
        for _, version in labelled:
            if self.replay is not None and version is self.replay.version:
                trace = self.replay  # if the version uses random numbers, another run could have other views
            else:
                trace = trace_class(self.family, version, self.schedule, self.replicas, self.clocks)
            traces.append(trace)
        return traces


def read_scene(
    family: Any,
    schedule: Any,
    replicas: Any,
    versions: Any,
    clocks: Any = None,
) -> Scene:
    """Refuse arguments in the wrong place. If `family` is a recording, take the data type and the steps from it."""
    refuse_replicas(family, schedule, replicas, versions)
    refuse_version(schedule)
    given = family if isinstance(family, (list, tuple)) else [family]
    if any(isinstance(one, Trace) for one in given):
        arguments = "(trace.family, trace.schedule, trace.replicas, versions=[trace.version])"
        raise ScheduleError(f"the first argument must be a data type, not a Trace; for its steps, pass {arguments}")
    if not isinstance(family, Recorded):
        return Scene(family, schedule, replicas, versions, clocks)
    refuse_beside_recording(schedule=schedule, replicas=replicas, clocks=clocks)
    replay = family.replay()
    if versions is None:
        versions = [replay.version]
    return Scene(replay.family, *replay.case, versions, replay=replay)


@runtime_checkable
class LabelledTraces(Protocol):
    """Traces with a label for each, as a Player has them."""

    traces: list[Trace]
    versions: list[str]


Traces = Trace | Recorded | Sequence[Trace | Recorded] | LabelledTraces


def one_schedule(given: Traces) -> list[Trace]:
    """Return the traces for a picture as a list. Raises ScheduleError if their schedules differ, or are too large."""
    refuse_replicas(given)
    if isinstance(given, LabelledTraces):
        given = list(map(_renamed, given.traces, given.versions))
    runs = list(given) if isinstance(given, Iterable) else [given]
    traces = [as_trace(run) for run in runs]
    if not all(isinstance(trace, Trace) for trace in traces):
        raise ScheduleError(f"a picture needs a Recording, a Trace, a list of traces or a Player, not {short(given)}")
    if not traces or any((one.schedule, one.replicas) != (traces[0].schedule, traces[0].replicas) for one in traces):
        raise ScheduleError("a picture shows one schedule: give one trace, or several of the same schedule")
    check_picture(traces[0].schedule, traces[0].replicas)
    return traces


def figure_traces(given: Traces, ax: object, versions: Versions | None) -> list[Trace]:
    """Check the arguments of a figure. Return the given traces or, with `versions`, their runs of the same steps."""
    if isinstance(given, (str, Family)):
        family = short(given) if given in list(FAMILIES) else "data_type"
        remedy = f"pass Player({family}, steps) as the only argument"
        raise ScheduleError(f"a picture needs a Recording, a Trace, a list of traces or a Player; {remedy}")
    example = 'versions=["broken", "fixed"]'
    if isinstance(ax, (list, tuple, str, Mapping)):
        raise ScheduleError(f"ax must be one matplotlib Axes, not {short(ax)}; to choose versions, write {example}")
    traces = one_schedule(given)
    if versions is None:
        return traces
    is_choice = isinstance(versions, Iterable) or callable(versions)
    chosen = labelled_versions(versions) if is_choice else []
    if not chosen:
        raise ScheduleError(f"versions: {short(versions)} names no version; write, for example, {example}")
    return [_renamed(_run_by(version, traces[0]), label) for label, version in chosen]


def _run_by(version: Version, trace: Trace) -> Trace:
    """Run the steps of a trace with a version.

    A figure draws the recorded fields, so it keeps a replay even if the user names the recorded version again.
    """
    if isinstance(trace, Replay):
        recorded = trace.recorded_versions
        if version in recorded or trace.family.version(version) in recorded:
            return trace
    return Trace(trace.family, version, *trace.case)


def _renamed(trace: Trace, name: str) -> Trace:
    renamed = copy(trace)
    renamed.name = name
    return renamed


def check_picture(schedule: Sequence[Event], replicas: Sequence[str]) -> None:
    """Raise ScheduleError if a schedule has too many events or replicas for a picture."""
    bounded(schedule, STEPS, "steps", "the picture")
    bounded(replicas, PEOPLE, "replicas", "the picture")
