"""In "What if" and in the playground, a new name takes part only after a click, however it is spelled."""

from html import unescape

import pytest

from crdtviz import Playground, Walkthrough
from crdtviz.widgets.walkthrough.walkthrough import EDITED, FIRST
from tests import says


class WhatIf:
    def __init__(self, family, schedule, replicas):
        self.widget = Walkthrough(family, schedule, replicas, versions=["fixed"])
        self.field = self.widget.steps

    def lanes(self):
        return list(self.widget.player.lanes)


class Ground:
    def __init__(self, family, schedule, replicas):
        self.widget = Playground(family, schedule, replicas)
        self.field = self.widget.story

    def lanes(self):
        return self.widget.phones.names


@pytest.fixture(params=[WhatIf, Ground])
def editor(request):
    return request.param


def asks(widget):
    return widget.new_names.layout.display != "none"


@pytest.mark.everyday
@pytest.mark.parametrize(
    ("known", "steps", "new"),
    [
        ("Ana", "write Anna Zoo; Anna -> Ana", "Anna"),
        ("Mia", "Maia writes Zoo; Maia -> Mia", "Maia"),
        ("Daniel", "write Daniel Zoo; Daniela -> Daniel", "Daniela"),
        ("mia", 'mia -> "back"', "back"),
        ("mia", "write mia Zoo; mia -> noa", "noa"),
        ("mia", "write soth Zoo", "soth"),
        ("mia", "write Lake mia", "Lake"),
        ("mia", "write Lake mia; mia -> noah", "Lake"),
        ("mia", "Noha merges Mia; write noah Zoo", "Noha"),
        ("mia", "mia writes Zoo; mia -> everyone", "everyone"),
        ("mia", "Noah merges her state", "state"),
        ("mia", "mia -> '<b>'", "<b>"),
    ],
)
def test_a_new_name_takes_part_after_one_click(editor, known, steps, new):
    shown = editor("mv_register", f"write {known} Beach", [known, "noah"])
    widget = shown.widget
    assert not asks(widget)
    shown.field.value = steps
    assert shown.lanes() == [known, "noah"] and shown.field.value == steps
    assert says(unescape(widget.says.value), f"✗ … {new} … {known} … noah … {widget.new_names.description}")
    assert "✓" not in widget.says.value and "<b>" not in widget.says.value
    assert asks(widget) and new in widget.new_names.description

    widget.new_names.click()
    assert shown.lanes() == [known, "noah", new]
    assert not asks(widget) and "new name" not in widget.says.value


def test_an_item_with_a_space_is_not_taken_for_a_replica_and_an_item(editor):
    shown = editor("or_set", "add ana tea", ["ana", "ben"])
    shown.field.value = "add oat milk"
    assert asks(shown.widget) and shown.lanes() == ["ana", "ben"]


def test_a_corrected_name_ends_the_question(editor):
    shown = editor("mv_register", "write mia Beach", ["mia", "noah"])
    shown.field.value = "mia -> noa"
    shown.field.value = "mia -> noah"
    assert not asks(shown.widget)
    shown.widget.new_names.click()  # it was on its way
    assert shown.lanes() == ["mia", "noah"]


@pytest.mark.parametrize(
    ("steps", "names"),
    [("x -> everyone", ["x", "everyone"]), ("write noah Zoo; noah -> Noha -> pia", ["noah", "Noha", "pia"])],
)
def test_a_story_with_only_new_names_needs_one_click_for_all(editor, steps, names):
    shown = editor("mv_register", "write ana Beach", ["ana", "ben"])
    shown.field.value = steps
    assert shown.lanes() == ["ana", "ben"] and "✓" not in shown.widget.says.value
    assert says(shown.widget.new_names.description, " … ".join(names))
    shown.widget.new_names.click()
    assert shown.lanes() == names


def test_a_name_is_asked_about_once_and_another_name_again(editor):
    shown = editor("mv_register", "write mia Beach", ["mia", "noah"])
    shown.field.value = "mia -> pia"
    shown.widget.new_names.click()
    shown.field.value = "mia -> pia; write Pia Zoo"
    assert not asks(shown.widget)
    shown.field.value = "mia -> pia; write pai Zoo"
    assert shown.widget.new_names.question.names == ["pai"]


def test_another_mistake_comes_before_the_question(editor):
    shown = editor("mv_register", "write mia Beach", ["mia", "noah"])
    shown.field.value = "mia -> pia; pia dances"
    assert not asks(shown.widget) and "dances" in shown.widget.says.value


def test_a_walkthrough_keeps_an_accepted_name_only_with_the_steps_that_have_it():
    walkthrough = Walkthrough("mv_register", "write mia Beach", ["mia", "noah"])
    walkthrough.steps.value = "mia -> noa"
    walkthrough.new_names.click()
    walkthrough.example.value = FIRST
    walkthrough.example.value = EDITED
    assert "noa" in walkthrough.player.lanes and not asks(walkthrough)
    walkthrough.steps.value = "mia -> noah"
    assert list(walkthrough.player.lanes) == ["mia", "noah"]
    walkthrough.steps.value = "mia -> noa"
    assert asks(walkthrough)


def test_undo_takes_a_new_name_back():
    playground = Playground("or_set", "add ana tea")
    playground.story.value = "ana -> bne"
    playground.new_names.click()
    playground.buttons["Undo"].click()
    assert playground.draft.listed() == ["ana", "ben"] and asks(playground)
