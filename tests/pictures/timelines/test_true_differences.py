"""What a comparison of fields says about a difference agrees with a direct comparison of the objects."""

import random
import re
from copy import copy
from itertools import product
from types import SimpleNamespace
from uuid import uuid4

import pytest

from crdtviz import Trace
from crdtviz.models import LwwFixed, OrFixed
from crdtviz.pictures.timelines.states_content import StateTimeline
from tests import says
from tests.runs.random_schedules import at_random

UNDEFINED = object()
METHODS = "__init__", "add", "rem", "merge"


def sets_a_field(replica):
    replica.last = len(replica.live)


def deletes_a_field(replica):
    vars(replica).pop("last", None)


def draws_an_id(replica):
    replica.token = uuid4()


def refers_to_its_owner(replica):
    replica.clock = SimpleNamespace(time=replica.count, listeners=[replica])


def keeps_a_copy(replica):
    backup = object.__new__(type(replica))
    backup.live = copy(replica.live)
    replica.backups = [backup]


def forgets(replica):
    replica.buried = set()


EFFECTS = sets_a_field, deletes_a_field, draws_an_id, refers_to_its_owner, keeps_a_copy, forgets


def or_set_with(name, effects):
    """Return an OR-set with some pairs (method, effect): the effect follows each call of the method."""

    def extended(method):
        def call(self, *arguments):
            getattr(OrFixed, method)(self, *arguments)
            for after, effect in effects:
                if after == method:
                    effect(self)

        return call

    return type(name, (OrFixed,), {method: extended(method) for method in METHODS})


def random_pair(chance):
    """Return two classes that have some of their effects in common."""
    possible = list(product(METHODS, EFFECTS))
    common = chance.sample(possible, chance.randint(0, 3))
    one, other = (common + chance.sample(possible, chance.randint(0, 2)) for _ in range(2))
    return or_set_with("One", one), or_set_with("Other", other)


def plain(value, replica):
    """Return a value as data that `==` compares."""
    if value is replica:
        return "the owner"
    if isinstance(value, list):
        return [plain(part, replica) for part in value]
    if isinstance(value, (SimpleNamespace, OrFixed)):
        return {name: plain(part, replica) for name, part in vars(value).items()}
    return value


def read(trace, k, name, field):
    replica = value = trace.worlds[k][name]
    for part in field.split("."):
        value = getattr(value, part, UNDEFINED)
    return plain(value, replica)


def differs(traces, k, name, field):
    one, other = (read(trace, k, name, field) for trace in traces)
    return one != other


def attributes(trace):
    return {field for world in trace.worlds for replica in world.values() for field in vars(replica)}


def called_different(story):
    """Yield the step, the replica and the name of each field in a box of differences."""
    for step in story.steps:
        for card in step.cards:
            for box in card.boxes:
                if box.only_differences:
                    yield from ((step.number, card.replica, field) for field, _ in box.fields)


def check_first_difference(sentence, traces):
    one, other = traces
    compared = attributes(one) | attributes(other)
    assert "token" not in compared, "a version has random ids"
    step, name = re.search(r"is (?:in step (\d+)|at the start), in (\w+)'s", sentence).groups("0")
    fields = re.findall("“(.*?)”", sentence)
    assert fields and all(differs(traces, int(step), name, field) for field in fields)
    if "both have" in sentence:
        compared = attributes(one) & attributes(other)
    earlier = product(range(int(step)), one.replicas, compared)
    assert not any(differs(traces, *place) for place in earlier)


@pytest.mark.everyday
@pytest.mark.parametrize("seed", range(4))
def test_every_statement_agrees_with_the_objects(seed):
    chance = random.Random(seed)
    fields = sentences = 0
    for _ in range(25):
        schedule = list(at_random("or_set", 8, chance.getrandbits(32)))
        traces = [Trace("or_set", version, schedule) for version in random_pair(chance)]
        story = StateTimeline(traces, "fields")
        for place in called_different(story):
            assert differs(traces, *place)
            fields += 1
        for sentence in story.first_differences.values():
            check_first_difference(sentence, traces)
            sentences += 1
    assert fields and sentences


def test_a_field_that_one_version_sets_earlier_differs_from_then_on():
    versions = [or_set_with(method, [(method, sets_a_field)]) for method in ("add", "rem")]
    traces = [Trace("or_set", version, "add a x; add a y; rem a x") for version in versions]
    assert says(StateTimeline(traces).alt_text(), "first difference … step 1 … last")


@pytest.mark.parametrize("effect", [refers_to_its_owner, keeps_a_copy])
def test_an_empty_subclass_does_not_differ(effect):
    parent = or_set_with("Parent", [("__init__", effect), ("add", effect)])
    traces = [Trace("or_set", version, "add a x; a -> b") for version in (parent, type("Child", (parent,), {}))]
    assert "differ" not in StateTimeline(traces).alt_text()


def test_an_equal_value_with_another_mark_is_drawn_but_not_called_different():
    class IgnoresRemoves(LwwFixed):
        def merge(self, source):
            removes = self.removes.copy()
            super().merge(source)
            self.removes = removes

    steps = "add a x 1; a -> b; rem b x 2; b -> a; rem a x 2"
    traces = [Trace("lww_element_set", version, steps) for version in (IgnoresRemoves, "fixed")]
    (card,) = StateTimeline(traces, "fields").steps[5].cards
    assert not any(box.only_differences for box in card.boxes)
    assert [dict(box.fields)["removes"] for box in card.boxes] == [(("x: 2", "new"),), (("x: 2", ""),)]


def test_no_later_step_is_named_if_the_first_difference_cannot_be_seen():
    as_list = or_set_with("AsList", [("add", lambda replica: setattr(replica, "log", []))])
    as_set = or_set_with("AsSet", [("add", lambda replica: setattr(replica, "log", set())), ("rem", forgets)])
    traces = [Trace("or_set", version, "add a x; rem a x") for version in (as_list, as_set)]
    assert not StateTimeline(traces).first_differences
