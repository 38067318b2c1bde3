"""What a replica does in a step, in a few words: for the arrows of merge graphs, and the cards of timelines."""

from ..runs.trace import Trace
from ..schedules.writing import predicate, sentence
from ..types.operations import sends_operations


def step_action(trace: Trace, k: int) -> str:
    """Say in a few words what a replica does in step k, whatever the result is."""
    event = trace.schedule[k - 1]
    kind = event[0]
    _, at = trace.parties(k)
    if sends_operations(trace.version) and trace.is_merge(k):
        return f"receives from {event[1]}"
    is_late = trace.family.is_late(event)
    if kind == "merge" or is_late:
        when = f" from step\xa0{event[3]}" if is_late else ""
        return f"merges {event[1]}{when}"
    if kind == "reset":
        return "is reset and renamed"
    if kind == "delta":
        made = trace.schedule[trace.update_steps[event[1], event[3]] - 1]
        change = " ".join(map(str, made[2:])) or made[0]
        return f"gets only removal of {change}" if made[0] == trace.family.removal else f"gets only {change}"
    event = trace.family.without(event, "timestamp")  # the box has the time
    return predicate(event) if event[1] == at else sentence(event)
