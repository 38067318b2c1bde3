"""The edges of each form: the last line that it still reads, and the first that it must reject."""

import json

import pytest

from crdtviz import FAMILIES, ScheduleError, read_schedule, show_schedule
from crdtviz.schedules.parsing.formats import is_json, parse_with_doubts
from crdtviz.schedules.parsing.phrases import Reader
from tests import says
from tests.schedules.messages import read

OR_SET = FAMILIES["or_set"].events


def events_of(text):
    """The events of a text in which `;` separates the events and `/` their parts."""
    return [[int(part) if part.isdigit() else part for part in event.split("/")] for event in text.split("; ")]


@pytest.mark.parametrize(
    ("text", "events"),
    [
        ('ana adds "it’s"', "add/ana/it’s"),
        ("ana adds “it’s”", "add/ana/it’s"),
        ("ana adds «oat milk»", "add/ana/oat milk"),
        ("ana adds 'a\"\"b'", 'add/ana/a""b'),
        ('ana adds "to"', "add/ana/to"),
        ('"and" adds "."', "add/and/."),
        ("**ana** adds *tea*", "add/ana/tea"),
        ("[9:05] add ana tea", "add/ana/tea"),
        ("[ana] add tea", "add/ana/tea"),
        ("- on adds tea\nana -> on", "add/on/tea; merge/ana/on"),
        ("A\n```\nadd a x\n```\nB\n```\nadd a y\n```\nC\n```\nadd a z", "add/a/x; add/a/y; add/a/z"),
        ('["add", "a", "x"]\n\n["add", "a", "y"]', "add/a/x; add/a/y"),
        ('[["add", "a", "x"], ["add", "a", "y"]]', "add/a/x; add/a/y"),
        ("op,device,item\nadd,ana,tea\nana -> ben", "add/ana/tea; merge/ana/ben"),
        ('op, device, item\nadd, ana, "tea, green"', "add/ana/tea, green"),
        ("op,device,item\nadd,ana,tea|", "add/ana/tea|"),
        ("add,device,tea\nadd,ana,action\nadd,ana,note", "add/device/tea; add/ana/action; add/ana/note"),
        ("add,ana,oat milk,,", "add/ana/oat milk"),
        ("| add | ana | oat milk |", "add/ana/oat milk"),
        ('add,old phone,"tea, green"', "add/old phone/tea, green"),
        ("add ana, oat milk", "add/ana/oat milk"),
        ("old phone,add,tea", "add/old phone/tea"),
        ("reset,old phone", "reset/old phone"),
        ("add,ana,the tea", "add/ana/the tea"),
        ("ana adds x\nadd, ana, y:", "add/ana/x; add/ana/y:"),
        ("add copy tea\nana adds x", "add/copy/tea; add/ana/x"),
        ("ana -> Device A", "merge/ana/Device A"),
        ("ben merges from Node 12", "merge/Node 12/ben"),
        ("Add user tea\nAdd ana B\nana -> user", "add/user/tea; add/ana/B; merge/ana/user"),
        ("Merge ana mom's", "merge/ana/mom's"),
        ("Add reset tea\nreset adds x", "add/reset/tea; add/reset/x"),
        ("| reset | old phone |\n|add|ana|oat milk", "reset/old phone; add/ana/oat milk"),
        ('add,old phone,"tea"', "add/old phone/tea"),
        ("ana -> mom's", "merge/ana/mom's"),
        ("merge ana into ben's list at 9:05", "merge/ana/ben"),
        ("ana -> on", "merge/ana/on"),
        ("copy -> ana", "merge/copy/ana"),
        ("the phone -> ana\nana adds tea", "merge/phone/ana; add/ana/tea"),
        ("ana adds x=1", "add/ana/x=1"),
        ("ana adds tea\nsync from ana to ben from step 1", "add/ana/tea; deliver/ana/ben/1"),
        ("ana adds tea\nsync ana -> ben from step 1", "add/ana/tea; deliver/ana/ben/1"),
        ("ana loses its data and starts again", "reset/ana"),
        ('"copy" adds tea\n"add" pulls from "copy"\n"save".add("x")', "add/copy/tea; merge/copy/add; add/save/x"),
        ('ana `adds` tea\n"ana","add","jam"', "add/ana/tea; add/ana/jam"),
        ('add,"back",tea\nadd;"all";jam', "add/back/tea; add/all/jam"),
        ("add removed tea\nremoved -> ben", "add/removed/tea; merge/removed/ben"),
        ("add ana at; merge ana ben", "add/ana/at; merge/ana/ben"),
        ("t1: ana adds milk\n[t2] ana -> ben\nT3 rem ben milk", "add/ana/milk; merge/ana/ben; rem/ben/milk"),
        ("t1 phone: add milk\nt2 old tablet: add tea", "add/phone/milk; add/old tablet/tea"),
        ("t1: add milk\nt1 -> t2\nt2 removes milk", "add/t1/milk; merge/t1/t2; rem/t2/milk"),
        ('"t1 phone": add milk', "add/t1 phone/milk"),
        ("INFO:root:ana adds milk\nDEBUG:my_app.sync:ana -> ben", "add/ana/milk; merge/ana/ben"),
        ("INFO:__main__:phone: add milk\nINFO:phone: add tea", "add/phone/milk; add/phone/tea"),
        ("INFO:9:05 ana adds milk\nTRACE ana: add tea", "add/ana/milk; add/ana/tea"),
    ],
)
def test_what_a_form_still_reads(text, events):
    assert read(text)[0] == events_of(events)


