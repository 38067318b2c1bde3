"""It makes no difference which of our classes a user's class inherits from."""

import pytest

from crdtviz import FAMILIES, Outcome, Player, Trace, Workshop, hunt, seek
from crdtviz.models import MvFixed, OrFixed, covers
from tests.cases import slow_except


def parents(family):
    """Return the class without the rule, and its three versions."""
    return [family.base, *family.versions.values()]


@pytest.mark.everyday
@pytest.mark.parametrize("name", slow_except(FAMILIES, "or_set"))
def test_the_same_wrong_rule_gets_the_same_causes_hints_and_pictures(name):
    family = FAMILIES[name]
    rule = getattr(family.versions["broken"], family.rule)
    case = hunt(name, "broken").case
    results = []
    for parent in parents(family):
        version = type("Mine", (parent,), {family.rule: rule})
        workshop = Workshop(name, version)
        assert Trace(name, version, *case).why(-1)
        results.append(
            (
                str(workshop.report),
                workshop.hints,
                workshop.report.player,
                Player(name, *case, version, graph=True).html(),
            )
        )
    assert all(result == results[0] for result in results)


def test_a_subclass_of_a_users_subclass_is_explained_too():
    class Parent(OrFixed):
        def tag(self, replica, element, counter):
            return counter

    class Child(Parent):
        pass

    case = hunt("or_set", "broken").case
    assert Trace("or_set", Child, *case).why(-1) == Trace("or_set", "broken", *case).why(-1)


def test_the_rule_is_not_blamed_for_a_mistake_in_another_method():
    class ForgetsRemoves(OrFixed):
        def merge(self, source):
            self.live |= source.live

    found = hunt("or_set", ForgetsRemoves)
    assert found.note, "the law of merging that it violates"
    assert "rule" not in str(Player("or_set", *found.case, ForgetsRemoves))


@pytest.mark.parametrize("parent", parents(FAMILIES["or_set"]))
def test_a_subclass_with_its_own_rule_and_merge_is_searched_as_a_whole_class(parent):
    class SharesRemoves(parent):
        def tag(self, replica, element, counter):
            return counter, replica

        def merge(self, source):
            super().merge(source)
            if source.buried == self.buried:
                self.buried = source.buried

    assert "(1, a)" in Player("or_set", "a adds x", ["a"], SharesRemoves, graph=True).html()
    assert "share data" in hunt("or_set", SharesRemoves, max_events=3).note


@pytest.mark.slow
def test_a_right_subclass_that_does_not_use_the_inherited_rule_is_judged_by_its_views():
    class SortedVectors(MvFixed):
        """Stores each vector as a list of pairs, which the invariant cannot read."""

        def write(self, value):
            vector = {}
            for _, pairs in self.siblings:
                for name, number in pairs:
                    vector[name] = max(number, vector.get(name, 0))
            vector[self.me] = vector.get(self.me, 0) + 1
            self.siblings = [(value, sorted(vector.items()))]

        def merge(self, source):
            for new in source.siblings:
                if not any(covers(dict(old[1]), dict(new[1])) for old in self.siblings):
                    self.siblings = [old for old in self.siblings if not covers(dict(new[1]), dict(old[1]))] + [new]

    assert seek("mv_register", SortedVectors).outcome is Outcome.PASSED
    case = hunt("mv_register", "broken").case
    assert "Should" not in str(Player("mv_register", *case, SortedVectors, graph=True))


@pytest.mark.everyday
@pytest.mark.parametrize("name", slow_except(FAMILIES, "or_set"))
@pytest.mark.parametrize("all_attributes", [False, True])
def test_slots_change_neither_the_verdict_nor_the_causes(name, all_attributes):
    broken = FAMILIES[name].versions["broken"]
    slots = list(vars(broken("a", ["a"]))) if all_attributes else ["unused"]
    case = hunt(name, "broken").case
    results = []
    for attributes in ({}, {"__slots__": slots}):
        version = type("Mine", (broken,), attributes)
        workshop = Workshop(name, version)
        page = Player(name, *case, version, graph=True, code=True).html()
        results.append((str(workshop.report), workshop.hints, page))
    assert results[0] == results[1]
