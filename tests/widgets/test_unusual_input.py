"""Unusual but valid input to the widgets and pictures, and input that only looks valid."""

from html import unescape

import pytest

from crdtviz import BreakIt, Exercise, Player, Playground, Quiz, ScheduleError
from crdtviz.pictures.arguments import STEPS
from tests import says
from tests.cases import everyday


@pytest.mark.parametrize(
    ("family", "schedule", "title", "kind"),
    [("or_set", "add ana milk", "Collaborative text", "add"), ("text", "insert ana 0 x", "Observed-remove", "insert")],
)
def test_a_data_type_that_does_not_fit_names_the_event_that_was_written(family, schedule, title, kind):
    playground = Playground(family, schedule)
    playground.buttons["Which data types fit?"].click()
    (line,) = [line for line in unescape(playground.says.value).split("<br>") if title in line]
    assert f'"{kind}"' in line and "arguments" not in line


@pytest.mark.parametrize("invalid", ["add eva tea", "what a day", "add ben"])
def test_a_replica_can_be_renamed_twice_while_the_schedule_is_invalid(invalid):
    playground = Playground("or_set", "add ana milk\nana -> ben")
    playground.story.value += f"\n{invalid}"
    for names in ("anna, ben", "anne, ben"):
        playground.names.value = names
    assert playground.story.value == f"add anne milk\nanne -> ben\n{invalid}" and not playground.good
    playground.buttons["Undo"].click()
    assert playground.names.value == "anna, ben" and playground.story.value.startswith("add anna milk")


@pytest.mark.parametrize(("family", "event"), [everyday("or_set", ("add", "a", "x")), ("counter", ("increment", "a"))])
def test_a_game_ends_where_its_picture_is_full(family, event):
    game = BreakIt(family, "broken", ["a", "b"])
    game.go([event] * (STEPS - 1))
    for _ in range(2):
        game.phones.taps[event, 0].click()
    assert len(game.past) == STEPS and says(game.says.value, f"{STEPS} … Undo")
    with pytest.raises(ScheduleError):
        game.append(event)
    game.back.click()
    assert len(game.past) == STEPS - 1 and not game.phones.taps[event, 0].disabled


@pytest.mark.parametrize("options", [["no", "ok"], [1, 2], {"no": "Wrong.", "ok": "Correct."}])
def test_options_without_replies_are_refused(options):
    with pytest.raises(ScheduleError, match="answer, reply"):
        Quiz({"question": "Is it?", "options": options})


@pytest.mark.parametrize("family", ["or_set", "tombstone_gc"])
@pytest.mark.parametrize("item", ["†x", "+ †"])
def test_an_item_that_looks_like_a_tombstone_arrives_as_an_item(family, item):
    player = Player(family, [("add", "a", item), ("merge", "a", "b")], ["a", "b"], "fixed")
    assert player.step(2)["worlds"][0]["load"]["came"] == [f"+ {item}"]


def test_results_of_numpy_are_judged():
    np = pytest.importorskip("numpy")  # it is no dependency of ours, but comes with matplotlib

    def entries(a, b):
        return np.array([a.get(name, 0) >= b.get(name, 0) for name in ("mia", "noah", *b)])

    assert Exercise("covers", lambda a, b: entries(a, b).all()).solved
    assert says(Exercise("covers", lambda a, b: np.False_).reason, "returned False … should return True")
    assert says(str(Exercise("covers", entries).report), "ndarray … True or False")


def test_a_page_without_phones_has_no_style_for_them():
    for page in (Quiz("later-time").html(), Exercise("numbers", {"mia": 1}).report.html()):
        assert ".phone" not in page and len(page) < 6000


def test_a_text_has_no_field_for_new_items_even_while_its_schedule_is_invalid():
    playground = Playground("text", "ana dances")
    assert not playground.good and playground.new_item.layout.display == "none"
