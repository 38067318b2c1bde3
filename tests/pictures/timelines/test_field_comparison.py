"""A comparison of fields shows what differs, loses nothing, and names the first difference."""

import random
from itertools import count
from time import perf_counter_ns
from uuid import UUID, uuid4

import pytest

from crdtviz import FAMILIES, Recording, ScheduleWarning, Trace
from crdtviz.models import LwwFixed, OrFixed
from crdtviz.pictures.timelines.field_comparison import FieldComparison
from crdtviz.pictures.timelines.states_content import StateTimeline
from tests import says
from tests.notebooks import designs
from tests.notebooks.answers import answer, steps_of
from tests.pictures.timelines.own_classes import CLASSES, DESIGNS, run_of
from tests.pictures.timelines.reading import Picture
from tests.runs.random_schedules import at_random

EMPTY = (("empty", "none"),)
ABSENT = (("not defined", "none"),)


def compared(steps, *versions, family="or_set"):
    return StateTimeline([Trace(family, version, steps) for version in versions], "fields")


def with_note(first, after_add):
    """Return an OR-set with a further field."""

    class Noted(OrFixed):
        def __init__(self, me, members):
            super().__init__(me, members)
            self.note = first

        def add(self, element):
            super().add(element)
            self.note = after_add

    return Noted


def with_content(fields):
    return {field: rows for field, rows in dict(fields).items() if rows not in (EMPTY, ABSENT)}


def worked_out(card, version):
    """Return the fields of a version as a reader gets them from the boxes of a card."""
    first, *_ = card.boxes
    (box,) = [box for box, names in card.boxes.items() if version in names or not names]
    return with_content(first.fields + box.fields if box.only_differences else box.fields)


def cards_of(traces):
    steps = StateTimeline(traces, "fields").steps
    return {(step.number, card.replica): card for step in steps for card in step.cards}


@pytest.mark.everyday
@pytest.mark.parametrize("design", CLASSES)
def test_the_fields_of_every_version_can_be_worked_out(design):
    own = run_of(design, steps=12)
    traces = [own, own.twin]
    if design in DESIGNS:
        traces += [Trace(own.family, version, *own.case) for version in ("broken", "attempt")]
    random.Random(design).shuffle(traces)
    cards = cards_of(traces)
    for trace in traces:
        for (k, name), card in cards_of([trace]).items():
            fields, alone = worked_out(cards[k, name], trace.name), worked_out(card, trace.name)
            for field in fields.keys() - alone.keys():  # its name or the members, if another version has other values
                assert [row.text for row in fields.pop(field)] == sorted(getattr(trace.worlds[k][name], field))
            assert fields == alone


@pytest.mark.everyday
@pytest.mark.parametrize("family", list(FAMILIES)[:5])
@pytest.mark.parametrize("version", ["broken", "attempt"])
def test_the_first_difference_is_where_the_objects_first_differ(family, version):
    for seed in range(10):
        trace = Trace(family, version, list(at_random(family, 20, seed)))
        differences = [
            (k, name, field)
            for k, world in enumerate(trace.worlds)
            for name in trace.replicas
            for field, value in vars(world[name]).items()
            if value != vars(trace.twin.worlds[k][name])[field]
        ]
        sentence = "".join(FieldComparison([trace, trace.twin]).first_differences().values())
        earliest = [f"step {k}, … {name}'s … {field}" for k, name, field in differences if k == differences[0][0]]
        assert any(says(sentence, place) for place in earliest) if differences else not sentence


@pytest.mark.parametrize(
    ("lesson", "design", "step", "replica", "field"),
    [("02", "OwnTombstones", 4, "pia", "buried"), ("05", "PassesAcksOn", 7, "door", "acks")],
)
def test_the_answer_to_a_problem_points_to_the_difference(lesson, design, step, replica, field):
    trace = Trace(DESIGNS[design], getattr(designs, design), "; ".join(steps_of(answer(lesson, 2))))
    picture = Picture([trace, trace.twin], "fields")
    card = picture.card(replica, step)
    assert card.only_differences == {"fixed"}
    assert [text for text, style in card.boxes["fixed"] if style == "quiet"] == [field]
    for text in picture.sheet.alt, " ".join(text.text for text in picture.texts):
        assert says(text, f"Step {step} is at fault … {replica} … {field}")
        assert "earlier step" not in text


def test_a_right_design_gets_its_first_difference():
    trace = Trace("or_set", designs.AddReplaces, "add a x; add a x")
    picture = Picture([trace, trace.twin], "fields")
    for text in picture.sheet.alt, " ".join(text.text for text in picture.texts):
        assert says(text, "first difference … step 2 … a … buried") and "fault" not in text
    (sentence,) = [text for text in picture.texts if "first difference" in text.text]
    assert not sentence.style, "it must not look like a verdict"


@pytest.mark.parametrize("versions", [("fixed", "broken"), ("broken", "fixed"), ("fixed", "broken", "attempt")])
def test_a_known_cause_replaces_the_first_difference(versions):
    text = compared("add a x; add b x; add b y; rem a x; a -> b", *versions).alt_text()
    assert "at fault" in text and "first difference" not in text


