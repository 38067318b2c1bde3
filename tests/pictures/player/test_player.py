"""The player as text: what is said of each step, in every run the same, and what people typed is never markup."""

import re
import subprocess
import sys

import pytest

from crdtviz.base.errors import ScheduleError
from crdtviz.pictures.player import Player, Quiz
from crdtviz.pictures.player.player import EXPLAINS
from crdtviz.pictures.player.screens import storage
from crdtviz.pictures.player.transfers import transfer
from crdtviz.runs.trace import Trace
from crdtviz.types import FAMILIES
from crdtviz.types.notation import Field
from tests import says
from tests.cases import slow_except
from tests.runs.random_schedules import at_random

SHOPPING = "add ana milk 1\nadd ana eggs 1\nmerge ana ben\nrem ben milk 2\nrem ana eggs 3\nmerge ben ana"


def test_the_run_in_words():
    assert Player("lww_element_set", SHOPPING, ["ana", "ben"], ["broken", "fixed"]).words() == [
        "ana adds milk at time\xa01. ana shows milk.",
        "ana adds eggs at time\xa01. ana shows eggs, milk.",
        "ben merges ana's copy. ben shows eggs, milk.",
        "ben removes milk at time\xa02. ben shows eggs.",
        "ana removes eggs at time\xa03. ana shows milk.",
        "ana merges ben's copy. broken: ana shows milk. Should be: nothing. "
        "Because in step 6 ana's merge ignores that milk was removed.",
    ]


def test_a_run_in_words_tells_a_fault_where_it_is_made_and_where_it_is_seen():
    lamp = "add ana lamp\nmerge ana ben\nrem ana lamp\npurge ana\nadd ben tea\nmerge ben ana\ndepart ana"
    said = [
        "3. ana removes lamp. ana shows nothing and stores †lamp.",
        "4. ana tries to purge. broken: The screens are right … mistake … ana purges the tombstone of lamp … ben",
        "5. ben adds tea. ben shows lamp, tea. broken: The screens are right … step 4 had a mistake.",
        "6. ana merges ben's copy. broken: ana shows lamp and tea … only tea. Because in step 4 ana purges … ben",
        "7. ana leaves. broken: The screens are right … step 4 had a mistake … ana's … wrong after step 6.",
    ]
    lines = str(Player("tombstone_gc", lamp, ["ana", "ben"], ["broken", "fixed"])).splitlines()[2:]
    assert len(lines) == len(said) and all(map(says, lines, said))


def marked(player, k):
    """Of a step: who takes part, from whom it takes something, and the rows that its arrow joins, with its way."""
    step = player.step(k)
    names = [lane and lane["name"] for lane in (step["at"], step["source"])]
    return names, step["flow"] and (*step["flow"], step["way"][0])


def test_a_step_marks_who_takes_part():
    names = ["dan", "ben", "ana", "cem"]
    player = Player("tombstone_gc", "add ben tea\nmerge ben cem\nack cem dan\ndepart ana", names, ["broken", "fixed"])
    assert [lane["row"] for lane in player.lanes.values()] == [2, 3, 4, 5] and len(player.lanes) == 4
    assert player.step(0)["event"] == "Start"
    assert [marked(player, k) for k in range(5)] == [
        ([None, None], []),
        (["ben", None], []),
        (["cem", "ben"], (3, 5, "down")),
        (["dan", "cem"], (2, 5, "up")),
        (["ana", None], []),
    ]


def screens(player, k):
    """What the phones show after k events: for each group of versions, its name, and the rows of each phone."""
    return {world["who"]: [phone["rows"] for phone in world["phones"]] for world in player.step(k)["worlds"]}


def test_a_row_is_marked_as_new_gone_wrong_or_missing():
    player = Player("lww_element_set", SHOPPING, ["ana", "ben"])
    assert screens(player, 0) == {"broken, attempt and fixed": [[], []]}
    assert screens(player, 4) == {
        "broken, attempt and fixed": [[("milk", ""), ("eggs", "")], [("milk", "gone"), ("eggs", "")]]
    }
    assert screens(player, 6) == {
        "broken": [[("milk", "wrong")], [("eggs", "")]],
        "attempt": [[("milk", "wrong")], [("eggs", "missing")]],
        "fixed": [[("milk", "gone")], [("eggs", "")]],
    }
    counts = type("Counts", (FAMILIES["or_set"].fixed,), {"view": lambda self: [self.count]})
    assert screens(Player("or_set", "add a x", ["a"], counts), 0) == {"Counts": [[(0, "wrong")]]}


