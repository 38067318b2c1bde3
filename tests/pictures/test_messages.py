"""Pictures of messages that arrive late, twice or never."""

import pytest
from matplotlib.path import Path

from crdtviz import FAMILIES, Player, Trace, merge_graph
from crdtviz.pictures.figures import timeline
from crdtviz.pictures.graphs.captions import captions, shape
from crdtviz.pictures.graphs.model import StateGraph
from crdtviz.pictures.in_transit import lost_deltas
from crdtviz.pictures.player.transfers import transfer
from crdtviz.pictures.primitives.shapes import Arrow
from crdtviz.pictures.timelines.content import Timeline
from tests import says
from tests.pictures.graphs.reading import area
from tests.pictures.painted import shapes_in
from tests.runs.random_histories import NAMES, random_history

UNSAFE = "add a x; merge a b; rem a x; merge a b; ack b a; deliver b a 2; purge a"  # and no screen is wrong


@pytest.mark.parametrize(
    ("then", "lost"),
    [
        ("delta a b 2; merge a b", {(1, "b")}),
        ("delta a b 2; delta a c 1", {(1, "b")}),
        ("delta a b 2; delta a b 1", set()),
        ("delta a b 1", set()),
        ("deliver a b 1; delta a b 2", set()),
        ("merge a b; reset b; delta a b 2", set()),
    ],
)
def test_a_delta_is_lost_if_it_leaves_a_gap_and_never_arrives(then, lost):
    assert lost_deltas(Trace("causal_context", "fixed", f"add a x; add a y; {then}", NAMES)) == lost


def test_a_figure_slants_only_what_left_earlier_and_names_what_is_lost():
    ax = timeline(Trace("causal_context", "fixed", "add a x; add a y; delta a b 2; merge a b; deliver b a 0", NAMES))
    x = {text.text: text.x for text in shapes_in(ax)}
    arrows = [arrow.points for arrow in shapes_in(ax, Arrow) if arrow.style == "message"]
    delta, merge, late_state = [(points[0][0], points[-1][0]) for points in arrows]
    assert x["2"] < delta[0] < x["3"] and x["0"] < late_state[0] < x["1"]
    assert [delta[1], *merge, late_state[1]] == pytest.approx([x[step] for step in "3445"], abs=3)
    assert x["1"] < x["× lost"] < x["2"]


def test_a_figure_shows_where_one_message_overtakes_another():
    ax = timeline(Trace("causal_context", "broken", "ana adds pills; ana adds food; delta ana ben 2; delta ana ben 1"))
    first, second = [Path(arrow.points) for arrow in shapes_in(ax, Arrow) if arrow.style == "message"]
    assert first.intersects_path(second, filled=False)
    for line in first, second:
        assert not any(line.intersects_bbox(area(text), filled=False) for text in shapes_in(ax))


def test_a_wire_carries_the_old_state():
    deaf = type("Deaf", (FAMILIES["or_set"].fixed,), {"merge": lambda self, source: None})
    trace = Trace("or_set", deaf, "add a x; rem a x; add a y; deliver a b 1", NAMES)
    assert transfer(trace, 4, "a", "b") == {"came": [], "odd": [], "lost": ["+ x"], "back": []}


def test_in_a_graph_the_input_of_a_late_merge_is_the_old_state():
    trace = Trace("or_set", "fixed", "add a x; add a y; add b z; deliver a b 1", NAMES)
    assert sorted(merge_graph(trace).pred["b", 4]) == [("a", 1), ("b", 3)]
    graph = merge_graph(trace, nodes="states")
    assert [graph.nodes[start]["shows"] for start, _, steps in graph.edges(data="merged") if steps] == ["x"]
    assert shape(StateGraph(trace), 4) == "", "b need not include what a has now"


def test_an_unsafe_step_is_named_although_no_screen_is_wrong():
    trace = Trace("tombstone_gc", "fixed", UNSAFE, ["a", "b"])
    assert Timeline([trace]).flags(6, "a", True) == ["fault"]
    for faults in (True, False):
        for caption in captions(StateGraph(trace), faults)[6:]:
            assert caption.status == "soon" and says(f"{caption.result} {caption.fault}", "step 6 … safe")


@pytest.mark.everyday
@pytest.mark.parametrize("family", FAMILIES)
def test_every_late_state_and_delta_of_a_random_run_has_an_arrow(family):
    schedule = random_history(family, 3)[0][:16]
    page = Player(family, schedule, NAMES, graph=True).html()
    assert page.count('class="slant') == sum(event[0] in ("deliver", "delta") for event in schedule) > 0
