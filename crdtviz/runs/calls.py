"""How a run called the rule of its version: with which arguments, and with what result."""

from __future__ import annotations

from typing import Any, NamedTuple

from .trace import Trace


class Call(NamedTuple):
    """A call of the rule."""

    arguments: tuple
    result: Any


def rule_calls(trace: Trace) -> list[list[Call]]:
    """Return the calls that each event made, by its number from 1. The schedule is run again for that."""
    family = trace.family
    calls: list[list[Call]] = [[]]

    def recorded(replica: Any, *arguments: Any) -> Any:
        rule = getattr(super(recording, replica), family.rule)
        result = rule(*arguments)
        calls[-1].append(Call(arguments, result))
        return result

    attributes = {family.rule: recorded, "__slots__": ()}
    recording: Any = type(trace.version.__name__, (trace.version,), attributes)
    network = trace.branch(0, recording)
    network.copies = True  # so that later events do not change the arguments
    for event in trace.schedule:
        calls.append([])
        network.play(event)
    return calls
