"""The playground: a tap adds an event, typed text stays, nothing is lost, and no widgets are left behind."""

import html
import json
import re
from base64 import b64decode
from functools import partial

import ipywidgets.widgets.widget as live
import pytest

from crdtviz.base.errors import ScheduleError
from crdtviz.pictures.arguments import STEPS
from crdtviz.records.bug_reports import links, project, reports
from crdtviz.runs.trace import Trace
from crdtviz.types import FAMILIES, find
from crdtviz.widgets.playground.edits import translate
from crdtviz.widgets.playground.fits import data_type_of, fit
from crdtviz.widgets.playground.playground import Playground
from tests import says
from tests.cases import slow_except
from tests.widgets.answers import Forgetful
from tests.widgets.playground.buttons import SCHEDULE, begin, change, choose, press, taps

VERSIONS = ("broken", "attempt", "fixed")


@pytest.fixture
def ground():
    return Playground("lww_element_set", SCHEDULE)


def test_a_schedule_can_be_a_list_of_events():
    assert Playground("or_set", [("add", "ana", "oat milk")]).story.value == "add ana 'oat milk'"


def test_a_tap_adds_an_event_and_comments_stay(ground):
    ground.story.value += "  # and then?\n"
    choose(ground, "ana adds eggs")
    assert ground.story.value == f"{SCHEDULE}  # and then?\nadd ana eggs 3"
    assert "ana adds eggs" in ground.page.value
    choose(ground, "ben merges ana's copy")
    before = [*taps(ground)]
    choose(ground, "ben merges ana's copy")
    assert [*taps(ground)] == before, "the same event can be chosen again"


def test_any_item_can_be_added_and_removed(ground):
    ground.item.value = "oat milk"  # with Enter or, by the same event, when the button is pressed
    press(ground, "Add to phones")
    assert ground.item.value == "" and ground.story.value == SCHEDULE and ground.good
    assert {"ana adds milk", "ana adds eggs", 'ana adds "oat milk"'} <= {*taps(ground)}
    choose(ground, 'ben adds "oat milk"')
    choose(ground, 'ben removes "oat milk"')
    assert ground.story.value == f"{SCHEDULE}\nadd ben 'oat milk' 3\nrem ben 'oat milk' 4"
    ground.item.value = "x" * 999
    assert "✗" in ground.says.value and ground.item.value, "the name is too long, but not lost"


def test_a_new_schedule_is_empty_and_undo_brings_the_old_one_back(ground):
    press(ground, "New schedule")
    assert ground.story.value == "" and ground.good
    choose(ground, "ben adds milk")
    assert ground.story.value == "add ben milk 1"
    press(ground, "Undo")
    press(ground, "Undo")
    assert ground.story.value == SCHEDULE


@pytest.mark.everyday
def test_replicas_are_renamed_added_and_removed(ground):
    ground.story.value += "  # ana"
    ground.names.value = "phone, my server"
    renamed = "add phone milk 1\nphone -> 'my server'\nrem 'my server' milk 2\n'my server' -> phone  # ana"
    assert ground.story.value == renamed and ground.good and ground.phones.names == ["phone", "my server"]
    ground.names.value = "phone, my server, laptop"
    assert ground.story.value == renamed and "laptop adds milk" in taps(ground)
    ground.names.value = "phone, my server"
    assert ground.good and "laptop adds milk" not in taps(ground), "it was in no event"
    ground.names.value = "phone"
    assert ground.story.value == renamed and not ground.good
    assert says(ground.says.value, "my server") and ground.says.value.count("<p") == 1
    ground.names.value = "phone, laptop"
    assert ground.story.value == renamed.replace("'my server'", "laptop") and ground.good


def test_an_item_called_like_a_replica_keeps_its_name():
    ground = Playground("or_set", "add ana ana\nmerge ana ben")
    ground.names.value = "cem, ben"
    assert ground.story.value == "add cem ana\ncem -> ben"
    press(ground, "Text ⇄ JSON")
    ground.names.value = "cem, dan"
    assert json.loads(ground.story.value) == [["add", "cem", "ana"], ["merge", "cem", "dan"]]


