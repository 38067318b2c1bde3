"""The picture of the four laws: its few routes give the same verdicts as a test on all small states."""

from itertools import product

import pytest

from crdtviz import Laws
from crdtviz.pictures.player.laws import DESIGNS, laws
from crdtviz.types.notation import item

NAMES = "eggs", "milk", "tea"


def states(remembers):
    """All lists of the NAMES, also with removed items if they are remembered."""
    choices = []
    for name in NAMES:
        choices.append([[], [item(name)], *([[item(name, removed=True)]] if remembers else [])])
    return [sum(parts, []) for parts in product(*choices)]


def updates(old, remembers):
    """The states after each add of a new item, and after each remove."""
    for name in NAMES:
        others = [field for field in old if field.text != name]
        if others == old:
            yield sorted([*old, item(name)])
        elif item(name) in old:
            yield sorted([*others, item(name, removed=True)]) if remembers else others


@pytest.mark.everyday
@pytest.mark.parametrize("design", DESIGNS, ids=lambda design: design.label)
def test_the_routes_end_in_one_box_exactly_if_the_law_holds_for_all_states(design):
    merge, remembers = design.merge, bool(design.after_remove)
    every = states(remembers)
    commutative = all(merge(a, b) == merge(b, a) for a, b in product(every, repeat=2))
    triples = product(every, repeat=3)
    associative = all(merge(merge(a, b), c) == merge(a, merge(b, c)) for a, b, c in triples)
    idempotent = all(merge(a, a) == a for a in every)
    upwards = all(merge(new, old) == new for old in every for new in updates(old, remembers))
    assert [law.holds for law in laws(design)] == [commutative, associative, idempotent, upwards]


def test_the_first_design_obeys_all_laws_and_each_law_is_broken_by_another():
    first, *others = ([law.holds for law in its_laws] for _, its_laws in Laws().designs)
    assert all(first)
    assert not any(all(verdicts) for verdicts in zip(*others))
