"""A merge graph has each step that is blamed, and shows clearly in which box a step should have ended."""

import re
from math import hypot

import pytest

from crdtviz import FAMILIES, Player
from crdtviz.pictures.graphs.legend import legend
from crdtviz.pictures.primitives.shapes import Rect, Text, extent
from crdtviz.runs.diagnosis import diagnose
from crdtviz.runs.verdicts import verdict
from tests import says
from tests.cases import everyday_except, slow_except
from tests.notebooks.lessons import WITH_VERSIONS
from tests.notebooks.pictures import player_of
from tests.pictures.graphs.examples import OWN_CLASSES, PlainSet, compared, random_drawings
from tests.pictures.graphs.reading import area, styled, texts

LONG_STORY = """add desk Mia; desk -> gate; desk -> guard; add guard Raj; rem desk Mia; desk -> gate; ack gate desk
purge desk; gate -> guard; guard -> desk from step 4; ack guard desk; purge desk"""


def first_drawing(family, schedule, versions=None):
    return compared(Player(family, schedule, versions=versions).traces).drawings[0]


@pytest.mark.parametrize("versions", [[PlainSet], [PlainSet, "fixed"], [PlainSet, "broken", "fixed"]])
def test_a_users_class_should_be_in_a_box_with_all_updates_that_it_has_received(versions):
    drawing = first_drawing("lww_element_set", "add b x 1; add a x 2; rem a x 3; b -> a", versions)
    (box,) = styled(drawing.picture(4), Rect, "missed")
    assert texts(drawing, 4, box) == "nothing has steps 1, 2, 3"
    assert box.bottom < drawing.frame(drawing.graph.places[3]["a"]).y


def marked_steps(drawing, k):
    return {int(step) for step in re.findall(r"! (\d+)", texts(drawing, k))}


def test_two_faulty_purges_between_the_same_states_both_have_their_number():
    drawing = first_drawing("tombstone_gc", "add a x; a -> c; rem a x; a -> b; purge a; purge b; c -> a; c -> b")
    assert [marked_steps(drawing, k) for k in range(4, 9)] == [set(), {5}, {5, 6}, {5, 6}, {5, 6}]


@pytest.mark.everyday
@pytest.mark.parametrize("family", FAMILIES)
def test_every_step_that_a_caption_blames_is_in_the_graph(family):
    checked = 0
    for drawing in random_drawings(family):
        trace = drawing.graph.trace
        for k in drawing.steps:
            blamed = set(diagnose(trace, k, True).faults)
            assert blamed <= marked_steps(drawing, k), (trace.schedule, k)
            checked += len(blamed)
    assert checked


def test_a_counter_is_not_sent_to_another_replicas_box_that_has_the_same_value():
    schedule = "decrement a; decrement b; decrement b; decrement a"
    _, attempt, _ = compared(Player("counter", schedule).traces).drawings
    last = attempt.steps[-1]
    (box,) = styled(attempt.picture(last), Rect, "missed")
    assert texts(attempt, last, box) == "-2"


def green_boxes(drawing, k):
    return styled(drawing.picture(k), Rect, "missed", "state goal")


def test_the_box_that_a_purge_should_not_have_left_is_outlined():
    drawing = first_drawing("tombstone_gc", LONG_STORY)
    before = drawing.frame(drawing.graph.places[7]["desk"])
    assert not green_boxes(drawing, 7)
    for k in range(8, 13):
        (box,) = green_boxes(drawing, k)
        assert (box.x, box.y) == (before.x, before.y)


@pytest.mark.parametrize("family", everyday_except(FAMILIES, "mv_register"))
def test_every_should_label_is_at_the_only_outlined_box(family):
    checked = 0
    for drawing in random_drawings(family):
        labels = {}  # the words of a fault change from step to step, and share one spot
        for k in drawing.steps:
            if lines := styled(drawing.picture(k), Text, "right"):
                (box,) = green_boxes(drawing, k)
                labels.setdefault((drawing.captions[k].step, box._replace(style="")), []).extend(lines)
        for (step, box), lines in labels.items():
            assert area(box).padded(17).overlaps(area(extent(lines))), (drawing.graph.trace.schedule, step)
        checked += len(labels)
    assert checked


def distance(one, other):
    across = max(one.x - other.right, other.x - one.right, 0)
    down = max(one.y - other.bottom, other.y - one.bottom, 0)
    return hypot(across, down)


