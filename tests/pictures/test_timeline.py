"""What the columns of a timeline say about messages that come late or never."""

import pytest

from crdtviz import Player


def columns(family, schedule, replicas):
    player = Player(family, schedule, replicas)
    return [player.step(k) for k in range(len(player.schedule) + 1)]


def test_only_the_step_of_a_late_state_is_drawn_and_labelled_as_one():
    start, add, late, merge = columns("or_set", "add a x; deliver a b 1; merge a b", ["a", "b"])
    assert [column["late"] for column in (start, add, late, merge)] == [False, False, True, False]
    assert "old" in late["does"][1] and not any(start["does"])


@pytest.mark.parametrize(("replicas", "way"), [(["a", "b"], "down"), (["b", "a"], "up")])
def test_a_delta_that_never_arrives_points_to_the_replica_that_misses_it(replicas, way):
    _, first, second, _ = columns("causal_context", "add a x; add a y; delta a b 2", replicas)
    assert (first["lost"], first["missed_by"]) == ([way], "b")
    assert (second["lost"], second["missed_by"]) == ([], "")
