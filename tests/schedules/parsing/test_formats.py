"""Schedules as people and other programs write them: every form gives the events of our own, or a message."""

from random import Random
from unittest.mock import patch

import pytest
from hypothesis import given
from hypothesis import strategies as st

from crdtviz import ScheduleError, read_schedule
from crdtviz.schedules.parsing.phrases import Reader
from crdtviz.schedules.reading import named_replicas
from tests import says
from tests.cases import everyday, slow_except
from tests.schedules.forms import FORMS, GRAMMARS, LWW, OR, OWN, PIECES, read, read_long_line
from tests.work import counting

# test_doubts.py says which texts are read without a warning
pytestmark = pytest.mark.filterwarnings("ignore::crdtviz.ScheduleWarning")
REPLICAS = ["phone", "tablet", "n1", "my laptop"]
ITEMS = ["milk", "oat milk", "C#", "issue#12", "2%", "naïve", "снег", "a.b", "10:30", "x-y"]


def random_schedule(grammar, chance, spaces):
    """Each kind of event once, and up to two more. Whether the schedule makes sense does not matter here."""
    replicas, items = ([name for name in names if spaces or " " not in name] for names in (REPLICAS, ITEMS))
    pools = {"timestamp": [0, 5, 42, 99], "number": range(1, 10), "outsider": ["printer"]}
    pools |= {"text position": [0, 5, 42, 99], "letter": "xaI5é%"}
    pools |= dict.fromkeys(("replica", "source", "destination", "leaver"), replicas)
    kinds = [*grammar, *chance.choices([*grammar], k=chance.randrange(3))]
    chance.shuffle(kinds)
    return [(kind, *(chance.choice(pools.get(role, items)) for role in grammar[kind])) for kind in kinds]


@pytest.mark.everyday
@pytest.mark.parametrize("form", FORMS)
def test_every_form_reads_back(form):
    chance, spaces = Random(form), form != "our own sentences"  # these have no quotes
    for grammar in GRAMMARS.values():
        schedules = [random_schedule(grammar, chance, spaces) for _ in range(3)]
        if form != "full stops":  # a single one could be part of the name
            schedules.append(schedules[0][:1])
        for schedule in schedules:
            assert read_schedule(FORMS[form](schedule, grammar), REPLICAS, grammar)[0] == schedule


@pytest.mark.parametrize(
    "text",
    [
        "add phone milk\nsync phone tablet\nremove tablet milk",
        "Insert phone milk\nCopy phone tablet\nDeleted tablet milk",
        "phone adds milk\ntablet reads phone's list\ntablet removes milk",
        "phone adds milk\ntablet merges phone\ntablet deletes milk",
        "add milk to phone\nsync phone to tablet\nremove milk from tablet",
        "Steps to reproduce:\n1. on phone: add milk\n2. then phone syncs to tablet\n3. tablet removes milk.",
        "phone: add milk\nphone -> tablet\ntablet: remove milk",
        "phone: add milk  # first\ntablet <- phone // then\n\ntablet: remove milk",
        "phone.add('milk');\ntablet.merge(phone);\ntablet.remove('milk');",
        "1. phone.add(milk); 2. then phone -> tablet; 9:05 tablet.remove(milk);",
        "add(phone, milk)\nmerge(phone, tablet)\nremove(tablet, milk)",
        "1. phone adds milk. phone shows milk.\n2. tablet merges phone's copy. tablet shows milk.\n"
        "3. tablet removes milk. broken: tablet shows milk. Should be: nothing. Because …",
        "phone adds milk; tablet merges phone's copy; tablet removes milk.",
        "My test\n\nTime,Device,Action,Item\n10:05,phone,Add,milk\n10:06,phone,Push,tablet\n10:07,tablet,Remove,milk",
        "op;from;to;key\nadd;phone;;milk\nmerge;phone;tablet;\nrem;tablet;;milk",
        "|action|who|what|\n|---|---|---|\n| add | phone | milk |\n| send | phone | tablet |\n| rem | tablet | milk |",
        '[{"type": "ADD", "device": "phone", "item": "milk"}, {"type": "sync", "from": "phone", "to": "tablet"}, '
        '{"type": "delete", "device": "tablet", "item": "milk"}]',
        '{"events": [["add", "phone", "milk"], ["sync", "phone", "tablet"], ["rem", "tablet", "milk"]]}',
        '["add phone milk", "phone -> tablet", "rem tablet milk"]',
        "[['add', 'phone', 'milk'], ['merge', 'phone', 'tablet'], ['rem', 'tablet', 'milk'],]",
        "// a comment\n[[“add”, “phone”, “milk”], [“merge”, “phone”, “tablet”], [“rem”, “tablet”, “milk”]]",
    ],
)
def test_what_people_write(text):
    assert read(text) == OWN


