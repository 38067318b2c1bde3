"""Mistakes in how a class stores its data, which the screens of a Trace do not show.

Each function takes a trace, and describes the mistake or returns "".
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import TYPE_CHECKING

from ..base.copies import Freezer, stored_size
from ..base.tracebacks import describe
from ..base.words import shown
from ..schedules.events import Event
from .clocks import stamped
from .network import Network
from .world import copied, play, view_of

if TYPE_CHECKING:
    from .trace import Trace

# A state has no bound if it grows between all these numbers of repetitions, until one of the two limits is reached.
CHECKPOINTS = 4, 8, 12, 16, 32, 64, 128, 256, 512, 1024, 2048, 4096
MOST_EVENTS, MOST_BYTES = 4096, 1_000_000


def shared_memory(trace: Trace) -> str:
    """Run the schedule again without copying the replicas between events, and describe the first difference."""
    world = {name: trace.version(name, trace.members) for name in trace.replicas}
    network = Network(trace.family, Freezer(), trace.schedule, trace.members)
    for k, event in enumerate(trace.schedule, 1):
        try:
            network.play(world, k, stamped(event, trace.family), trace.identities(k))
            seen = {name: view_of(world[name]) for name in trace.replicas}
        except Exception as error:
            return f"If all replicas are objects in one program, step {k} stops: {describe(error)}"
        except KeyboardInterrupt as interrupt:
            trace.blame(interrupt, trace.schedule[:k])
            raise
        for name, view in seen.items():
            if view != trace.view(k, name):
                return (
                    f"If all replicas are objects in one program, {name} shows {shown(view)} after step {k}. "
                    f"With copies of them, it shows {shown(trace.view(k, name))}: the objects share data."
                )
    return ""


def repeated_merge(trace: Trace) -> str:
    """Describe how a replica grows if the last event, a merge or a delta, is repeated."""
    last = trace.schedule[-1:]
    if not last or last[0][0] not in ("merge", "delta"):
        return ""
    growth = unexpected_growth(trace, lambda _: last)
    return growth and f"Repeating step {len(trace)} brings nothing new, but {growth}."


def nothing_freed(trace: Trace) -> str:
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


def unexpected_growth(trace: Trace, repetition: Callable[[int], Sequence[Event]]) -> str:
    """Return `endless_growth`, unless the fixed version grows as well."""
    growth = endless_growth(trace, repetition)
    return "" if growth and endless_growth(trace.twin, repetition) else growth


def endless_growth(trace: Trace, repetition: Callable[[int], Sequence[Event]]) -> str:
    """Continue a run with `repetition(0)`, `repetition(1)`, …, and say if the replica of its last event keeps growing.

    Less than a byte for each repetition does not count, because counters get longer.
    """
    _, name = trace.family.parties(trace.schedule[-1])
    world, played, done = copied(trace.worlds[-1]), [*trace.schedule], 0
    start = size = stored_size(world[name])
    for checkpoint in CHECKPOINTS:
        try:
            for number in range(done, checkpoint):
                for event in repetition(number):
                    played.append(event)
                    play(world, event, trace.family)
            before, size = size, stored_size(world[name])
        except Exception as error:
            return f"the class stops within {checkpoint:,} repetitions ({describe(error)})"
        except KeyboardInterrupt as interrupt:
            trace.blame(interrupt, played)
            raise
        if size - before < checkpoint - done:
            return ""
        done = checkpoint
        if done * len(repetition(0)) >= MOST_EVENTS or size - start > MOST_BYTES:
            break
    return f"what {name} stores is still growing after {done:,} repetitions"


STORAGE_LAWS = {"isolated": shared_memory, "repeats": repeated_merge, "frees": nothing_freed}
