"""Words and amounts stand for their single steps, and a number or a letter is never guessed at."""

import csv
import io
import json

import pytest

from crdtviz import Player, Playground, Trace
from crdtviz.cli.entry import main
from tests import says
from tests.schedules.messages import read, refusal
from tests.work import counting

UP, DOWN = ["increment", "a"], ["decrement", "a"]


def typed(word, start=0):
    return [["insert", "a", start + place, letter] for place, letter in enumerate(word)]


@pytest.mark.parametrize(
    ("text", "events"),
    [
        ('a inserts "Hello" at 0', typed("Hello")),
        ("a typed “to be” at position 3", typed("to be", 3)),
        ("a inserts abc at 1", typed("abc", 1)),
        ('a.insert(2, "hi")', typed("hi", 2)),
        ("insert a 0 Hi.", typed("Hi.")),
        ("insert a 0 👍🏽", typed("👍🏽")),
        ("insert a 1 🇳🇴", typed("🇳🇴", 1)),
        ('[["insert", "a", 0, "a b"]]', typed("a b")),
        ('{"op": "insert", "user": "a", "index": 4, "text": "ok"}', typed("ok", 4)),
        ("| op | replica | pos | text |\n|---|---|---|---|\n| insert | a | 0 | hey |", typed("hey")),
        ("a deletes 2 characters at 0", [["delete", "a", 0]] * 2),
        ("a deletes 3 letters from position 1", [["delete", "a", 1]] * 3),
        ("a deleted 1 character at 5", [["delete", "a", 5]]),
        ('[{"op": "delete", "user": "a", "index": 1, "length": 2}]', [["delete", "a", 1]] * 2),
        ("op,replica,position,amount\ndelete,a,4,2", [["delete", "a", 4]] * 2),
    ],
)
def test_a_word_or_several_deletes_stand_for_their_steps(text, events):
    assert read(text, "text") == (events, [])


@pytest.mark.parametrize(
    ("text", "events"),
    [
        ("a increments by 10", [UP] * 10),
        ("9:05 a decreased by 2; a increments", [DOWN, DOWN, UP]),
        ("a increments 3 times at 9:05", [UP] * 3),
        ("a.decrement(2)", [DOWN] * 2),
        ("increment a 2", [UP] * 2),
        ('["increment", "a", 2]', [UP] * 2),
        ('["a increments by 2", {"op": "dec", "node": "a", "amount": 3}]', [UP, UP, DOWN, DOWN, DOWN]),
        ("op,replica,to,Amount\ninc,a,,2.0\nmerge,a,b,\ndec,a,,", [UP, UP, ["merge", "a", "b"], DOWN]),
        ("a increments by 1000", [UP] * 1000),
    ],
)
def test_an_amount_stands_for_its_steps(text, events):
    assert read(text, "counter") == (events, [])


def test_the_number_of_a_step_counts_single_steps():
    trace = Trace("counter", "fixed", "a increments by 3\na -> b from step 2", ["a", "b"])
    assert trace.views(len(trace)) == [[3], [2]]


@pytest.mark.parametrize(
    ("family", "text", "said"),
    [
        ("or_set", "1. a <-> b\n2. a adds milk\n3. a removes milk\n4. a -> b from step 2", "line 4 … step 3"),
        ("or_set", "Step 1: a adds x; a adds y\nStep 2: a -> b from step 1", "line 2 … step 2"),
        ("or_set", "01) a adds x\n    a adds y\n02) deliver a b 1", "line 3 … step 2"),
        ("or_set", "0. a adds x\n1. a adds y\n2. a -> b from step 1", "line 3 … step 2"),
        ("or_set", "1. a adds x\n# 2. a adds y\n3. a adds z\n4. a <-> b\n5. a -> b from step 3", "line 5 … step 2"),
        ("counter", "1. a increments by 10\n2. a decrements\n3. a -> b from step 2", "line 3 … step 11"),
        ("counter", "step,op,from,to,amount,sent\n1,inc,a,,5,\n2,deliver,a,b,,1", "line 3 … step 5"),
        ("counter", '["1. a increments by 3", "2. a -> b from step 1"]', "event 4 … step 3"),
    ],
)
def test_a_step_number_is_refused_if_the_writer_counts_in_another_way(family, text, said):
    assert says(refusal(text, family), said)


@pytest.mark.parametrize("sent", [0, 1])
def test_a_step_number_is_clear_if_both_ways_of_counting_agree(sent):
    events, messages = read(f"1. a adds milk\n2. a <-> b\n3. a -> b from step {sent}")
    assert events[-1] == ["deliver", "a", "b", sent] and not messages


@pytest.mark.everyday
@pytest.mark.parametrize(
    ("family", "text"),
    [
        ("counter", "a increments by 1000000000"),
        ("counter", "a increments by 600\na decrements by 401"),
        ("counter", "; ".join(["a increments by 999"] * 2000)),
        ("counter", json.dumps([["increment", "a", 1000]] * 1000)),
        ("counter", "op,replica,amount\nincrement,a,1000000000000"),
        ("text", f"insert a 0 {'x' * 1001}"),
        ("text", "a deletes 1000000000 characters at 0"),
    ],
    ids=lambda value: value[:30],
)
def test_too_many_steps_are_refused_at_once(family, text):
    with counting() as work:
        assert "1,000" in refusal(text, family)
    assert work.calls < 1_200_000  # about twice as many as the worst case needs