@pytest.mark.parametrize(
    "text",
    [
        "phone: set note to text at 5\nremove phone note 6",
        "phone sets note to text at time 5\nphone removes note at time 6",
        "phone: set note = text @5\nphone: delete note @6",
        "update phone note text 5\nphone: rem note 6",
        "INFO phone set note=text @5\nINFO phone delete note @6",
        "time,device,op,key,value\n5,phone,put,note,text\n6,phone,delete,note,",
        '{"op": "set", "node": "phone", "key": "note", "value": "text", "ts": 5}\n["rem", "phone", "note", 6]',
    ],
)
def test_writes_of_a_key(text):
    assert read(text, GRAMMARS["lww_map"]) == [("set", "phone", "note", "text", 5), ("rem", "phone", "note", 6)]


@pytest.mark.parametrize(
    ("text", "events"),
    [
        ("9:00 phone: set count to 3", [("set", "phone", "count", "3", 32400)]),
        ('9:00 PM phone sets title to "to do"', [("set", "phone", "title", "to do", 75600)]),
        ("Old phone: set x 1 at 5", [("set", "Old phone", "x", "1", 5)]),
        (
            "Time\tDevice\tAction\tText\tNote\n5\tphone\tset\tGroceries\ttitle",
            [("set", "phone", "title", "Groceries", 5)],
        ),
        (
            '{"deviceId": "phone", "type": "set", "noteId": "title", "content": 3, "updatedAt": 5}',
            [("set", "phone", "title", "3", 5)],
        ),
    ],
)
def test_words_that_only_connect_are_no_values(text, events):
    assert read(text, GRAMMARS["lww_map"]) == events


@pytest.mark.parametrize(
    ("text", "events"),
    [
        ("merge (b,merge(a,c))", [("merge", "a", "c"), ("merge", "b", "c")]),  # as in basho/riak_dt#82
        ("phone -> server -> tablet", [("merge", "phone", "server"), ("merge", "server", "tablet")]),
        ("my phone syncs to the server", [("merge", "phone", "server")]),
        ("milk added on phone", [("add", "phone", "milk")]),
        ("phone: add #12", [("add", "phone", "#12")]),
        (
            "phone adds '#urgent'\nphone adds #home # and then?",
            [("add", "phone", "#urgent"), ("add", "phone", "#home")],
        ),
        ("my old laptop: add milk", [("add", "my old laptop", "milk")]),
        ("phone -> tablet at 9:05", [("merge", "phone", "tablet")]),
    ],
)
def test_devices_are_found_in_a_sentence(text, events):
    assert read(text) == events


@pytest.mark.parametrize(
    "text",
    ["sync your desktop", "sync the phone", "merge your desktop", "phone syncs again", "phone merges changes"]
    + ["phone: set count to 3", "phone edits Groceries", "set phone title 5", "phone sets note to hello world at 5"],
)
def test_ordinary_words_are_no_devices_and_nothing_is_guessed(text):
    for grammar in (OR, GRAMMARS["lww_map"]):
        with pytest.raises(ScheduleError, match="line 2"):
            read(f"merge phone tablet\n{text}", grammar)


@pytest.mark.parametrize(
    "sentences",
    [
        "phone merge server|phone merges server|phone merged server|phone: Merged server",
        "phone pull server|phone pulls server|phone pulled server|phone got server|phone downloaded from server",
        "server send phone|server sends phone|server sent phone|server pushed to phone|server is merged into phone",
        "phone syncs server's changes|phone synced server's changes|phone copied server's list",
        "phone copies from server|phone fetched data from server|server uploads its changes to phone",
        "merge server's changes into phone|sync phone from server|pull from server to phone",
        "sync: server -> phone|server -> phone's list|phone <- server|server⟶phone",
    ],
)
def test_tense_and_wording_never_change_the_direction(sentences):
    for text in sentences.split("|"):
        assert read_schedule(text, ["phone", "server"], OR)[0] == [("merge", "server", "phone")], text


@pytest.mark.everyday
@given(st.text("at5 =>-<.;:,|#/*`'’@()[]", min_size=1, max_size=12))
def test_text_in_quotes_is_never_changed(name):
    for form in (
        'phone adds "{}"',
        '1. phone.add("{}")',
        "**phone**: add “{}”.  # a remark",
        'Add "{}" to phone at 9:05',
    ):
        assert read(form.format(name)) == [("add", "phone", name)]
    assert read(f'phone sets "{name}" to "{name}" at 5', GRAMMARS["lww_map"]) == [("set", "phone", name, name, 5)]


