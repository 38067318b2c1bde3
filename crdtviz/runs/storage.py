"""Mistakes in how a class stores its data or makes its ids, which the screens of a Trace do not show.

Each of the STORAGE_LAWS takes a finished Trace, and describes the mistake or returns "".
"""

from collections.abc import Callable, Iterator, Sequence
from types import FunctionType
from typing import Any

from ..schedules.events import Event
from ..types import Family
from ..types.operations import original
from ..user_code.copies import stored_size
from ..user_code.guard import Case, guarded
from ..user_code.limits import TooLong
from ..user_code.signatures import signature
from ..user_code.surroundings import Use, stopped_clock, uses
from ..user_code.tracebacks import describe
from .causes import ExplainedRun
from .run import Run, UsersCode
from .wording import contrast

# A state has no bound if it grows between all these numbers of repetitions, until one of the two limits is reached.
CHECKPOINTS = 4, 8, 12, 16, 32, 64, 128, 256, 512, 1024, 2048, 4096
MOST_EVENTS, MOST_BYTES = 4096, 1_000_000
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


def refill(container: Any, content: Any) -> None:
    """Replace the content of one of the `containers`."""
    container.clear()
    if isinstance(container, list):
        container.extend(content)
    else:
        container.update(content)


def extra_run(version: type, action: Callable[[], Any]) -> Any:
    """Run a user's class again for a picture, and return the result, or None if the run fails or takes too long.

    The run prints nothing, and the `containers` are restored afterwards, so that it does not change the next picture.
    """
    saved = [(container, container.copy()) for _, container in containers(version)]
    try:
        return guarded(action, seconds=2, quiet=True).value  # a loop over a shared list may never end
    finally:
        for container, content in saved:
            refill(container, content)


def shared_memory(trace: Run) -> str:
    """Run the schedule again without copying the replicas between events, and describe the first difference."""
    live = Run(trace.family, trace.version, trace.replicas, trace.schedule)
    result = guarded(live.run_schedule)
    for k, screens in enumerate(live.screens):
        for name, (view, _) in screens.items():
            if view != trace.view(k, name):
                together, apart = contrast(view, trace.view(k, name))
                return (
                    f"If all replicas are objects in one program, {name} shows {together} after step {k}. "
                    f"With copies of them, it shows {apart}: the objects share data, "
                    "or they keep something that a copy leaves out, such as a cache."
                )
    if result.failed:
        return f"If all replicas are objects in one program, step {len(live)} stops: {describe(result.error)}"
    return ""


def needs_views(trace: Run) -> str:
    """Run a schedule that is right again, without calling `view` on the replicas themselves. Describe any mistake."""
    if trace.wrong_steps():
        return ""
    family = trace.family.unwatched()
    run = Run(family, trace.version, trace.replicas, trace.schedule, copies=True)
    result = guarded(run.run_schedule)
    without = "If view is not called between the steps"
    if wrong := _first_wrong_screen(run):
        return f"{without}, {wrong}."
    return f"{without}, step {len(run)} stops: {describe(result.error)}" if result.failed else ""


def clock_readings(family: Family, version: type, case: Case) -> list[Use]:
    """List where a class reads the clock in a case, until the end or the first error."""
    run = Run(family, version, case.replicas, case.schedule)
    return uses(lambda: guarded(run.run_schedule))["clock"]


def needs_different_times(trace: Run) -> str:
    """Run the schedule again with a clock that stands still, and describe the first wrong screen."""
    readings = clock_readings(trace.family, trace.version, trace.case)
    if not readings:
        return ""
    run = Run(trace.family, trace.version, trace.replicas, trace.schedule, copies=True)
    with stopped_clock(readings):
        guarded(run.run_schedule, seconds=1)  # a class may wait until the clock goes on
    if wrong := _first_wrong_screen(run):
        return f"Two replicas can read the same time from their clocks ({readings[0].line}). If they do, {wrong}."
    return ""


def _first_wrong_screen(run: Run) -> str:
    """Describe the first wrong screen of a run that may have stopped early, or return ""."""
    for k in run.wrong_steps():
        for name in run.wrong(k):
            seen, right = contrast(*run.screens[k][name])
            return f"{name} shows {seen} instead of {right} after step {k}"
    return ""


def repeated_merge(trace: ExplainedRun) -> str:
    """Describe how a replica grows if the last event, a merge or a delta, is repeated."""
    last = trace.schedule[-1:]
    if not last or last[0][0] not in ("merge", "delta"):
        return ""
    growth = unexpected_growth(trace, lambda _: last)
    return growth and f"Repeating step {len(trace)} brings nothing new, but {growth}."


def nothing_freed(trace: ExplainedRun) -> str:
    """Describe how the last replica to purge grows if the steps from the last add on are repeated with new elements."""
    adds = [place for place, event in enumerate(trace.schedule) if event[0] == "add"]
    if not adds or trace.schedule[-1][0] != "purge":
        return ""

    def again(number: int) -> list[Event]:
        return [
            (*event[:2], f"{event[2]}{number}") if event[0] in ("add", "rem") else event
            for event in trace.schedule[adds[-1] :]
        ]

    growth = unexpected_growth(trace, again)
    repeated = f"if steps {adds[-1] + 1} to {len(trace)} are repeated with new elements"
    return growth and f"The purge does not free what is stored for a removed element: {repeated}, {growth}."


def unexpected_growth(trace: ExplainedRun, repetition: Callable[[int], Sequence[Event]]) -> str:
    """Return `endless_growth`, unless the fixed version grows as well."""
    growth = endless_growth(trace, repetition)
    if growth and endless_growth(trace.twin, repetition):
        return ""
    return growth


def endless_growth(trace: Run, repetition: Callable[[int], Sequence[Event]]) -> str:
    """Continue a run with `repetition(0)`, `repetition(1)`, …, and say if the replica of its last event keeps growing.

    Less than a byte for each repetition does not count, because counters get longer.
    """
    _, name = trace.parties(len(trace))
    network = trace.branch(len(trace), trace.version)

    def size_after(numbers: range) -> int:
        with UsersCode(network.schedule, trace.replicas):
            for number in numbers:
                for event in repetition(number):
                    network.play(event)
            return stored_size(network.world[name])

    done = 0
    start = size = size_after(range(0))
    for checkpoint in CHECKPOINTS:
        try:
            result = guarded(size_after, range(done, checkpoint))
        except TooLong as interrupt:  # from the time limit of the search, which then calls `growth_before`
            if done:
                vars(interrupt)["_growth"] = f"what {name} stores was still growing after {done:,} repetitions"
            raise
        if result.failed:
            return f"the class stops within {checkpoint:,} repetitions ({describe(result.error)})"
        if result.value - size < checkpoint - done:
            return ""
        size, done = result.value, checkpoint
        if done * len(repetition(0)) >= MOST_EVENTS or size - start > MOST_BYTES:
            break
    return f"what {name} stores is still growing after {done:,} repetitions"


def growth_before(interrupt: BaseException | None) -> str:
    """Return what `endless_growth` had seen when a time limit interrupted it, or ""."""
    return getattr(interrupt, "_growth", "")


STORAGE_LAWS = {
    "isolated": shared_memory,
    "unwatched": needs_views,
    "simultaneous": needs_different_times,
    "repeats": repeated_merge,
    "frees": nothing_freed,
}
