"""Reading schedules: what is accepted, what is refused and in which words, and that text reads back."""

import json

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from crdtviz import FAMILIES, ScheduleError
from crdtviz.base.errors import pick
from crdtviz.base.words import short
from crdtviz.schedules.events import grammar
from crdtviz.schedules.reading import named_replicas, read_schedule
from crdtviz.schedules.writing import sentence, show_event, show_schedule
from tests import says
from tests.cases import slow_except
from tests.schedules.words import single_letters

GRAMMARS = {name: family.events for name, family in FAMILIES.items()}
NAMES = st.text(min_size=1, max_size=6).filter(lambda name: not any(0xD800 <= ord(c) <= 0xDFFF for c in name))
LWW, DELTAS, GC = GRAMMARS["lww_element_set"], GRAMMARS["causal_context"], GRAMMARS["tombstone_gc"]


def read(schedule, replicas=("a", "b"), grammar=LWW):
    return read_schedule(schedule, replicas, grammar)


def refused(schedule, replicas=("a", "b"), grammar=LWW):
    """The message with which a schedule is refused; it is a ValueError, in one printable line."""
    with pytest.raises(ScheduleError) as caught:
        read(schedule, replicas, grammar)
    message = str(caught.value)
    assert isinstance(caught.value, ValueError) and message.encode() and len(message.splitlines()) == 1
    return message


def test_lists_and_tuples_become_tuples():
    assert read([["add", "a", "x", 1], ("merge", "a", "b")]) == (
        [("add", "a", "x", 1), ("merge", "a", "b")],
        ("a", "b"),
    )
    assert read([]) == ([], ("a", "b"))


@pytest.mark.parametrize(
    "text",
    [
        "add a milk 1\nmerge a b",
        "\ufeffadd a milk 1\nmerge a b",
        "# a list\nadd a milk 1  # the first\n\n   \nmerge a b\n",
        "add a milk 1\r\nmerge a b\r\n",
        "add\ta\tmilk\t1\nmerge\ta  b",
        "add a \"milk\" 1\nmerge 'a' b",
        '[["add", "a", "milk", 1], ["merge", "a", "b"]]',
        '\n  [["add", "a", "milk", 1],\n ["merge", "a", "b"]]\n',
    ],
)
def test_text_in_its_many_forms(text):
    assert read(text)[0] == [("add", "a", "milk", 1), ("merge", "a", "b")]


def test_quotes_comments_and_numbers_as_names():
    assert read('add a "oat milk # 2%" 0')[0] == [("add", "a", "oat milk # 2%", 0)]
    assert read('add 1 2 3\nmerge 1 "2 b"', ["1", "2 b"])[0] == [("add", "1", "2", 3), ("merge", "1", "2 b")]
    assert read('add a "milk" 1 # the first')[0] == [("add", "a", "milk", 1)]
    assert read("", ["a"])[0] == read("# nothing\n", ["a"])[0] == []


def test_a_hash_or_a_backslash_inside_a_name_is_part_of_it():
    text = "add a issue#12 1 # the first\nadd a C# 2\t# and\n  # nothing\nadd a C:\\new\\ 3\nadd a '# 4' 4#"
    with pytest.raises(ScheduleError, match="event 4"):
        read(text)
    names = [event[2] for event in read(text[:-1])[0]]
    assert names == ["issue#12", "C#", "C:\\new\\", "# 4"]


@pytest.mark.parametrize(
    "event, said",
    [
        ([], '["add", "replica", "element", "timestamp"] … []'),
        ("add", '["add", "replica", "element", "timestamp"] … "add"'),
        (None, "None"),
        ({"add": 1}, "{'add': 1}"),
        (["fly", "a"], '"fly" … "add", "rem", "merge"'),
        ([7, "a"], "7"),
        ([["add"], "a"], "['add']"),
        (["add", "a", "x"], "3 … add replica element timestamp … 2"),
        (["merge", "a", "b", "a"], '2 … merge source destination … 3 … "…"'),
        (["add", "c", "x", 1], 'replica "c" … "a", "b"'),
        (["merge", "a", "c"], 'replica "c" … "a", "b"'),
        (["merge", "", "a"], 'source … ""'),
        (["add", 1, "x", 1], "replica … 1"),
        (["add", "a", None, 1], "element … None"),
        (["add", "a", "", 1], 'element … ""'),
        (["add", "a", 3, 1], "element … 3"),
        (["add", "a", ["x"], 1], "element … ['x']"),
        (["add", "a", b"x", 1], "element … b'x'"),
        (["add", "a", "\ud800", 1], "element … surrogate"),
        (["add", "a", "x", True], "timestamp … integer … 0 … True"),
        (["add", "a", "x", -1], "timestamp … integer … 0 … -1"),
        (["add", "a", "x", 1.0], "timestamp … integer … 0 … 1.0"),
        (["add", "a", "x", float("nan")], "timestamp … integer … 0 … nan"),
        (["add", "a", "x", "1"], 'timestamp … integer … 0 … "1"'),
        (["add", "a", "x", None], "timestamp … integer … 0 … None"),
        (["add", "a", "x", 2**63], "timestamp … 9223372036854775807"),
        (["add", "a", "x", 10**5000], "timestamp … 9223372036854775807"),
        (["add", "a", "x", -(10**5000)], "timestamp … integer … 0"),
    ],
)
def test_a_bad_event_is_named_with_what_would_be_right(event, said):
    assert says(refused([["add", "a", "x", 1], event]), f"event 2 … {said}")


