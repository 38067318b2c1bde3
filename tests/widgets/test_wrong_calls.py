"""A call or a subclass that does not fit gets a message with the remedy."""

import re

import pytest

from crdtviz import Player, ScheduleError, Trace, Walkthrough, Workshop, draw_merge_graph, timeline
from crdtviz.cli.entry import main
from crdtviz.models import DeltaFixed, DeltaSet
from tests import says


@pytest.mark.parametrize(("method", "number", "result"), [("add", 1, None), ("rem", 2, True)])
def test_an_update_that_does_not_return_its_delta_is_told_so(method, number, result):
    def update(self, element):
        getattr(DeltaSet, method)(self, element)
        return result

    version = type("Mine", (DeltaSet,), {"absorbs": DeltaFixed.absorbs, method: update})
    steps = "add a x; rem a x; a -> b"
    message = f"number {number} returned {result}.* return its delta"
    trace = Trace("causal_context", version, steps)
    assert not trace.fails()
    with pytest.raises(ScheduleError, match=message):
        timeline(trace, states=True)
    with pytest.raises(ScheduleError, match=message):
        draw_merge_graph(trace)
    with pytest.raises(TypeError, match=message):
        Player("causal_context", f"{steps}; delta a b {number}", versions=version)
    assert says(Workshop("causal_context", version).reason, f"{method} … return its delta")


def merge(self, source):
    pass


@pytest.mark.parametrize(("family", "rule"), [("or_set", "tag"), ("mv_register", "seen")])
def test_a_function_for_another_method_is_told_to_become_a_subclass(family, rule):
    assert says(str(Workshop(family, merge).report), f"`{rule}` … `merge` … subclass")


@pytest.mark.parametrize("version", [DeltaFixed, DeltaFixed.absorbs, "broken"])
def test_a_version_in_the_place_of_the_schedule_is_told_the_order(version):
    with pytest.raises(ScheduleError, match="schedule, replicas, versions"):
        Player("causal_context", version, "add nora x", ["nora"])
    with pytest.raises(ScheduleError, match="schedule, replicas, versions"):
        Walkthrough("causal_context", version, "add nora x")


@pytest.mark.parametrize("draw", [timeline, draw_merge_graph])
@pytest.mark.parametrize("steps", ["add a x", [("add", "a", "x")]])
def test_a_figure_that_gets_a_data_type_and_steps_names_a_call_that_works(draw, steps):
    with pytest.raises(ScheduleError) as error:
        draw("or_set", steps)
    argument = re.search(r"Player\(.*\)", str(error.value))[0]
    assert "a adds x" in draw(eval(argument)).get_label()


@pytest.mark.parametrize("picture", [Player, Walkthrough])
def test_a_player_that_gets_a_trace_names_a_call_that_works(picture):
    trace = Trace("or_set", "broken", "add a x")
    for given in trace, [trace, trace.twin]:
        with pytest.raises(ScheduleError) as error:
            picture(given)
        arguments = re.search(r"\(.*\)", str(error.value))[0]
        assert isinstance(eval(f"picture{arguments}"), picture)


def test_run_without_a_version_names_a_command_that_works(tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "steps.txt").write_text("add a x")
    assert main(["run", "or_set", "steps.txt"]) == 2
    command = re.search(r"run or_set .*steps.txt", capsys.readouterr().err)[0]
    assert main(command.split()) == 0