def test_what_went_from_phone_to_phone():
    def loads(family, story, k):
        return [world["load"] for world in Player(family, story, ["ana", "ben"]).step(k)["worlds"]]

    nothing = {"came": [], "odd": [], "lost": [], "back": []}
    assert loads("lww_element_set", SHOPPING, 6) == [
        nothing | {"lost": ["\u2212 milk"]},
        nothing | {"lost": ["\u2212 milk"], "back": ["\u2212 eggs"]},
        nothing | {"came": ["\u2212 milk"]},
    ]
    lamp = "add ana lamp\nmerge ana ben\nrem ana lamp\npurge ana\nmerge ben ana"
    assert loads("tombstone_gc", lamp, 5) == [nothing | {"odd": ["+ lamp"]}, nothing | {"came": ["no visible change"]}]
    removed = loads("tombstone_gc", "add ana lamp\nrem ana lamp\nmerge ana ben", 3)
    assert removed[0] == nothing | {"came": ["lamp was removed"]}


def test_what_a_merge_makes_of_a_sum_is_not_told_as_items():
    class Counts:
        def __init__(self, me, members):
            self.counts = {}

        def add(self, element):
            self.counts = {**self.counts, element: 1}

        def rem(self, element): ...

        def merge(self, source):
            self.counts = {**self.counts, **source.counts}

        def view(self):
            return [len(self.counts)]

    trace = Trace("or_set", Counts, "add a x\nadd b y\nmerge a b", ["a", "b"])
    assert transfer(trace, 3, "a", "b") == {"came": [], "odd": ["2"], "lost": [], "back": []}


def test_a_step_in_which_no_screen_changes_is_left_out_on_paper():
    player = Player("lww_element_set", f"{SHOPPING}\nmerge ben ana", ["ana", "ben"], "fixed")
    assert [player.step(k)["still"] for k in range(1, 8)] == [*[False] * 6, True]
    assert not Player("or_set", "add ana tea\nrem ana tea", ["ana"]).step(0)["still"], "though it ends as it began"


def test_items_keep_the_order_in_which_they_came_up_whatever_replicas_are_called():
    phone = Player("or_set", "add ben tea\nadd ben ben", ["ben"], "fixed").step(2)["worlds"][0]["phones"][0]
    assert [item for item, _ in phone["rows"]] == ["tea", "ben"]


def test_a_screen_that_is_wrong_in_another_way_is_marked_again():
    story = "add ana milk 1\nadd ana eggs 1\nrem ana milk 2\nmerge ana ben\nrem ana eggs 3\nmerge ben ana"
    timeline = Player("lww_element_set", story, ["ana", "ben"], "attempt").timeline
    marks = {(k, mark["lane"]["name"]): mark["flag"] for k in range(7) for mark in timeline.column(k)["marks"]}
    assert [place for place, flag in marks.items() if flag == "wrong"] == [(4, "ben"), (6, "ben")]


def verdicts(player, k):
    return [(who, kind) for who, kind, *_ in player.verdicts(k)]


def test_versions_that_fare_alike_share_a_line():
    player = Player("lww_element_set", SHOPPING, ["ana", "ben"])
    assert verdicts(player, 5) == [("broken, attempt and fixed", "good")]
    assert verdicts(player, 6) == [("broken", "bad"), ("attempt", "bad"), ("fixed", "good")]
    assert verdicts(Player("lww_element_set", SHOPPING, ["ana", "ben"], ["broken", "fixed"]), 5) == [
        ("broken and fixed", "good")
    ]