@pytest.mark.parametrize(
    ("family", "text", "own"),
    [
        ("tombstone_gc", "ana confirms to ben what it has received", "ack ana ben"),  # as version 0.2 prints it
        ("tombstone_gc", "ack ana to ben\nana acks ben\nAck ana -> ben", "ack ana ben\n" * 3),
        ("tombstone_gc", "purge on ana\nana was reset\nana.purge()", "purge ana\nreset ana\npurge ana"),
        (
            "mv_register",
            "ana writes x=1\nana: set to a->b\nana wrote C#",
            "write ana x=1\nwrite ana a->b\nwrite ana C#",
        ),
        ("or_set", "add: ana milk\nana: add: the milk\n[ana] add milk\nadd(ana, milk)", "add ana milk\n" * 4),
        ("or_set", "1 adds milk\n1 -> 2 -> 3\n| 2 | add | 5 |", "add 1 milk\nmerge 1 2\nmerge 2 3\nadd 2 5"),
        ("or_set", "mom's adds it's\nnext <-> on-prem", 'add "mom\'s" "it\'s"\nmerge next on-prem\nmerge on-prem next'),
        ("or_set", "ana adds tea. ana -> ben. ben shows tea. ben -> eva.", "add ana tea\nmerge ana ben\nmerge ben eva"),
        ("mv_register", "42 is written to ana", "write ana 42"),
        ("or_set", "node 1 adds tea\nana;add;oat milk", "add 'node 1' tea\nadd ana 'oat milk'"),
        ("or_set", "Add ana tea\nadd ana 'ben'\"'\"'s'", 'add ana tea\nadd ana "ben\'s"'),
        ("or_set", "Add copy milk\nAdd copy tea", "add copy milk\nadd copy tea"),
        ("or_set", 'ana adds "a ""big"" one"\nana adds cafe\u0301', "add ana 'a \"big\" one'\nadd ana café"),
        ("lww_map", "set the title to x on ana at 5\ntitle was changed to x by ana ts=5", "set ana title x 5\n" * 2),
        ("lww_map", "ana: set title: x 5\nset title on ana to x at t=5", "set ana title x 5\n" * 2),
    ],
)
def test_sentences_mean_what_our_own_format_says(family, text, own):
    assert read(text, GRAMMARS[family]) == read(own, GRAMMARS[family])


def test_the_events_of_a_new_data_type_have_forms_too():
    counter = {"raise": ("replica", "number"), "merge": ("source", "destination")}
    assert read("ana raises 2\nraise 2 on ana\nRaise ana 2", counter) == [("raise", "ana", 2)] * 3


def test_a_sync_in_both_directions_is_two_merges():
    assert read("phone <-> tablet") == [("merge", "phone", "tablet"), ("merge", "tablet", "phone")]


@pytest.mark.parametrize(
    ("text", "times"),
    [
        ("add phone milk 2026-06-19T14:18:00Z\nrem phone milk 2026-06-19T14:19:00+00:00", [1781878680, 1781878740]),
        ("add phone milk 2026-06-19 14:18\nrem phone milk 2026-06-19 16:19:00+0200", [1781878680, 1781878740]),
        ("2026-06-19 14:18:00 add phone milk\n2026-06-19 14:19:00 rem phone milk", [1781878680, 1781878740]),
        ("[14:18:00.25] add phone milk\n[14:18:01] rem phone milk", [51480250, 51481000]),
        ("1781878680 add phone milk\n1781878740 rem phone milk", [1781878680, 1781878740]),
        ("19.06.2026 14:18 phone: add milk\n[19.06.26, 14:19:00] phone: remove milk", [1781878680, 1781878740]),
        ("06/19/2026 2:18 PM add phone milk\n06/19/2026 2:19 PM rem phone milk", [1781878680, 1781878740]),
        ("2026/06/19 14:18 add phone milk\nJun 19, 2026 14:19:00 rem phone milk", [1781878680, 1781878740]),
        (
            "time;device;op;item\n19.06.2026 14:18;phone;add;milk\n19.06.2026 14:19;phone;rem;milk",
            [1781878680, 1781878740],
        ),
        ("4.3. 18:00 add phone milk\n5.3. 9:00 rem phone milk", [68580000, 68634000]),
        ("t=5 phone adds milk\nAt time 6, phone removes milk", [5, 6]),
        ("[@5] phone adds milk\nat 6: phone removes milk", [5, 6]),
        ("add phone milk at time 5\nrem phone milk @6", [5, 6]),
        ("add,phone,milk,5.0\nrem,phone,milk,6.0", [5, 6]),
        ('[{"op": "add", "node": "phone", "item": "milk", "ts": "5"}, ["rem", "phone", "milk", "6"]]', [5, 6]),
    ],
)
def test_dates_and_times_of_day_are_timestamps(text, times):
    assert read(text, LWW) == [("add", "phone", "milk", times[0]), ("rem", "phone", "milk", times[1])]


