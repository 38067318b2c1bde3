"""A finished picture says when a screen was wrong, even if all are right at the end."""

import pytest

from crdtviz import Player, Trace
from crdtviz.pictures.player.transfers import transfer
from crdtviz.pictures.primitives.shapes import Text
from crdtviz.pictures.timelines.states_content import StateTimeline
from crdtviz.runs.verdicts import verdict
from tests import says
from tests.notebooks.designs import OnePair
from tests.pictures.graphs.examples import graph_sheet
from tests.runs.random_schedules import at_random
from tests.runs.subclasses import EIGHT, KeepsFirst

TIE = "rem a x 1; add a x 1; add b y 2; add a x 3"
REPAIRED = [
    ("mv_register:once", KeepsFirst, EIGHT, "pia … wrong … steps 6 and 7"),
    ("lww_element_set", OnePair, TIE, "a's … wrong … steps 2 and 3"),
    ("lww_element_set", "broken", "add a x 1; a -> b; rem b x 2; b -> a; rem a x 3", "a's … wrong … step 4"),
    ("lww_element_set", OnePair, f"rem a x 1; add a x 1; {'add b y 2; ' * 9} add a x 3", "wrong … step 2 … step 11"),
]

repaired = pytest.mark.parametrize(("family", "version", "steps", "when"), REPAIRED)


def drawn_text(sheet):
    return " ".join(shape.text for shape in sheet.shapes if isinstance(shape, Text))


@repaired
def test_a_figure_says_when_a_screen_was_wrong(family, version, steps, when):
    trace = Trace(family, version, steps)
    assert not trace.wrong(-1)
    for step in None, len(trace):
        text = drawn_text(graph_sheet([trace], step=step))
        assert says(text, when) and "✓" not in text
    assert says(StateTimeline([trace]).alt_text(), when)


@repaired
@pytest.mark.parametrize("explain", ["nothing", "faults"])
def test_a_player_says_when_a_screen_was_wrong(family, version, steps, when, explain):
    player = Player(family, steps, versions=[version], explain=explain)
    assert says(player.words()[-1], when)
    assert Trace(family, version, str(player)).schedule == player.schedule


def test_the_legend_has_no_step_at_fault_if_none_is_known():
    sheet = graph_sheet([Trace("lww_element_set", OnePair, TIE)])
    assert "fault" not in drawn_text(sheet)


@pytest.mark.everyday
@pytest.mark.parametrize("version", [OnePair, "attempt"])
@pytest.mark.parametrize("faults", [False, True])
def test_no_verdict_is_good_after_a_wrong_screen(version, faults):
    repairs = 0
    for seed in range(30):
        trace = Trace("lww_element_set", version, list(at_random("lww_element_set", 20, seed)))
        wrong = [k for k in range(len(trace) + 1) if trace.wrong(k)]
        for k in range(min(wrong, default=len(trace) + 1), len(trace) + 1):
            assert verdict(trace, k, faults).status != "good"
            repairs += k not in wrong
    assert repairs


def test_a_merge_is_not_said_to_ignore_the_removal_of_an_item_that_was_already_missing():
    trace = Trace("mv_register:once", KeepsFirst, EIGHT)
    sent = transfer(trace, 8, "noah", "pia")
    assert sent["came"] == ["+ Lake"] and not sent["lost"]
