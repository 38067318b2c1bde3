"""What the columns of a timeline say about messages that come late or never, and steps that change nothing."""

import inspect
import re

import pytest

from crdtviz import Player
from tests.notebooks.designs import PassesAcksOn


def columns(family, schedule, replicas):
    player = Player(family, schedule, replicas)
    return [player.step(k) for k in range(len(player.schedule) + 1)]


def test_only_the_step_of_a_late_state_is_drawn_and_labelled_as_one():
    start, add, _, late, merge = columns("or_set", "add a x; add a y; deliver a b 1; merge a b", ["a", "b"])
    assert [column["late"] for column in (start, add, late, merge)] == [False, False, True, False]
    assert "old" in late["does"][1] and not any(start["does"])


@pytest.mark.parametrize(("replicas", "way"), [(["a", "b"], "down"), (["b", "a"], "up")])
def test_a_delta_that_never_arrives_points_to_the_replica_that_misses_it(replicas, way):
    _, first, second, _ = columns("causal_context", "add a x; add a y; delta a b 2", replicas)
    assert (first["lost"], first["missed_by"]) == ([way], "b")
    assert (second["lost"], second["missed_by"]) == ([], "")


@pytest.mark.parametrize(("schedule", "still"), [("merge a b", True), ("add a x", False)])
def test_a_first_step_that_changes_nothing_is_marked_as_that(schedule, still):
    assert [column["still"] for column in columns("or_set", schedule, ["a", "b"])] == [False, still]


def test_an_unsafe_step_is_not_marked_as_one_that_changes_nothing():
    *_, late = columns("tombstone_gc", "add a x; rem a x; merge a b; ack a b; deliver a b 1", ["a", "b"])
    assert not late["still"]


def test_every_key_of_a_column_is_described():
    timeline = Player("or_set", "add a x").timeline
    described = re.findall(r"^(\w+):", inspect.getdoc(timeline.column), re.MULTILINE)
    assert sorted(described) == sorted(timeline.column(0)) == sorted(timeline.column(1))


@pytest.mark.parametrize("versions", [None, [PassesAcksOn]])
@pytest.mark.parametrize(
    ("meanwhile", "is_old"),
    [
        ("", False),
        ("add b y;", False),
        ("a -> c; c -> a; ack c a; purge a;", False),
        ("rem a x;", True),
        ("add c y; c -> a;", True),
        ("reset a;", True),
    ],
)
def test_a_late_copy_is_old_only_if_its_sender_has_changed(meanwhile, is_old, versions):
    player = Player("tombstone_gc", f"add a x; {meanwhile} a -> b from step 1", [*"abc"], versions)
    _, label = player.timeline.short(len(player.schedule))
    assert label and ("old" in label) == is_old
