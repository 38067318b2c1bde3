"""How a run called the rule of its version: with which arguments, and with what result."""

from __future__ import annotations

from typing import Any, NamedTuple

from ..base.copies import Freezer
from .clocks import stamped
from .network import Network
from .trace import Trace
from .world import call_parts, copied


class Call(NamedTuple):
    """A call of the rule."""

    arguments: tuple
    result: Any


def rule_calls(trace: Trace) -> list[list[Call]]:
    """Return the calls that each event made, by its number from 1. Each event runs again, on copies of the replicas."""
    family, freezer = trace.family, Freezer()
    calls: list[list[Call]] = [[]]

    def recorded(replica: Any, *arguments: Any) -> Any:
        rule = getattr(super(recording, replica), family.rule)
        result = rule(*arguments)
        calls[-1].append(Call(arguments, result))
        return result

    attributes = {family.rule: recorded, "__slots__": ()}
    recording: Any = type(trace.version.__name__, (trace.version,), attributes)
    network = Network(family, freezer, trace.schedule, trace.members)
    for k, event in enumerate(trace.schedule, 1):
        calls.append([])
        called, given, _ = call_parts(event, trace.worlds[k - 1], family)
        world = copied(trace.worlds[k - 1], [*called, *given], freezer)
        for name in set(called).intersection(trace.replicas):
            world[name].__class__ = recording
        network.play(world, k, stamped(event, family), trace.identities(k))
    return calls