def test_a_verdict_says_who_agrees_and_who_is_wrong_alike():
    story = (
        "add e x 1\nmerge e d\nmerge e b\nmerge e a\nmerge e c\nrem e x 2\nmerge e d\nmerge e b\nmerge e a\nmerge e c"
    )
    player = Player("lww_element_set", story, list("edbac"), "broken")
    said = [text for k in (1, 5, 7, 10) for _, _, text, _ in player.verdicts(k)]
    assert said == [
        "The screens are right so far.",
        "The screens are right, and the replicas have converged.",
        "d shows x. Should be: nothing.",
        "d, b, a and c show x. Should be: nothing.",
    ]
    silent = type("Silent", (FAMILIES["or_set"].fixed,), {"view": lambda self: []})
    (line,) = Player("or_set", "add a x", ["a"], [silent]).words()
    assert line.startswith("a adds x. Silent: a shows nothing. Should be: x.") and "method view" in line


def test_a_fault_is_told_before_anybody_can_see_it():
    lamp = "add ana lamp\nmerge ana ben\nrem ana lamp\npurge ana\nmerge ben ana"
    player = Player("tombstone_gc", lamp, ["ana", "ben"], ["broken"])
    assert [kind for k in range(1, 6) for _, kind in verdicts(player, k)] == ["good", "good", "good", "soon", "bad"]
    ((_, _, said, cause),) = player.verdicts(4)
    assert "mistake" in said and cause.startswith("ana purges the tombstone of lamp")
    assert player.words()[3].startswith("ana tries to purge. ana shows nothing. broken version: The screens are right")
    assert verdicts(Player("causal_context", "add ana tea", ["ana"], "attempt"), 1) == [("attempt", "soon")]


@pytest.mark.parametrize("family", slow_except(FAMILIES, "or_set"))
def test_the_page_says_what_each_version_answers(family):
    """Every screen, wrong or not, stands on the page: the picture and the traces cannot part."""
    row = re.compile(r'class="is([^"]*)">([^<]*)')
    for seed in range(10):
        player = Player(family, list(at_random(family, 8, seed)), ["c", "a", "b"])
        for k, step in enumerate(player.html().split('<div class="say">')[1:]):
            worlds = re.split('<div class="world [^>]*--s:', step)[1:]
            versions = [world for world in worlds for _ in range(int(world[0]))]
            assert len(versions) == 3
            for trace, world in zip(player.traces, versions):
                for name, phone in zip(player.lanes, re.split('<div class="phone[ "]', world)[1:]):
                    rows = [(text.strip(), kinds.split()) for kinds, text in row.findall(phone)]
                    there = [text for text, kinds in rows if not {"none", "gone", "missing", "due"} & {*kinds}]
                    assert sorted(there) == [*map(str, trace.view(k, name))]
                    wrong = any({"wrong", "missing"} & {*kinds} for _, kinds in rows)
                    assert wrong == (name in trace.wrong(k))


def opened(player):
    """The steps that are chosen when the page opens."""
    return [k for k, checked in enumerate(re.findall(r'name="step"( checked)?', player.html())) if checked]


def test_the_page_opens_at_its_start_or_end_and_a_question_is_about_the_end():
    story = "lww_element_set", SHOPPING, ["ana", "ben"], ["broken", "fixed"]
    ask = {"question": "Who sees milk in the end?", "options": [("ana", "Correct."), ("ben", "Only Ana does.")]}
    assert [opened(Player(*story, **more)) for more in ({}, {"end": True}, {"ask": ask})] == [[0], [6], [6]]
    player = Player(*story)
    assert player._repr_mimebundle_() == {"text/html": player.html(), "text/plain": str(player)}


def test_versions_are_called_as_the_caller_says():
    assert Player("or_set", "add a x", ["a"], "broken").versions == ["broken version"]
    assert Player("or_set", "add a x", ["a"], {"the shop's program": "broken"}).versions == ["the shop's program"]
    assert "do the same so far" in Player("lww_element_set", SHOPPING, ["ana", "ben"]).html()


def test_what_people_typed_is_never_markup():
    evil = '<img src=x onerror="alert(1)">'
    ask = {"question": evil, "options": [(evil, evil)]}
    page = Player("or_set", [["add", evil, evil], ["merge", evil, "b"]], [evil, "b"], ask=ask).html()
    assert "<img" not in page and "&lt;img" in page


def test_right_to_left_names_leave_the_sentence_in_order():
    player = Player("or_set", [["add", "דנה", "חלב טרי"]], ["דנה", "b"])
    assert player.words()[0].startswith('\u2068דנה\u2069 adds "\u2068חלב טרי\u2069".')
    assert "\u2068\u2068" not in player.html(), "set apart once, also where the words stand on the page"


