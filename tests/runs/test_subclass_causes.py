"""A subclass gets the step at fault, whichever method it replaces. Where that is not known, no step is blamed."""

import copy

import pytest

from crdtviz import Player, Trace
from crdtviz.models import DeltaFixed
from crdtviz.pictures.graphs.comparison import Comparison
from crdtviz.pictures.graphs.model import StateGraph
from crdtviz.pictures.timelines.content import Timeline
from crdtviz.pictures.timelines.states_content import StateTimeline
from crdtviz.runs.diagnosis import all_faults
from crdtviz.runs.network import Network
from crdtviz.runs.world import as_version
from tests import says
from tests.pictures.timelines.own_classes import run_of
from tests.runs import subclasses as own
from tests.runs.random_schedules import NAMES, at_random
from tests.search.corpus import RIGHT

LWW, OR, MV, DELTA, GC = "lww_element_set", "or_set", "mv_register", "causal_context", "tombstone_gc"

# the data type, the class, a story, the step at fault, the first step after which a screen is wrong, and the cause
STORIES = [
    (LWW, own.RemoveForgets, "add a x 1; a -> b; rem a x 2; b -> a", 3, 4, "a's remove … adds … removes"),
    (LWW, own.AddOverwrites, "add a x 5; add a x 1; rem b x 3; b -> a", 2, 4, "a's add stores {x: 1} … adds … {x: 5}"),
    (OR, own.NoTombstones, "add a x; a -> b; rem a x; add b y; b -> a", 3, 5, "a's remove leaves (a, 1) out … buried"),
    (OR, own.AddDoesNotCount, "add a x; add a y; rem a x; a -> b", 1, 4, "a's add … count"),
    (OR, own.MergePushes, "add b x; add a y; a -> b", 3, 3, "b's merge changes a"),
    (OR, own.CountsItsMerges, "add a x; a -> b; rem a x; b -> a", 3, 4, "a's remove … buried"),
    (MV, own.MergeReplaces, "write a x; write b y; a -> b; b -> c", 3, 3, "b's merge … siblings"),
    (f"{MV}:once", own.KeepsFirst, own.SIX, 4, 6, "pia's merge … (Park, {noah: 1}) … siblings"),
    (f"{MV}:once", own.KeepsFirst, own.EIGHT, 4, 6, "pia's merge … siblings"),
    (MV, own.WritesWithoutRule, "write a x; a -> b; write b y; b -> a", 3, 4, "y does not record"),
    (DELTA, own.ClaimsOneMore, "add a x", 1, 1, "a's add … dots"),
    (DELTA, own.SilentRemove, "add a x; delta a b 1; rem a x; add a y; delta a b 2", 3, 5, "a's remove … delta"),
    (GC, own.PurgesAll, "add a x; a -> b; rem a x; purge a; b -> a", 4, 5, "a's purge … tombstones"),
    (GC, own.AcksItself, "add a x; a -> b; rem a x; ack b a; purge a; b -> a", 4, 6, "a stores … acks"),
]
WRONG = list(dict.fromkeys(story[:2] for story in STORIES))
RIGHT_IN_ANOTHER_WAY = [
    (LWW, own.DropsOverruledAdds),
    (OR, own.BuriesPairs),
    (OR, own.OwnTags),
    (MV, own.VectorsAsPairs),
    (DELTA, own.EvenDots),
    (GC, own.CountsInTens),
]

stories = pytest.mark.parametrize(("family", "version", "steps", "fault", "first_wrong", "cause"), STORIES)


def random_runs(family, version, count):
    model = family.partition(":")[0]
    length = 30 if model == GC else 14  # it has more kinds of events
    for seed in range(count):
        schedule = list(at_random(model, length, seed))
        if model == MV:  # equal values are otherwise rare
            schedule = [tuple("x" if part == "y" else part for part in event) for event in schedule]
        if seed % 2 and ("depart", "b") not in schedule:
            schedule.append(("deliver", "a", "b", seed % length))
        yield Trace(family, version, schedule, NAMES)


@pytest.mark.everyday
@stories
def test_the_step_at_fault_is_named(family, version, steps, fault, first_wrong, cause):
    trace = Trace(family, version, steps)
    assert trace.wrong(first_wrong) and not trace.wrong(first_wrong - 1)
    ((step, sentence),) = trace.why(first_wrong).items()
    assert step == fault and says(sentence, cause)
    assert all_faults(trace) == {fault: sentence}

    player = Player(family, steps, versions=[version, "fixed"])
    assert f"in step {fault} {sentence}" in player.words()[first_wrong - 1]
    assert Trace(family, version, str(player)).schedule == trace.schedule


