"""Lessons 01 to 05 show their class and draw a recorded story. Every listing of a program can be pasted."""

import ast
import re
from inspect import getsource

import nbformat
import pytest

from crdtviz import FAMILIES, Trace
from tests.notebooks.cells import Sources, code_cell_with, variables
from tests.notebooks.invited import INVITED, changed_cell
from tests.notebooks.lessons import LESSONS, WITH_VERSIONS
from tools.shared.lessons import printed, run

each_lesson = pytest.mark.parametrize("path", LESSONS, ids=lambda path: path.stem)


def before_the_exercise(path):
    cells = nbformat.read(path, as_version=4).cells
    return cells[: cells.index(code_cell_with(path, "Workshop("))]


def by_hand(number, changed=False):
    """Run the cell of a lesson, as it is or with the invited change. Return its variables."""
    path = LESSONS[number - 1]
    source = changed_cell(path.stem) if changed else Sources(path)["by-hand"]
    return variables(source)


@pytest.mark.everyday
@each_lesson
def test_the_cell_replays_the_opening_story_and_prints_what_is_stored(path):
    cells = before_the_exercise(path)
    (cell,) = [cell for cell in cells if cell.id == "by-hand"]
    assert "jupyter" not in cell.metadata, "its code is not folded"
    assert cell.outputs[0].text.strip() == printed(cell.source)

    opening = next(cell for cell in cells if cell.cell_type == "code")
    (story,) = run(opening.source).traces
    names = by_hand(LESSONS.index(path) + 1)
    assert names["story"].schedule == story.schedule
    for replica in story.replicas:
        assert vars(names[replica]) == vars(story.worlds[-1][replica])


@each_lesson
def test_the_broken_version_is_shown_before_the_exercise_and_the_fixed_one_is_not(path):
    family = FAMILIES[path.stem[3:]]
    text = "\n".join(cell.source for cell in before_the_exercise(path))
    assert family.base.__name__ in text and getsource(family.versions["broken"]) in text
    assert family.fixed.__name__ not in text


@pytest.mark.parametrize("path", LESSONS[:3], ids=lambda path: path.stem)
def test_every_method_of_a_short_class_is_shown(path):
    base = FAMILIES[path.stem[3:]].base
    methods = re.findall(r"def \w+\(", getsource(base))
    text = "\n".join(cell.source for cell in before_the_exercise(path))
    assert [method for method in methods if method not in text] == []


@pytest.mark.everyday
@pytest.mark.parametrize("path", WITH_VERSIONS, ids=lambda path: path.stem)
def test_the_whole_program_runs_when_it_is_pasted_into_a_new_notebook(path):
    family = FAMILIES[path.stem[3:]]
    listing = run(code_cell_with(path, "program(").source)
    defined = [getattr(node, "name", "") for node in ast.parse(listing).body]
    assert family.base.__name__ in defined and family.fixed.__name__ in defined

    names = {"__name__": "__main__"}
    exec(listing, names)
    comparison = run(code_cell_with(path, "Walkthrough(").source).traces[-1]
    pasted = names[family.fixed.__name__]
    assert not Trace(family, pasted, comparison.schedule, comparison.replicas).fails()


# The changes that the lessons invite


@each_lesson
def test_the_invited_change_changes_the_stored_picture(path):
    _, figure = code_cell_with(path, "timeline(story").outputs
    change = INVITED[path.stem]
    step = f"{change.step}. {change.sentence}"
    assert figure.data["image/png"] and step not in figure.data["text/plain"]
    assert step in run(changed_cell(path.stem)).get_label()


def test_01_another_merge_does_not_bring_the_milk_back_to_ben():
    names = by_hand(1, changed=True)
    assert names["ana"].view() == ["milk"] and names["ben"].view() == []


def test_02_nora_loses_whichever_stop_she_added_first():
    names = by_hand(2, changed=True)
    assert names["nora"].live == {("park", 2)}


def test_03_a_second_write_does_not_replace_the_forgotten_title():
    names = by_hand(3, changed=True)
    assert names["mia"].siblings == [("Park", {"mia": 1}), ("Garden", {"noah": 3})]


def test_04_ben_has_the_same_state_as_if_he_had_removed_the_pills():
    removed = Trace("causal_context", "fixed", "add ana pills; add ana food; ana -> ben; rem ben pills")
    assert vars(by_hand(4)["ben"]) == vars(removed.worlds[-1]["ben"])


def test_04_the_delta_of_a_remove_has_only_a_dot_in_its_cloud():
    delta = by_hand(4)["ana"].rem("food")
    assert (delta.dots, delta.vector, delta.cloud) == (set(), {}, {("ana", 2)})


def test_05_the_minimum_decides_the_purge():
    names = by_hand(5)
    assert names["door"].acks == {"phone": {"door": 2}} and not names["door"].tombstones

    names = by_hand(5, changed=True)
    assert names["door"].acks == {"phone": {}} and names["door"].view() == []
