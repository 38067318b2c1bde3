"""Say what a user's class relies on, after a search has found no mistake in it."""

from collections.abc import Sequence

from ..base.messages import Message, combined
from ..base.words import amount
from ..runs.deliveries import network_name
from ..runs.trace import Trace
from ..schedules.writing import plot
from ..types.operations import NETWORKS, Logged, assumption, original, without_log
from ..user_code.copies import DataFreezer
from ..user_code.guard import guarded, users_call
from ..user_code.limits import ADVICE_SECONDS
from ..user_code.surroundings import uses
from .advice import shared_state
from .exhaustive import shortest
from .random_runs import random_schedules
from .stopping import Tally
from .trial import Subject, Trial

SHORT = 4  # on another network, every schedule of up to so many steps is tried
SOURCES = {  # the remarks on what a class uses, after its name
    "clock": "reads the clock ({line}), and wrong clocks were not tried. A real clock can stand still or go back.",
    "chance": "uses random numbers ({line}). A random id is safe only if it is too long to repeat, like a UUID.",
    "id": "uses `id` ({line}). An address in memory is not unique: it is used again, also on other machines.",
    "hash": "uses `hash` ({line}). Different values can have the same hash, and that of a text depends on the machine.",
}
GLOBAL = (
    "stores different data when the same steps are run again, so it depends on something outside its replica, such as "
    "a global variable. All replicas share that in this test, but real ones would each have their own."
)


def reliance(
    subject: Subject,
    replicas: Sequence[str],
    elements: Sequence[str],
    passed: int,
) -> Message:
    """Return the remarks on a pass.

    Those that say what the class needs from the network have the kind "network", and those on what it takes from
    outside its replica have the kind "outside".

    passed: the length up to which every schedule has passed. A longer one might fail on the present network too.
    """
    family, version, _, _ = subject
    notes = [assumption(version)]
    for network in NETWORKS:
        if issubclass(version, Logged) and network not in version.network and len(replicas) > 1:
            most = min(passed, SHORT)
            notes.append(on_network(subject, network, replicas[:2], elements[:1], most))
    if version not in family.versions.values():
        notes += guarded(users_call, outside_sources, subject, replicas, elements, seconds=ADVICE_SECONDS).value or []
    notes.append(shared_state(family, version, replicas, elements))
    return combined(*notes, separator=" ")


def outside_sources(
    subject: Subject,
    replicas: Sequence[str],
    elements: Sequence[str],
) -> list[Message]:
    """Say what a class takes from outside its replica in a random schedule. The search cannot vary these sources."""
    schedule = next(random_schedules(subject.family, replicas, elements))
    first = Trial(subject, replicas, schedule)
    used = uses(lambda: first.run(filter(first.allows, schedule)))
    remarks = []
    for source, remark in SOURCES.items():
        if used[source]:
            remarks.append(remark.format(line=used[source][0].line))
    if not any(used.values()) and _stores_other_data_again(first):
        remarks.append(GLOBAL)
    return [Message(f"{subject.version.__name__} {remark}", "outside") for remark in remarks]


def _stores_other_data_again(first: Trial) -> bool:
    """Return whether the replicas of a trial store other data if it is run again."""
    second = Trial(first.subject, first.replicas, first.schedule).run(first.schedule)
    freeze = DataFreezer().freeze

    def stored(trial: Trial) -> bytes:
        return freeze([without_log(part) for part in trial.network.world.values()])

    return stored(first) != stored(second)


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
    scope = Subject(family, version, subject.law), replicas, elements
    hunted = guarded(shortest, *scope, most, lambda *_: None, Tally(), seconds=ADVICE_SECONDS)
    if hunted.timed_out:
        return f"On {name}, a short search did not finish."
    path = hunted.origin.schedule if hunted.failed else hunted.value
    if not path:
        return f"On {name}, nothing found in up to {amount(most, 'step')}."
    traced = guarded(Trace, family, version, path, replicas, seconds=ADVICE_SECONDS)  # for the sentences of its steps
    steps = traced.origin.schedule if traced.failed else traced.value.schedule
    needs = Message(f"{version.__name__} needs {NETWORKS[network]}, which this network guarantees.", "network")
    return combined(needs, f"On {name}, these steps would break it: {plot(steps)}.", separator=" ")