def test_an_invalid_schedule_stays_and_is_explained(ground):
    picture = ground.picture
    ground.story.value = bad = "add ana milk 1\nmerge ana <b>"
    assert ground.story.value == bad and not taps(ground)
    assert says(ground.says.value, "2 … &#34;&lt;b&gt;&#34;") and "<b>" not in ground.says.value
    assert picture in ground.page.value and "opacity:0.4" in ground.page.value
    for name in ("Shrink", "Text ⇄ JSON", "Save"):
        press(ground, name)
        assert ground.story.value == bad and says(ground.says.value, "2 … &lt;b&gt;")
    press(ground, "Undo")
    assert ground.story.value == SCHEDULE and "opacity:1" in ground.page.value and taps(ground)
    press(ground, "Redo")
    assert ground.story.value == bad


def test_who_takes_part_stays_as_it_was_typed(ground):
    ground.names.value = typed = "Dana Levi,Yossi"
    assert ground.names.value == typed and ground.phones.names == ["Dana Levi", "Yossi"]


@pytest.mark.everyday
def test_a_schedule_too_long_for_a_picture_can_be_shrunk(ground):
    ground.story.value = "\n".join([*["add ana eggs 1"] * 200, SCHEDULE])
    assert says(ground.says.value, "204 … 100 … Shrink") and not ground.good
    press(ground, "Shrink")
    assert len(ground.story.value.splitlines()) == 4 and "opacity:1" in ground.page.value
    assert says(ground.says.value, "204 … 4")


def test_nothing_that_was_undone_is_lost(ground):
    ground.story.value = "add ana tea 1"
    press(ground, "Undo")
    ground.names.value = "ana, ben, cem"
    seen = []
    for _ in range(6):
        seen.append((ground.names.value, ground.story.value))
        press(ground, "Undo")
    assert seen[1] == ("ana, ben", SCHEDULE) and ("ana, ben", "add ana tea 1") in seen


@pytest.mark.parametrize("family", slow_except(FAMILIES, "lww_element_set"))
def test_text_and_json_are_the_same_schedule(family):
    ground = Playground(family)
    text, picture = ground.story.value, ground.picture
    press(ground, "Text ⇄ JSON")
    assert json.loads(ground.story.value) and ground.picture == picture
    choose(ground, next(iter(taps(ground))))
    assert len(json.loads(ground.story.value)) == len(text.splitlines()) + 1
    press(ground, "Undo")
    press(ground, "Text ⇄ JSON")
    assert ground.story.value == text and ground.picture == picture


def test_shrinking_keeps_what_goes_wrong(ground):
    ground.story.value = f"add ben tea 1\n{SCHEDULE}\nadd ana eggs 3\nmerge ana ben"
    press(ground, "Shrink")
    assert says(ground.says.value, "broken and attempt … 7 … 4") and len(ground.story.value.splitlines()) == 4
    for version in ("broken", "attempt"):
        assert Trace("lww_element_set", version, ground.story.value, ["ana", "ben"]).fails()
    ground.story.value = "add ana milk 1"
    press(ground, "Shrink")
    assert ground.good and ground.story.value == "add ana milk 1"


def test_a_schedule_from_elsewhere_brings_its_names(ground):
    ground.story.value = "add phone x 1\nmerge phone laptop"
    ground.new_names.click()
    assert ground.names.value == "phone, laptop" and ground.good
    ground.story.value = "add fone x 1"
    assert not ground.good and ground.names.value == "phone, laptop", "a typing mistake adds no replica"


def test_a_schedule_in_another_form_is_shown_in_ours():
    ground = Playground("or_set", "ana: add milk\nana -> ben")
    assert ground.story.value == "add ana milk\nana -> ben" and ground.good
    ground.story.value = "It fails:\n```\n1. phone: add milk  // offline\n2. phone <-> tablet\n```"
    ground.new_names.click()
    assert ground.good and ground.names.value == "phone, tablet"
    assert ground.story.value == "# It fails:\n\nadd phone milk  # offline\nphone -> tablet\ntablet -> phone"
    ground.story.value = '[{"op": "add", "device": "phone", "item": "milk"}]'
    assert json.loads(ground.story.value) == [["add", "phone", "milk"]]
    ground.story.value = unclear = "add phone milk\nsync phone with tablet"
    assert ground.story.value == unclear and says(ground.says.value, "line 2 … phone -&gt; tablet")


