"""What a merge graph says about a run is true."""

import json
from dataclasses import replace
from itertools import permutations

import networkx as nx
import pytest

from crdtviz import FAMILIES, Player, ScheduleError, Trace, merge_graph
from crdtviz.models import OrSet
from crdtviz.pictures.graphs.captions import captions
from crdtviz.pictures.graphs.model import StateGraph
from tests.cases import slow
from tests.pictures.graphs.examples import Union
from tests.pictures.graphs.reading import taken
from tests.runs.random_schedules import at_random


def run(family, version, schedule, **more):
    return Trace(family, version, schedule.replace("; ", "\n"), ["a", "b"], **more)


def graph_of(*arguments):
    return merge_graph(run(*arguments), nodes="states")


def test_concurrent_updates_and_their_merges_form_a_diamond():
    graph = graph_of("or_set", "fixed", "add a x; add b y; merge a b; merge b a")
    assert sorted(graph.edges(data="steps")) == [(0, 1, [1]), (0, 2, [2]), (1, 3, [4]), (2, 3, [3])]
    assert graph.edges[1, 3]["merged"] == [3] and dict(graph.nodes("row")) == {0: 0, 1: 1, 2: 1, 3: 2}
    top = graph.nodes[3]
    assert (top["shows"], top["includes"], top["replicas"], top["wrong"]) == ("x, y", [0, 1, 2], ["a", "b"], [])
    assert all(tag in " ".join(top["stores"]) for tag in ("(a, 1)", "(b, 1)"))


def test_different_states_that_include_each_other_are_level():
    graph = graph_of("or_set", "broken", "add a x; rem a x; merge a b; add b y")  # y gets a removed tag
    start, end, direction = taken(graph, 4)["b"]
    assert start != end and direction == "equivalent" and graph.edges[start, end]["up"] is False
    assert graph.nodes[start]["row"] == graph.nodes[end]["row"]


def test_a_reset_goes_down_to_the_start():
    assert taken(graph_of("or_set", "fixed", "add a x; reset a"), 2) == {"a": (1, 0, "down")}


@pytest.mark.everyday
@pytest.mark.parametrize("family", [*FAMILIES, "playlist:2", "lww_element_set:remove-wins"])
@pytest.mark.parametrize("version", [slow("broken"), slow("attempt"), "fixed"])
def test_edges_replay_the_run_and_states_are_above_those_they_include(family, version):
    events = "or_set" if family.startswith("playlist") else family.partition(":")[0]
    for seed in range(15):
        trace = Trace(family, version, [*at_random(events, 12, seed)], [*"abc"])
        graph, places = merge_graph(trace, nodes="states"), dict.fromkeys("abc", 0)
        for k, event in enumerate(trace.schedule, 1):
            assert taken(graph, k)
            for who, (start, end, direction) in taken(graph, k).items():
                assert places[who] == start
                places[who] = end
                if version == "fixed" and event[0] != "purge":
                    assert direction in ("up", "same")
            for who, place in places.items():
                assert graph.nodes[place]["shows"] == (", ".join(map(str, trace.view(k, who))) or "nothing")
        for high, node in graph.nodes.items():
            for low in map(graph.nodes.get, node["includes"]):
                assert high in low["includes"] or low["row"] < node["row"]


def test_a_learners_rule_is_compared_like_ours():
    class Constant(OrSet):
        def tag(self, replica, element, counter):
            return "same"

    assert [*graph_of("or_set", Constant, "add a x; add b x").edges(data="up")] == [(0, 1, True)]


def test_a_rule_that_stores_what_the_fixed_version_cannot_read_still_has_a_graph():
    class Odd(OrSet):
        def tag(self, replica, element, counter):
            self.buried = []  # not a set
            return replica, counter

    graph = graph_of("or_set", Odd, "add a x; add b y")
    assert "Odd" in graph.graph["note"] and taken(graph, 2)