@pytest.mark.parametrize("number", [0, -1, True, 1.5, "1", None])
def test_a_delta_is_numbered_from_one(number):
    assert says(refused([["delta", "a", "b", number]], grammar=DELTAS), f"event 1 … number … 1 … {short(number)}")


def test_an_observer_is_no_member():
    assert read([["observe", "o", "a"]], grammar=GC)[0] == [("observe", "o", "a")]
    assert says(refused([["observe", "b", "a"]], grammar=GC), 'event 1 … "b" … member … observer')


@pytest.mark.parametrize(
    "schedule",
    [None, 3, True, {}, {"a": 1}, {"add"}, b"add a x 1", iter(()), (e for e in [["merge", "a", "b"]]), object()],
)
def test_a_schedule_is_a_list_or_a_text(schedule):
    assert says(refused(schedule), "schedule … list")


@pytest.mark.parametrize(
    "replicas, said",
    [
        ([], 'one … ["a", "b"]'),
        ((), 'one … ["a", "b"]'),
        (["a", "b", "a"], '"a" … twice'),
        ("ab", 'list … "ab"'),
        (None, "list … None"),
        ({"a": 1}, "list"),
        ({"a"}, "list"),
        (iter("ab"), "list"),
        (["a", ""], 'name 2 … ""'),
        (["a", 1], "name 2 … 1"),
        (["a", True], "name 2 … True"),
        ([["a"]], "name 1 … ['a']"),
        (["\udfff"], "name 1 … surrogate"),
    ],
)
def test_replicas_are_named_once_each(replicas, said):
    assert says(refused([], replicas), f"replicas … {said}")


@pytest.mark.parametrize(
    "text, said",
    [
        ("add a x", "event 1 … add … replica … element … timestamp"),
        ("merge a b\n# so\n\nadd a x soon", 'event 2 (line 4) … timestamp … integer … 0 … "soon"'),
        ("add a x -1", 'timestamp … "-1"'),
        ("add a x 1.5", 'timestamp … "1.5"'),
        ("add a x １", 'timestamp … "１"'),
        ("add a x " + "9" * 5000, "timestamp … integer"),
        ("add a x " + "9" * 900, "timestamp … 9223372036854775807"),
        ('merge a b\nadd a "x 1', 'event 2 (line 2) … "…"'),
        ('add a "" 1', 'event 1 … element … ""'),
        ("fly a b", 'event 1 … "fly a b" … "add '),
        ('"" a b', "event 1 … a b"),
        ("[", "JSON"),
        ("[1]", "event 1 … list"),
        ('["schedule"]', "event 1 … list"),
        ('[["add", "a", "x", NaN]]', "nan"),
        ('[["add", "a", "x", ' + "9" * 5000 + "]]", "JSON"),
        ("[" * 100_000, "JSON"),
        ("[" * 900 + "]" * 900, "event 1"),
        ('{"plans": []}', "schedule … list"),
        ('{"schedule": null}', "schedule … no counterexample"),
        ("{", "JSON"),
        ("\x00", "event 1"),
        ("add a \ud800 1", "event 1 … element … surrogate"),
    ],
)
def test_bad_text_is_refused(text, said):
    assert says(refused(text), said)


def test_our_own_json_reads_back():
    output = '{"schedule": [["merge", "b", "a"]], "replicas": ["a", "b"], "shows": []}'
    assert read(output)[0] == [("merge", "b", "a")] and named_replicas(output, LWW) == ["a", "b"]
    assert named_replicas(output.replace('["a", "b"]', "null"), LWW) == ["b", "a"]


def test_a_refusal_names_people_in_order():
    names = list("dbac")
    assert says(refused([], names * 2), 'replicas … "a", "b", "c", "d" … twice')
    assert says(refused([["merge", "z", "a"]], names), 'event 1 … "z" … "a", "b", "c", "d"')


def test_a_refusal_says_no_more_than_it_needs():
    assert refused([["merge", "a"]]).endswith("not 1"), "quotes are no remedy where something is missing"
    assert says(refused([["\ud800", "a"]]), 'event 1 … "\\ud800"')
    assert (short("x" * 40), short("x" * 41)) == (f'"{"x" * 40}"', f'"{"x" * 39}…')


@pytest.mark.everyday
def test_a_refusal_stays_short_whatever_it_quotes():
    class Hostile:
        def __repr__(self):
            raise RuntimeError("no")

    nested = []
    for _ in range(100_000):
        nested = [nested]
    for value in (Hostile(), nested, "x" * 10_000, list(range(10_000)), {"k": "v" * 9999}):
        assert len(short(value)) <= 45
        assert len(refused([["add", "a", value, 1]] if not isinstance(value, str) else [[value]])) < 200


