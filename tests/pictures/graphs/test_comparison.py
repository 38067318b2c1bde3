"""What the comparison of versions draws, and what it leaves out."""

import re
from colorsys import rgb_to_hsv
from dataclasses import replace

import pytest
from matplotlib.colors import to_rgb

from crdtviz import FAMILIES, Player, Trace
from crdtviz.pictures.arguments import PEOPLE
from crdtviz.pictures.graphs.captions import action
from crdtviz.pictures.graphs.legend import legend
from crdtviz.pictures.primitives.colours import replica_colours
from crdtviz.pictures.primitives.shapes import Arrow, Rect, Text
from tests import says
from tests.notebooks.lessons import LESSONS
from tests.notebooks.pictures import player_of
from tests.pictures.graphs.examples import compared
from tests.pictures.graphs.reading import area, styled, texts, written


def lesson(number):
    """The drawings of the broken, the attempted and the fixed version."""
    return compared(player_of(LESSONS[number - 1]).traces).drawings


def drawing_of(family, version, schedule, replicas="ab"):
    (drawing,) = compared([Trace(family, version, schedule.replace("; ", "\n"), [*replicas])]).drawings
    return drawing


def framed(drawing, k, style):
    return [texts(drawing, k, frame) for frame in styled(drawing.picture(k), Rect, style)]


@pytest.mark.everyday
@pytest.mark.parametrize("number", range(1, 6))
def test_the_three_graphs_of_a_lesson_have_at_most_80_words(number):
    """A word has two letters or more, so `t=1` and the initial above a cell are none."""
    drawings = lesson(number)
    for k in drawings[0].steps:
        names = [token.text.text for drawing in drawings for token in drawing.tokens[k].values()]
        everything = " ".join([*names, *(texts(drawing, k) for drawing in drawings)])
        assert len(re.findall(r"[A-Za-z]{2,}", everything)) <= 80


@pytest.mark.everyday
@pytest.mark.parametrize("number", range(1, 6))
def test_the_columns_of_a_lesson_have_the_same_arrows_and_boxes_until_the_first_fault(number):
    broken, attempt, fixed = lesson(number)
    for drawing in (broken, attempt):
        for k in range(drawing.captions[-1].step):
            assert (drawing.shapes[k], drawing.tokens[k]) == (fixed.shapes[k], fixed.tokens[k])


def test_the_join_that_a_merge_misses_is_dashed_where_the_fixed_version_has_it():
    broken, _, fixed = lesson(1)
    (dashed,) = styled(broken.picture(6), Rect, "missed")
    join = fixed.frame(fixed.graph.places[6]["ana"])
    assert dashed[:4] == join[:4] and texts(broken, 6, dashed) == texts(fixed, 6, join)
    assert "ana should be here" in texts(broken, 6) and framed(broken, 6, "lacking") == ["rem t=4"]
    assert not styled(broken.picture(5), Rect, "missed")


def test_a_right_state_is_not_marked_because_the_wrong_replica_is_in_it():
    _, attempt, _ = lesson(1)
    assert not styled(attempt.picture(6), Rect, "wrong", "lacking", "missed")
    assert says(texts(attempt, 6), "moves ben") and "ana should be here" in texts(attempt, 6)


@pytest.mark.parametrize(
    ("number", "fields"), [(2, ["tag 1", "(lake, 1)"]), (3, ["0", "0 0"]), (4, ["A1 pills", "A1 pills"])]
)
def test_the_wrong_field_stays_marked(number, fields):
    for drawing, field in zip(lesson(number), fields):
        for k in drawing.steps[drawing.captions[-1].step :]:
            assert framed(drawing, k, "wrong") == [field]


def test_a_dashed_state_has_no_tag_of_the_fixed_version():
    for drawing in lesson(2)[:2]:
        (words,) = framed(drawing, 3, "missed")
        assert "lake" in words and "nora" not in words


def test_a_replica_should_be_in_a_missed_state_only_until_it_should_move_on():
    broken, _, _ = lesson(4)
    assert "ben should be here" in texts(broken, 3)
    assert "ben should be here" not in texts(broken, 4) and says(texts(broken, 4), "step 3 should … end here")


def box_of(drawing, name):
    """The shapes in the box that a replica ends in."""
    return drawing.inside[drawing.places[drawing.graph.places[-1][name]]]


