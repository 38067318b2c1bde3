"""The stage: a tap is what happens next, the verdict says why, and the keyboard never loses its place."""

import ipywidgets.widgets.widget as live
import pytest

from crdtviz.base.errors import ScheduleError
from crdtviz.records.cases import RECORDS
from crdtviz.runs.properties import LAWS
from crdtviz.search.hunt import hunt
from crdtviz.types import FAMILIES
from crdtviz.widgets.games.break_it import BreakIt
from tests import says
from tests.cases import slow_except
from tests.runs.random_wins import games, wins
from tests.widgets.answers import Forgetful
from tests.widgets.game import play, taps


@pytest.fixture
def focused(monkeypatch):
    """The buttons that got the focus, by what they say."""
    got = []
    monkeypatch.setattr("ipywidgets.Button.focus", lambda button: got.append(button.description))
    return got


@pytest.mark.parametrize(
    ("replicas", "elements", "said"), [([*"abcdefghi"], ["milk"], "9 replicas"), (["ana"], "milk", "elements")]
)
def test_a_game_that_nobody_could_play_is_refused(replicas, elements, said):
    with pytest.raises(ScheduleError, match=said):
        BreakIt("or_set", "broken", replicas, elements)


def test_breaking_a_version_by_taps():
    stage = BreakIt("lww_element_set", "broken", ["ana", "ben"], ["milk"])
    assert [*taps(stage)] == ["ana adds milk", "ben adds milk", "ben merges ana's copy", "ana merges ben's copy"]
    play(stage, "ana adds milk", "ben merges ana's copy", "ben removes milk")
    assert "3 steps, and every screen is right so far." in stage.says.value
    play(stage, "ana merges ben's copy")
    assert taps(stage) == {} and "You broke it in 4 steps." in stage.says.value
    assert "ana shows milk. Should be: nothing." in stage.says.value
    assert "<b>Why?</b> In step 4 ana&#39;s merge ignores that milk was removed." in stage.says.value
    assert "It can be done in 3." in stage.says.value
    stage.back.click()
    assert "ana merges ben's copy" in taps(stage)


def test_the_focus_moves_on_from_a_button_that_takes_no_more_keys(focused):
    stage = BreakIt("lww_element_set", "broken", ["ana", "ben"], ["milk", "eggs"])
    play(stage, "ana adds milk", "ana adds eggs")
    assert focused == []
    play(stage, "ana removes milk", "ana removes eggs")
    assert focused == ["eggs", "Add milk"]
    play(stage, "ben merges ana's copy")
    assert focused[2:] == ["Start again"], "it is broken, and no phone can be tapped"


def test_running_the_cell_again_keeps_the_steps_unless_it_is_another_game(run_cell):
    def run(version, replicas):
        (game,) = run_cell(("or_set", version, replicas, ["milk"]), cell="of a game", panel=BreakIt)
        return game

    play(run(Forgetful, ["ana", "ben"]), "ana adds milk", "ben merges ana's copy", "ana removes milk")
    defined_again = type("Forgetful", (Forgetful,), {})
    play(run(defined_again, ["ana", "ben"]), "ana merges ben's copy")
    assert says(run(Forgetful, ["ana", "ben"]).says.value, "✓ … 4 steps")
    assert run(Forgetful, ["ana", "cleo"]).past == []


def test_a_fault_that_no_screen_shows():
    stage = BreakIt("tombstone_gc", "attempt", ["desk", "laptop"], ["beach"], law="own")
    play(
        stage,
        "desk adds beach",
        "desk removes beach",
        "laptop acknowledges to desk what it has received",
        "laptop leaves",
    )
    assert "no fault so far" in stage.says.value
    play(stage, "desk tries to purge")
    assert "You broke it in 5 steps." in stage.says.value and "It cannot be done in fewer." in stage.says.value


def test_a_class_of_your_own_can_be_broken():
    stage = BreakIt("or_set", Forgetful, ["ana", "ben"], ["milk", "bomb"])
    play(stage, "ana adds milk", "ben merges ana's copy", "ana removes milk", "ana merges ben's copy")
    assert "You broke it in 4 steps." in stage.says.value and "won" in stage.says._dom_classes
    stage.again.click()
    play(stage, "ana adds bomb", "ana removes bomb")
    assert says(stage.says.value, "✗ … KeyError … Undo") and "✓" not in stage.says.value
    with pytest.raises(ScheduleError, match="view"):
        BreakIt("or_set", type("Blind", (Forgetful,), {"view": None}), ["ana", "ben"], ["milk"])


