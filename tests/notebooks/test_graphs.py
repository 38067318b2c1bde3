"""Each lesson steps through its three versions with their merge graphs, which have the shapes that its text names."""

import re
from itertools import pairwise

import pytest

from crdtviz import Player, Trace, draw_merge_graph, merge_graph
from crdtviz.pictures.graphs.captions import captions
from crdtviz.pictures.graphs.column import Column
from crdtviz.pictures.graphs.grid import Grid
from crdtviz.pictures.graphs.model import StateGraph
from crdtviz.types.notation import item
from tests import says
from tests.cases import slow_except
from tests.notebooks.execute import NOTEBOOKS
from tests.notebooks.lessons import LESSONS, WITH_VERSIONS
from tests.notebooks.pictures import on_main_path, player_of, step_of_figure
from tests.pictures.graphs.reading import taken
from tools.shared.lessons import lesson


def graphs(number):
    return [merge_graph(trace, nodes="states") for trace in player_of(LESSONS[number - 1]).traces]


@pytest.mark.parametrize("path", slow_except(WITH_VERSIONS, LESSONS[0]), ids=lambda path: path.stem)
def test_all_three_versions_end_differently_and_the_figure_shows_the_same_run(path):
    traces = player_of(path).traces
    assert [trace.name for trace in traces] == ["broken", "attempt", "fixed"]
    assert len({str([trace.drawn(len(trace), name) for name in trace.replicas]) for trace in traces}) == 3
    (figure,) = on_main_path(path, "draw_merge_graph(").outputs
    expected = draw_merge_graph(traces, step=step_of_figure(path))
    assert figure.data["image/png"] and figure.metadata["image/png"]["alt"] == expected.get_label()


@pytest.mark.everyday
@pytest.mark.parametrize("path", WITH_VERSIONS, ids=lambda path: path.stem)
def test_the_figure_shows_a_step_at_fault_and_its_text_names_no_other(path):
    at_fault = {captions(StateGraph(trace))[-1].step for trace in player_of(path).traces} - {0}
    step = step_of_figure(path)
    shown = {step} if step else at_fault
    assert shown <= at_fault

    pieces = [piece for section in lesson(path.stem).sections for piece in section.pieces]
    (text,) = [before.text for before, piece in pairwise(pieces) if piece.calls("draw_merge_graph")]
    named = {int(number) for number in re.findall(r"[Ss]tep (\d+)", text)}
    assert named <= shown


def test_the_steps_at_fault():
    blamed = [[captions(StateGraph(trace))[-1].step for trace in player_of(path).traces] for path in LESSONS]
    assert blamed == [[6, 6, 0], [3, 3, 0], [5, 5, 0], [3, 1, 0], [4, 8, 0]]


def test_00_a_remove_goes_up_to_a_new_box_with_an_earlier_screen():
    (trace,) = player_of(NOTEBOOKS / "00_start_here.ipynb").traces
    graph = merge_graph(trace, nodes="states")
    (_, lower, _), (_, upper, direction) = taken(graph, 2)["ben"], taken(graph, 5)["ana"]
    assert direction == "up" and lower != upper and trace.view(2, "ben") == trace.view(5, "ana")


def test_00_only_the_upper_box_has_the_milk_struck_through():
    (trace,) = player_of(NOTEBOOKS / "00_start_here.ipynb").traces
    graph = StateGraph(trace)
    column = Column(graph, graph, explain=False)
    assert column.rows[graph.places[2]["ben"]] == ((item("eggs"),),)
    assert column.rows[graph.places[5]["ana"]] == ((item("eggs"), item("milk", removed=True)),)


def test_01_on_a_shared_grid_a_higher_box_need_not_include_a_lower_one():
    comparison = player_of(LESSONS[1])
    *start, removal, merge = comparison.schedule
    broken, attempt, fixed = map(StateGraph, Player("or_set", [*start, merge, removal]).traces)

    def omar_includes_nora(graph):
        return graph.places[-1]["nora"] in graph.below(graph.places[-1]["omar"])

    def omar_stands_above_nora(*shown):
        grid = Grid({graph: graph.numbers for graph in shown}, {})
        omar, nora = (grid.places[fixed, fixed.places[-1][name]] for name in ("omar", "nora"))
        return grid.rows[omar] > grid.rows[nora]

    assert omar_includes_nora(broken) and not omar_includes_nora(fixed)
    assert omar_stands_above_nora(broken, attempt, fixed) and not omar_stands_above_nora(fixed)


def test_01_the_diamond_does_not_close():
    broken, attempt, fixed = (taken(graph, 6) for graph in graphs(1))
    assert fixed == {"ana": (4, 5, "up")} and broken == {"ana": (4, 4, "same")}
    assert attempt == {"ana": (4, 4, "same"), "ben": (3, 5, "up")}


def test_02_two_adds_are_one_box():
    assert [taken(graph, 1)["omar"] == taken(graph, 3)["nora"] for graph in graphs(2)] == [True, True, False]
    assert ["nora", "omar"] in dict(graphs(2)[0].nodes("replicas")).values()


def test_03_the_write_goes_sideways():
    for graph, expected in zip(graphs(3), ["sideways", "sideways", "up"]):
        start, end, direction = taken(graph, 5)["pia"]
        assert direction == expected
        assert (graph.nodes[start]["row"] == graph.nodes[end]["row"]) == (direction == "sideways")


def test_03_the_phone_of_a_writer_lists_the_siblings_in_the_order_in_which_the_broken_rule_reads_them():
    for player in Player(ask="which-titles-for-mia"), player_of(LESSONS[2]):
        k, (_, writer, _) = next((k, event) for k, event in enumerate(player.schedule) if "Garden" in event)
        stored = [title for title, _vector in player.traces[0].worlds[k][writer].siblings]
        listed = [title for title, _marks in player.phone(0, k, writer, None, None)["rows"]]
        assert len(stored) == 2
        assert listed == stored


def test_03_two_broken_states_in_one_box_can_behave_differently():
    schedule = "write mia Park; write noah Beach; mia -> noah; noah -> mia"
    names = ["mia", "noah", "pia"]
    graph = merge_graph(Trace("mv_register", "broken", schedule, names), nodes="states")
    assert ["mia", "noah"] in dict(graph.nodes("replicas")).values()
    later = [f"{schedule}; {who} -> pia; write pia Garden; {who} -> pia" for who in ("mia", "noah")]
    from_mia, from_noah = (Trace("mv_register", "broken", steps, names).view(7, "pia") for steps in later)
    assert from_mia != from_noah


def test_04_the_receiver_lands_above_the_sender():
    for graph, above in zip(graphs(4), [True, False, False]):
        ana, ben = taken(graph, 2)["ana"][1], taken(graph, 3)["ben"][1]
        assert (ana in graph.nodes[ben]["includes"], ben in graph.nodes[ana]["includes"]) == (above, not above)


def test_05_a_purge_goes_down():
    purges = [[taken(graph, step)["door"][2] for step in (4, 8)] for graph in graphs(5)]
    assert purges == [["down", "same"], ["same", "same"], ["same", "down"]]


def test_05_the_figure_shows_both_the_wrong_and_the_right_purge_going_down():
    (figure,) = on_main_path(LESSONS[4], "draw_merge_graph(").outputs
    assert says(figure.metadata["image/png"]["alt"], "broken … Step 4 … down … fixed … Step 8 … down")
