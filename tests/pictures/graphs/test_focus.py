"""A figure of one step has the states that the step involves, and no others."""

import pytest

from crdtviz import FAMILIES, ScheduleError, Trace, draw_merge_graph
from crdtviz.pictures.primitives.shapes import extent
from tests.cases import slow_except
from tests.pictures.graphs.examples import graph_sheet, random_traces
from tests.pictures.painted import words_in

DIAMOND = "add a x 1; add a y 2; a -> b; rem b x 4; rem a y 5; b -> a; add b z 6"


def traces(family, schedule, replicas=("a", "b")):
    return [Trace(family, version, schedule, replicas) for version in ("broken", "attempt", "fixed")]


def sheet_of(runs, step):
    return graph_sheet(runs, step=step)


def first_steps(drawing):
    """The steps in which the drawn states first occur."""
    return [drawing.graph.states[state].step for state in drawing.column.states]


def test_a_merge_is_drawn_with_both_inputs_and_the_state_in_which_they_split():
    broken, attempt, fixed = sheet_of(traces("lww_element_set", DIAMOND), 6).comparison.drawings
    assert first_steps(broken) == [2, 4, 5] and broken.dashed_place(6) is not None
    assert first_steps(attempt) == first_steps(fixed) == [2, 4, 5, 6]


def test_every_version_has_the_earlier_update_that_one_of_them_confuses_with_the_step():
    runs = traces("or_set", "add a x; add a x; add b x; add b y")
    broken, _, fixed = sheet_of(runs, 3).comparison.drawings
    assert first_steps(broken) == [0, 1] and first_steps(fixed) == [0, 1, 3]


def test_a_delta_is_drawn_with_its_sender():
    runs = traces("causal_context", "add a x; add a y; delta a b 2")
    tokens = sheet_of(runs, 3).comparison.drawings[0].tokens[3]
    assert tokens["b"].rect.y < tokens["a"].rect.y


def test_an_earlier_fault_is_named_but_not_drawn():
    runs = traces("counter", "inc a; inc a; inc b; inc b; a -> b; dec a")
    sheet = sheet_of(runs[:1], 6)
    assert "step 3" in sheet.alt
    (drawing,) = sheet.comparison.drawings
    assert not [shape for shape in drawing.picture(6) if shape.style in ("fault", "bold wrong")]


def test_both_kinds_of_figure_name_the_step_and_have_the_same_words(as_svg):
    runs = traces("lww_element_set", DIAMOND)
    ax, page = draw_merge_graph(runs, step=6), as_svg(draw_merge_graph, runs, step=6)
    title = words_in(ax)[0]
    assert "6" in title and "a merges b" in title and title in page["text/html"]
    assert page["text/plain"] == ax.get_label()


@pytest.mark.parametrize("step", [0, -1, 8, 2.0, "3", True])
def test_a_step_that_does_not_exist_is_rejected(step):
    with pytest.raises(ScheduleError, match="from 1 to 7"):
        draw_merge_graph(traces("lww_element_set", DIAMOND), step=step)


@pytest.mark.everyday
@pytest.mark.parametrize("family", FAMILIES)
@pytest.mark.parametrize("seed", slow_except(range(3), 0))
def test_any_step_can_be_drawn_with_a_caption_for_each_version(family, seed):
    runs = random_traces(family, seed)
    for k in range(1, len(runs[0]) + 1):
        sheet = graph_sheet(runs, step=k)
        whole = extent(sheet.shapes)
        assert whole.x >= 0 and whole.right <= sheet.width and whole.bottom <= sheet.height
        for drawing in sheet.comparison.drawings:
            assert max(first_steps(drawing)) <= k
            assert f"step {k}" in drawing.captions[k].fault.lower()
