"""The playground as learners see it: the simple form of the lessons, and an arrow for each merge."""

import ipywidgets as w
import ipywidgets.widgets.widget as live
import pytest

from crdtviz import FAMILIES, Playground, ScheduleError
from crdtviz.pictures.arguments import STEPS
from crdtviz.runs.merge_notation import with_arrows, without_arrows
from crdtviz.schedules.reading import parse_text
from crdtviz.schedules.writing import show_schedule
from crdtviz.widgets.shared.panel import close
from tests.cases import slow_except
from tests.schedules.words import WORDS
from tests.widgets.playground.buttons import choose, press

START = [("add", "ana", "milk"), ("merge", "ana", "ben")]


def parts(widget):
    """Yield a widget and those inside it, unless they are hidden."""
    if widget.layout.display == "none":
        return
    yield widget
    for child in getattr(widget, "children", ()):
        yield from parts(child)


@pytest.mark.parametrize("family", slow_except(FAMILIES, "lww_element_set"))
def test_the_simple_form_has_only_phones_two_buttons_and_the_comparison(family):
    ground = Playground(family, simple=True)
    others = [part for part in parts(ground) if part not in ground.phones.taps.values()]
    controls = [part for part in others if not isinstance(part, (w.Box, w.HTML, w.Label))]
    assert [control.description for control in controls] == ["Undo", "Start again"]
    assert ground.good and ground.page in others
    assert all(version in ground.page.value for version in ("broken", "attempt", "fixed"))


def test_undo_removes_steps_until_none_is_left_and_start_again_brings_the_first_ones_back():
    ground = Playground("or_set", START, simple=True)
    choose(ground, "ben removes milk")
    for count in (2, 1, 0):
        press(ground, "Undo")
        assert ground.draft.read()[0] == START[:count]
    assert ground.buttons["Undo"].disabled
    press(ground, "Start again")
    assert ground.draft.read()[0] == START and not ground.buttons["Undo"].disabled


def test_start_again_brings_the_example_back():
    ground = Playground("or_set", simple=True)
    example = ground.draft.read()[0]
    press(ground, "Undo")
    press(ground, "Start again")
    assert ground.draft.read()[0] == example != []


@pytest.mark.parametrize("schedule", ["add eva milk", "write ana milk", "ana dances", "ana -> ben\n" * (STEPS + 1)])
def test_the_simple_form_rejects_a_schedule_that_nobody_could_correct(schedule):
    with pytest.raises(ScheduleError):
        Playground("or_set", schedule, ["ana", "ben"], simple=True)


@pytest.mark.everyday
def test_one_tap_too_many_can_be_undone():
    ground = Playground("or_set", "ana -> ben\n" * STEPS, simple=True)
    choose(ground, "ana adds milk")
    assert not ground.good and "Undo" in ground.says.value and "Shrink" not in ground.says.value
    press(ground, "Undo")
    assert ground.good


def test_closing_the_simple_form_leaves_no_widget_behind():
    before = set(live._instances)
    close(Playground("or_set", START, simple=True))
    assert set(live._instances) <= before


def test_a_merge_is_an_arrow_whether_it_was_given_tapped_or_typed():
    ground = Playground("or_set", START)
    choose(ground, "ana merges ben's copy")
    ground.story.value += "\nmerge ana ben  # again"
    assert ground.story.value == "add ana milk\nana -> ben\nben -> ana\nana -> ben  # again"
    assert show_schedule(START) == "add ana milk\nmerge ana ben"


def test_arrows_stay_while_another_line_is_wrong():
    ground = Playground("or_set", START)
    ground.story.value = typed = "add ana\nana -> ben"
    assert not ground.good and ground.story.value == typed


def test_arrows_cause_no_doubts_about_other_lines():
    ground = Playground("or_set", START)
    ground.story.value = typed = "add ana ben\nana -> ben\nrem ben ben"
    assert ground.story.value == typed and "⚠" not in ground.says.value


@pytest.mark.everyday
@pytest.mark.parametrize("word", [*WORDS, "my server", "a -> b", "o'neil"])
def test_a_schedule_with_arrows_reads_back_with_any_names(word):
    family = FAMILIES["or_set"]
    for name, item in (word, "milk"), ("ana", word):
        schedule = [["add", name, item], ["merge", name, "ben"], ["merge", "ben", name]]
        text = with_arrows(show_schedule(schedule), family)
        assert parse_text(text, family.events) == schedule
        assert without_arrows(text) == show_schedule(schedule)
