"""Say what a user's class relies on, after a search has found no mistake in it."""

from __future__ import annotations

from collections.abc import Sequence

from ..base.guard import guarded
from ..base.messages import Message, combined
from ..base.words import amount
from ..runs.deliveries import network_name
from ..runs.possible import first_schedule
from ..runs.trace import Trace
from ..schedules.writing import plot
from ..types.operations import NETWORKS, Logged, assumption, original
from .advice import SECONDS, clock_line, shared_state
from .exhaustive import shortest
from .trial import Subject

SHORT = 4  # on another network, every schedule of up to so many steps is tried


def reliance(
    subject: Subject,
    replicas: Sequence[str],
    elements: Sequence[str],
    passed: int,
) -> Message:
    """Return the remarks on a pass. Those that say what the class needs from the network have the kind "network".

    passed: the length up to which every schedule has passed. A longer one might fail on the present network too.
    """
    family, version, _, _ = subject
    notes = [assumption(version)]
    for network in NETWORKS:
        if issubclass(version, Logged) and network not in version.network and len(replicas) > 1:
            most = min(passed, SHORT)
            notes.append(on_network(subject, network, replicas[:2], elements[:1], most))
    if not family.knows(version):
        simplest = first_schedule(family, replicas, elements)
        if line := clock_line(family, version, simplest, replicas):
            notes.append(f"{version.__name__} reads the clock ({line}), and wrong clocks were not tried.")
    notes.append(shared_state(family, version, replicas, elements))
    return combined(*notes, separator=" ")


def on_network(
    subject: Subject,
    network: str,
    replicas: Sequence[str],
    elements: Sequence[str],
    most: int,
) -> str:
    """Say whether an operation-based class fails in a short search on a network that has one more fault."""
    family = subject.family.on(network)
    version = family.version(original(subject.version))
    name = network_name(family, network)
    scope = family, version, subject.law, replicas, elements
    hunted = guarded(shortest, *scope, most, lambda *_: None, seconds=SECONDS)
    if hunted.timed_out:
        return f"On {name}, a short search did not finish."
    path = hunted.origin.schedule if hunted.failed else hunted.value[0]
    if not path:
        return f"On {name}, nothing found in up to {amount(most, 'step')}."
    traced = guarded(Trace, family, version, path, replicas, seconds=SECONDS)  # for the sentences of its steps
    steps = traced.origin.schedule if traced.failed else traced.value.schedule
    needs = Message(f"{version.__name__} needs {NETWORKS[network]}, which this network guarantees.", "network")
    return combined(needs, f"On {name}, these steps would break it: {plot(steps)}.", separator=" ")
