"""The box of a state in a merge graph names all that the replica stores, in an order that does not depend on chance."""

import pytest

from crdtviz import FAMILIES, Trace
from tests import says

ITEMS = "hgfedcba"  # so many that a set is in alphabetical order only by rare chance


def lines(family, schedule):
    trace = Trace(family, "fixed", schedule.replace("; ", "\n"), ["ana", "ben"])
    return [line.replace("\xa0", " ") for line in trace.family.stores(trace.worlds[-1]["ana"])]


@pytest.mark.parametrize("family", [name for name in FAMILIES if FAMILIES[name].stores])
def test_an_empty_replica_has_no_lines(family):
    assert lines(family, "") == []


@pytest.mark.parametrize(
    ("family", "schedule", "expected"),
    [
        ("or_set", "add ana x", ["x: tag (ana, 1)"]),
        ("or_set", "add ana x; add ana x; add ana y", ["x: tags (ana, 1), (ana, 2)", "y: tag (ana, 3)"]),
        ("or_set", "add ana x; rem ana x", ["removed: tag (ana, 1)"]),
        ("or_set", "add ana x; add ana x; rem ana x", ["removed: tags (ana, 1), (ana, 2)"]),
        ("mv_register", "write ana y; write ben x; merge ben ana", ["x {ben: 1}", "y {ana: 1}"]),
        ("causal_context", "add ana x; add ana y", ["x (ana, 1), y (ana, 2)", "vector {ana: 2}"]),
        ("causal_context", "add ana x; rem ana x", ["vector {ana: 1}", "removed: (ana, 1)"]),
        ("causal_context", "add ana x; add ana y; rem ana y", ["x (ana, 1)", "vector {ana: 2}", "removed: (ana, 2)"]),
        ("causal_context", "add ben x; add ben y; delta ben ana 2", ["y (ben, 2)", "cloud (ben, 2)"]),
        ("causal_context", "add ben x; add ben y; rem ben y; delta ben ana 3", ["cloud (ben, 2)", "removed: (ben, 2)"]),
        ("tombstone_gc", "add ana x; add ana y; rem ana x", ["y, tombstone of x", "vector {ana: 3}"]),
        ("tombstone_gc", "add ana x; merge ana ben; reset ana; merge ben ana", ["x", "vector {ana: 1}"]),
        ("lww_map", "set ana x a 1; set ana y b 2; rem ana y 2", ["x: a (time 1, ana)", "y: removed … ana, write 2)"]),
        ("playlist:1", "add ana x; rem ana x", ["ana added x", "ana removed x"]),
    ],
)
def test_the_lines_of_a_state(family, schedule, expected):
    found = lines(family, schedule)
    assert len(found) == len(expected) and all(map(says, found, expected)), found


@pytest.mark.parametrize(
    ("family", "steps", "line"),
    [
        ("lww_element_set", "add ana item-{0} 1", "item-{0}"),
        ("causal_context", "add ana item-{0}", "item-{0}"),
        ("tombstone_gc", "add ana item-{0}", "item-{0}"),
        ("tombstone_gc", "add ana item-{0}; rem ana item-{0}", "tombstone of item-{0}"),
    ],
)
def test_elements_are_in_alphabetical_order(family, steps, line):
    found = lines(family, "; ".join(map(steps.format, ITEMS)))
    assert says(" ".join(found), " … ".join(map(line.format, sorted(ITEMS))))