@pytest.mark.everyday
def test_a_page_is_the_same_in_every_run():
    schedule = list(at_random("or_set", 12, 5))
    code = f"from crdtviz import Player; print(Player('or_set', {schedule!r}, ['c', 'a', 'b']).html())"
    command = [sys.executable, "-c", code]
    runs = [subprocess.check_output(command, env={"PYTHONHASHSEED": seed}) for seed in ("1", "2")]
    assert runs[0] == runs[1] and len(runs[0]) > 10_000


@pytest.mark.parametrize(
    ("schedule", "versions", "said"),
    [
        ("add ana", ["fixed"], "event 1"),
        ("add ana milk", ["repaired"], '"repaired"'),
        ("add ana milk", [], "versions"),
    ],
)
def test_bad_input_gets_one_sentence(schedule, versions, said):
    with pytest.raises(ScheduleError, match=said):
        Player("or_set", schedule, ["ana"], versions)
    with pytest.raises(ScheduleError, match='"orset".*"lww_element_set", "or_set"'):
        Player("orset", schedule, ["ana"])


@pytest.mark.parametrize("ask", [{"question": "Who?"}, {"question": "Who?", "options": []}, 7, {"options": ["ab"]}])
def test_a_question_needs_answers_to_choose_from(ask):
    for make in (lambda: Player("or_set", "add ana milk", ["ana"], ask=ask), lambda: Quiz(ask)):
        with pytest.raises(ScheduleError, match="options"):
            make()


def test_a_question_of_the_lessons_brings_its_schedule():
    player = Player(ask="who-sees-milk")
    assert (len(player.schedule), player.traces[0].name) == (
        4,
        "broken",
    ) and "Who should see milk now?" in player.html()
    other = Player("or_set", "add ana milk", ["ana"], ask="who-sees-milk", versions="fixed")
    assert (len(other.schedule), other.traces[0].name, other.ask) == (1, "fixed", player.ask)


def test_what_a_player_needs_is_named():
    with pytest.raises(ScheduleError, match="no schedule"):
        Player("or_set")
    with pytest.raises(ScheduleError, match='unknown question "who".*"who-sees-milk"'):
        Player(ask="who")


def test_one_version_or_more_than_three():
    assert Player("or_set", "add a x", ["a"], "fixed").versions == ["fixed version"]
    player = Player("or_set", "add a x", ["a"], ["broken", "attempt", "fixed", FAMILIES["or_set"].fixed])
    assert verdicts(player, 1) == [("broken, attempt, fixed and OrFixed", "good")] and player.html()


def boxes(family, schedule, name, names=("ana", "ben"), versions=("broken", "attempt", "fixed")):
    """What `name` stores in the end: for each version its rows, each as: label, and its boxes in words."""
    player = Player(family, schedule, names, versions)
    behind = [storage(trace, len(player.schedule))[[*player.lanes].index(name)] for trace in player.traces]
    return [[(label, *map(in_words, row)) for label, row in rows] for rows in behind]


def in_words(box):
    """A box as text: in brackets if it is struck through, and after the name of its zone if it is a dot."""
    field = Field(*box)
    text = field.text + field.note if field.has("cell") else f"{field.zone} {field.text} {field.note}".strip()
    return f"[{text}]" if field.has("removed") else text


def test_what_each_one_stores_is_told_in_words():
    assert boxes("lww_element_set", SHOPPING, "ben", versions=["fixed"]) == [
        [("", "eggs", "t=1"), ("", "[milk]", "t=1", "rem t=2")]
    ]
    assert boxes("lww_element_set", "rem ana 'tea' 1", "ana", versions=["fixed"]) == [[("", "[tea]", "rem t=1")]]
    theirs = type("Theirs", (), {"__init__": lambda self, me, members: None, "view": lambda self: []})
    theirs.add = lambda self, element: setattr(self, "items", [element])
    assert boxes("or_set", "add ana tea", "ana", versions=[theirs]) == [[("items", "tea")]]


