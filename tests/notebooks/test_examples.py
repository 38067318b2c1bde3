"""The short cells and worked examples of the lessons give the results that their text states."""

from itertools import permutations, product

import networkx as nx
import pytest

from crdtviz import Trace, merge_graph, solve
from crdtviz.models import MapFixed, covers
from crdtviz.widgets.games.vectors import writes_in
from tests.notebooks.cells import Sources, code_cell_with, variables
from tests.notebooks.execute import NOTEBOOKS
from tools.shared.lessons import printed, run

REGISTER = NOTEBOOKS / "03_mv_register.ipynb"
CONTEXT = NOTEBOOKS / "04_causal_context.ipynb"


def test_03_park_happens_before_garden_only_if_noah_merges():
    code = Sources(REGISTER)["paths"]
    first, *concurrent = printed(code).splitlines()
    assert first.count("True") == 2 and "True" not in str(concurrent)
    assert "True" not in printed(code.replace("noah.merge(mia)", "mia.merge(noah)"))


def test_03_paths_and_vectors_agree_in_every_short_schedule():
    events = [("write", "a", "x"), ("write", "b", "y"), ("merge", "a", "b"), ("merge", "b", "a")]
    for schedule in product(events, repeat=4):
        trace = Trace("mv_register", "fixed", schedule, ["a", "b"])
        graph = merge_graph(trace)
        nodes = [(name, k) for k, (kind, name, _) in enumerate(schedule, 1) if kind == "write"]
        writes = dict(zip(nodes, writes_in(trace)))
        for x, y in permutations(nodes, 2):
            assert nx.has_path(graph, x, y) == covers(writes[y].vector, writes[x].vector)


def test_04_the_engineers_test_does_not_answer_the_two_questions_after_it():
    player = run(code_cell_with(CONTEXT, "\nassert ").source)
    assert "cloud" not in str(player) and "reuse" not in player.html()


def test_04_numbering_from_the_whole_context_loses_nothing_but_leaves_the_cloud():
    names = variables(Sources(CONTEXT)["numbering"])
    ana = names["ana"]
    assert ana.view() == ["food", "pills"]
    assert not ana.vector and len(ana.cloud) == 2

    ben = names["WholeContext"]("ben")
    ana.rem("food")
    ben.merge(ana.add("water"))
    ben.merge(ana)
    ana.merge(ben)
    assert ana.view() == ben.view() == ["pills", "water"]


@pytest.mark.parametrize(("version", "notes"), [("DeltaBroken", ["food"]), ("DeltaFixed", ["food", "pills"])])
def test_04_the_grouping_of_merges_matters_only_to_the_broken_version(version, notes):
    names = variables(Sources(CONTEXT)["grouping"].replace("DeltaBroken", version))
    assert names["left"].view() == ["food", "pills"]
    assert names["right"].view() == notes


@pytest.mark.parametrize(
    ("version", "before", "after"),
    [("broken", ["3", "6"], ["3", "6"]), ("attempt", [], ["3"]), ("fixed", [], ["3", "6"])],
)
def test_05_the_larger_case_before_and_after_the_report_of_the_tablet(version, before, after):
    tombstones = [[str(number), "door", number] for number in (3, 6, 8)]
    acks = {"door": {"door": 9}, "phone": {"door": 7}, "laptop": {"door": 4}}
    members = [*acks, "tablet"]
    assert solve("tombstone_gc", version, tombstones, acks, members, ["laptop"])["purged"] == before
    acks["tablet"] = {"door": 6}
    assert solve("tombstone_gc", version, tombstones, acks, members, ["laptop"])["purged"] == after


def test_07_juice_beats_tea_by_its_name_and_loses_to_coffee_by_its_number():
    ana, ben = MapFixed("ana"), MapFixed("ben")
    ben.set("drink", "juice", 10)
    for written, winner in [("tea", "juice"), ("coffee", "coffee")]:
        ana.set("drink", written, 10)
        ben.merge(ana)
        assert ben.view() == [f"drink: {winner}"]
