"""A legend has the symbols of its picture, and no others."""

import re
from dataclasses import replace

import pytest

from crdtviz import FAMILIES, Player, Trace, draw_merge_graph
from crdtviz.pictures.graphs.legend import legend
from crdtviz.pictures.primitives.shapes import Arrow, Rect, Text
from tests.pictures.graphs.examples import compared, each_family, random_traces
from tests.pictures.graphs.reading import styled
from tests.pictures.painted import words_in

# What must be in the legend exactly if it is in the picture
LOOKS = [
    (Arrow, "dotted"),
    (Rect, "missed"),
    (Rect, "state goal"),
    (Rect, "wrong"),
    (Rect, "lacking"),
    (Rect, "strike"),
]


def symbols_of(traces):
    drawings = compared(traces).drawings
    return legend(drawings, drawings[0].steps)


def written(symbols):
    return [shape.text for symbol in symbols for shape in symbol.shapes if isinstance(shape, Text)]


@each_family
def test_a_symbol_is_in_the_legend_exactly_if_it_is_in_the_picture(family):
    for seed in range(6):
        traces = random_traces(family, seed)
        for shown in (traces, traces[-1:]):
            drawings = compared(shown).drawings
            symbols = legend(drawings, drawings[0].steps)
            drawn = [shape for drawing in drawings for k in drawing.steps for shape in drawing.picture(k)]
            explained = [shape for symbol in symbols for shape in symbol.shapes]
            for kind, style in LOOKS:
                assert bool(styled(explained, kind, style)) == bool(styled(drawn, kind, style)), (seed, style)
            assert ("✗" in written(symbols)) == any(trace.fails() for trace in shown), seed
            assert all(symbol.shapes and symbol.meaning for symbol in symbols)


@pytest.mark.parametrize(
    ("family", "schedule", "samples"),
    [
        ("lww_element_set", "add a x at 3", ["t=3"]),
        ("lww_element_set", "add a x at 3; rem a x at 4", ["t=3", "rem t=4", "x"]),
        ("or_set", "add a x", ["(a, 1)"]),
        ("mv_register", "write a x; a -> b", ["1", "0"]),
        ("causal_context", "add a x; add a y; delta a b 2", ["A1", "x", "A1"]),
        ("tombstone_gc", "add a x; a -> b", ["1", "0"]),
        ("lww_map", "set a x red 2", ["t=2"]),
        ("counter", "increment a", ["1"]),
        ("text", "a inserts x at 0", ["x"]),
    ],
)
def test_a_right_run_has_samples_of_its_notation_and_no_marks(family, schedule, samples):
    assert written(symbols_of(Player(family, schedule, versions="fixed").traces)) == samples


def test_a_hidden_fault_has_only_the_one_mark():
    marks = [symbol for symbol in symbols_of(Player("or_set", "add a x; add b x").traces) if symbol.on_timeline]
    assert written(marks) == ["!"]


def test_a_notation_of_your_own_can_have_one_sentence_as_its_legend(as_svg):
    family = FAMILIES["or_set"]
    mine = replace(family, stores=replace(family.stores, legend="{initial} is <{name}>."))
    player = Player(mine, "add ana x", graph=True)
    assert "A is &lt;ana&gt;." in player.html()
    assert "A is &lt;ana&gt;." in as_svg(draw_merge_graph, player)["text/html"]


@pytest.mark.parametrize(("step", "is_explained"), [("a -> b", True), ("b -> a", True), ("add b w", False)])
def test_the_legend_says_which_steps_have_no_arrow(step, is_explained):
    trace = Trace("or_set", "fixed", f"add a x; add a y; {step}; add a z")
    words = " ".join(words_in(draw_merge_graph(trace)))
    assert ("earlier arrows" in words) == is_explained


def test_before_the_first_step_each_box_names_the_step_that_will_reach_it():
    page = Player("or_set", "add a x; a -> b; add b y", versions="fixed", graph=True).html()
    outline = page.partition("<g class=outline>")[2].partition("<g class=replica")[0]
    assert re.findall(r"step (\d+)</text>", outline) == ["1", "3"]