@stories
def test_the_step_at_fault_is_drawn(family, version, steps, fault, first_wrong, cause):
    trace = Trace(family, version, steps)
    (drawing,) = Comparison([StateGraph(trace)]).drawings
    assert [link.move.step for link in drawing.links[-1] if link.style == "fault"] == [fault]
    assert says(drawing.captions[-1].fault, cause)

    story = StateTimeline([trace])
    marked = [step.number for step in story.steps for card in step.cards for box in card.boxes if box.at_fault]
    assert marked == [fault] and says(story.alt_text(), cause)
    flags = [mark["flag"] for mark in Timeline([trace]).column(fault)["marks"]]
    assert ("wrong" if fault == first_wrong else "fault") in flags


def test_the_write_that_a_merge_has_lost_is_drawn_as_missing():
    trace = Trace(f"{MV}:once", own.KeepsFirst, own.SIX)
    missing = StateTimeline([trace]).versions[0].box(4, "pia").missing
    (row,) = missing.rows
    assert [field.note for field in row[1:]] == ["0", "1", "0"]
    assert len(missing.outlined) == len(row)


def test_a_missing_tombstone_is_drawn_if_the_class_has_our_tags():
    trace = Trace(OR, own.NoTombstones, "add a x; a -> b; rem a x; b -> a")
    missing = StateTimeline([trace]).versions[0].box(3, "a").missing
    assert [field.text for row in missing.rows for field in row] == ["(a, 1)"]


def test_a_cause_does_not_give_the_fixed_tags_away_to_a_class_with_its_own():
    class Forgets(own.OwnTags):
        def add(self, element):
            self.count += 1

    (cause,) = Trace(OR, Forgets, "add a x").why(1).values()
    assert "live" in cause and "(a, 1)" not in cause


def after_step(trace, k, version):
    """The data of all replicas and deltas if the class runs the steps before k, and a version runs step k."""
    world = copy.deepcopy(trace.worlds[k - 1])
    event = trace.schedule[k - 1]
    if event[0] == "deliver":
        _, source, destination, sent = event
        world["late"] = copy.deepcopy(trace.worlds[sent][source])
        event = "merge", "late", destination
    for part, held in world.items():
        if isinstance(held, trace.version):
            world[part] = as_version(held, version)
    Network(trace.family, world).play(event)
    ours = vars(trace.family.fixed("a", NAMES))
    return {part: [getattr(held, field) for field in ours] for part, held in world.items()}


@pytest.mark.everyday
@pytest.mark.parametrize(("family", "version"), WRONG)
def test_in_a_step_at_fault_the_subclass_differs_from_the_fixed_version(family, version):
    blamed = 0
    for trace in random_runs(family, version, 150):
        steps = all_faults(trace).keys() - trace.unsafe.keys()
        for step in steps:
            assert after_step(trace, step, version) != after_step(trace, step, trace.family.fixed), trace.schedule
        blamed += len(steps)
        if trace.fails() and not trace.twin.fails():
            assert steps, trace.schedule
    assert blamed


def test_the_methods_of_a_late_state_are_repaired_too():
    class HidesNews(DeltaFixed):
        def news(self, other):
            return {dot for dot in super().news(other) if dot[0] != "x" or other.me == self.me}

    trace = Trace(DELTA, HidesNews, "add a x; add b y; add b z; deliver a b 1")
    assert list(trace.why(4)) == [4]


@pytest.mark.everyday
@pytest.mark.parametrize(("family", "version"), RIGHT_IN_ANOTHER_WAY)
def test_a_right_class_that_uses_our_fields_in_another_way_is_never_blamed(family, version):
    for trace in random_runs(family, version, 40):
        assert trace.screens == trace.twin.screens
        assert all_faults(trace).keys() <= trace.unsafe.keys(), trace.schedule


@pytest.mark.parametrize("example", RIGHT, ids=lambda example: example.name)
def test_a_right_class_with_other_fields_is_never_blamed(example):
    trace = run_of(example.name)
    assert all_faults(trace).keys() <= trace.unsafe.keys()


@pytest.mark.everyday
@pytest.mark.parametrize(
    ("family", "version"), [(OR, own.KeepsOnlyOwnPairs), (OR, own.NumbersItsOwnWay), (MV, own.KeepsOneSibling)]
)
def test_an_update_is_not_blamed_for_storing_data_in_a_form_that_the_merge_understands(family, version):
    traces = [trace for trace in random_runs(family, version, 300) if trace.fails()]
    assert traces
    for trace in traces:
        assert all(map(trace.is_merge, all_faults(trace))), trace.schedule


def test_in_a_long_run_a_step_of_the_wrong_method_is_named():
    schedule = [("add", "a", "x"), ("merge", "a", "b"), ("rem", "a", "x")]
    schedule += [("add", "c", f"item{number}") for number in range(200)]
    trace = Trace(OR, own.NoTombstones, [*schedule, ("merge", "b", "a")])
    assert list(trace.why(-1)) == [3]