@pytest.mark.parametrize(
    ("family", "text", "events"),
    [
        ("lww_map", "1. ana sets title to my at time 5. ana shows title: my.", "set/ana/title/my/5"),
        ("lww_map", 'ana sets the "my" to x at 5', "set/ana/my/x/5"),
        ("lww_map", "ana: set a=b=c 5", "set/ana/a/b=c/5"),
        ("lww_map", "ana: set a= b 5", "set/ana/a/b/5"),
        ("lww_element_set", "@5 ana adds tea. ana -> ben.", "add/ana/tea/5; merge/ana/ben"),
        ("lww_element_set", "@5 add ana tea 6", "add/ana/tea/6"),
        ("lww_element_set", '[["Add", "ana", "tea", 5.0]]', "add/ana/tea/5"),
        ("lww_element_set", "ana adds at @5", "add/ana/at/5"),
        ("lww_element_set", "t1: ana adds tea\nt2 ana: rem tea at 9", "add/ana/tea/1; rem/ana/tea/9"),
        ("lww_element_set", "t1: add tea 5", "add/t1/tea/5"),
        ("text", "ana inserts the character x at 0; ana deletes the character at 0", "insert/ana/0/x; delete/ana/0"),
        ("tombstone_gc", "ana adds x; my printer observes ana", "add/ana/x; observe/printer/ana"),
        ("tombstone_gc", "printer reports to ana, but has no list", "observe/printer/ana"),
    ],
)
def test_what_the_forms_of_other_data_types_read(family, text, events):
    assert read(text, family)[0] == events_of(events)


