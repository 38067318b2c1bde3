"""When the messages of a run left their senders, and which of them have arrived."""

from ..runs.trace import Trace
from ..schedules.events import Event


def departure(trace: Trace, k: int) -> int | None:
    """Return the step at which the late state or the delta of event k left. For any other event, return None."""
    if k == 0:
        return None
    event = trace.schedule[k - 1]
    if event[0] == "delta":
        return trace.update_steps[event[1], event[3]]
    return event[3] if trace.family.is_late(event) else None


def received(trace: Trace, k: int, name: str) -> list[Event]:
    """Return the updates that `name` has made or received after k events."""
    return [trace.schedule[step - 1] for step in trace.received_steps(k, name)]


def removals(trace: Trace, k: int, name: str) -> list:
    """Return the elements whose removal `name` has made or received after k events."""
    updates = received(trace, k, name)
    return [event[2] for event in updates if event[0] == trace.family.removal]


def lost_deltas(trace: Trace) -> set[tuple[int, str]]:
    """Return the deltas that got lost, as (the step that made the change, the replica that it did not reach).

    A schedule names only what arrives. A delta counts as lost if it never reaches a replica, although a later one of
    the same origin does, and no merge has brought the change by then.
    """
    deltas = {k: event[1:] for k, event in enumerate(trace.schedule, 1) if event[0] == "delta"}
    arrived, lost = set(deltas.values()), set()
    for k, (origin, name, number) in deltas.items():
        had = {update for known in trace.received[:k] for update in known[name]}  # also before a reset
        for earlier in range(1, number):
            if (origin, name, earlier) not in arrived and (origin, earlier) not in had:
                lost.add((trace.update_steps[origin, earlier], name))
    return lost
