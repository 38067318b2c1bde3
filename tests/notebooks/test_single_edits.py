"""After any single edit of a lesson's comparison, timeline, merge graph and phones give one sound explanation."""

from contextlib import suppress
from itertools import combinations

import pytest

from crdtviz import Player, ScheduleError
from crdtviz.pictures.graphs.captions import captions
from crdtviz.pictures.graphs.model import StateGraph
from crdtviz.runs.diagnosis import diagnose
from crdtviz.runs.verdicts import wrong_views
from crdtviz.widgets.walkthrough.menu import next_steps
from tests.notebooks.lessons import WITH_VERSIONS
from tests.notebooks.pictures import player_of


def single_edits(fixed):
    """Yield a schedule with two steps swapped, with one dropped or repeated, and with one of the menu appended."""
    steps = list(map(tuple, fixed.schedule))
    for first, second in combinations(range(len(steps)), 2):
        swapped = steps.copy()
        swapped[first], swapped[second] = steps[second], steps[first]
        yield swapped
    for place, step in enumerate(steps):
        yield steps[:place] + steps[place + 1 :]
        yield [*steps[:place], step, *steps[place:]]
        yield [*steps, step]
    for _, step in next_steps(fixed, []):
        yield [*steps, step]


def edited_players(path):
    fixed = player_of(path).traces[-1]
    for schedule in dict.fromkeys(map(tuple, single_edits(fixed))):
        with suppress(ScheduleError):  # for example, a remove before its add
            yield Player(fixed.family, schedule, fixed.replicas)


def marked_steps(player, version):
    columns = map(player.timeline.column, range(len(player.schedule) + 1))
    return {k for k, column in enumerate(columns) if any(mark["flags"][version] for mark in column["marks"])}


def check_step(graph, k, caption, marked):
    trace = graph.trace
    diagnosis = diagnose(trace, k, True)
    assert marked >= set(diagnosis.faults), "a blamed step is marked on the timeline"
    assert (caption.status, caption.step) == (diagnosis.status, min(diagnosis.faults, default=0))
    assert (diagnosis.status == "good") == (not diagnosis.faults)
    if diagnosis.converged:
        assert len(set(graph.places[k].values())) == 1, "converged replicas are in one box"
    for name in trace.wrong(k):
        for at in trace.why(k, replicas=[name]):
            changes_nothing = graph.places[at] == graph.places[at - 1]
            assert not (changes_nothing and name in trace.wrong(at - 1)), f"{name} was wrong before step {at}"
        agrees_with_fixed = trace.view(k, name) == trace.twin.view(k, name)
        if agrees_with_fixed and name not in trace.twin.wrong(k):  # an unsafe step makes even the fixed version wrong
            (view,) = wrong_views(trace, k, [name])
            assert view.must_agree, f"{name} is told to show something else than the fixed version"


@pytest.mark.everyday
@pytest.mark.parametrize("path", WITH_VERSIONS, ids=lambda path: path.stem)
def test_every_single_edit_has_one_sound_explanation(path):
    players = list(edited_players(path))
    assert len(players) > 20
    for player in players:
        for version, trace in enumerate(player.traces):
            graph = StateGraph(trace)
            marked = marked_steps(player, version)
            for k, caption in enumerate(captions(graph)):
                try:
                    check_step(graph, k, caption, marked)
                except AssertionError as error:
                    error.add_note(f"{trace.name}, after step {k} of {trace.schedule}")
                    raise