def test_an_error_is_no_win(monkeypatch):
    monkeypatch.setattr("crdtviz.widgets.shared.solved.done", set())
    stage = BreakIt("or_set", Forgetful, ["ana", "ben"], ["milk", "bomb"])
    play(stage, "ana adds bomb", "ana removes bomb")
    assert "won" not in stage.says._dom_classes and stage._win is None
    stage.back.click()
    assert "right so far" in stage.says.value


def game_of_lesson_05():
    family, version, replicas, _ = games()["tombstone_gc-game"]
    return BreakIt(family, version, replicas, ["tom"])


ACK = "laptop acknowledges to door what it has received"
SIX = [
    ACK,
    "door adds tom",
    "laptop merges door's copy",
    "door removes tom",
    "door tries to purge",
    "door merges laptop's copy",
]


@pytest.mark.everyday
@pytest.mark.parametrize(("detour", "said"), [([], "cannot be done in fewer"), ([ACK], "can be done in 6")])
def test_the_shortest_win_is_known_although_it_is_long(detour, said):
    stage = game_of_lesson_05()
    play(stage, *detour, *SIX)
    assert says(stage.says.value, f"✓ … {said}")


@pytest.mark.parametrize(
    "steps",
    [
        ["door adds tom", "laptop leaves", "door removes tom", "door tries to purge"],
        ["door adds tom", "door removes tom"],
        ["door adds tom", "laptop merges door's copy", "door removes tom", "laptop merges door's copy"],
    ],
)
def test_a_dead_end_says_to_undo(steps):
    stage = game_of_lesson_05()
    play(stage, *steps)
    assert "Undo" in stage.says.value and "so far" not in stage.says.value


@pytest.mark.everyday
def test_no_step_on_the_way_to_a_win_is_called_a_dead_end():
    game = games()["tombstone_gc-game"]
    stage = BreakIt(*game)
    for trace in wins(game, 3):
        for k in range(len(trace)):
            stage.go(trace.schedule[:k])
            assert "Undo" not in stage.says.value


def test_a_button_says_whose_copy_is_read():
    stage = BreakIt("or_set", "broken", ["ana", "ben"], ["milk"])
    assert taps(stage)["ben merges ana's copy"].description == "Merge ana's copy"


def test_playing_for_long_leaves_no_widgets_behind():
    stage = BreakIt("tombstone_gc", "fixed", ["desk", "laptop", "phone"], ["beach"])
    play(stage, "desk adds beach", "laptop merges desk's copy", "phone merges desk's copy")
    before = len(live._instances)
    for _ in range(5):
        play(stage, "laptop merges phone's copy", "desk tries to purge")
    stage.again.click()
    assert len(live._instances) == before


def can_be_tapped(schedule, family):
    """Whether each time in a schedule is later than the one before."""
    roles = map(FAMILIES[family].roles, schedule)
    times = [found["timestamp"] for found in roles if "timestamp" in found]
    return times == sorted(set(times))


# The games that cannot be won are listed by hand, so a data type that somebody adds need not have an entry.
@pytest.mark.parametrize("family", slow_except([*RECORDS, "counter", "lww_map", "text"], "lww_map"))
@pytest.mark.parametrize("version", ["broken", "attempt"])
def test_a_game_says_so_if_it_cannot_be_won(family, version):
    for law in LAWS:
        schedule = hunt(family, version, law, elements=["x", "y"]).schedule
        can_be_won = schedule is not None and can_be_tapped(schedule, family)
        stage = BreakIt(family, version, ["a", "b"], law=law)
        assert ("cannot be won" in stage.says.value) != can_be_won, law


def test_a_game_with_your_own_class_says_that_taps_have_no_equal_times():
    own = type("Own", (FAMILIES["lww_map"].versions["broken"],), {})
    assert says(BreakIt("lww_map", own, ["a", "b"]).says.value, "equal times")
    assert "times" not in BreakIt("or_set", Forgetful, ["a", "b"]).says.value
