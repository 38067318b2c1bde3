"""What stands on the timeline and on the phones at each event, and what is said of it in words."""

import re

from crdtviz.pictures.player import Player
from crdtviz.pictures.timelines.content import Timeline
from crdtviz.runs.trace import Trace
from crdtviz.types import FAMILIES
from tests import says

PEOPLE = ["ana", "ben", "cem"]
LAMP = "add ana lamp\nmerge ana ben\nmerge ben ana\nrem ana lamp\npurge ana\nmerge ben ana"  # the lamp comes back
MILK = "add ana milk 1\nmerge ana ben\nrem ben milk 2\nmerge ana ben"  # the second version writes to ana, the source


def marks(timeline, what):
    """For the start and each event: the lanes that have a mark, with the flag or the letter there."""
    columns = map(timeline.column, range(len(timeline.schedule) + 1))
    return [{mark["lane"]["name"]: mark[what] for mark in column["marks"]} for column in columns]


def test_an_event_has_its_title_and_a_mark_in_the_lane_where_it_happens():
    timeline = Timeline([Trace("tombstone_gc", "fixed", "add ana tea\nmerge ana ben\nack ben ana", PEOPLE)])
    columns = [timeline.column(k) for k in range(4)]
    assert [column["event"] for column in columns[1:]] == [timeline.title(k) for k in (1, 2, 3)]
    assert [column["tells"] for column in columns] == [False, False, False, True], "only a confirmation sends no data"
    assert marks(timeline, "flag") == [{}, {"ana": ""}, {"ben": ""}, {"ana": ""}]


def test_a_change_is_counted_among_those_of_its_replica_and_the_missing_ones_are_named():
    story = "add ben rye\nadd ana tea\nmerge ana ben\nadd ana oat\nadd ana cake\ndelta ana cem 3\ndelta ana cem 2"
    timeline = Timeline([Trace("causal_context", "fixed", story, PEOPLE)])
    assert says(timeline.title(6), "cake … not changes 1 and 2")
    assert says(timeline.title(7), "oat … not change 1") and says(timeline.short(7)[1], "oat")


def test_a_fault_is_flagged_where_it_is_made_and_again_where_a_screen_turns_wrong():
    traces = [Trace("tombstone_gc", version, LAMP, PEOPLE) for version in ("broken", "fixed")]
    for faults, purge in ((True, "fault"), (False, "")):
        flags = marks(Timeline(traces, faults), "flag")
        assert flags[5:] == [{"ana": purge}, {"ana": "wrong"}] and not any("".join(at.values()) for at in flags[:5])


def test_a_fault_that_a_screen_shows_at_once_is_flagged_only_there():
    timeline = Timeline([Trace("lww_element_set", "attempt", MILK, PEOPLE)])
    assert marks(timeline, "flag")[4] == {"ana": "wrong", "ben": ""}


def test_a_screen_that_is_wrong_from_the_start_is_flagged_there():
    noisy = type("Noisy", (FAMILIES["or_set"].fixed,), {"view": lambda self: ["spam"]})
    assert marks(Timeline([Trace("or_set", noisy, "add ana tea", ["ana"])]), "flag")[0] == {"ana": "wrong"}


def test_a_letter_stands_where_a_state_is_new_also_if_a_merge_changed_its_source():
    player = Player("lww_element_set", MILK, PEOPLE, "attempt", explain="convergence")
    start = dict.fromkeys(PEOPLE, "∅")
    assert marks(player.timeline, "letter") == [
        start,
        {"ana": "A"},
        {"ben": "A"},
        {"ben": "B"},
        {"ana": "B", "ben": "B"},
    ]
    assert [phone["letter"] for phone in player.step(4)["worlds"][0]["phones"]] == ["B", "B", "∅"]


def test_data_comes_from_the_side_where_its_source_stands():
    player = Player("or_set", "add ben tea\nmerge ben ana\nmerge ana cem", PEOPLE, "fixed")
    phones = [player.step(k)["worlds"][0]["phones"] for k in range(4)]
    assert [[phone["come"] for phone in three] for three in phones] == [[0, 0, 0], [0, 0, 0], [1, 0, 0], [0, 0, -1]]
    assert [[phone["here"] for phone in three].index(True) for three in phones[1:]] == [1, 0, 2]


