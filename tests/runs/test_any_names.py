"""Names are data: renaming replicas and elements in a way that keeps their order changes no verdict."""

from random import Random

import pytest

from crdtviz import FAMILIES, Trace, hunt
from crdtviz.pictures.player.transfers import transfer
from crdtviz.runs.diagnosis import diagnose
from crdtviz.runs.possible import COLOURS
from crdtviz.schedules.events import REPLICA_ROLES
from tests.cases import everyday_except
from tests.runs.random_schedules import at_random

# No name is the start of another, so that pairs of names keep their order too.
UNUSUAL = [
    "oat milk",
    "todo: milk",
    "k: v: w",
    "ends with:",
    ": begins",
    'the "best" one',
    "it's",
    "p, q",
    "u; v",
    "m -> n",
    "(1, 2)",
    "хлеб и соль",
    "牛奶: 2",
    "חלב",
    "दूध",
]
REPLICAS = ["a", "b", "c"]
ELEMENTS = ["w", "x", "y", "z"]


def new_names(names, chance):
    """Map some names to unusual ones in the same order."""
    chosen = chance.sample(UNUSUAL, len(names))
    return dict(zip(sorted(names), sorted(chosen)))


def renamed(family, schedule, replicas, items):
    """Return a schedule with other names for its replicas, and for its elements and values."""
    events = []
    for event in schedule:
        arguments = []
        for role, name in family.roles(event).items():
            if role in REPLICA_ROLES:
                name = replicas[name]
            elif role in family.item_roles:
                name = items[name]
            arguments.append(name)
        events.append((event[0], *arguments))
    return events


def verdicts(trace):
    """Return all that is decided about each step of a run, without its words."""
    found = []
    for k in range(1, len(trace) + 1):
        diagnosis = diagnose(trace, k, True)
        wrong = [name in trace.wrong(k) for name in trace.replicas]
        laws = [trace.violates(law, k) for law in ("own", "agrees")]
        source, at = trace.parties(k)
        sent = transfer(trace, k, source, at) if source else {}
        arrivals = {how: len(changes) for how, changes in sent.items()}
        found.append((diagnosis.status, list(diagnosis.faults), diagnosis.converged, wrong, laws, arrivals))
    return found


@pytest.mark.parametrize("name", everyday_except(FAMILIES, "or_set"))
def test_a_run_gets_the_same_verdicts_with_other_names(name):
    family = FAMILIES[name]
    statuses = set()
    for seed in range(12):
        chance = Random(seed)
        replicas = new_names(REPLICAS, chance)
        items = new_names([*ELEMENTS, *COLOURS], chance)
        schedule = list(at_random(name, 12, seed, REPLICAS))
        unusual = renamed(family, schedule, replicas, items)
        for version in family.versions:
            expected = verdicts(Trace(name, version, schedule, REPLICAS))
            assert verdicts(Trace(name, version, unusual, [*replicas.values()])) == expected, (version, unusual)
            statuses |= {status for status, *_ in expected}
    assert len(statuses) > 1  # some runs have a fault


@pytest.mark.everyday
@pytest.mark.parametrize("name", FAMILIES)
@pytest.mark.parametrize("law", ["shows", "agrees"])
def test_a_hunt_has_the_same_result_with_other_names(name, law):
    def result(version, replicas, elements):
        found = hunt(name, version, law, replicas, elements, max_events=3)
        kinds = [event[0] for event in found.schedule or ()]
        return found.outcome, kinds

    for version in FAMILIES[name].versions:
        chance = Random(f"{name} {version} {law}")
        replicas = sorted(chance.sample(UNUSUAL, 2))
        elements = sorted(f"to do: {item}" for item in chance.sample(UNUSUAL, 2))
        assert result(version, replicas, elements) == result(version, ["a", "b"], ["x", "y"])