def test_another_data_type_keeps_what_was_built(ground):
    ground.names.value, ground.story.value = "ana, ben, cem", f"{SCHEDULE} # the end"
    untimed = "add ana milk\nana -> ben\nrem ben milk\nben -> ana # the end"
    ground.kind.value = "or_set"
    assert (ground.story.value, ground.names.value, ground.good) == (untimed, "ana, ben, cem", True)
    ground.kind.value = "mv_register"
    assert ground.story.value == SCHEDULE.replace("add ana milk 1", "write ana milk") + " # the end" and not ground.good
    assert says(ground.says.value, "3 … rem … write or merge") and ground.says.value.count("✗") == 1
    ground.kind.value = "lww_element_set"
    assert ground.story.value == f"{SCHEDULE} # the end" and ground.good
    for family in ("mv_register", "or_set", "lww_element_set"):
        press(ground, "Undo")
        assert ground.kind.value == family
    assert ground.story.value == f"{SCHEDULE} # the end"


@pytest.mark.everyday
@pytest.mark.parametrize(
    ("family", "schedule", "others", "lost"),
    [
        ("lww_element_set", "add ana milk 10\nrem ben milk 3\nben -> ana", ["or_set"], "times"),
        ("lww_element_set", "add ana milk 10\nadd ben tea 3", ["lww_map", "mv_register", "or_set"], "times"),
        ("lww_map", "set ana door red 5\nana -> ben", ["lww_element_set"], "values"),
        ("lww_map", '[["set", "ana", "door", "red", 5]]', ["mv_register"], "keys and times"),
    ],
)
def test_what_another_data_type_leaves_out_is_named_and_returns(family, schedule, others, lost):
    ground = Playground(family, schedule)
    verdict = ground.says.value
    for other in others:
        ground.kind.value = other
    assert says(ground.says.value, f"leaves out the {lost}")
    ground.kind.value = family
    assert (ground.story.value, ground.says.value) == (schedule, verdict)


def test_a_schedule_that_was_changed_in_another_data_type_keeps_that_change():
    ground = Playground("lww_element_set", "add ana milk 10")
    ground.kind.value = "or_set"
    choose(ground, "ben adds eggs")
    ground.kind.value = "lww_element_set"
    assert ground.story.value == "add ana milk 1\nadd ben eggs 2"


@pytest.mark.everyday
def test_an_unchanged_example_is_replaced_by_one_for_the_new_data_type():
    ground = Playground()
    for family in FAMILIES:
        ground.kind.value = family
        assert ground.good and "wrong" in ground.picture
    choose(ground, next(iter(taps(ground))))
    built = ground.story.value
    ground.kind.value = "or_set"
    assert ground.story.value == translate(built, find("or_set")) != ""


def test_running_the_cell_again_keeps_the_schedule_unless_its_arguments_changed(run_cell):
    asked = ("or_set", "add ana milk"), ("or_set", "add ana milk")
    first, second = run_cell(*asked)
    second.story.value = "add ben tea"
    for _ in range(3):
        first, second = run_cell(*asked)
        assert (first.story.value, second.story.value) == ("add ana milk", "add ben tea")
        assert second.good and "ben adds tea" in second.page.value
    press(second, "Undo")
    assert second.story.value == "add ana milk"
    (other,) = run_cell(*asked[:1], cell="another of a playground")
    first, second = run_cell(asked[0], ("or_set", "add ana eggs"))
    assert (other.story.value, second.story.value) == ("add ana milk", "add ana eggs")


@pytest.mark.everyday
@pytest.mark.parametrize(
    ("first", "then", "kept"),
    [
        ((Forgetful,), (type("Renamed", (Forgetful,), {}),), "add kim tea\nkim -> lee"),
        ((Forgetful,), (Forgetful, "or_set"), "add kim tea\nkim -> lee"),
        (("or_set",), (Forgetful,), "add kim tea\nkim -> lee"),
        ((Forgetful,), (find("mv_register").versions["broken"],), "write kim tea\nkim -> lee"),
    ],
    ids=["renamed", "with its type", "after our versions", "of another type"],
)
def test_a_pasted_schedule_is_kept_for_another_class(run_cell, request, first, then, kept):
    (ground,) = run_cell(first, cell=request.node.name)
    ground.story.value = "add kim tea\nkim -> lee"
    ground.new_names.click()
    (ground,) = run_cell(then, cell=request.node.name)
    assert ground.good and ground.story.value == kept