def test_one_argument_and_none_to_choose_from_are_said_as_such():
    assert says(refused([["purge"]], grammar=GC), "1 argument (purge replica)")
    with pytest.raises(ScheduleError, match="none"):
        pick("once", {}, "semantics")


def test_a_notebook_shows_the_message_alone():
    assert ScheduleError("no event")._render_traceback_() == ["ScheduleError: no event"]


def test_dict_and_list_subclasses_are_read_as_what_they_are():
    class Events(list):
        pass

    assert read(Events([Events(["merge", "a", "b"])]))[0] == [("merge", "a", "b")]


def schedules_of_any_names(grammar):
    integers = st.integers(1, 2**63 - 1)
    positions = st.integers(1, 2**63 - 1000)  # the further letters of a word need positions too
    by_role = {"timestamp": integers, "number": integers, "text position": positions}

    def form(kind, roles):
        values = [by_role.get(role, NAMES) for role in roles]
        return st.tuples(st.just(kind), *values)

    return st.lists(st.one_of([form(kind, roles) for kind, roles in grammar.items()]), max_size=5)


@pytest.mark.everyday
@pytest.mark.parametrize("family", slow_except(GRAMMARS, "tombstone_gc"))
@pytest.mark.filterwarnings("ignore:.*is never added:crdtviz.ScheduleWarning")
def test_what_is_shown_reads_back(family):
    grammar = GRAMMARS[family]

    @settings(max_examples=30)  # the data types differ only in their events
    @given(schedules_of_any_names(grammar))
    def check(schedule):
        names = named_replicas(schedule, grammar) or ["a"]
        outsiders = {event[1] for event in schedule if event[0] == "observe"}
        if not outsiders & set(names):
            for text in (show_schedule(schedule), json.dumps(schedule)):
                assert read_schedule(text, names, grammar)[0] == [*single_letters(schedule)]

    check()


@pytest.mark.parametrize("name", [*'#"\\\n\r\x85\u2028\t [é🥛１', "a b", "it's", "x\n", "[x", "'\"", "$(x)"])
def test_awkward_names_read_back(name):
    schedule = [("add", name, name, 1), ("merge", name, "a")]
    assert read(show_schedule(schedule), [name, "a"])[0] == schedule


def test_a_grammar_is_written_as_a_text():
    assert grammar("add: replica, element; purge: replica") == {"add": ("replica", "element"), "purge": ("replica",)}


def test_events_in_words():
    assert show_event(("add", "a", "oat milk", 3)) == "add a 'oat milk' 3"
    assert show_schedule([("add", "a", "x", 1), ("merge", "a", "b")]) == "add a x 1\nmerge a b"
    assert show_schedule([]) == "" and show_schedule("add a x 1") == "add a x 1"
    assert sentence(("count", "a")) == "a counts", "a kind of event that only a new type has"
    assert show_schedule([("add", "é", "x", 1)]) == "add é x 1"
    assert show_schedule([("add", "é", "x\n", 1)]) == '[["add", "é", "x\\n", 1]]'


def test_named_replicas_come_in_order_of_first_appearance():
    assert named_replicas("merge b a\nobserve o c\nadd b x", GC) == ["b", "a", "c"]  # an observer is no replica
    assert named_replicas([None, [], ["merge", 1, "b"], ["fly", "z"], [["x"]], 7], GC) == ["b"]
    assert named_replicas(None, GC) == []


@pytest.mark.parametrize(
    ("most", "make", "said"),
    [
        (1000, lambda n: ([("merge", "a", "b")] * n, ["a", "b"]), "schedule … 1,001 events … 1,000"),
        (50, lambda n: ([], [str(number) for number in range(n)]), "replicas … 51 … 50"),
        (200, lambda n: ([("add", "a", "x" * n, 1)], ["a"]), "event 1 … element … 201 … 200"),
        (500_000, lambda n: ("#" * n, ["a"]), "schedule … 500,001 … 500,000"),
    ],
)
def test_what_reaches_a_limit_is_read_and_what_passes_it_is_told_so(most, make, said):
    assert read(*make(most))
    assert says(refused(*make(most + 1)), said)


@pytest.mark.parametrize(
    "text",
    [
        "add: replica,new element;merge:source,destination",
        "add: replica, new element; merge: source, destination;",
        "add: replica, new element\nmerge: source, destination",
        "\r\n  add : replica,\r\n    new  element;\r\n  merge: source, destination;\r\n",
    ],
)
def test_white_space_and_a_final_semicolon_do_not_matter_in_a_grammar(text):
    assert grammar(text) == {"add": ("replica", "new element"), "merge": ("source", "destination")}


@pytest.mark.parametrize(
    "text",
    [
        "",
        None,
        "add replica, element",
        "add:",
        ": replica",
        "add: replica,, element",
        "add: replica element",
        "add: replica, element merge: source, destination",
        "add: replica; add: replica, element",
    ],
)
def test_any_other_grammar_is_refused(text):
    with pytest.raises(ScheduleError, match="grammar"):
        grammar(text)