def test_a_jumped_gap_is_seen_beside_one_that_is_kept():
    story = "add ana tea\nadd ana cake\ndelta ana ben 2"
    assert boxes("causal_context", story, "ben") == [
        [("", "[vector A1 tea]", "vector A2 cake"), ("", "tea missing, but not removed")],
        [("", "cloud A1 cake"), ("", "dot reused")],
        [("", "gap A1", "cloud A2 cake")],
    ]
    assert boxes("causal_context", "add ana tea\nrem ana tea", "ana")[2] == [("", "[vector A1 tea]")]


def test_adds_of_one_element_are_told_apart_by_their_dots():
    (rows,) = boxes("causal_context", "add ana pills\n" * 3, "ana", versions="fixed")
    assert rows == [("", "vector A1 pills", "vector A2 pills", "vector A3 pills")]


def test_who_is_waited_for_is_seen_beside_who_is_forgotten():
    gone = "add ana lamp\nrem ana lamp\npurge ana"
    purged, kept = [("", "empty"), ("", "A2", "B0")], [("", "[lamp]", "tombstone"), ("", "A2", "B0")]
    assert boxes("tombstone_gc", gone, "ana") == [
        [*purged, ("", "ben is not waited for")],
        [*kept, ("", "ben has not acknowledged")],
        [*kept, ("", "ben has not acknowledged")],
    ]
    left = boxes("tombstone_gc", f"{gone}\ndepart ben\npurge ana", "ana")
    assert left[1] == left[2] == [*purged, ("", "ben has left")]
    reported = "add ana lamp\nmerge ana ben\nack ben ana\nrem ana lamp\ndepart ben\npurge ana"
    (rows,) = boxes("tombstone_gc", reported, "ana", versions="attempt")
    assert says(str(rows), "tombstone … ben has left, but")
    (rows,) = boxes("tombstone_gc", reported, "ben", versions="attempt")
    assert rows == [("", "lamp"), ("", "A1", "B0"), ("", "does not know that lamp was removed")]
    returns = "add ana lamp\nmerge ana ben\nrem ana lamp\npurge ana\nmerge ben ana"
    (rows,) = boxes("tombstone_gc", returns, "ana", versions="broken")
    assert says(str(rows), "has forgotten … lamp")


def test_removals_are_named_where_their_acknowledgements_differ():
    schedule = "add ana x\nrem ana x\nana -> ben\nack ben ana\nadd ana y\nrem ana y"
    (rows,) = boxes("tombstone_gc", schedule, "ana", versions="fixed")
    assert rows[-2] == ("removal of x", "ben has acknowledged")
    assert says(" ".join(rows[-1]), "removal of y … ben … does not cover")


def test_a_tag_that_two_adds_share_is_marked():
    assert boxes("or_set", "add ana tea\nadd ben rye\nrem ana tea", "ana") == [
        [("", "[tag 1]"), ("", "tag 1 used twice")],
        [("", "[(tea, 1)]")],
        [("", "[(ana, 1)]")],
    ]
    assert boxes("or_set", "add ana tea\nmerge ana ben\nadd ben tea", "ben") == [
        [("", "tea", "tag 1"), ("", "tag 1 used twice")],
        [("", "tea", "(tea, 1)"), ("", "(tea, 1) used twice")],
        [("", "tea", "(ana, 1)", "(ben, 1)")],
    ]


def test_a_value_stands_beside_its_version_vector():
    story = "write ana tea\nwrite ben oat\nmerge ben ana\nwrite ana cake"
    assert boxes("mv_register", story, "ana") == [
        [("", "cake", "A2", "B0")],
        [("", "cake", "A2", "B0")],
        [("", "cake", "A2", "B1")],
    ]


