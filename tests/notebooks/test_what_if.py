"""Each lesson's "what if" has the answer that its text gives, and its table is that of its record."""

import re

import pytest

from crdtviz import Trace
from crdtviz.records.cases import RECORDS, fixtures, run_case
from tests.cases import slow_except
from tests.notebooks.cells import Sources
from tests.notebooks.lessons import LESSONS, WITH_VERSIONS, prose
from tests.notebooks.pictures import on_main_path, questions, walkthrough_at_what_if
from tools.shared.lessons import execute


def what_if(number, *order):
    """Return the three runs of a lesson's walkthrough for its first "what if".

    That example must have the steps that its question describes. A number stands for that step of the lesson.
    """
    (path,) = [path for path in WITH_VERSIONS if path.stem.startswith(number)]
    walkthrough = execute(on_main_path(path, "Walkthrough(").source)
    steps = dict(enumerate(walkthrough.steps.value.split("; "), 1))
    walkthrough.example.value = questions(path)[0]
    assert walkthrough.steps.value == "; ".join(steps.get(step, step) for step in order)
    assert walkthrough.says.value == ""
    return walkthrough.player.traces


def ends(traces, name):
    return [trace.view(len(trace), name) for trace in traces]


def at_fault(traces):
    return [trace.name for trace in traces if any(trace.violations)]


def test_01_a_merge_back_hides_the_bug_of_the_attempt():
    traces = what_if("01", 1, 2, 3, 4, 5, 6, "ana -> ben")
    assert ends(traces, "ana") == [["milk"], [], []] and ends(traces, "ben") == [["eggs"], [], []]


def test_02_different_elements_hide_the_bug_of_the_attempt():
    traces = what_if("02", 1, 2, "add nora zoo", 4, 5, 6)
    assert ends(traces, "nora") == [[], ["park", "zoo"], ["park", "zoo"]] and at_fault(traces) == ["broken"]


def test_03_without_siblings_only_the_attempt_is_wrong():
    traces = what_if("03", 2, 3, 1, 4, 5, 6)
    assert ends(traces, "noah") == [["Garden"], ["Beach", "Garden"], ["Garden"]] and at_fault(traces) == ["attempt"]


def test_04_without_deltas_the_broken_version_is_right():
    assert at_fault(what_if("04", 1, 2, 4, 5)) == ["attempt"]


def test_05_only_the_fixed_version_does_not_wait_for_a_printer():
    walkthrough = walkthrough_at_what_if(LESSONS[4])
    (label,) = [label for label in walkthrough.example.options if "printer" in label]
    walkthrough.example.value = label
    traces = walkthrough.player.traces
    assert "printer" not in traces[0].replicas
    assert at_fault(traces) == ["broken", "attempt"]
    assert not traces[-1].worlds[-1]["door"].tombstones


def test_05_the_broken_version_waits_for_a_member_that_has_reported():
    traces = what_if("05", 1, 2, 3, 6, 4, 5, 7, 8)
    assert at_fault(traces) == ["attempt"]
    assert [len(trace.worlds[-1]["door"].tombstones) for trace in traces] == [0, 1, 0]


def test_05_the_laptop_brings_tom_back_in_all_three_versions():
    walkthrough = walkthrough_at_what_if(LESSONS[4], 1)
    traces = walkthrough.player.traces
    assert walkthrough.says.value == "" and ends(traces, "door") == [["tom"]] * 3 and at_fault(traces) == []


def test_07_the_attempt_is_right_by_luck():
    traces = what_if("07", 1, 2, 3, 4, 5, "decrement south", 7)
    assert ends(traces, "north") == [[2], [3], [3]] and traces[1].violations[6]


def test_08_without_concurrent_edits_all_versions_are_right():
    traces = what_if("08", 1, 2, 3, 4, 7, 5, 6)
    assert ends(traces, "ana") == ends(traces, "ben") == [["chat"]] * 3


@pytest.mark.parametrize("path", slow_except(WITH_VERSIONS, LESSONS[0]), ids=lambda path: path.stem)
def test_the_lessons_other_examples_show_the_faults_of_the_wrong_versions(path):
    walkthrough = execute(on_main_path(path, "Walkthrough(").source)
    for_attempt = "A dot that stays in the cloud" if path.stem == "04_causal_context" else "Where the attempt fails"
    for label, version in (("The opening story", "broken"), (for_attempt, "attempt")):
        walkthrough.example.value = label
        assert walkthrough.says.value == "" and version in at_fault(walkthrough.player.traces)
        assert "merge" not in walkthrough.steps.value, "learners know merges only as arrows"


@pytest.mark.parametrize("path", WITH_VERSIONS, ids=lambda path: path.stem)
def test_each_what_if_is_in_the_menu(path):
    source = on_main_path(path, "Walkthrough(").source
    missing = [question for question in questions(path) if question not in source]
    assert not missing, "give the Walkthrough an example for each question, with the question as its label"


@pytest.mark.parametrize("path", LESSONS, ids=lambda path: path.stem)
def test_a_lesson_names_its_record_and_shows_its_cases(path):
    record = RECORDS[path.stem[3:]]
    (table,) = on_main_path(path, "Cases(").outputs
    assert record in table.data["text/plain"] and record in prose(path)


@pytest.mark.parametrize("path", LESSONS, ids=lambda path: path.stem)
def test_the_attempt_fails_the_published_case_that_the_answer_names(path):
    family = path.stem[3:]
    (name,) = re.findall(r"\*(.+?)\*", Sources(path)["record"])
    (case,) = [case for case in fixtures(family) if case.case == name and case.variant == 1]
    assert run_case(family, "attempt", case).value != case.expected


@pytest.mark.parametrize("path", LESSONS[:3], ids=lambda path: path.stem)
def test_of_the_two_schedules_to_predict_the_attempt_fails_the_one_that_the_answer_says(path):
    family = path.stem[3:]
    text = Sources(path)["record"]
    fails = []
    for steps in re.findall(r"^\d\. `(.*)`", text, flags=re.M):
        trace = Trace(family, "attempt", steps)
        fails.append(bool(trace.wrong(len(trace))))
    assert fails == ["The first," in text, "The second," in text]
