"""A refusal names every bad line with its cause, and what is read in a surprising way gets a warning."""

import pickle
import re
from html import unescape
from itertools import product

import pytest

from crdtviz import FAMILIES, Player, Playground, ScheduleError, Trace
from crdtviz.cli.entry import main
from crdtviz.schedules.reading import named_replicas, parse_text
from crdtviz.schedules.writing import show_step
from tests import says
from tests.runs.random_schedules import at_random
from tests.schedules.messages import read, refusal
from tests.work import counting

THREE = "a adds x\na adds y to the list\na -> b\nb goes offline\n# a remark\nadd b\n"


@pytest.mark.parametrize(
    ("text", "places"),
    [
        (THREE, ["line 2", "line 4", "line 6"]),
        ('a adds "x\na syncs with b\nadd eva x\na adds y\nwrite a x', ["line 1", "line 2", "line 3", "line 5"]),
        ("add eva x\nmerge a b\ndeliver a b 7", ["line 1", "line 3"]),
        ("op,device,item\nadd,a,\nadd,a,x\njump,a,x", ["line 2", "line 4"]),
        ('[["add", "a"], {"op": "add", "device": "a", "food": "x"}, "a syncs with b"]', ["1", "2", "3"]),
        ([("add", "a"), ("add", "a", "x"), ("fly", "a")], ["event 1", "event 3"]),
    ],
)
def test_all_bad_lines_are_reported_at_once(text, places):
    lines = refusal(text, replicas=["a", "b"]).splitlines()
    assert len(lines) == len(places)
    assert all(place in line.partition(":")[0] for place, line in zip(places, lines))


def test_a_replica_that_is_not_listed_is_reported_once():
    text = "add ana x\nadd eva x\nadd eva y\nadd zoe x"
    message = refusal(text, replicas=["ana", "ben"])
    assert message.count("eva") == message.count("zoe") == 1
    page = Playground("or_set", text, ["ana", "ben"]).says.value
    assert page.count("✗") == 1 and says(page, "eva … zoe")


def test_one_time_in_another_style_does_not_make_the_later_lines_bad():
    message = refusal("9:00 a adds x\n2026-06-19 9:01 a adds y\n9:02 a adds z", "lww_element_set")
    assert "line 2" in message and "line 3" not in message


@pytest.mark.parametrize("flags", [[], ["--replicas", "a,b"]])
def test_the_command_line_prints_a_line_for_each_bad_one(tmp_path, capsys, flags):
    (tmp_path / "report.txt").write_text(THREE + "a adds \x07 to it", encoding="utf-8")
    assert main(["run", "or_set", "fixed", str(tmp_path / "report.txt"), *flags]) == 2
    output, errors = capsys.readouterr()
    assert says(errors, "line 2 … \n … line 4 … \n … line 6 … \n … line 7") and len(errors.splitlines()) == 4
    assert not output and "\x07" not in errors


@pytest.mark.parametrize("value", ["5", "true", '["a"]'])
@pytest.mark.parametrize(
    "form", ['{"steps": %s}', '{"steps": [["add", "a", "x", 1]], "clocks": %s}', '[[%s, "a", "x", 1]]']
)
def test_json_with_a_value_of_the_wrong_type_is_refused(tmp_path, capsys, form, value):
    (tmp_path / "report.json").write_text(form % value, encoding="utf-8")
    assert main(["run", "lww_element_set", "fixed", str(tmp_path / "report.json")]) == 2
    assert len(capsys.readouterr().err.splitlines()) == 1


@pytest.mark.parametrize("kind", ['["add"]', '{"op": "add"}', "5"])
def test_an_event_without_a_kind_stays_when_the_data_type_changes(kind):
    playground = Playground("or_set", "add ana tea")
    playground.story.value = f'[[{kind}, "ana", "tea"]]'
    playground.buttons["Which data types fit?"].click()
    playground.kind.value = "lww_map"
    assert kind in playground.story.value and "✗" in playground.says.value


