"""The fields of an object in a field are drawn like those of the replica itself."""

import random
from collections import namedtuple
from collections.abc import Set
from types import SimpleNamespace
from typing import Generic, TypeVar

import pytest

from crdtviz import Recording, Trace
from crdtviz.models import OrFixed
from crdtviz.pictures.fields.rows import FieldHistory, snapshot
from crdtviz.pictures.replicas import field_history
from crdtviz.pictures.timelines.states_content import StateTimeline
from crdtviz.types.operations import without_log
from tests.cases import everyday_except
from tests.pictures.timelines.own_classes import CLASSES, DESIGNS, run_of

Element = TypeVar("Element")


class Inner(Set, Generic[Element]):
    """Like many published sets, it is generic, and iterating over it gives only its view."""

    def __init__(self, replica_id):
        self.replica_id = replica_id
        self.live = {}
        self.__n = 0

    def add(self, element):
        self.__n += 1
        self.live[element] = self.__n

    def __contains__(self, element):
        return element in self.live

    def __iter__(self):
        return iter(self.live)

    def __len__(self):
        return len(self.live)


class Adapter:
    def __init__(self, me, members):
        self.set = Inner[str](me)

    def add(self, element):
        self.set.add(element)

    def rem(self, element):
        del self.set.live[element]

    def merge(self, source):
        self.set.live |= source.set.live

    def view(self):
        return sorted(self.set)


def labels(replica):
    steps = [{"a": snapshot(replica, "a", ["a"])}]
    return [label for label, _ in FieldHistory(steps, steps).table(0, "a")]


def test_the_removed_entry_is_marked_and_not_the_one_that_stays():
    story = Recording("or_set", Adapter, ["a"])
    (a,) = story.replicas
    a.add("milk")
    a.add("eggs")
    a.rem("milk")
    table = field_history(story.replay()).table(3, "a")
    assert dict(table) == {"live": (("eggs: 2", ""), ("milk: 1", "removed")), "__n": (("2", ""),)}


def test_the_fields_of_two_objects_have_the_names_of_their_objects():
    replica = SimpleNamespace(up=Inner("a"), upper=Inner("a"))
    replica.up.parent = replica
    assert labels(replica) == ["up.live", "up.__n", "upper.live", "upper.__n"]


def test_a_reference_to_any_object_around_a_field_is_not_written_out():
    replica = Adapter("a", ["a"])
    replica.set.clock = SimpleNamespace(time=0)
    replica.set.clock.listeners = [replica, replica.set, replica.set.clock]
    assert snapshot(replica, "a", ["a"]).fields["set.clock.listeners"].text == "[…, …, …]"


def test_an_immutable_state_is_drawn_by_its_fields():
    state = namedtuple("State", ["live", "count"])(frozenset(), 0)
    assert labels(SimpleNamespace(state=state)) == ["live", "count"]


def test_private_fields_with_one_name_stay_apart():
    class Child(Inner):
        def __init__(self):
            super().__init__("a")
            self.__n = 5

    assert labels(Child()) == ["live", "__n", "_Child__n"]


def test_the_fixed_version_shares_all_boxes_with_itself_behind_an_adapter():
    class Wrapped(Adapter):
        def __init__(self, me, members):
            self.set = OrFixed(me, members)

        def view(self):
            return self.set.view()

    trace = Trace("or_set", Wrapped, "add a x; add b y")
    steps = StateTimeline([trace, trace.twin]).steps
    assert [len(card.boxes) for step in steps for card in step.cards] == [1, 1]


def behind_adapters(replica, me, field_names):
    for field in field_names:
        adapter = type("Adapter", (), {})()
        vars(adapter).update({"me": me, field: replica})
        replica = adapter
    return replica


@pytest.mark.parametrize("design", everyday_except(CLASSES, *DESIGNS))
def test_a_class_has_the_same_entries_and_marks_with_and_without_an_adapter(design):
    """The objects of one run are used for both, because some classes store random ids or times."""
    trace = run_of(design)
    chance = random.Random(design)
    field_names = chance.choices(["set", "_inner", "live"], k=chance.randint(1, 2))
    steps = []
    for world in trace.worlds:
        adapters = {name: behind_adapters(without_log(world[name]), name, field_names) for name in trace.replicas}
        steps.append({name: snapshot(adapter, name, trace.replicas) for name, adapter in adapters.items()})
    adapted = FieldHistory([steps[0], *steps[:-1]], steps)
    for k in range(len(steps)):
        for name in trace.replicas:
            assert adapted.table(k, name) == field_history(trace).table(k, name)
