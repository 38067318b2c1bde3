"""What the lessons and their pictures say about the wrong versions agrees with the records and with the runs."""

import re

import pytest

from crdtviz import Cases, Trace
from crdtviz.models import Delta, DeltaAttempt, DeltaFixed
from crdtviz.pictures.graphs.captions import captions, step_caption
from crdtviz.pictures.graphs.model import StateGraph
from crdtviz.pictures.player.transfers import transfer
from tests import says
from tests.notebooks.lessons import LESSONS, WITH_VERSIONS, cell_of, prose
from tests.notebooks.pictures import player_of, step_of_figure
from tools.shared.lessons import run


@pytest.mark.parametrize("path", LESSONS[3:], ids=lambda path: path.stem)
def test_lessons_04_and_05_name_only_cases_that_a_version_fails(path):
    passed_by_all = [row.name for row in Cases(path.stem[3:]).rows if not any(row.cells)]
    assert passed_by_all
    assert [name for name in passed_by_all if f"*{name}*" in prose(path)] == []


@pytest.mark.parametrize("variant", range(1, 6))
def test_04_in_the_record_the_attempt_gets_only_the_context_wrong(variant):
    rows = Cases("causal_context", "attempt", variant=variant).rows
    (difference,) = [str(row.cells[0]) for row in rows if row.cells[0]]
    assert set(re.findall(r"(\w+):", difference)) == {"vector", "cloud", "expected"}


def test_04_deltas_that_arrive_in_order_stay_in_the_cloud_of_the_attempt():
    ana, ben = DeltaFixed("ana"), DeltaAttempt("ben")
    for note in ("pills", "food", "water"):
        ben.delta(ana.add(note))
    assert ben.view() == ana.view()
    assert ben.vector == {} and ben.cloud == {("ana", 1), ("ana", 2), ("ana", 3)}


def test_04_numbering_from_vector_and_cloud_avoids_the_loss_but_not_the_growth():
    class WholeContext(DeltaAttempt):
        def add(self, element):
            numbers = [number for name, number in self.cloud if name == self.me]
            dot = self.me, max([self.vector.get(self.me, 0), *numbers]) + 1
            return self.delta(Delta(self.me, dots=[(element, *dot)], cloud=[dot]))

    trace = Trace("causal_context", WholeContext, player_of(LESSONS[3]).schedule)
    assert not trace.fails() and len(trace.worlds[-1]["ben"].cloud) == 2


@pytest.mark.parametrize(("version", "left"), [("broken", 1), ("attempt", 1), ("fixed", 0)])
def test_05_an_outsider_blocks_both_wrong_versions(version, left):
    trace = Trace("tombstone_gc", version, "observe printer door; add door tom; rem door tom; purge door", ["door"])
    assert len(trace.worlds[-1]["door"].tombstones) == left


@pytest.mark.parametrize("message", ["a -> b", "a -> b from step 4"])
def test_05_a_purged_tombstone_is_not_said_to_be_ignored(message):
    trace = Trace("tombstone_gc", "broken", f"add a x; a -> b; rem a x; purge a; add a y; {message}")
    assert trace.wrong(6) == ["b"]
    assert transfer(trace, 6, "a", "b")["lost"] == []


@pytest.mark.everyday
@pytest.mark.parametrize("path", WITH_VERSIONS, ids=lambda path: path.stem)
def test_a_summary_ticks_only_the_fixed_version_and_says_what_goes_wrong(path):
    step = step_of_figure(path)
    for trace in player_of(path).traces:
        graph = StateGraph(trace)
        caption = step_caption(graph, step) if step else captions(graph)[-1]
        assert (caption.status == "good") == (trace.name == "fixed")
        assert ("should show" in caption.result) == trace.fails()
        if step and trace.name != "fixed" and caption.step != step:
            assert says(caption.fault, "fault … step")


@pytest.mark.parametrize("path", LESSONS[1:], ids=lambda path: path.stem)
def test_a_playground_offers_the_items_of_its_lesson(path):
    code = cell_of(path, "Playground")
    phones = run(code).phones
    items = set(filter(None, map(phones.family.item, phones.events.values())))
    assert items and all(item in code for item in items)