def test_the_playground_shows_each_bad_line_once_and_as_text():
    playground = Playground("or_set", "add ana tea")
    playground.story.value = "ana adds <b>tea</b> to the <i>list\nben goes offline\nadd ana"
    page = playground.says.value
    assert [page.count(f"(line {number})") for number in (1, 2, 3)] == [1, 1, 1] and page.count("✗") == 3
    assert "<b>" not in page and "<i>" not in page and "ana adds <b>tea</b>" in unescape(page)


def test_the_playground_names_all_events_that_do_not_fit():
    playground = Playground("or_set", "add ana tea")
    playground.story.value = "set ana tea\nadd ana tea\nwrite ana tea\nadd ben"
    assert says(unescape(playground.says.value), f"1 … set … write … {FAMILIES['lww_map'].title} … 4")


@pytest.mark.slow
def test_a_long_text_of_bad_lines_gets_a_short_answer_soon():
    with counting() as work:
        lines = refusal("a adds b c d e f g\n" * 1000).splitlines()
    assert len(lines) < 60 and str(1001 - len(lines)) in lines[-1]
    assert work.calls < 30_000_000  # about twice as many as it needs


def examples(message, family):
    """The events that a refusal shows as examples."""
    listed = re.search(r'as in (".*"), with', message)[1]
    lines = re.findall(r'"([^"]*)"', listed)
    return parse_text("\n".join(lines), FAMILIES[family].events)


@pytest.mark.parametrize(
    ("family", "line", "first"),
    [
        ("or_set", "a adds x to the list", "add"),
        ("or_set", "a removes x from cart", "rem"),
        ("or_set", "add a x 5", "add"),
        ("or_set", "a -> b over wifi", "merge"),
        ("or_set", "R receives only ana's update", "add"),
        ("or_set", "a increments score", "add"),
        ("or_set", "a leaves", "add"),
        ("mv_register", "a sets colour to red", "write"),
        ("causal_context", "a sends delta 2 to b", "merge"),
        ("tombstone_gc", "a purges its old tombstones", "purge"),
        ("lww_element_set", "a removes x from the list at 5", "rem"),
        ("counter", "a adds 1", "increment"),
        ("counter", "b decreased the stock by 2", "decrement"),
        ("counter", "a restarts with empty state", "increment"),
        ("text", "a inserts a space at 1", "insert"),
        ("text", "a deletes z at 0", "delete"),
        ("text", "a appends y", "insert"),
        ("text", "b reboots without its data", "insert"),
    ],
)
def test_a_refusal_quotes_the_line_and_shows_each_event_of_the_data_type(family, line, first):
    message = refusal(f"merge a b\n{line}", family)
    shown = examples(message, family)
    assert f'"{line}"' in message and shown[0][0] == first
    assert {event[0] for event in shown} == {*FAMILIES[family].events, "reset", "deliver"}
    assert "no step" not in message and not any(name in message for name in FAMILIES if "_" in name)


@pytest.mark.parametrize("family", FAMILIES)
def test_the_examples_in_a_refusal_have_the_replicas_of_the_schedule_and_arrows(family):
    message = refusal("hello world\nnora -> omar", family)
    assert {*named_replicas(examples(message, family), FAMILIES[family].events)} == {"nora", "omar"}
    assert '"nora -> omar"' in message and '"nora -> omar from step 2"' in message


@pytest.mark.everyday
@pytest.mark.parametrize("family", FAMILIES)
@pytest.mark.parametrize("gap", [" ", ", ", " and then "])
def test_a_missing_semicolon_is_named(family, gap):
    grammar = FAMILIES[family].events
    steps = [show_step(event, grammar[event[0]]) for event in examples(refusal("hello world", family), family)]
    for first, second in product(steps, steps):
        message = refusal(first + gap + second, family)
        assert "semicolon" in message and '"…"' not in message, (first, second)


@pytest.mark.parametrize("gap", ["; ", ". "])
@pytest.mark.parametrize(
    ("before", "skipped"),
    [
        (["ana shows milk"], "ana rmeovs milk"),
        ([], "ana adds tv show"),
        ([], "ana rmeovs show tickets"),
        ([], "ana shows milk, ana removes milk"),
        (["ana shows milk", "Should be: nothing", "ben dances"], "ben ads tea"),
    ],
)
def test_no_step_is_skipped_without_a_message(gap, before, skipped):
    message = refusal(gap.join(["ana adds milk", *before, skipped, "ana -> ben"]))
    assert says(message, f'"{skipped}" … not understood')