def test_a_wrong_clock_does_not_replace_the_first_difference():
    class Forgets(LwwFixed):
        def rem(self, element, time):
            pass

        def view(self):  # with its own `rem` and `view`, no step of it is blamed
            return super().view()

    steps = "add a x 5; a -> b; rem b x 6"
    traces = [Trace("lww_element_set", version, steps, clocks={"b": -3}) for version in (Forgets, "fixed")]
    assert says(StateTimeline(traces).alt_text(), "clock … first difference … step 3")


def legend_of(family, steps, *versions):
    """Return the texts of the legend, which are the quiet ones below the bands."""
    picture = Picture([Trace(family, version, steps) for version in versions], "fields")
    end = max(shape.y for shape in picture.sheet.shapes if shape.style == "divider")
    return [text for text in picture.texts if text.y > end and text.style == "quiet"]


@pytest.mark.parametrize(
    ("family", "steps"),
    [
        ("or_set", "add a x; add b x; a -> b; rem b x"),
        ("causal_context", "add a x; rem a x; delta a b 2"),
        ("tombstone_gc", "add a x; rem a x; ack b a"),
    ],
)
def test_the_legend_has_at_most_two_lines(family, steps):
    assert 1 <= len({text.y for text in legend_of(family, steps, "fixed", "broken")}) <= 2


def test_the_legend_explains_only_what_the_figure_has():
    def words(*arguments):
        return " ".join(text.text for text in legend_of(*arguments))

    assert says(words("or_set", "add a x", "fixed", OrFixed), "unnamed … empty")
    assert "unnamed" not in words("or_set", "add a x", "fixed", "broken")
    assert "empty" not in words("mv_register", "write a x", "fixed", "broken")


def test_only_a_comparison_leaves_out_empty_fields():
    assert "buried" in compared("add a x", "fixed").alt_text()
    assert "buried" not in compared("add a x", "broken", "fixed").alt_text()


def test_versions_without_common_fields_are_drawn_whole():
    story = compared("add a x 1; rem b x 1; a -> b", designs.OnePair, "fixed", family="lww_element_set")
    assert not story.first_differences and "earlier step" in story.alt_text()
    assert not any(box.only_differences for box in story.steps[3].cards[0].boxes)


def test_a_field_that_only_one_version_has_is_not_the_first_difference():
    assert not compared("add a x", with_note(0, 1), "fixed").first_differences
    assert says(compared("add a x", with_note(0, 1), "broken").alt_text(), "both have … step 1 … live")


def test_a_difference_in_a_row_that_does_not_fit_is_found():
    one, other = ({*range(20), last} for last in (50, 51))
    story = compared("add a x", with_note(one, one), with_note(other, other))
    assert len(story.steps[1].cards[0].boxes) == 2
    assert says(story.alt_text(), "first difference … start … note")


@pytest.mark.parametrize("notes", [("a", "z"), (UUID(int=1 << 64), UUID(int=2 << 64))], ids=["own name", "similar ids"])
def test_what_a_single_version_would_hide_is_shown_if_another_differs_in_it(notes):
    story = compared("add a x", *(with_note("a", note) for note in notes))
    first, second = (dict(box.fields)["note"] for box in story.steps[1].cards[0].boxes)
    assert first != second


def with_tags(new_tag):
    """Return an OR-set with other tags, and a subclass whose merge ignores removes."""

    class Tagged(OrFixed):
        def add(self, element):
            print("adding")
            self.live.add((element, new_tag()))

    class Forgets(Tagged):
        def merge(self, source):
            self.live |= source.live

    return Tagged, Forgets


@pytest.mark.parametrize("new_tag", [uuid4, perf_counter_ns, count().__next__], ids=["random", "clock", "counter"])
def test_no_step_is_named_if_two_runs_of_one_version_differ(new_tag, capsys):
    right, wrong = with_tags(new_tag)
    for versions in (right, wrong), (right, right), (right, "fixed"), ("fixed", wrong):
        traces = [Trace("or_set", version, "add a milk; a -> b; rem b milk; b -> a") for version in versions]
        capsys.readouterr()
        assert "first difference" not in StateTimeline(traces, "fields").alt_text()
        assert not capsys.readouterr().out


def test_no_step_is_named_for_a_field_that_was_set_by_hand():
    version = with_note(0, 0)
    story = Recording("or_set", version, ["a"])
    (a,) = story.replicas
    a.add("x")
    a.note = 1
    a.rem("x")
    with pytest.warns(ScheduleWarning):
        replay = story.replay()
    assert not StateTimeline([replay, Trace("or_set", version, story.schedule)], "fields").first_differences


def test_a_version_with_repeatable_tags_gets_its_first_difference():
    right, _ = with_tags(lambda: 1)
    story = compared("add a milk; a -> b; rem b milk; b -> a", right, "fixed")
    assert says(story.alt_text(), "first difference … step 1 … a's … live")