@pytest.mark.parametrize(
    ("text", "said"),
    [
        ("ana adds 'oat milk", "quotation"),
        ('ana adds "a" "b', "quotation"),
        ("ana adds", 'not understood … "add phone milk"'),
        ("ana: add", 'not understood … "add phone milk"'),
        ("ana adds oat milk", 'oat milk" … not understood … "…" around … space'),
        ("Add to the", 'not understood … "add phone milk"'),
        ("Merge the ana", 'not understood … "phone -> tablet"'),
        ("it adds to", "not understood"),
        ("ana adds =", "not understood"),
        ("copy adds tea", 'adds -> tea … "…" around'),
        ("put: add tea", 'add add tea … "…" around'),
        ("INFO add tea", "not understood"),
        ("INFO:phone:add oat milk", "not understood"),
        ("INFO:error:ana -> ben", "marked error"),
        ("INFO:root:again adds tea", "not understood"),
        ("ana adds the", '"the" … name'),
        ('ana adds "x"y', "not understood"),
        ("ana syncs on", "not understood"),
        ("= adds tea", "not understood"),
        ("ana -> ben's dog", "not understood"),
        ("ana's list adds tea", "not understood"),
        ("ana BC -> ben", "not understood"),
        ("device ana -> ben", "not understood"),
        ("hello ana -> ben", "not understood"),
        ('old "phone": add tea', "not understood"),
        (": add tea", "not"),
        ("ana", "not understood"),
        ("()", "not"),
        ("add,,tea", "replica … missing"),
        ('add,ana,x "a,b"', "not understood"),
        ("1. ana adds tea; 2. nonsense", "not understood"),
        ("ana shows tea. ana adds tea.", "not understood"),
        ("ana adds tea from step 0", "not understood"),
        ("ana <-> ben from step 0", "not understood"),
        ("nonsense from step 0", "not understood"),
        ("ana -> ben from step one", "not understood"),
        ("ana -> ben from step ٠", "not understood"),
        ("ana -> ben at home", "not understood"),
        ('ana -> ben at "5"', "not understood"),
        ("ana: reset 5", "not understood"),
        ("@5 ana adds", 'not understood … "add phone milk"'),
        ("merge(a, merge(b, c)", "not understood"),
        ("merge(a, b, c)", "not understood"),
        ("merge(a)", "not"),
        ("well I think that on my very old phone: add tea", "not understood"),
        ("merge(it, a)", "not"),
        ("merge(a, it)", "not"),
        ("merge(=, a)", "not"),
        ("merge(a, bb", "not"),
        ("op,device,food,drink\nadd,ana,tea,x", 'column … "drink", "food" … element'),
        ("op,device,time\nadd,ana,5", "needs … replica … element"),
    ],
)
def test_what_no_form_reads_is_named_with_its_cause(text, said):
    events, [message] = read(text)
    assert events is None and says(message, f"line … {said}")


@pytest.mark.parametrize(
    ("family", "text", "said"),
    [
        ("lww_map", "set ana title to 5", "needs … time is missing"),
        ("lww_map", "ana sets title to x", "needs … time is missing"),
        ("lww_map", "ana sets title to to at 5", "not"),
        ("lww_map", "ana sets to to x at 5", "not"),
        ("lww_map", "ana: set a->b 5", "not"),
        ("lww_map", "ana sets my to x at 5", "not"),
        ("lww_element_set", "ana adds tea", "needs … time is missing"),
        ("lww_element_set", "ana adds tea 5 at 6", "not understood"),
        ("lww_element_set", "@5 ana adds tea. ana removes tea.", "not understood"),
        ("lww_element_set", "add ana oat milk 5", 'oat milk 5" … "…" around … space'),
        ("lww_element_set", '[["add", "ana", "tea", 5.5]]', "integer … 5.5"),
        ("lww_element_set", '[["add", "ana", "tea", 9007199254740992.0]]', "integer"),
        ("causal_context", "ana adds x\nben gets ana's change the 1", "not understood"),
        ("or_set", '[["add", "a", "x"]\n["add" "b"]]', "not JSON … delimiter: line 2"),
        ("or_set", '[{"op": "add", "device": "a"}]', "takes 2 arguments … not 1"),
        ("or_set", '[{"op": "jump"}]', 'unknown event "jump"'),
        ("or_set", '[{"op": ["add"], "x": 1}]', "unknown event"),
        ("or_set", '[{"device": "a"}]', "is a list … device"),
        ("or_set", '[["add", "a", "x"], 5]', "event 2 … is a list … 5"),
        ("or_set", '["jump"]', 'is a list … "jump"'),
        ("or_set", '[["add", 1, "x"]]', "replica … string"),
        ("or_set", "add anna x\nmerge annas anna", "same replica"),
    ],
)
def test_what_is_missing_or_malformed_is_named(family, text, said):
    events, [message] = read(text, family)
    assert events is None and says(message, said)