def test_rows_and_boxes_stand_in_the_order_of_names_whoever_came_first():
    adds = [("add", name, f"{name}{k}") for k in (1, 2) for name in "dbca"]
    merges = [("merge", name, "a") for name in "cbd"]
    names = ["e", "d", "b", "a", "c"]
    dots = [f"vector {name.upper()}{k} {name}{k}" for name in names[1:] for k in (1, 2)]
    assert boxes("causal_context", [*adds, ("add", "e", "e1"), *merges], "a", names, "fixed") == [[("", *dots)]]
    story = [("add", "ana", name) for name in "dbac4213"] + [("rem", "ana", name) for name in "4213"]
    held = [("", name, f"(ana, {k})") for name, k in zip("abcd", (3, 2, 4, 1))]
    buried = [f"[(ana, {k})]" for k in (5, 6, 7, 8)]
    assert boxes("or_set", story, "ana", versions="fixed") == [[*held, ("", *buried)]]
    story = [(kind, "e", name) for kind in ("add", "rem") for name in "zxwy"] + [("observe", "guest", "e")]
    waits = [f"{name} has not acknowledged" for name in "abcd"]
    ((*tombstones, _, acks),) = boxes("tombstone_gc", story, "e", names, "fixed")
    assert tombstones == [("", f"[{name}]", "tombstone") for name in "wxyz"]
    assert acks == ("", *waits, "guest is not waited for")
    assert Trace("tombstone_gc", "fixed", story, names).drawn(9, "e") == ["†w", "†x", "†y", "†z"]


def test_a_rule_that_asks_nobody_yet_can_be_looked_at():
    unwritten = type("Unwritten", (FAMILIES["tombstone_gc"].base,), {"acknowledgers": lambda *_: None})
    schedule = "add ana tea\nrem ana tea\npurge ana"
    (rows,) = boxes("tombstone_gc", schedule, "ana", versions=[unwritten])
    assert rows[-1] == ("", "ben is not waited for")
    assert Player("tombstone_gc", schedule, ["ana", "ben"], unwritten, graph=True, code=True).html()


def test_a_change_that_is_sent_by_itself_says_what_it_holds_and_what_did_not_arrive():
    story = "add ana tea\nadd ana cake\nadd ana rye\nrem ana rye\ndelta ana ben 4\ndelta ana ben 1\ndelta ana ben 2"
    player = Player("causal_context", story, ["ana", "ben"], "fixed")
    assert [player.timeline.title(k) for k in (5, 6, 7)] == [
        "ben gets ana's change 4 (\u2212 rye), but not changes 1, 2 and 3",
        "ben gets ana's change 1 (+ tea)",
        "ben gets ana's change 2 (+ cake)",
    ]
    assert [player.step(k)["does"][1] for k in (5, 6)] == ["gets \u2212 rye", "gets tea"]


def test_a_player_explains_as_much_as_it_is_asked_to():
    story = "lww_element_set", SHOPPING, ["ana", "ben"], "broken"
    pages = {explain: Player(*story, explain=explain).html() for explain in EXPLAINS}
    assert [explain for explain, page in pages.items() if "ignores that" in page] == ["faults", "storage"]
    assert [explain for explain, page in pages.items() if "What each one stores</label>" in page] == ["storage"]
    with pytest.raises(ScheduleError, match="all"):
        Player(*story, explain="all")


def test_each_new_fault_has_a_mark_and_a_cause_and_a_repeated_one_has_neither():
    schedule = "add ana pills; add ben litter; delta ben ana 1; ana -> ben; ana -> ben"
    player = Player("causal_context", schedule, ["ana", "ben"], "attempt")
    flags = [mark["flag"] for k in range(1, 6) for mark in player.step(k)["marks"]]
    causes = [player.verdict(player.traces[0], k).cause for k in range(1, 6)]
    assert flags == ["fault", "fault", "fault", "fault", ""]
    assert len(set(causes)) == 5 and [cause.count("cloud") for cause in causes] == [1, 1, 1, 1, 0]


def test_the_legend_of_an_operation_based_type_speaks_of_no_merge():
    html = Player("text", "a inserts x at 0; b inserts y at 0; a -> b", ["a", "b"], graph=True).html()
    legend = html.partition('class="legend">')[2].partition("</div>")[0]
    assert "sender" in legend and "merge" not in legend


def test_the_text_that_nbval_compares_changes_with_the_answer_key():
    def asking(*replies):
        options = list(zip(["milk", "nothing"], replies))
        return Player("or_set", "add ana milk", ask={"question": "What does Ana see?", "options": options})

    right, swapped = asking("Correct.", "No."), asking("No.", "Correct.")
    assert right._repr_mimebundle_()["text/plain"] != swapped._repr_mimebundle_()["text/plain"]
    assert Player("or_set", str(right)).schedule == right.schedule
