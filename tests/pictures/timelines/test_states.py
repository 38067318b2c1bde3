"""What a timeline with states says, when it leaves the states out, and how figures take versions."""

import re
from dataclasses import replace
from itertools import combinations, count

import pytest

from crdtviz import FAMILIES, Player, Recording, ScheduleError, ScheduleWarning, Trace, draw_merge_graph, timeline
from crdtviz.pictures.primitives.shapes import Text
from crdtviz.pictures.timelines.states_content import StateTimeline
from crdtviz.pictures.timelines.states_figure import TimelineSheet
from crdtviz.runs.verdicts import wrong_views
from tests import says
from tests.pictures.examples import shared_milk
from tests.pictures.painted import shapes_in, words_in
from tests.pictures.timelines.reading import overlap
from tests.runs.random_schedules import at_random

VERSIONS = ["broken", "attempt", "fixed"]
LOST_DELTA = "add ana pills; add ana food; delta ana ben 2; ana -> ben"


def texts(*traces, states=True):
    return [shape for shape in TimelineSheet(traces, states).shapes if isinstance(shape, Text)]


def written(*traces):
    return " ".join(shape.text for shape in texts(*traces))


def outlined(data):
    return [data.rows[row][field].text for row, field in data.outlined]


@pytest.mark.parametrize(
    ("family", "version", "schedule", "step", "wrong", "missing"),
    [
        ("lww_element_set", "broken", "add a x 1; a -> b; rem b x 3; b -> a", 4, [], ["rem t=3"]),
        ("or_set", "broken", "add a x; add b y; rem a x; a -> b", 2, ["tag 1"], []),
        ("mv_register", "broken", "write a x; write b y; a -> b; write b z; b -> a", 4, ["A"], []),
        ("causal_context", "broken", LOST_DELTA, 3, ["A1"], []),
        ("tombstone_gc", "broken", "add a x; a -> b; rem a x; purge a; b -> a", 4, [], ["x", "tombstone"]),
        ("tombstone_gc", "attempt", "ack b a; depart b; add a x; rem a x; purge a", 5, ["x", "tombstone"], []),
    ],
)
def test_the_data_at_fault_is_outlined(family, version, schedule, step, wrong, missing):
    steps = StateTimeline([Trace(family, version, schedule)]).steps
    boxes = [(one.number, box) for one in steps for card in one.cards for box in card.boxes]
    ((number, box),) = [(number, box) for number, box in boxes if box.at_fault]
    assert (number, outlined(box.stored), outlined(box.missing)) == (step, wrong, missing)


def test_the_figure_and_its_alt_text_have_the_states_the_right_view_and_the_cause():
    story = shared_milk("broken")
    (cause,) = story.replay().why(4).values()
    ax = timeline(story, states=True)
    data, _ = ax._repr_mimebundle_()
    for text in data["text/plain"], " ".join(words_in(ax)):
        assert says(text, f"milk … tag 1 … eggs … tag 1 … shows nothing … should show eggs … ana correctly … {cause}")
    assert not any(overlap(one, other) for one, other in combinations(shapes_in(ax), 2))


def test_versions_share_a_box_where_they_agree_and_only_the_replica_that_acts_is_blamed():
    schedule = "add a x 1; add a y 2; a -> b; rem b x 4; rem a y 5; b -> a"
    steps = StateTimeline([Trace("lww_element_set", version, schedule) for version in VERSIONS]).steps
    assert all(len(card.boxes) == 1 for step in steps[:-1] for card in step.cards)
    receiver, sender = steps[-1].cards
    assert {box.at_fault: names for box, names in receiver.boxes.items()} == {True: VERSIONS[:2], False: ["fixed"]}
    assert {box.at_fault: names for box, names in sender.boxes.items()} == {False: ["attempt"]}


@pytest.mark.parametrize(
    ("family", "schedule", "parts"),
    [
        ("causal_context", LOST_DELTA, "lost … only food"),
        ("counter", "decrement ana", "1. decrement"),
        ("mv_register", "write ana x", "version vector … A is ana … B is ben"),
        ("or_set", [], "ana … ben … empty … ana … shows nothing"),
        ("tombstone_gc", "depart ben", "ana correctly … ben has left"),
    ],
)
def test_steps_and_notation_are_put_into_words(family, schedule, parts):
    assert says(written(Trace(family, "broken", schedule, ["ana", "ben"])), parts)


def test_a_data_type_without_a_notation_shows_its_fields():
    family = replace(FAMILIES["or_set"], stores=None)
    assert says(written(Trace(family, "broken", "add a x; add b y")), "live … (x, 1) … live … (y, 1)")


def test_a_wrong_clock_has_both_times():
    trace = Trace("lww_element_set", "fixed", "add ana milk 22", clocks={"ana": -5})
    assert says(written(trace), "t=17 … true … 22")