def test_a_vector_is_a_cell_for_each_replica_in_its_colour_and_the_initials_stand_once_above_them():
    names = ["noah", "mia", "pia"]
    shapes = box_of(drawing_of("mv_register", "fixed", "write mia Park; write pia Zoo; pia -> mia", names), "mia")
    cells = [shape for shape in shapes if isinstance(shape, Rect)]
    words = [shape for shape in shapes if isinstance(shape, Text)]
    assert [cell.colour for cell in cells] == [*replica_colours(names).values()] * 2
    inside = [word.text for cell in cells for word in words if area(cell).contains(word.x + 2, word.y + 7)]
    assert inside == ["0", "1", "0", "0", "0", "1"]
    initials = [word for word in words if word.y < cells[0].y]
    assert [word.text for word in initials] == ["N", "M", "P"] and len(words) == 2 + 6 + 3
    assert all(cell.x <= word.x < cell.right for word, cell in zip(initials * 2, cells))


@pytest.mark.parametrize(
    ("version", "schedule", "read"),
    [
        ("fixed", "increment a; increment b; b -> a; decrement a", "1= up 1 1 down 1 \xa0"),
        ("fixed", "decrement a", "-1= down 1 \xa0"),
        ("broken", "increment a", "1= up 1"),
    ],
)
def test_a_counter_has_the_same_cells_for_up_and_down(version, schedule, read):
    shapes = box_of(drawing_of("counter", version, schedule), "a")
    assert " ".join(shape.text for shape in shapes if isinstance(shape, Text)) == read


def test_the_box_of_a_text_has_its_letters_in_the_colours_of_their_writers():
    shapes = box_of(drawing_of("text", "fixed", "insert a 0 x; a -> b; insert b 1 y; delete b 0"), "b")
    assert [shape.text for shape in shapes if isinstance(shape, Text)] == ["x", "y"]
    assert [cell.colour for cell in styled(shapes, Rect, "cell", "cell zero")] == [*replica_colours("ab").values()]
    assert len(styled(shapes, Rect, "strike")) == 1


def test_a_purge_says_which_numbers_were_acknowledged():
    broken, attempt, fixed = lesson(5)
    assert says(texts(broken, 4), "purges … Needed … door's update 2 … Reported … 2 by door … none by laptop")
    assert says(texts(attempt, 8), "no change … 1 by laptop … Waits for … laptop")
    assert says(texts(fixed, 8), "purges … 2 by door … all members") and "laptop" not in texts(fixed, 8)
    assert says(texts(fixed, 6), "laptop acks {door: 1}")


def test_the_label_of_a_purge_has_headings_and_leaves_the_height_of_the_comparison_alone():
    for drawing in lesson(5):
        shapes = drawing.picture(8)
        headings = [text.text for text in styled(shapes, Text, "bold quiet") if text.text.endswith(":")]
        assert headings[:2] == ["Needed:", "Reported:"]
        bounds = drawing.positions.bounds
        assert all(bounds.top <= text.y < bounds.bottom for text in shapes if isinstance(text, Text))


def test_the_labels_of_purges_stay_within_a_longer_story():
    first, *_ = player_of(LESSONS[4]).traces
    for drawing in all_versions("tombstone_gc", [*first.schedule, ("add", "door", "max")]):
        bounds = drawing.positions.bounds
        notes = [text for k in drawing.steps for text in styled(drawing.shapes[k], Text, "bold quiet", "own", "wrong")]
        assert notes and all(bounds.top <= text.y < bounds.bottom for text in notes)


def test_a_note_that_nobody_removed_only_counts_as_removed():
    meanings = [symbol.meaning for symbol in legend(lesson(4), [3])]
    assert "counts as removed" in meanings and "removed" not in meanings


def test_of_several_tombstones_a_purge_names_the_one_at_fault():
    schedule = "add a x; rem a x; merge a b; ack b a; add a y; rem a y; merge a c; ack c a; purge a"
    assert says(
        texts(drawing_of("tombstone_gc", "broken", schedule, "abcd"), 9),
        "for x … a's update 2 … 4 by a … 2 by b … 4 by c … none by d",
    )


DELTAS = "add ana pills; add ana food; delta ana ben 2; rem ben food; delta ben ana 1"


def all_versions(family, schedule):
    return compared(Player(family, schedule).traces).drawings


def test_the_label_of_a_purge_has_the_number_of_its_step_if_it_is_not_at_its_arrow():
    _, waiting, _ = lesson(5)
    assert "8: no change" in texts(waiting, 8)


