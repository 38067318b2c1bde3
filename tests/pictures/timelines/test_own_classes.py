"""Any class of a user can be drawn, and no picture claims more about it than is known."""

import os
import subprocess
import sys

import pytest

from crdtviz import Player, Trace
from crdtviz.pictures.primitives.shapes import Text
from crdtviz.pictures.timelines.states_content import NOT_ISOLATED, StateTimeline
from tests import says
from tests.cases import everyday_except
from tests.notebooks import designs
from tests.pictures.graphs.examples import graph_sheet
from tests.pictures.timelines.own_classes import CLASSES, DESIGNS, run_of
from tests.pictures.timelines.reading import Picture, nothing_is_crossed_or_overlapped
from tests.project.repository import REPOSITORY
from tests.runs.subclasses import SIX, AcksItself, CountsItsMerges, KeepsFirst, KeepsOnlyOwnPairs
from tests.search.corpus import RIGHT, example

LOST_TOMBSTONE = "add a x; a -> c; rem a x; a -> b; b -> c"


def test_no_design_is_left_out():
    defined = {name for name, held in vars(designs).items() if getattr(held, "__module__", "") == designs.__name__}
    assert defined == set(DESIGNS)


@pytest.mark.parametrize("name", everyday_except(CLASSES, *DESIGNS))
def test_a_class_is_drawn_beside_the_fixed_version_without_overlaps(name):
    trace = run_of(name)
    picture = Picture([trace, trace.twin])
    nothing_is_crossed_or_overlapped(picture)
    assert "<" not in picture.sheet.alt.replace("<lock>", "").replace("<RLock>", ""), "all other data can be read"
    if name in [right.name for right in RIGHT]:
        assert NOT_ISOLATED not in picture.sheet.alt


@pytest.mark.everyday
def test_the_pictures_are_the_same_with_another_hash_seed():
    command = [sys.executable, "-m", "tests.pictures.timelines.own_classes"]
    outputs = []
    for seed in "1", "2":
        environment = os.environ | {"PYTHONHASHSEED": seed}
        outputs.append(subprocess.check_output(command, env=environment, cwd=REPOSITORY).splitlines())
    assert outputs[0] == outputs[1] and len(outputs[0]) == len(CLASSES)


def test_the_box_splits_where_a_design_begins_to_differ():
    trace = Trace("or_set", designs.OwnTombstones, LOST_TOMBSTONE)
    story = StateTimeline([trace, trace.twin], "fields")
    assert [len(card.boxes) for step in story.steps for card in step.cards] == [1, 1, 1, 2, 2]
    _, fixed = story.steps[4].cards[0].boxes
    assert [field for field, _ in fixed.fields] == ["buried"]
    assert says(story.alt_text(), "Step 4 is at fault")


@pytest.mark.parametrize(
    ("family", "version", "steps", "has_fields"),
    [
        ("mv_register:once", KeepsFirst, SIX, False),
        ("or_set", designs.OwnTombstones, LOST_TOMBSTONE, False),
        ("or_set", CountsItsMerges, LOST_TOMBSTONE, True),
        ("tombstone_gc", AcksItself, "add a x; ack b a", True),
    ],
)
def test_a_subclass_has_the_notation_of_the_lessons_unless_that_hides_data(family, version, steps, has_fields):
    story = StateTimeline([Trace(family, version, steps)])
    boxes = [box for step in story.steps for card in step.cards for box in card.boxes]
    assert {box.fields is not None for box in boxes} == {has_fields}


@pytest.mark.parametrize("step", [None, 4, 5])
def test_a_merge_graph_blames_no_step_without_a_known_cause(step):
    trace = Trace("or_set", KeepsOnlyOwnPairs, LOST_TOMBSTONE)
    sheet = graph_sheet([trace], step=step)
    text = " ".join(shape.text for shape in sheet.shapes if isinstance(shape, Text))
    assert "should show nothing" in text and "step 5" in text.lower()
    assert not any(mark in text for mark in ["!", "✓", "fault is in"])


def test_the_legend_of_a_merge_graph_takes_no_view_for_a_tag():
    trace = Trace("or_set", designs.OwnTombstones, LOST_TOMBSTONE)
    sheet = graph_sheet([trace, trace.twin])
    assert "(a, 1) the tag" in " ".join(shape.text for shape in sheet.shapes if isinstance(shape, Text))


def test_replicas_whose_states_are_not_compared_have_only_received_the_same_updates():
    family, version = example("wrong_or_stale_vv")
    player = Player(family, "add a x; add a y; a -> b; deliver a b 1", versions=[version, "fixed"])
    ((_, _, text, _),) = player.verdicts(4)
    assert says(text, "same updates") and "converged" not in player.html()


@pytest.mark.parametrize(
    ("name", "schedule"),
    [("wrong_or_alias", "add a x; a -> b; rem b x; add a x"), ("wrong_or_default_arg", "add a x; a -> b; rem a x")],
)
def test_a_timeline_says_if_its_copies_hide_shared_data(name, schedule):
    family, version = example(name)
    assert NOT_ISOLATED in StateTimeline([Trace(family, version, schedule)]).alt_text()
    assert not version("a", ["a"]).dead, "drawing leaves nothing in a default argument"