@pytest.mark.parametrize(
    ("family", "line", "start"),
    [
        ("counter", "increment a; increment b; b increments", 'event 1 (line 1): in "increment a", '),
        ("or_set", "a adds x. a -> b. b removes y.", 'event 3 (line 1): "b removes y" '),
        ("or_set", "1. a adds x; 2. a removes y", 'event 2 (line 1): "2. a removes y" '),
        ("or_set", "a -> b -> nobody", 'event 2 (line 1): "b -> nobody" '),
    ],
)
def test_a_warning_quotes_and_counts_only_its_own_step(family, line, start):
    _, [message] = read(line, family)
    assert message.startswith(start)


@pytest.mark.parametrize("bad", ["a dances", "add a", "add eva x", "delta a b 2", "delta a b x", f"add a {'x' * 201}"])
def test_an_error_has_its_step_as_a_value(bad):
    with pytest.raises(ScheduleError) as raised:
        Trace("causal_context", "fixed", f"# first\nadd a x\n{bad}", ["a", "b"])
    error = pickle.loads(pickle.dumps(raised.value))  # as from another process
    assert error.place.step == 2 and str(error) == f"{error.place}: {error.reason}"


def test_in_a_line_with_several_steps_the_bad_one_is_quoted():
    assert says(refusal("a adds x; a -> b; b adds y; b -> a; a removes y as well"), '"a removes y as well" … "rem ')


@pytest.mark.parametrize("line", ["a adds offline maps now", "a adds x but not y", "a removes what b shows"])
def test_a_line_with_an_event_is_not_said_to_need_no_step(line):
    assert "no step" not in refusal(line)


@pytest.mark.parametrize(
    "line",
    ["b goes offline", "a and b reconnect", "wait 5 seconds", "b shows x", "a does not add x", "a fails to sync to b"],
)
def test_what_needs_no_step_is_told_so(line):
    assert says(refusal(line), f"{line} … no step … #")


@pytest.mark.parametrize("family", ["lww_map", "mv_register", "or_set"])
@pytest.mark.parametrize("line", ["a's clock is 1 hour ahead", "b sets its clock back by 5 minutes"])
def test_a_wrong_clock_points_to_the_flag(family, line):
    message = refusal(line, family)
    assert "--clocks" in message and ("lww_map" in message) == (family != "lww_map")


@pytest.mark.parametrize(
    ("family", "line", "unwritten"),
    [("text", "add a milk", "insert takes"), ("or_set", "insert a 0 x", "add takes"), ("text", "a types x", "takes")],
)
def test_a_refusal_does_not_blame_an_event_that_nobody_wrote(family, line, unwritten):
    assert unwritten not in refusal(line, family)


@pytest.mark.parametrize(
    ("family", "text", "said"),
    [
        ("or_set", "a inserts y at 0", "add a y … at 0 … position"),
        ("tombstone_gc", "a adds y\na deleted y at 2", "rem a y … at 2 … position"),
        ("lww_map", 'set phone title draft 1\nphone.get("title")', 'title -> phone … "title" … element … no step'),
        ("lww_map", "set phone title draft 1\nphone.read('owner');", '"owner" … nowhere else … arrow'),
        ("or_set", 'phone adds milk\nphone.push("milk")', 'phone -> milk … "milk" … element'),
    ],
)
def test_a_position_or_a_read_is_not_taken_silently(family, text, said):
    events, [message] = read(text, family)
    assert says(message, said)
    assert bool(events) == ("position" in said)  # a read is refused


@pytest.mark.parametrize(
    ("family", "text"),
    [
        ("causal_context", "a adds x\na adds y\ndelta a b 1\ndelta a b 2"),
        ("causal_context", "a adds x\nb gets a's change 1"),
        ("or_set", "a adds x\ndeliver a b 1"),
        ("or_set", "a adds x at 9:05\na adds y at time 2\na adds z at 1781878680\na -> b at 3"),
        ("lww_element_set", "a adds x at 0\na inserts y at time 1"),
        ("or_set", 'phone.add("milk")\ntablet.merge("phone")\ntablet.remove("milk")'),
    ],
)
def test_what_is_clear_gets_no_warning(family, text):
    events, messages = read(text, family)
    assert events and not messages