def test_undo_brings_back_a_schedule_that_does_not_fit_the_new_data_type(run_cell):
    (ground,) = run_cell((Forgetful,), cell="of a set, and then of a counter")
    ground.story.value = "add ana tea"
    (ground,) = run_cell(("counter",), cell="of a set, and then of a counter")
    assert ground.good and ground.kind.value == "counter"
    press(ground, "Undo")
    assert ground.story.value == "add ana tea"


def undone(ground):
    """Press Undo once for each state of the history, and return the schedules on the way."""
    stories = []
    for _ in range(len(ground.past)):
        press(ground, "Undo")
        stories.append(ground.story.value)
    return stories


@pytest.mark.everyday
@pytest.mark.parametrize("counter", [("counter",), (find("counter").versions["broken"],), ("counter", "increment kim")])
def test_undo_reaches_every_schedule_after_a_run_with_another_data_type(run_cell, request, counter):
    typed = ["add ana tea", "increment ana", "add ana tea\nana -> ben"]
    (ground,) = run_cell((Forgetful,), cell=request.node.name)
    for story in typed:
        ground.story.value = story
    (ground,) = run_cell(counter, cell=request.node.name)
    assert ground.good and set(typed) <= set(undone(ground))
    (ground,) = run_cell((Forgetful,), cell=request.node.name)
    assert set(typed) <= set(undone(ground))


@pytest.mark.everyday
def test_undo_after_a_class_of_another_data_type_gives_a_schedule_that_runs(run_cell):
    (ground,) = run_cell((Forgetful,), cell="of a set, a counter and a set")
    ground.story.value = "add ana tea"
    for version in (find("counter").versions["broken"], Forgetful):
        (ground,) = run_cell((version,), cell="of a set, a counter and a set")
    press(ground, "Undo")
    assert ground.good and ground.story.value == "add ana tea"


def test_undo_after_a_class_of_another_data_type_translates_the_steps_or_gives_one_sentence(run_cell):
    (ground,) = run_cell((), cell="of times, a set and a counter")
    ground.story.value = "add ana tea 1\nrem ana tea 2\nadd ben jam 3"
    ground.story.value = "add ana tea 1"
    (ground,) = run_cell((Forgetful,), cell="of times, a set and a counter")
    while "jam" not in ground.story.value:
        press(ground, "Undo")
    assert ground.good and ground.story.value == "add ana tea\nrem ana tea\nadd ben jam"
    (ground,) = run_cell((find("counter").versions["broken"],), cell="of times, a set and a counter")
    while "jam" not in ground.story.value:
        press(ground, "Undo")
    assert not ground.good and ground.says.value.count("✗") == 1


@pytest.mark.parametrize("first", [(), (Forgetful,)], ids=["after our versions", "after the class"])
def test_a_stop_during_the_search_loses_neither_the_schedule_nor_undo(run_cell, request, monkeypatch, first):
    def stop(*_):
        raise KeyboardInterrupt

    run = partial(run_cell, cell=request.node.name)
    ground, second = run(first, ("or_set", "add ana tea"))
    ground.kind.value = "or_set"
    for story in ("add ana tea", "add ana jam"):
        ground.story.value = story
    second.story.value = "add ben rice"
    for _ in range(2):
        with monkeypatch.context() as patch, pytest.raises(KeyboardInterrupt):
            patch.setattr("crdtviz.search.judge.Judge.verdict", stop)
            run((Forgetful,), ("or_set", "add ana tea"))
    ground, second = run((Forgetful,), ("or_set", "add ana tea"))
    assert (ground.story.value, second.story.value) == ("add ana jam", "add ben rice")
    assert "add ana tea" in undone(ground)


