"""On random stories, a figure can be read without a player: it has words for all steps, and hides nothing."""

import re
from functools import cache, partial
from itertools import product
from random import Random

import pytest
from matplotlib.figure import Figure
from matplotlib.path import Path

from crdtviz import FAMILIES, Trace, draw_merge_graph, timeline
from crdtviz.pictures.primitives.shapes import Arrow, Rect, Text, extent
from crdtviz.pictures.timelines.plain_figure import PlainSheet
from crdtviz.pictures.timelines.states_figure import TimelineSheet
from crdtviz.schedules.writing import sentence
from tests.cases import slow_except
from tests.pictures.examples import MILK, NAMES, renamed
from tests.pictures.graphs.examples import graph_sheet
from tests.pictures.graphs.reading import area, styled
from tests.pictures.painted import all_pixels, font_sizes, picture_in, pixels_in, words_in
from tests.runs.random_histories import NAMES as REPLICAS
from tests.runs.random_histories import random_history

SEEDS = range(8)
VERSIONS = ["broken", "attempt", "fixed"]
FIGURES = timeline, partial(timeline, states=True), partial(timeline, states="fields"), draw_merge_graph
STEP_NUMBER = re.compile(r"(?:[!✗]\xa0)?(\d+)(?::|$)")
each_family = pytest.mark.parametrize("family", FAMILIES)


@cache
def story(family, seed):
    """One to three versions on 5 to 14 steps, with late messages and resets. Some have awkward names."""
    chance = Random(seed)
    names = NAMES if seed % 4 == 3 else {}
    events, _ = random_history(family, seed)
    schedule = [renamed(event, names) for event in events[: chance.randint(5, 14)]]
    replicas = [names.get(name, name) for name in REPLICAS]
    return [Trace(family, version, schedule, replicas) for version in VERSIONS[: 1 + seed % 3]]


def squeezed(text):
    """A text without white space, because a line can end anywhere."""
    return "".join(text.split())


def numbers_on_arrows(sheet):
    numbers = set()
    for drawing in sheet.comparison.drawings:
        labels = [shape for shape in drawing.shapes[-1] if isinstance(shape, Text) and "bold" in shape.style]
        numbers |= {int(found[1]) for text in labels if (found := STEP_NUMBER.match(text.text))}
    return numbers


def steps_with_words(sheet, trace):
    """The steps whose number is followed by their sentence, in the title or below the graphs."""
    said = squeezed("".join(shape.text for shape in sheet.shapes if isinstance(shape, Text)))
    steps = set()
    for k, event in enumerate(trace.schedule, 1):
        if re.search(rf"({k}\.|Step{k}:){re.escape(squeezed(sentence(event)))}", said):
            steps.add(k)
    return steps


@pytest.mark.everyday
@each_family
def test_a_merge_graph_lists_all_steps_and_that_of_one_step_all_that_have_a_number(family):
    for seed in SEEDS:
        traces = story(family, seed)
        steps = range(1, len(traces[0]) + 1)
        assert steps_with_words(graph_sheet(traces), traces[0]) == set(steps), seed
        for k in steps:
            sheet = graph_sheet(traces, step=k)
            with_arrow = {link.move.step for drawing in sheet.comparison.drawings for link in drawing.links[k]}
            listed = steps_with_words(sheet, traces[0])
            assert numbers_on_arrows(sheet) | {k} <= listed, (seed, k)
            assert all(step <= k for step in listed) and with_arrow <= listed, (seed, k)


def test_where_there_is_room_each_arrow_has_its_words_even_without_captions():
    trace = Trace("or_set", "fixed", "add A x; add B y; rem B y; B -> A; A -> B")
    said = squeezed("".join(words_in(draw_merge_graph(trace, captions=False))))
    for label in "1: adds x", "2: adds y", "3: removes y", "4: merges B", "5: merges A":
        assert squeezed(label) in said


def test_two_steps_that_share_an_arrow_both_have_their_words():
    trace = Trace("mv_register", "fixed", "write a Park; a -> b; write a Beach; a -> b")
    said = squeezed("".join(words_in(draw_merge_graph(trace, captions=False))))
    assert squeezed("3: writes Beach") in said and squeezed("4: merges a") in said


def messages_in(sheet):
    """The arrows of a timeline, apart from lanes and the samples in its legend."""
    return [shape for shape in sheet.shapes if isinstance(shape, Arrow) and extent([shape]).height]


@pytest.mark.everyday
@each_family
def test_no_arrow_of_a_timeline_passes_behind_a_text(family):
    late = 0
    for seed in range(3 * len(SEEDS)):
        traces = story(family, seed)
        for sheet in PlainSheet(traces), TimelineSheet(traces):
            texts = [area(shape) for shape in sheet.shapes if isinstance(shape, Text)]
            for arrow in messages_in(sheet):
                line = Path(arrow.points)
                assert not any(line.intersects_bbox(text, filled=False) for text in texts), seed
                late += len(arrow.points) > 2
    assert late


def check_outlines(shapes):
    """Check that no outline touches a text or a cell that is not inside it. Return how many there are."""
    outlines = styled(shapes, Rect, "wrong", "lacking")
    neighbours = [shape for shape in shapes if isinstance(shape, Text) or shape.style.startswith(("cell", "chip"))]
    for outline in outlines:
        for shape in neighbours:
            is_inside = area(outline).padded(-1).count_contains(area(shape).corners()) == 4
            assert is_inside or not area(outline).padded(1).overlaps(area(shape)), shape
    return len(outlines)


@pytest.mark.everyday
@each_family
def test_an_outline_touches_no_neighbour(family):
    outlines = 0
    for seed in range(3 * len(SEEDS)):
        traces = story(family, seed)
        graph = graph_sheet(traces, captions=False)
        outlines += check_outlines(graph.shapes) + check_outlines(TimelineSheet(traces, captions=False).shapes)
    assert outlines


@pytest.mark.everyday
@pytest.mark.parametrize("family", slow_except(FAMILIES, "lww_element_set"))
def test_all_text_of_a_figure_has_the_same_size(family):
    usual = font_sizes(timeline(MILK))
    assert len(usual) == 1
    for seed in SEEDS:
        for draw in FIGURES:
            assert font_sizes(draw(story(family, seed))) == usual, seed


def check_lines_through_items(ax):
    """Check that each line makes pixels darker. Return how many there are."""
    picture = picture_in(ax)
    lines = styled(picture.shapes, Rect, "strike")
    if not lines:
        return 0
    with_lines = all_pixels(ax).astype(int)
    picture.shapes = [shape for shape in picture.shapes if shape.style != "strike"]
    darker = all_pixels(ax) - with_lines
    for line in lines:
        around = Rect(line.x - 4, line.y - 6, line.width + 8, 13, "")
        assert pixels_in(darker, ax, around).max() > 40
    return len(lines)


@pytest.mark.everyday
@pytest.mark.parametrize("family", slow_except(FAMILIES, "lww_element_set", "text"))
def test_every_line_through_an_item_paints_pixels(family):
    lines = 0
    for seed in SEEDS:
        chance = Random(seed)
        for draw, given in product(FIGURES[1:], [False, True]):
            ax = draw(story(family, seed), Figure().subplots() if given else None)
            ax.figure.set_dpi(chance.choice([50, 72, chance.randint(51, 150)]))
            lines += check_lines_through_items(ax)
    assert lines