@pytest.mark.parametrize("text", ["phone inserts milk at 4", "insert phone milk at 4", "phone inserted milk at 4"])
def test_a_number_is_a_time_without_a_warning_where_the_event_needs_one(text):
    assert read(text, "lww_element_set", ["phone"]) == ([["add", "phone", "milk", 4]], [])


def test_deleted_data_comes_back_as_the_manual_says(tmp_path, capsys):
    (tmp_path / "plain.txt").write_text("a adds x\na -> b\nb removes x\na -> b", encoding="utf-8")
    assert main(["run", "tombstone_gc", "crdtviz.models.variants:PlainSet", str(tmp_path / "plain.txt")]) == 0
    assert says(capsys.readouterr().out, "4. … b shows x … Should be")
    purged = "a adds x\na -> b\nb removes x\nb purges\na -> b"
    assert Trace("tombstone_gc", "broken", purged, ["a", "b"]).view(5, "b") == ["x"]
    assert Trace("tombstone_gc", "fixed", purged, ["a", "b"]).view(5, "b") == []


@pytest.mark.everyday
@pytest.mark.parametrize("family", FAMILIES)
def test_a_printed_run_is_read_back_with_its_verdicts(family):
    names = ["ana", "ben", "cleo"]
    for seed in range(3):
        schedule = [list(event) for event in at_random(family, 10, seed, names)]
        events, messages = read(str(Player(family, schedule, names)), family, names)
        assert events == schedule and not any("skipped" in message for message in messages)


@pytest.mark.parametrize(("family", "line"), [("lww_element_set", "rem b x at -1"), ("lww_map", "a sets k to v at -1")])
def test_a_negative_time_is_named_as_the_cause(family, line):
    assert says(refusal(line, family), 'timestamp … at least 0 … "-1"')


def test_only_a_lost_message_is_said_to_need_no_step():
    assert "no step" in refusal("the message to b gets lost")
    assert "no step" not in refusal("a's data is lost")


@pytest.mark.parametrize(
    ("family", "text", "places"),
    [
        ("tombstone_gc", "ana adds k; ana -> ben; ana deletes k; ana purges old entries", ["event 4"]),
        ("or_set", "a adds x\na <-> b;a hums; b adds y; add b\nb hums", ["event 4", "event 6", "event 7"]),
        ("or_set", "a hums; a adds x; a syncs with b", ["event 1", "event 3"]),
        ("lww_element_set", "9:00 a adds x; 18:00 a adds y; rem a x", ["event 3"]),
    ],
)
def test_a_bad_step_between_semicolons_has_its_own_number(family, text, places):
    lines = refusal(text, family).splitlines()
    assert [line.partition(" (")[0] for line in lines] == places


@pytest.mark.parametrize(
    ("lines", "reason"),
    [
        (["join phone", "cleo joins"], "from the start"),
        (["heal", "the network heals"], "no partition"),
        (["sync all", "everyone syncs", "mia -> all"], "each pair"),
        (["clock mia -5", "mia's clock is behind", "mia sets her clock to 5"], "no clocks"),
        (["rem mia tea", "noah deletes tea"], "no remove"),
    ],
)
def test_what_a_model_leaves_out_is_said_instead_of_all_forms(lines, reason):
    for line in lines:
        message = refusal(f"write mia tea; mia -> noah; {line}", "mv_register")
        assert says(message, f"event 3 … {reason}")
        assert "reset" not in message


@pytest.mark.parametrize("line", ["send mia noah", "send mia to noah"])
def test_a_state_that_is_sent_must_say_when_it_arrives(line):
    assert says(refusal(f"add mia tea\nadd noah jam\n{line}"), "mia -> noah … at once")
    events, warnings = read(f"add mia tea\nadd noah jam\n{line} from step 1\nnoah -> mia")
    assert events[2] == ["deliver", "mia", "noah", 1]
    assert not warnings