@pytest.mark.everyday
def test_running_a_cell_again_leaves_no_widgets_or_states_behind(run_cell):
    run_cell(("or_set", SCHEDULE), ("or_set", SCHEDULE))
    before = len(live._instances), len(run_cell(("or_set", SCHEDULE), ("or_set", SCHEDULE))[0].past)
    for _ in range(5):
        ground, _ = run_cell(("or_set", SCHEDULE), ("or_set", SCHEDULE))
    assert (len(live._instances), len(ground.past)) == before


@pytest.mark.everyday
def test_a_class_of_your_own_is_shown_next_to_the_fixed_version():
    ground = Playground(Forgetful)
    assert ground.kind.value == "or_set" and "wrong" in ground.picture and "Forgetful" in ground.picture
    assert ground.story.value, "the shortest counterexample"
    assert {report.family for _, report in ground.report.options if report} == {"or_set"}
    press(ground, "Shrink")
    assert "Forgetful" in ground.says.value
    ground.story.value = "add ana bomb\nrem ana bomb"
    assert "KeyError" in ground.says.value and taps(ground), "the phones still work"
    assert Playground(Forgetful, "or_set").story.value == Playground(Forgetful, data_type="or_set").story.value
    assert Playground(Forgetful, "add ana milk").story.value == "add ana milk"


@pytest.mark.everyday
def test_a_class_that_was_fixed_is_searched_again_and_a_built_schedule_stays(run_cell):
    (ground,) = run_cell((Forgetful, "or_set"))
    example = ground.story.value
    fixed = type("Forgetful", (find("or_set").fixed,), {})
    (ground,) = run_cell((fixed, "or_set"))
    assert ground.story.value == example != "" and says(ground.says.value, "✓ … No … 5 steps")
    press(ground, "New schedule")
    choose(ground, "ben adds milk")
    (ground,) = run_cell((Forgetful, "or_set"))
    assert ground.story.value == "add ben milk"


def test_the_data_type_of_a_class_follows_from_its_methods():
    for name, family in FAMILIES.items():
        assert {data_type_of(version) for version in family.versions.values()} == {name}
    with pytest.raises(ScheduleError, match="or_set.*view"):
        Playground(type("Blind", (Forgetful,), {"view": None}))
    either = type("Either", (Forgetful,), {"add": lambda self, *_: None, "rem": lambda self, *_: None})
    with pytest.raises(ScheduleError, match="lww_element_set.*or_set"):
        Playground(either)


@pytest.mark.parametrize(
    ("method", "advice"), [("increment", "counter … decrement"), ("insert", "text … delete"), ("set", "lww_map … rem")]
)
def test_a_class_that_lacks_one_method_is_told_about_its_own_data_type(method, advice):
    methods = dict.fromkeys(["__init__", "merge", "view", method], lambda self, *arguments: None)
    with pytest.raises(ScheduleError) as error:
        Playground(type("Unfinished", (), methods))
    assert says(str(error.value), advice)


@pytest.mark.everyday
def test_which_data_types_fit_a_schedule(ground):
    press(ground, "Which data types fit?")
    said = re.split("<br>|</p>", html.unescape(ground.says.value))
    lines = [next(line for line in said if family.title in line) for family in FAMILIES.values()]
    assert says(lines[0], "✗ … broken and attempt") and says(lines[2], '– … 3 … "rem"')
    ground.story.value = "write ana milk"
    press(ground, "Which data types fit?")
    assert not ground.good and says(ground.says.value, "✓ Multi-value register")
    for family in FAMILIES:
        result = fit(SCHEDULE, ["ana", "ben"], find(family))
        if not result.reason:
            ground.kind.value = family
            ground.story.value = translate(SCHEDULE, find(family))
            schedule, replicas = ground.draft.read()
            assert [*result.wrong] == [name for name in VERSIONS if Trace(family, name, schedule, replicas).fails()]


def test_reports_are_listed_by_what_users_noticed(ground):
    labels = [label for label, report in ground.report.options if report]
    assert len({*labels}) == len(reports())
    assert not any(
        project(report.source).split("/")[1].lower() in label.lower() for label, report in zip(labels, reports())
    )