def check_should_labels(drawing):
    """Check that each is nearer to its box than to any other. Return for each outlined box whether it has a label."""
    has_label = {}
    for k in drawing.steps:
        for box in green_boxes(drawing, k):
            lines = styled(drawing.picture(k), Text, "right")
            has_label[drawing.captions[k].step] = bool(lines)
            for frame in map(drawing.frame, drawing.column.visible(k)):
                if lines and frame[:4] != box[:4]:
                    assert distance(extent(lines), frame) > distance(extent(lines), box), drawing.graph.trace.schedule
    return list(has_label.values())


@pytest.mark.everyday
def test_in_random_stories_most_should_labels_find_room_and_no_other_box_is_as_near():
    has_label = []
    for family in FAMILIES:
        for drawing in random_drawings(family):
            has_label += check_should_labels(drawing)
    assert sum(has_label) > 0.85 * len(has_label)


@pytest.mark.parametrize("path", slow_except(WITH_VERSIONS, WITH_VERSIONS[0]), ids=lambda path: path.stem)
def test_the_comparison_of_a_lesson_has_all_its_should_labels(path):
    broken, attempt, _ = compared(player_of(path).traces).drawings
    has_label = check_should_labels(broken) + check_should_labels(attempt)
    assert has_label
    assert all(has_label)


def test_a_should_label_is_not_at_a_corner_of_its_box_and_right_below_a_wrong_one():
    class JoinsLists:
        def __init__(self, me, members):
            self.values = []

        def write(self, value):
            self.values = [value]

        def merge(self, source):
            self.values = self.values + source.values

        def view(self):
            return self.values

    player = Player("mv_register", "write a x; a -> b; a -> b; b -> a", versions=[JoinsLists])
    (drawing,) = compared(player.traces).drawings
    assert check_should_labels(drawing)


@pytest.mark.everyday
@pytest.mark.parametrize("family", OWN_CLASSES)
def test_the_outlined_box_of_a_users_class_has_the_received_updates_and_the_right_view(family):
    checked = 0
    for drawing in random_drawings(family):
        trace, last = drawing.graph.trace, drawing.steps[-1]
        if trace.is_known:
            continue
        for box in green_boxes(drawing, last):
            step = drawing.captions[last].step
            _, name = trace.parties(step)
            view, updates = texts(drawing, last, box).split(" has ")
            assert view.split(" , ") == (trace.twin.view(step, name) or ["nothing"])
            assert [*map(int, re.findall(r"\d+", updates))] == trace.received_steps(step, name)
            checked += 1
    assert checked


@pytest.mark.everyday
@pytest.mark.parametrize("lesson", WITH_VERSIONS, ids=lambda path: path.stem)
def test_in_a_lessons_comparison_every_outlined_box_has_its_label(lesson):
    for drawing in compared(player_of(lesson).traces).drawings:
        for k in drawing.steps:
            assert bool(green_boxes(drawing, k)) == ("should" in texts(drawing, k))


class ByIndex:
    """A text that sends the positions of its edits, so that concurrent inserts end in different orders."""

    def __init__(self, me, members):
        self.text = ""

    def insert(self, position, letter):
        return self.apply((position, letter, 0))

    def delete(self, position):
        return self.apply((position, "", 1))

    def apply(self, operation):
        position, letter, deleted = operation
        self.text = self.text[:position] + letter + self.text[position + deleted :]
        return operation

    def view(self):
        return self.text


def check_marks(drawing):
    """After each step, a version with a mark has no tick. The legend of the finished graph explains the mark."""
    for k, caption in enumerate(drawing.captions):
        assert not (marked_steps(drawing, k) and caption.status == "good"), (drawing.graph.trace.schedule, k)
    last = drawing.steps[-1]
    explained = [
        shape.text for symbol in legend([drawing], [last]) for shape in styled(symbol.shapes, Text, "bold light")
    ]
    assert ("!" in explained) == bool(marked_steps(drawing, last))


def test_a_fault_is_still_explained_when_a_later_step_has_made_the_screens_right():
    schedule = "insert ana 0 x; insert ben 0 p; ana -> ben; ben -> ana; delete ana 0"
    drawing = first_drawing("text", schedule, [ByIndex])
    check_marks(drawing)
    assert not drawing.graph.trace.wrong(5) and marked_steps(drawing, 5) == {4}
    assert says(drawing.captions[5].fault, "step 4 … p before x")
    assert verdict(drawing.graph.trace, 5).status == drawing.captions[5].status


@pytest.mark.parametrize("family", everyday_except(FAMILIES, "mv_register"))
def test_the_heading_and_the_legend_agree_with_the_marks(family):
    for drawing in random_drawings(family):
        check_marks(drawing)