def test_a_label_has_all_its_words_or_only_its_number():
    for drawing in [*all_versions("causal_context", DELTAS), *lesson(3)]:
        for move in drawing.graph.changes_in(drawing.steps[-1]):
            words = texts(drawing, move.step)
            whole = f"{move.step}: {action(drawing.graph.trace, move)}"
            assert whole in words or f"{move.step}:" not in words


@pytest.mark.parametrize("k", [3, 4, 6])
def test_every_step_that_the_timeline_blames_has_its_sign_in_the_graph(k):
    swapped = "write mia Park; mia -> noah; write noah Beach; noah -> pia; write pia Garden; pia -> noah"
    broken, attempt, _ = all_versions("mv_register", swapped)
    assert set(re.findall(r"! (\d)", texts(attempt, k))) == {step for step in "35" if int(step) <= k}
    assert "!" not in texts(broken, k)


def test_a_replica_that_has_left_has_another_token():
    *_, fixed = lesson(5)
    before, after = (fixed.tokens[k]["laptop"] for k in (6, 7))
    assert before.rect.style != after.rect.style and before.text.text != after.text.text


def test_a_step_that_changes_nothing_leaves_no_mark():
    drawing = drawing_of("or_set", "fixed", "add a x; merge b a; rem b 'y'")
    assert drawing.picture(2) == drawing.picture(3) and len(styled(drawing.picture(3), Arrow, "past", "now")) == 1


def test_a_replica_that_follows_a_path_has_an_arrow_only_during_that_step():
    drawing = drawing_of("or_set", "fixed", "add a x; add a y; merge a b; add a z")
    assert [len(styled(drawing.picture(k), Arrow, "past", "now")) for k in range(5)] == [0, 1, 2, 3, 3]
    assert "merges" in texts(drawing, 3) and "merges" not in texts(drawing, 4) and "adds z" in texts(drawing, 4)


def test_a_causal_context_shows_its_vector_its_gap_and_its_cloud():
    schedule = "add a x; add a y; add a z; delta a b 1; delta a b 3"
    drawing = drawing_of("causal_context", "fixed", schedule)
    frame = drawing.frame(drawing.graph.places[5]["b"])
    assert texts(drawing, 5, frame) == "vector A1 x gap A2 cloud A3 z"


@pytest.mark.parametrize(
    ("family", "schedule"),
    [
        ("lww_element_set", "add a x 1; rem a x 2"),
        ("or_set", "add a x; rem a x"),
        ("causal_context", "add a x; rem a x"),
        ("tombstone_gc", "add a x; rem a x"),
        ("lww_map", "set a x red 1; rem a x 2"),
    ],
)
def test_what_is_removed_is_struck_through_in_a_box_and_under_a_phone(family, schedule):
    drawing = drawing_of(family, "fixed", schedule)
    assert [len(styled(drawing.picture(k), Rect, "strike")) for k in (1, 2)] == [0, 1]
    _, _, added, removed = Player(family, schedule.replace("; ", "\n"), ["a"], "fixed").html().split('name="step"')
    assert [bool(re.search(r'class="[a-z ]*removed', step)) for step in (added, removed)] == [False, True]


def test_replicas_with_the_same_initial_have_different_cells():
    for replicas in (["mia", "max"], ["node1", "node2"], ["a", "A"], ["server-eu-1", "server-us-1"]):
        drawing = drawing_of("mv_register", "fixed", f"write {replicas[0]} x", replicas)
        _, first, _, second, _ = texts(drawing, 1, drawing.frame(1)).split()
        assert first != second


def test_a_data_type_can_replace_the_lines_of_a_box_or_the_picture_under_a_phone_alone():
    lines = replace(FAMILIES["or_set"], stores=lambda replica: [f"{len(replica.live)} alive"])
    assert "1 alive" in written(Player(lines, "add a x", ["a"], graph=True).html())
    picture = replace(FAMILIES["or_set"], picture=lambda worlds, name: [("mine", [("box", "yes", "note")])])
    page = Player(picture, "add a x", ["a"], graph=True).html()
    assert "(a, 1)" in written(page) and says(page, "mine … box … note")


def test_each_replica_has_its_own_colour_and_none_is_red_or_green():
    colours = set(replica_colours([f"r{number}" for number in range(PEOPLE)]).values())
    hues = [360 * rgb_to_hsv(*to_rgb(colour))[0] for colour in colours]
    assert len(colours) == PEOPLE and all(25 < hue < 60 or 185 < hue < 325 for hue in hues)