@pytest.mark.parametrize("report", slow_except(reports(), reports()[0]), ids=lambda report: report.source)
def test_every_report_loads(ground, report):
    ground.report.value = report
    assert ground.good and ground.kind.value == report.family and ground.text.splitlines() == report.schedule
    assert "merge " not in ground.story.value
    assert f'href="{links(report.source)[0][1]}"' in ground.says.value
    assert ("similar" in ground.says.value) == (report.fit != "exact")
    assert report.differs in html.unescape(ground.says.value)
    choose(ground, next(iter(taps(ground))))
    assert ground.report.value == report
    ground.story.value = ""
    assert ground.report.value == "" and "href" not in ground.says.value


@pytest.mark.everyday
@pytest.mark.parametrize(
    "text",
    [
        "[",
        "[" * 9999,
        '"',
        "merge ana",
        '[["add", "ana", "\\ud800", 1]]',
        "add ana milk 99999999999999999999",
        "\0",
        "rem",
    ],
)
def test_any_invalid_text_gets_one_message(ground, text):
    for field in (ground.story, ground.names):
        field.value = text
        assert ground.says.value.count("<p") == 1 - ground.good


def test_a_picture_has_a_limit(ground):
    ground.story.value = "add ana milk 1\n" * (STEPS + 1)
    assert says(ground.says.value, "101 … 100 … Shrink")


@pytest.mark.slow
def test_100_changes_leave_no_widgets_behind(ground):
    begin(ground)
    before = len(live._instances)
    for k in range(100):
        change(ground, k)
    begin(ground)
    assert len(live._instances) == before


def test_right_to_left_names_are_isolated():
    ground = Playground("or_set", "add דנה חלב\nmerge דנה ben", ["דנה", "ben"])
    assert "\u2068דנה\u2069 removes \u2068חלב\u2069" in taps(ground)


def test_the_saved_page_works_offline(ground):
    press(ground, "Save")
    page = b64decode(re.search('base64,([^"]*)', ground.says.value)[1]).decode()
    assert page.startswith("<!DOCTYPE html>") and ground.picture in page and "http" not in page


@pytest.mark.everyday
@pytest.mark.parametrize("family", FAMILIES)
def test_a_line_that_is_not_understood_gets_a_list_of_the_events_as_lesson_06_says(family):
    playground = Playground(family)
    playground.story.value = "ana sings"
    told = re.findall("&#34;(.*?)&#34;", playground.says.value)
    listed = {line.split()[0] for line in told}
    assert {*FAMILIES[family].events, "reset"} - {"merge"} <= listed
    assert "phone -&gt; tablet" in told


def test_a_late_state_keeps_its_step_through_every_edit():
    ground = Playground("or_set", "add a y; add a x; rem a x; add a x; a -> b from step 3", ["a", "b"])
    ground.kind.value = "lww_element_set"
    ground.names.value = "ana, b"
    assert ground.story.value.endswith("\ndeliver ana b 3")
    for button, sent in (("Text ⇄ JSON", 3), ("Shrink", 2), ("Undo", 3)):
        press(ground, button)
        assert ground.good and ground.draft.read()[0][-1] == ("deliver", "ana", "b", sent)


@pytest.mark.everyday
@pytest.mark.parametrize(
    ("typed", "warning"),
    [
        ("add b z; add a x; add a y; deliver a b 1", "is now step 2"),
        ("add a y; deliver a b 1", "is gone"),
        ("add b z; add a x; add a y; deliver a b 2", ""),
        ("add a z; add a y; deliver a b 1", ""),
        ("add a x; deliver a b 1", ""),
    ],
)
def test_typing_that_moves_the_step_of_a_late_state_is_pointed_out(typed, warning):
    ground = Playground("or_set", "add a x; add a y; deliver a b 1", ["a", "b"])
    ground.story.value = typed
    assert "".join(re.findall(r"former step 1 (.*?)\.", ground.says.value)) == warning


def test_an_unsafe_step_gets_no_tick():
    ground = Playground("tombstone_gc", "add a x; merge a b; rem a x; merge a b; ack b a; deliver b a 2", ["a", "b"])
    assert "too late to be safe" in ground.says.value and "✓" not in ground.says.value
    ground.story.value += "\npurge a\ndeliver b a 2"
    assert says(ground.says.value, "✗ … fixed"), "the fixed version is wrong too"