@pytest.mark.parametrize(
    "times",
    ["03/04/2024 9:00 … 03/05/2024 9:00", "22:00 … 07:00", "2024-03-04 22:00 … 23:00", "9:05 … 1710234902"]
    + ["1710234902 … 1710234903500"],
)
def test_times_that_cannot_be_compared_are_refused(times):
    one, other = times.split(" … ")
    with pytest.raises(ScheduleError, match="line [12]"):
        read(f"{one} phone: add milk\n{other} phone: remove milk", LWW)


def test_a_number_in_a_list_is_no_time():
    with pytest.raises(ScheduleError, match="line 1.*timestamp"):
        read("1. add phone milk\n2. rem phone milk", LWW)


@pytest.mark.parametrize(
    ("text", "said"),
    [
        ("add Phone milk\nmerge phone tablet", 'line 2 … "Phone" … "phone" … --replicas'),
        ("add phone milk\nmerge phnoe tablet", 'line 2 … "phone" … "phnoe"'),
        ("add phone milk\nmerge phone tablet\nrem tabet milk", 'line 3 … "tablet" … "tabet"'),
        ("add phone milk\nmerge phome tablet", 'line 2 … "phone" … "phome"'),
        ('[["add", "phone", "milk"], ["merge", "phone ", "tablet"]]', 'event 2 … "phone" … "phone "'),
        ("Move a note to Android.", 'line 1 … "Move a note … "add  … "rem  … ->'),
        ("add phone milk\nsync phone with tablet", "line 2 … phone -> tablet … phone <-> tablet"),
        ("add phone oat milk", 'line 1 … "…" around … space'),
        ('phone: add "oat milk', 'line 1 … "…"'),
        ("add milk phone\nadd eggs tablet\nphone -> tablet", 'line 1 … "phone" … add "phone" "milk"'),
        ("event,replica,element\nadd,phone,milk\ntotal,,1", 'line 3 … "total'),
    ],
)
def test_what_stays_unclear_is_named_with_its_line(text, said):
    with pytest.raises(ScheduleError) as caught:
        read(text)
    assert says(str(caught.value), said) and len(str(caught.value).splitlines()) == 1


@pytest.mark.parametrize(
    "names",
    ["a A", "node-a node-b", "nodeA nodeB", "phone1 phone2", "vm1 vm2", "Dana Dan", "daniel daniela", "maria marta"],
)
def test_names_that_only_look_alike_stay_two_replicas(names):
    one, other = names.split()
    assert named_replicas(f"add {one} milk\nmerge {one} {other}", OR) == [one, other]


def test_replicas_that_are_listed_may_look_alike():
    text = "add Phone milk\nmerge Phone phone"
    assert read_schedule(text, ["Phone", "phone"], OR)[0][1] == ("merge", "Phone", "phone")
    listed = '{"schedule": [["merge", "Phone", "phone"]], "replicas": ["Phone", "phone"]}'
    assert named_replicas(listed, OR) == ["Phone", "phone"]


def test_our_own_format_is_read_as_it_stands():
    """A word that means something elsewhere, a time or a mark is part of a name here, as in version 1."""
    text = "add sync: remove\nadd 10:30 -\nmerge 10:30 sync:\nadd -> 'a, b'  # → c"
    assert read(text) == [
        ("add", "sync:", "remove"),
        ("add", "10:30", "-"),
        ("merge", "10:30", "sync:"),
        ("add", "->", "a, b"),
    ]


def test_a_long_chain_of_arrows_without_an_end_is_refused():
    with pytest.raises(ScheduleError, match="not understood"):
        read("a -> " * 2000)


@pytest.mark.parametrize(
    ("line", "said"), [("phone: add milk\n", "events.*1,000"), everyday("Steps:\n", "headings.*1,000")]
)
def test_lines_beyond_the_limit_are_not_read(line, said):
    with patch.object(Reader, "steps", autospec=True, side_effect=Reader.steps) as steps:
        with pytest.raises(ScheduleError, match=said):
            read_schedule(line * 3000, REPLICAS, OR)
    assert 1000 <= steps.call_count < 1010


@pytest.mark.everyday
@pytest.mark.parametrize("piece", slow_except(PIECES, "'a "))
def test_the_work_grows_in_proportion_to_the_length_of_a_line(piece):
    """`make bench ARGS=input` measures the time too, which includes that of regular expressions."""
    with counting() as short:
        read_long_line(piece, 6_000)
    with counting() as long:
        read_long_line(piece, 60_000)
    assert long.calls < 15 * short.calls  # the square would be 100 times as much
