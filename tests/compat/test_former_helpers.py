"""Helpers and arguments that earlier releases had for marks, data types and widgets."""

import time
from dataclasses import replace
from threading import Event

import ipywidgets
import pytest

from crdtviz import FAMILIES, BreakIt, Playground, ScheduleError, Trace, Walkthrough, hunt
from crdtviz.compat import wrappers
from crdtviz.homework.feedback import for_homework
from crdtviz.homework.marking import kept, mark, page_names, submissions, write_table
from crdtviz.hunt import fails
from crdtviz.pictures import figures
from crdtviz.pictures.player.rules import source_lines
from crdtviz.pictures.player.screens import storage
from crdtviz.pictures.timeline_states import VersionStates
from crdtviz.records import fixtures, solve
from crdtviz.records.arguments import as_state, check_member
from crdtviz.search import class_data
from crdtviz.search.advice import clock_use
from crdtviz.stage import Stage
from crdtviz.widgets import panel, walkthrough
from tests.homework.mocks import HERE
from tests.homework.submissions.two_phase import MySet as TwoPhase
from tests.search.faulty import TiesToTheRemove


@pytest.mark.slow
def test_the_helpers_of_earlier_releases_still_take_paths(tmp_path, exams):
    tests, file = exams("or_set")[:20], HERE / "two_phase.py"
    assert submissions(HERE) == sorted(HERE.glob("*.py")) and page_names([file]) == {file: "two_phase.html"}
    result = mark(file, "or_set", "MySet", tests, Event())
    write_table(tmp_path, [{key: result[key] for key in ("file", "parts", "remarks")} | {"page": "a.html"}], tests)
    assert f"two_phase.py,{sum(result['parts'].values())}," in kept(tmp_path / "marks.csv").read_text(encoding="utf-8")


def test_a_picture_as_version_0_1_had_it_gets_the_replicas_before_and_after():
    def boxes(before, after, who):
        return [(f"{who}: {len(before[who].live)}, then {len(after[who].live)}", [])]

    trace = Trace(replace(FAMILIES["or_set"], picture=boxes), "fixed", "add a x\nadd a y", ["a"])
    assert [storage(trace, k)[0][0][0] for k in range(3)] == ["a: 0, then 0", "a: 0, then 1", "a: 1, then 2"]


def test_a_playground_still_returns_its_schedule_and_replicas():
    assert Playground("or_set", "add ana milk").told() == ([("add", "ana", "milk")], ("ana", "ben"))


def test_fails_says_whether_a_version_goes_wrong():
    case = [("add", "a", "x"), ("rem", "a", "x"), ("add", "b", "y"), ("merge", "b", "a")], ["a", "b"]
    assert fails("or_set", "broken", *case) and not fails("or_set", "fixed", *case)


def test_the_game_has_two_names():
    assert Stage is BreakIt


def test_the_field_of_steps_is_a_text_that_submits_only_what_the_reader_sends():
    field = Walkthrough("or_set", "add ana milk").steps
    assert isinstance(field, ipywidgets.Text)
    submitted = []

    def record(sender):
        submitted.append(sender.value)

    field.on_submit(record)
    field.value = "add ana jam"
    field.set_state({"value": "add ana tea"})
    field.on_submit(record, remove=True)
    field.set_state({"value": "add ana eggs"})
    assert submitted == ["add ana tea"]


def test_the_helpers_for_outputs_that_version_0_7_had_are_still_there():
    assert "notebook:run-cell" in panel.RUN_CELL
    assert walkthrough.WIDGET_VIEW == panel.WIDGET_VIEW
    assert callable(figures.described)


def test_the_helpers_that_version_0_9_had_are_still_there():
    assert isinstance([], class_data.CONTAINERS)
    assert wrappers.RUN_CELL == panel.RUN_CELL
    assert "counter" in "".join(source_lines(rule=FAMILIES["or_set"].fixed.tag))
    states = VersionStates(Trace("or_set", "fixed", "add ana milk"))
    assert "milk" in states.box(1, "ana").stored_text


def test_as_state_turns_an_answer_into_a_state_and_leaves_anything_else():
    state, other = fixtures("causal_context")[0].args
    answer = solve("causal_context", "fixed", state, other)
    joined = as_state(answer)
    assert joined == {"dots": answer["dots"], "vv": dict(answer["vv"]), "cloud": answer["cloud"]}
    assert solve("causal_context", "fixed", joined, other) == answer
    for given in (state, ["milk"], answer | {"vv": 3}):
        assert as_state(given) is given


def test_check_member_rejects_only_a_name_that_is_not_a_member():
    check_member("ana", ("ana", "ben"), "acks")
    with pytest.raises(ScheduleError, match="acks.*cleo"):
        check_member("cleo", ("ana", "ben"), "acks")


class NeverRemoves(TwoPhase):
    def rem(self, element):
        pass


class ReadsTheClock(TwoPhase):
    def add(self, element):
        self.last_added = time.time()


@pytest.mark.parametrize(("family", "version"), [("or_set", TwoPhase), ("lww_element_set", TiesToTheRemove)])
def test_for_homework_drops_the_advice_to_test_other_semantics(family, version):
    note = hunt(family, version).note
    assert note and not for_homework(note)


def test_for_homework_keeps_the_note_on_a_method_without_effect_but_mentions_no_package():
    note = hunt("or_set", NeverRemoves).note
    assert "package" in note
    assert "package" not in for_homework(note) and "nothing changes" in for_homework(note)


def test_for_homework_keeps_the_advice_on_a_clock_but_suggests_no_other_data_type():
    note = clock_use(FAMILIES["or_set"], ReadsTheClock, [("add", "a", "x")], ["a"])
    assert "data type" in note
    assert "data type" not in for_homework(note) and "clock" in for_homework(note)