def test_because_is_said_only_of_a_wrong_screen_and_what_it_shows_is_said_once():
    lines = Player("tombstone_gc", LAMP, PEOPLE, "broken").words()
    assert ["Because" in line for line in lines] == [False] * 5 + [True]
    assert lines[5].count("ana shows") == 1
    tie = Player("lww_element_set", "add ana milk 1\nrem ana milk 1", PEOPLE).words()[1]
    assert says(tie, "milk … same time … add wins") and "Because" not in tie, "a surprise is explained, though right"


def test_a_step_stays_on_paper_if_one_version_shows_something_new_or_is_at_fault():
    player = Player("tombstone_gc", LAMP, PEOPLE, ["broken", "fixed"])
    assert [k for k in range(1, 7) if player.step(k)["still"]] == [3], "not the purge, nor what follows from it"


def test_versions_share_their_phones_and_are_named_where_they_store_different_things():
    story = "rem ana 'milk' 2\nmerge ben ana\nmerge ana cem"
    versions = {"one": "fixed", "two": "broken", "three": "attempt", "four": "fixed"}
    worlds = Player("lww_element_set", story, PEOPLE, versions).step(3)["worlds"]
    assert [world["who"] for world in worlds] == ["one", "two and three", "four"]
    assert [[who for who, _ in stored] for stored in worlds[1]["stores"]] == [[""], ["two", "three"], [""]]


def test_versions_that_store_different_things_stand_apart_if_that_is_open_to_see():
    worlds = {
        explain: Player("or_set", "add ana tea", PEOPLE, explain=explain).step(1)["worlds"]
        for explain in ("faults", "storage")
    }
    assert [len(some) for some in worlds.values()] == [1, 3]
    assert not worlds["faults"][0]["stores"] and all(world["stores"] for world in worlds["storage"])


def test_what_is_stored_is_open_from_the_start_only_if_all_of_it_can_be_explained():
    own = type("Own", (FAMILIES["or_set"].fixed,), {"view": lambda self: {name for name, _ in self.live}})

    def is_open(family, event, *versions):
        return " checked> What each one stores" in Player(family, event, PEOPLE, versions).html()

    assert is_open("or_set", "add ana tea", "broken", "fixed")
    assert not is_open("or_set", "add ana tea", "fixed", own)
    assert not is_open("lww_element_set", "add ana tea 1", "fixed")


def test_rows_stand_in_the_order_in_which_they_were_named_even_if_one_is_called_like_an_event():
    (world,) = Player("or_set", "add ana tea\nadd ana add", PEOPLE, "fixed").step(2)["worlds"]
    assert [item for item, _ in world["phones"][0]["rows"]] == ["tea", "add"]


def page(*items):
    """Of a page on which ana adds items: how wide it must be for texts on the timeline, and the rows of a phone."""
    html = Player("or_set", [("add", "ana", item) for item in items], PEOPLE, "fixed").html()
    return [int(re.search(number, html)[1]) for number in (r"words(\d+)", r"--rows:(\d+)")]


def test_a_timeline_needs_room_for_the_text_of_each_event():
    (one, _), (two, _), (three, _), (longer, _) = page("tea"), page("tea", "jam"), page(*["tea"] * 3), page("t" * 14)
    assert longer == page("t" * 103)[0], "one long name must not hide the texts of all others"
    event = two - one
    assert three - two == event and one - event > 100, "the same for each event, and the names stand beside them"
    assert 6 <= (longer - one) / 11 <= 8 and event > 6 * len("tea") + 20, "for each letter, and around the text"
    assert page("tea", "t" * 14)[0] == longer + event, "a long item widens only its own column"


def test_a_phone_has_room_for_its_rows_within_limits():
    assert [page(*"abcdefghi"[:items])[1] for items in (1, 4, 9)] == [2, 4, 6]


def test_a_long_run_shows_only_the_steps_around_the_chosen_one():
    assert "--near:none" in Player("or_set", "add ana tea\n" * 9, ["ana"], "fixed").html()


def test_a_page_can_be_saved_where_files_are_not_utf_8_by_default(tmp_path, monkeypatch):
    monkeypatch.setattr("io.text_encoding", lambda encoding, *_: encoding or "cp1252")
    player = Player("or_set", [("add", "ana", "חלב")], ["ana"], "fixed")
    player.save_html(tmp_path / "page.html")
    assert (tmp_path / "page.html").read_text(encoding="utf-8") == player.page()


def test_an_update_has_the_timestamp_of_its_own_clock_unless_that_is_too_long():
    trace = Trace("lww_element_set", "fixed", "add a milk 22; rem a milk 1700000000", ["a"], {"a": -5})
    short, long = (Timeline([trace]).short(k)[1] for k in (1, 2))
    assert "17" in short and long == "milk"
