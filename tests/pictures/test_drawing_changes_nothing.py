"""Drawing or printing a run leaves its states as they were, whatever its rule does."""

import pytest

from crdtviz import FAMILIES, Player, draw_merge_graph, merge_graph, timeline
from crdtviz.pictures.player.screens import storage
from crdtviz.user_code.copies import Freezer
from tests.cases import everyday_except
from tests.runs.random_schedules import NAMES, at_random


def with_side_effect(family, version):
    """Return the rule of one of our versions, which also counts its calls in the replica."""
    ours = getattr(family.versions[version], family.rule)

    def rule(self, *arguments):
        self.calls = getattr(self, "calls", 0) + 1
        return ours(self, *arguments)

    return rule


def drawn(player):
    """Return the pictures and texts of a player's run."""
    (trace,) = player.traces
    return player.html(), str(player), list(merge_graph(trace).edges(data=True))


@pytest.mark.parametrize("name", everyday_except(FAMILIES, "or_set"))
def test_drawing_twice_gives_the_same_and_changes_no_state(name):
    family = FAMILIES[name]
    freeze = Freezer().freeze
    for seed, version in enumerate([*family.versions] * 2):
        schedule = list(at_random(name, 12, seed))
        rule = with_side_effect(family, version)
        player = Player(name, schedule, NAMES, rule, graph=True, code=True)
        (trace,) = player.traces
        recorded = freeze(trace.worlds)
        assert drawn(player) == drawn(player), schedule
        if seed == 0:
            timeline([trace])
            draw_merge_graph([trace])
        assert freeze(trace.worlds) == recorded, schedule


@pytest.mark.parametrize(
    ("name", "schedule", "calls"),
    [
        ("or_set", "add a x; add a y; add a x; a -> b", 3),
        ("tombstone_gc", "add a x; rem a x; a -> b; ack b a; purge a", 1),
    ],
)
def test_a_state_has_only_the_side_effects_of_its_own_steps(name, schedule, calls):
    rule = with_side_effect(FAMILIES[name], "attempt")
    player = Player(name, schedule, versions=rule, graph=True)
    player.html()
    assert player.traces[0].worlds[-1]["a"].calls == calls


def counts_again(self, replica, element, counter):
    self.count += 1
    return self.count


@pytest.mark.parametrize(
    ("tag", "schedule", "expected"),
    [
        (lambda self, replica, *_: (replica, len(self.live)), "add a x; rem a x; add a x; a -> b", ["(a, 0)"]),
        (lambda self, replica, element, _: (replica, element), "add a x; add a x; add a y", ["(a, x)"]),
        (lambda self, replica, _, counter: (replica, counter % 2), "add a x; add a x; add a x", ["(a, 1)"]),
        (counts_again, "add a x; add b y; b -> a", ["tag 2"]),
        (counts_again, "add a x; add a y; add a x", []),
    ],
)
def test_the_tags_that_were_made_twice_are_marked(tag, schedule, expected):
    (trace,) = Player("or_set", schedule, versions=tag).traces
    first_replica, *_ = storage(trace, len(trace))
    fields = [field for _, row in first_replica for field in row]
    assert [field.text for field in fields if field.note == "used twice"] == expected
