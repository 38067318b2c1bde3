"""What the lessons say about the four laws: which versions violate them, and why they make replicas converge."""

from copy import deepcopy
from itertools import islice, permutations

import pytest

from crdtviz import FAMILIES, Trace
from crdtviz.search.random_runs import random_schedules
from tests.cases import slow

REPLICAS = ["a", "b", "c"]
SCHEDULES = {
    "lww_element_set": "add a x 1; a -> b; rem b x 3; b -> a",
    "or_set": "add a x; rem a x; a -> b; add b x; add c y; b -> c",
    "mv_register": "write a x; write b y; a -> b; write b z; b -> c",
    "causal_context": "add a x; add a y; delta a b 2; a -> c; rem c y; c -> a",
    "tombstone_gc": "add a x; a -> b; rem a x; a -> b; a -> c; ack b a; ack c a; purge a",
    "counter": "increment a; increment b; a -> c; decrement a; c -> a",
    "lww_map": "set a x red 1; a -> b; rem a x 2; set b x blue 2; set c y red 3; a -> b; c -> b",
}
UPDATES = ["add", "rem", "write", "set", "purge", "increment", "decrement"]


def violations(trace):
    """Yield the laws that the states of a run violate."""

    def merged(a, b):  # a ⊔ b
        result = deepcopy(a)
        result.merge(deepcopy(b))
        return result

    def differ(a, b):
        return list(trace.family.stores(a)) != list(trace.family.stores(b))

    for (kind, who, *_), before, after in zip(trace.schedule, trace.worlds, trace.worlds[1:]):
        if kind in UPDATES and differ(merged(after[who], before[who]), after[who]):
            yield "purge is not an inflation" if kind == "purge" else "update is not an inflation"
        replicas = [after[name] for name in trace.replicas]
        for a, b in permutations(replicas, 2):
            if differ(merged(a, a), a):
                yield "not idempotent"
            if differ(merged(a, b), merged(b, a)):
                yield "not commutative"
            for c in after.values():  # a replica or a delta
                if differ(merged(merged(a, b), c), merged(a, merged(b, c))):
                    yield "not associative"


def random_traces(family, version):
    for schedule in islice(random_schedules(FAMILIES[family], REPLICAS, ["x", "y"]), 6):
        yield Trace(family, version, schedule, REPLICAS)


@pytest.mark.everyday
@pytest.mark.parametrize(
    ("family", "expected"),
    [
        ("lww_element_set", ["commutative", "commutative", ""]),
        slow("or_set", ["idempotent inflation", "idempotent inflation", ""]),
        slow("mv_register", ["inflation", "inflation", ""]),
        slow("causal_context", ["associative", "", ""]),
        slow("tombstone_gc", ["inflation", "inflation", "inflation"]),
        slow("counter", ["inflation", "inflation", ""]),
    ],
)
def test_versions_violate_the_laws_that_the_lessons_name_and_random_runs_add_none(family, expected):
    for version, laws in zip(["broken", "attempt", "fixed"], expected):
        found = set(violations(Trace(family, version, SCHEDULES[family], REPLICAS)))
        assert {violation.split()[-1] for violation in found} == set(laws.split())
        for trace in random_traces(family, version):
            assert set(violations(trace)) <= found


def test_the_map_obeys_all_four_laws():
    example = Trace("lww_map", "fixed", SCHEDULES["lww_map"], REPLICAS)
    for trace in [example, *islice(random_traces("lww_map", "fixed"), 2)]:
        assert list(violations(trace)) == []


@pytest.mark.slow
def test_without_decrements_the_broken_counter_obeys_all_laws_and_is_wrong():
    for trace in random_traces("counter", "broken"):
        schedule = [("increment", event[1]) if event[0] == "decrement" else event for event in trace.schedule]
        assert list(violations(Trace("counter", "broken", schedule, REPLICAS))) == []
    trace = Trace("counter", "broken", "increment a; increment b; a -> b; b -> a", REPLICAS)
    assert trace.view(4, "a") == trace.view(4, "b") == [1]


@pytest.mark.parametrize("family", ["lww_element_set", "or_set", "mv_register", "counter"])
def test_a_state_is_the_join_of_the_states_that_its_updates_produced(family):
    stores = FAMILIES[family].stores
    for trace in random_traces(family, "fixed"):
        for world, received in zip(trace.worlds, trace.received):
            join = deepcopy(trace.worlds[0]["a"])
            for origin, number in sorted(received["a"], reverse=True):
                join.merge(trace.worlds[trace.update_steps[origin, number]][origin])
            assert [*stores(join)] == [*stores(world["a"])]