@pytest.mark.parametrize("amount", ["0", "-3", "1.5", "many", "9:05"])
def test_an_amount_that_is_no_positive_integer_is_refused(amount):
    assert says(refusal(f"op,replica,amount\nincrement,a,{amount}", "counter"), f"line 2 … amount … {amount}")
    assert refusal(f"a increments by {amount}", "counter")


@pytest.mark.parametrize(
    ("family", "text"),
    [
        ("counter", "op;replica;amount\nincrement;a;1.000"),
        ("counter", "a increments\na increments by 1.000"),
        ("text", "op;replica;position\ndelete;a;1.000"),
        ("lww_element_set", "op;replica;item;time\nadd;a;x;1.000"),
        ("lww_element_set", "a adds x at 999\na removes x at 1.000"),
    ],
)
def test_a_number_that_may_be_one_or_a_thousand_is_refused(family, text):
    assert says(refusal(text, family), "line 2 … 1.000 … point")


@pytest.mark.parametrize(
    "line",
    ["a deletes 2 at 0", 'a deletes "1" at 0', "delete a 3 at 1", "a removed '7'", "delete a 0 2", "a deletes 2 chars"],
)
def test_a_delete_with_an_unclear_number_is_refused(line):
    assert "line 1" in refusal(line, "text")


@pytest.mark.parametrize("line", ["a deletes at 2 at 5", "a deletes 2 at 9:05", "a deletes 2 at time 5", "a.delete(2)"])
def test_a_position_that_is_clear_can_have_a_time(line):
    assert read(line, "text") == ([["delete", "a", 2]], [])


@pytest.mark.parametrize("line", ["a inserts 2 x at 0", "a inserts space at 0", "a types 3 characters"])
def test_an_insert_that_may_be_a_description_is_refused(line):
    assert line in refusal(line, "text")


@pytest.mark.parametrize("separator", ",;\t")
@pytest.mark.parametrize("header", [[], [["op", "replica", "position", "letter"]]])
def test_the_letters_in_a_cell_are_taken_literally(separator, header):
    for letters in [*" ’“'#\n\",;\t.|\xa0", "it’s", " to be ", "one\ntwo", "//"]:
        file = io.StringIO()
        csv.writer(file, delimiter=separator).writerows([*header, ["insert", "a", 0, letters], ["insert", "a", 0, "y"]])
        assert read(file.getvalue(), "text", ["a"]) == ([*typed(letters), *typed("y")], []), letters


def test_after_a_cell_with_a_line_break_lines_keep_their_numbers():
    assert "line 5" in refusal('letter,op,replica,position\r\n"\r\n",insert,a,0\r\nx,insert,a,1\r\nx,jump,a,1', "text")


@pytest.mark.parametrize(
    "row", ["insert, a, 0, x", "insert,a,0,x ", "insert,a,0,x  # first", "insert,a,0,“x”", "a,insert,0,'x'"]
)
def test_what_stands_around_one_letter_is_still_no_part_of_it(row):
    assert read(row, "text", ["a"]) == (typed("x"), [])


def test_the_playground_shows_the_single_steps():
    playground = Playground("counter", "ana increments by 2  # twice\nana -> ben")
    assert playground.story.value == "increment ana\nincrement ana  # twice\nana -> ben"


@pytest.mark.parametrize(("letter", "seen"), [(" ", '" "'), ("\n", "↵"), ("\t", "⇥"), ("\u2003", "␣")])
def test_white_space_can_be_seen_in_sentences_and_pictures(letter, seen):
    player = Player("text", [("insert", "ben", 0, letter)], ["ben"], "fixed", graph=True)
    assert str(player).count(seen) == 2
    assert player.timeline.short(1) == ("+", f"{seen} at 0")
    page = player.html().replace("&#34;", '"')
    in_a_cell = "␣" if letter == " " else seen
    assert f'class="is value new">{seen}' in page and f">{in_a_cell}</text>" in page


def test_texts_that_differ_only_in_spaces_do_not_look_the_same():
    schedule = 'a inserts "x  y" at 0; a -> b; b deletes at 1'
    assert says(str(Player("text", schedule, ["a", "b"], "fixed")), "b shows x␣␣y … b shows x y")


def test_a_set_without_tombstones_has_nothing_to_purge(tmp_path, capsys):
    (tmp_path / "steps.txt").write_text("a adds x\na purges\na removes x\na -> b\nb purges", encoding="utf-8")
    assert main(["run", "tombstone_gc", "crdtviz.models.variants:PlainSet", str(tmp_path / "steps.txt")]) == 0
    assert "5. b tries to purge" in capsys.readouterr().out


@pytest.mark.parametrize("words", ["a character at 1", "a letter at position 1", "a char from index 1"])
def test_a_character_is_one_character(words):
    assert read(f"ana deletes {words}", "text") == read("delete ana 1", "text")
