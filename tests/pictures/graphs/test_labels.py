"""Each label of a merge graph is at its own arrow, and can be read there."""

import re
from itertools import pairwise
from typing import NamedTuple

import numpy as np
import pytest
from matplotlib.path import Path

from crdtviz import FAMILIES, Player
from crdtviz.pictures.primitives.shapes import Arrow, Rect, Text, extent
from tests.cases import slow_except
from tests.notebooks.lessons import LESSONS, WITH_VERSIONS
from tests.notebooks.pictures import player_of
from tests.pictures.graphs.examples import (
    CROWDED,
    OWN_CLASSES,
    SEEDS,
    compared,
    graph_sheet,
    random_drawings,
    random_traces,
)
from tests.pictures.graphs.reading import area, styled, texts

NUMBER = re.compile(r"(?:[!✗]\xa0)?(\d+)(:|$)")
NEXT_TO = 30  # pixels within which a number with words could seem to mean another arrow


class Label(NamedTuple):
    """The step of a label, the room of its number, and that of the number with the words that follow it."""

    step: int
    number: Rect
    whole: Rect


def labels_in(shapes):
    for index, shape in enumerate(shapes):
        match = isinstance(shape, Text) and "bold" in shape.style and NUMBER.match(shape.text)
        if not match:
            continue
        ground = shapes[index - 1]
        number = extent([shape._replace(text=match[0])])
        if isinstance(ground, Rect) and ground.style in ("ground", "fault"):
            number = ground
        elif shape.text == match[0]:
            number = Rect(*area(shape).bounds, "")
        whole = number if shape.text == match[0] else extent([shape])
        for words in shapes[index + 1 :]:
            if not isinstance(words, Text) or words.style == "right" or words.style == "bold light":
                break
            is_another_label = "bold" in words.style and NUMBER.match(words.text)
            if is_another_label or not area(whole).padded(5).overlaps(area(words)):
                break
            whole = extent([whole, words])
        yield Label(int(match[1]), number, whole)


def gap(rect, points):
    """How far a rectangle is from a line, to within half a pixel."""
    xs, ys = np.concatenate([np.linspace(start, end, 400) for start, end in pairwise(points)]).T
    across = xs - xs.clip(rect.x, rect.right)
    down = ys - ys.clip(rect.y, rect.bottom)
    return np.hypot(across, down).min()


def own_and_other_arrows(drawing, k, step):
    """The arrows of a step, and all others. A step without an arrow of its own can share a parallel one."""
    solid = [link for link in drawing.links[k] if link.style not in ("dotted", "missed")]
    own = []
    for move in drawing.graph.moves_in(step):
        exact = [link for link in solid if link.move == move]
        own += exact or [link for link in solid if link.move.is_parallel_to(move)]
    others = [link for link in drawing.links[k] if link not in own]
    return [*map(drawing.arrow, own)], [*map(drawing.arrow, others)]


def nearest(rect, arrows):
    return min((gap(rect, arrow.points) for arrow in arrows), default=np.inf)


def check_label(drawing, k, label):
    own, others = own_and_other_arrows(drawing, k, label.step)
    is_purge = drawing.graph.trace.schedule[label.step - 1][0] == "purge"
    to_own = nearest(label.number, own)
    assert nearest(label.number, others) + 1 > min(to_own, NEXT_TO) or not own
    if not own:  # its words are at the box of its replica
        (move,) = drawing.graph.moves_in(label.step)
        assert is_purge or area(label.whole).padded(11).overlaps(area(drawing.frame(move.end)))
    elif not is_purge or label.whole == label.number:
        assert nearest(label.whole, others) + 1 > nearest(label.whole, own)
    for arrow in own:
        _, head = arrow.parts()
        assert not Path([*head, head[0]]).intersects_bbox(area(label.number).padded(-0.5))