@pytest.mark.parametrize(
    ("family", "event"),
    [
        ("lww_element_set", ["add", "a", 5]),
        ("lww_map", ["set", "a", "x"]),
        ("lww_map", ["set", "a", "x", 5]),
        ("or_set", ["add", "a"]),
    ],
)
def test_a_missing_time_is_blamed_only_if_nothing_else_is_missing(family, event):
    with pytest.raises(ScheduleError, match="arguments") as caught:
        read_schedule([event], ["a"], FAMILIES[family].events)
    assert "missing" not in str(caught.value)


@pytest.mark.parametrize(
    ("text", "names"),
    [
        ("add a etc.", ["etc."]),
        ("add a etc.\nadd a tea", ["etc.", "tea"]),
        ("add a tea\nadd a etc.", ["tea", "etc."]),
        ("add a milk.\n\nadd a tea.", ["milk", "tea"]),
        ("add a my\nadd a: x", ["my", "x"]),
        ("\ufeffadd a x:", ["x:"]),
        ("add a: 'x #1'  # it's", ["x #1"]),
        ('add a: "it\'s #1" #2', ["it's #1"]),
    ],
)
def test_our_own_format_keeps_its_marks_unless_every_line_is_a_sentence(text, names):
    events, messages = read(text)
    assert [event[2] for event in events] == names and not messages
    assert ("a:" in text) == (events[-1][1] == "a:")


@pytest.mark.parametrize("name", ["at", "to", "etc.", "a b."])
def test_names_that_look_like_parts_of_a_sentence_are_written_so_that_they_read_back(name):
    schedule = [["set", "a", name, name, 5]] * 2
    assert read(show_schedule(schedule), "lww_map") == (schedule, [])


@pytest.mark.parametrize(
    ("text", "what"), [("Steps:\n", "headings"), ("Add a x\n", "events"), ('["add", "a", "x"]\n', "events")]
)
def test_the_first_line_above_the_limit_is_rejected(monkeypatch, text, what):
    monkeypatch.setattr("crdtviz.schedules.parsing.formats.EVENTS", 3)
    monkeypatch.setattr("crdtviz.schedules.reading.EVENTS", 3)
    assert read(text * 3)[0] is not None
    assert says(read(text * 4)[1][0], what)


@pytest.mark.slow
def test_a_very_long_cell_is_no_crash():
    assert read("add,a," + "x" * 140_000)[0] is None


def test_names_that_look_like_parts_of_a_sentence_are_quoted_once():
    assert show_schedule([("set", "a", "at", "it's so.", 5)]) == "set a 'at' 'it'\"'\"'s so.' 5"


def test_a_number_that_is_no_time_may_follow_a_replica_called_at():
    assert read("add b x\ndelta b at 1", "causal_context")[1] == []


def test_a_time_in_json_may_be_0():
    assert read('[["Add", "a", "x", 0]]', "lww_element_set")[0] == [["add", "a", "x", 0]]


def test_json_keeps_its_clocks_and_a_parsed_text_can_be_checked_later():
    text = " " + json.dumps({"schedule": [["add", "a", "x"]], "clocks": {"a": -5}})
    reading = parse_with_doubts(text, OR_SET)
    assert is_json(text) and not is_json("add a x") and reading.parsed.clocks == {"a": -5}
    assert read_schedule(reading, ["a"], OR_SET)[0] == [("add", "a", "x")]


@pytest.mark.parametrize(
    ("grammar", "text", "event"),
    [
        ({"deliver": ("replica", "element")}, "ana delivers tea", ["deliver", "ana", "tea"]),
        ({"move": ("replica", "element", "number")}, "move tea on ana 2", ["move", "ana", "tea", 2]),
        ({"merge": ("replica",)}, "ana merges", ["merge", "ana"]),
        ({"rem": ("replica",)}, "ana removes tea", None),
        ({"add": ("replica", "element")}, "ana -> ben", None),
        ({"deliver": ("replica", "element", "value"), **OR_SET}, "ana -> ben from step 0", None),
    ],
)
def test_a_users_events_may_have_our_names_with_other_arguments(grammar, text, event):
    assert [step.event for step in Reader(grammar).steps(text)] == ([event] if event else [])