@pytest.mark.parametrize("function", ["same_data", "state_of", "as_version"])
@pytest.mark.parametrize("version", ["broken", "fixed"])
def test_a_bug_in_comparing_our_own_versions_is_not_hidden(monkeypatch, function, version):
    monkeypatch.delattr(f"crdtviz.pictures.graphs.model.{function}")
    with pytest.raises(NameError, match=function):
        graph_of("or_set", version, "add a x")


def test_a_data_type_that_does_not_describe_its_states_shows_their_attributes():
    stores = graph_of(replace(FAMILIES["or_set"], stores=None), "fixed", "add a x").nodes[1]["stores"]
    assert [line.partition(":")[0] for line in stores] == ["live", "buried"]


def test_nothing_is_claimed_about_what_a_users_class_stores():
    schedule = "add a x\nmerge a b\nrem a x\nmerge a b"
    graph = graph_of("or_set", Union, schedule)
    ends = [(node["shows"], node["replicas"], node["wrong"]) for node in graph.nodes.values() if node["replicas"]]
    assert ends == [("nothing", ["a"], []), ("x", ["b"], ["b"])]
    assert {up for *_, up in graph.edges(data="up")} == {stores for _, stores in graph.nodes("stores")} == {None}
    assert "Union" in graph.graph["note"]
    assert graph.graph["note"] in Player("or_set", schedule, ["a", "b"], [Union, "fixed"], graph=True).html()
    assert captions(StateGraph(run("or_set", Union, schedule)))[-1].step == 4


def test_different_wrong_screens_that_should_be_equal_share_one_correction():
    class Deaf(Union):
        def merge(self, source):
            pass

    trace = run("or_set", Deaf, "add a milk; add b eggs; merge a b; merge b a")
    assert trace.wrong(4) == ["a", "b"] and trace.view(4, "a") != trace.view(4, "b")
    assert captions(StateGraph(trace))[-1].result.count("eggs and milk") == 1


def test_a_wrong_clock_is_blamed_on_its_step():
    trace = run("lww_element_set", "fixed", "add a x 5; merge a b; rem b x 6; merge b a", clocks={"b": -3})
    last = captions(StateGraph(trace))[-1]
    assert last.step == 3 and "clock" in last.fault


def test_unknown_options_are_rejected_with_the_known_ones():
    with pytest.raises(ScheduleError, match="states"):
        merge_graph(run("or_set", "fixed", "add a x"), nodes="boxes")
    with pytest.raises(ScheduleError, match="offered"):
        Player("or_set", "add a x", ["a"], graph="yes")


@pytest.mark.parametrize(("version", "nodes"), [("broken", "events"), ("broken", "states"), (Union, "states")])
def test_a_graph_can_be_saved_as_its_docstring_says(tmp_path, version, nodes):
    graph = merge_graph(run("or_set", version, "add a x; add b y; a -> b"), nodes=nodes)
    text = json.dumps(nx.node_link_data(graph))
    assert nx.utils.graphs_equal(nx.node_link_graph(json.loads(text)), graph)
    nx.write_gml(graph, tmp_path / "graph.gml", stringizer=str)
    assert nx.is_isomorphic(nx.read_gml(tmp_path / "graph.gml"), graph)


def test_a_merge_that_brings_nothing_new_has_no_arrow_from_its_source():
    graph = graph_of("or_set", "fixed", "add a x; merge a b; add a y; merge b a")
    assert [steps for *_, steps in graph.edges(data="merged") if steps] == []


@pytest.mark.everyday
@pytest.mark.parametrize("family", FAMILIES)
@pytest.mark.parametrize("version", ["broken", "attempt", "fixed"])
def test_the_order_is_the_same_as_if_every_pair_of_states_were_merged(family, version):
    for seed in range(3):
        graph = StateGraph(Trace(family, version, list(at_random(family, 25, seed)), ["c", "a", "b"]))
        pairs = permutations(graph.numbers, 2)
        included = nx.DiGraph((low, high) for low, high in pairs if graph.adds_nothing(high, low))
        closure = nx.transitive_closure(included, reflexive=None)
        assert set(graph.order.edges) == set(closure.edges)