def test_a_text_with_several_right_orders_is_not_told_to_show_one():
    traces = (Trace("text", "broken", list(at_random("text", 10, seed))) for seed in range(200))
    trace, view = next((trace, view) for trace in traces for view in wrong_views(trace, 10) if view.must_agree)
    assert view.clause() in written(trace)


def test_a_large_box_has_all_its_rows():
    trace = Trace("or_set", "fixed", [("add", "ana", f"item{number}") for number in range(10, 25)])
    assert "item24" in [shape.text for shape in texts(trace)]


@pytest.mark.parametrize("length", [24, 27, 30, 90])
def test_a_vector_stays_on_one_line_beside_a_long_value(length):
    trace = Trace("mv_register", "fixed", [("write", "a", "x" * length)], ["a", "b", "c", "d"])
    cells = [shape for shape in texts(trace) if shape.text in ("0", "1")][:4]
    assert len({cell.y for cell in cells}) == 1 and cells[-1].x < 350


# Where the notation does not fit


def test_beyond_thirty_steps_there_are_only_views():
    schedule = [("add", "a", "milk"), *[("merge", "a", "b")] * 30]
    assert "tag 1" in written(Trace("or_set", "broken", schedule[:30]))
    text = written(Trace("or_set", "broken", schedule))
    assert "tag 1" not in text and says(text, "shows milk … only views … 31 … 30")


class OwnSet:
    def __init__(self, me, members=()):
        self.tags = {}

    def add(self, element):
        self.tags[element] = b"secret"

    def rem(self, element):
        self.tags.pop(element, None)

    def merge(self, source):
        self.tags = dict(source.tags)

    def view(self):
        return sorted(self.tags)


def test_a_class_with_its_own_storage_is_drawn_by_its_fields_and_so_is_ours_beside_it():
    trace = shared_milk(OwnSet).replay()
    text = written(trace, trace.twin)
    assert says(text, "OwnSet … tags … secret … fixed … live … (ana, 1) … should show eggs")


def test_a_box_with_only_a_view_has_commas_only_between_its_items():
    text = written(Trace("or_set", OwnSet, "add ana eggs" + "; add ana milk" * 30))
    assert "shows eggs , milk" in text and "shows ," not in text


def test_data_that_contains_itself_can_be_recorded():
    def tag(self, replica, element, counter):
        self.root = {}
        self.root["parent"] = self.root
        return replica, counter

    story = shared_milk(tag)
    assert says(written(story.replay()), "shows eggs")
    assert says(timeline(story, states="fields").get_label(), "root … parent … shows eggs")


def test_the_recorded_tags_are_drawn_and_not_those_of_the_replay():
    numbers = count(7000)

    def tag(self, replica, element, counter):
        return next(numbers)

    story = shared_milk(tag)
    for given, versions in (story, None), (story, [tag, "fixed"]), (story.replay(), None), (Player(story), None):
        ax = timeline(given, states=True, versions=versions)
        for text in ax.get_label(), " ".join(words_in(ax)):
            assert set(re.findall(r"7\d{3}", text)) == {"7000", "7001"}


def test_a_collision_that_only_the_replay_has_is_not_blamed():
    story = Recording("or_set", "broken", ["ana", "ben"])
    ana, ben = story.replicas
    ben.count = 100
    ana.add("x")
    ben.add("y")
    with pytest.warns(ScheduleWarning):
        text = written(story.replay())
    assert "(y, 101)" in text and "!" not in text and "changes too" not in text


# Versions, and the web site


@pytest.mark.parametrize(
    ("draw", "options"),
    [(timeline, {}), (timeline, {"states": "fields"}), (timeline, {"states": True}), (draw_merge_graph, {})],
)
def test_a_recording_is_drawn_with_other_versions_also_on_the_site(draw, options, as_svg):
    story = shared_milk("attempt")
    traces = [Trace("or_set", version, story.schedule, ["ana", "ben"]) for version in VERSIONS]
    expected = draw(traces, **options).get_label()
    assert draw(story, versions=VERSIONS, **options).get_label() == expected
    assert as_svg(draw, story, versions=VERSIONS, **options)["text/plain"] == expected


@pytest.mark.parametrize("states", [False, True, "fields"])
def test_the_site_draws_every_text_as_svg_and_as_text(states, as_svg):
    trace = Trace("or_set", "broken", [("add", "ana", '"><script>')])
    page = as_svg(timeline, trace, states=states)["text/html"]
    assert page.count("<text ") == len(shapes_in(timeline(trace, states=states))) and "<script>" not in page


@pytest.mark.parametrize("draw", [timeline, draw_merge_graph])
@pytest.mark.parametrize("arguments", [{"ax": VERSIONS}, {"ax": "fixed"}, {"versions": []}, {"versions": True}])
def test_a_wrong_way_to_name_versions_gets_the_right_one(draw, arguments):
    with pytest.raises(ScheduleError, match=r"versions=\["):
        draw(shared_milk("broken"), **arguments)
