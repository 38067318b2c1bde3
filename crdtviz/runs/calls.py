"""How a run called the rule of its version: with which arguments, and with what result."""

from __future__ import annotations

from typing import Any, NamedTuple

from .network import Network
from .trace import Trace
from .world import new_world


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
    world = new_world(recording, trace.replicas, trace.members)
    network = Network(family, world, trace.schedule, True, trace.members)
    for event in trace.schedule:
        calls.append([])
        network.play(event)
    return calls