def check_labels(drawing):
    """Check the labels after each step, and return how many there are."""
    count = 0
    for k in drawing.steps:
        labels = [*labels_in(drawing.shapes[k])]
        with_arrow = {link.move.step for link in drawing.links[k] if link.style not in ("dotted", "missed")}
        assert with_arrow <= {label.step for label in labels}
        for label in labels:
            try:
                check_label(drawing, k, label)
            except AssertionError as error:
                trace = drawing.graph.trace
                error.add_note(f"Label {label.step} of {trace.name} after step {k} of {trace.schedule}")
                raise
        count += len(labels)
    return count


@pytest.mark.everyday
@pytest.mark.parametrize("family", slow_except(FAMILIES, "or_set"))
def test_in_random_stories_each_number_is_at_its_own_arrow_and_hides_no_head(family):
    drawings = random_drawings(family)
    assert sum(map(check_labels, drawings))
    assert any(not drawing.graph.exact for drawing in drawings) == (family in OWN_CLASSES)


@pytest.mark.everyday
@pytest.mark.parametrize("family", slow_except(FAMILIES, "or_set", "tombstone_gc"))
def test_the_same_holds_in_figures_where_earlier_arrows_have_words(family):
    for seed in SEEDS:
        drawings = graph_sheet(random_traces(family, seed)).comparison.drawings
        assert sum(map(check_labels, drawings)) or not any(drawing.all_links for drawing in drawings)


@pytest.mark.parametrize("lesson", slow_except(WITH_VERSIONS, LESSONS[3]), ids=lambda path: path.stem)
def test_the_same_holds_in_the_comparison_of_a_lesson(lesson):
    assert all(map(check_labels, compared(player_of(lesson).traces).drawings))


@pytest.mark.everyday
@pytest.mark.parametrize("story", CROWDED)
def test_the_same_holds_in_crowded_graphs_and_no_number_is_there_twice(story):
    for drawing in compared(Player(*CROWDED[story]).traces).drawings:
        assert check_labels(drawing)
        steps = [label.step for label in labels_in(drawing.shapes[-1])]
        assert len(steps) == len(set(steps))


def test_a_loop_at_the_start_keeps_clear_of_the_other_arrows():
    schedule = "rem cleo 'x' 1; cleo -> ben; add ana y 2"
    drawing, _ = compared(Player("lww_element_set", schedule, versions=["broken", "fixed"]).traces).drawings
    assert check_labels(drawing)
    (loop,) = styled(drawing.shapes[-1], Arrow, "fault")
    others = styled(drawing.shapes[-1], Arrow, "past", "now", "missed")
    assert len(others) == 3 and nearest(extent([loop]), others) > 5


@pytest.mark.everyday
def test_a_purge_always_says_what_it_needed_and_who_reported():
    checked = 0
    schedule = "add a x; a -> b; rem a x; add b y; add c z; a -> b; purge b; a -> c; purge c; purge a"
    for drawing in [*random_drawings("tombstone_gc"), *compared(Player("tombstone_gc", schedule).traces).drawings]:
        for k, (kind, *_) in enumerate(drawing.graph.trace.schedule, 1):
            if kind == "purge" and drawing.graph.evidence(k):
                assert re.search(rf"(\b{k}:|! {k}) .*Needed.* Reported", texts(drawing, k))
                checked += 1
    assert checked


@pytest.mark.everyday
@pytest.mark.parametrize(
    ("number", "version", "words"),
    [
        (1, "broken", "no change"),
        (1, "attempt", "moves ben"),
        (2, "broken", "same box as step 1"),
        (2, "attempt", "same box as step 1"),
        (3, "broken", "goes sideways"),
        (3, "attempt", "goes sideways"),
        (4, "broken", "gets only food"),
        (5, "broken", "purges"),
        (5, "attempt", "no change"),
    ],
)
def test_the_comparison_of_a_lesson_has_the_words_that_explain_its_faults(number, version, words):
    drawings = compared(player_of(LESSONS[number - 1]).traces).drawings
    (drawing,) = [drawing for drawing in drawings if drawing.graph.trace.name == version]
    for k in drawing.steps[drawing.captions[-1].step :]:
        assert words in texts(drawing, k)
