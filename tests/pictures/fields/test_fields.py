"""Pictures show the fields of any class as they were, and what each step changed in them."""

import ast
import asyncio
import copy
import queue
import random
import re
import threading
from dataclasses import make_dataclass
from decimal import Decimal
from html import escape
from itertools import product
from threading import Lock
from types import SimpleNamespace
from uuid import UUID

import pytest

from crdtviz import Player, Recording, ScheduleWarning, Trace, timeline
from crdtviz.models import GcFixed
from crdtviz.pictures.fields.rows import MOST_ROWS, FieldHistory, snapshot
from crdtviz.pictures.player.screens import storage
from crdtviz.pictures.replicas import field_history
from crdtviz.pictures.timelines.states_content import StateTimeline
from tests import says
from tests.notebooks.designs import OneVector, OwnTombstones
from tests.pictures.painted import words_in
from tests.pictures.timelines.reading import Picture, nothing_is_crossed_or_overlapped
from tests.search.libraries import Yjs


class Holder:
    """A replica whose only field holds any value."""

    def __init__(self, value):
        self.value = value


def rows(before, after):
    old, new = ([{"a": snapshot(Holder(value), "a", ["a", "b"])}] for value in (before, after))
    return list(dict(FieldHistory(old, new).table(0, "a"))["value"])


@pytest.mark.parametrize(
    ("before", "after", "expected"),
    [
        (0, 0, [("0", "")]),
        (9, "9", [("'9'", "new")]),
        ([0, 1, 0], [1, 1, 0], [("[1, 1, 0]", "new")]),
        (["x"], ["x", "x"], [("x", ""), ("x", "new")]),
        (["x", "y"], ["y", "x"], [("y", "new"), ("x", "")]),
        ({"x", "y"}, {"y"}, [("x", "removed"), ("y", "")]),
        ({"x": 1, "y": 1}, {"x": 2, "y": 1}, [("x: 2", "new"), ("y: 1", "")]),
        (Holder(1), Holder(2), [("value=2", "new")]),
        (None, SimpleNamespace(time=1), [("time=1", "new")]),
        ([*"anna"], [*"nna"], [("a", "removed"), ("n", ""), ("n", ""), ("a", "")]),
        ([[0, 0], [0, 0]], [[1, 0], [0, 0]], [("[0, 0]", "removed"), ("[1, 0]", "new"), ("[0, 0]", "")]),
        ([*"ooo"], [*"xox"], [("o", "removed"), ("x", "new"), ("o", ""), ("o", "removed"), ("x", "new")]),
        (None, set(), [("empty", "new")]),
        (Lock(), Lock(), [("<lock>", "")]),
    ],
)
def test_each_change_has_a_mark(before, after, expected):
    assert rows(before, after) == expected


def test_one_edit_of_a_list_with_repeated_entries_gets_one_mark():
    for letters, position in product(product("an", repeat=6), range(6)):
        longer = list(letters)
        shorter = longer[:position] + longer[position + 1 :]
        for shown in rows(longer, shorter), rows(shorter, longer):
            assert [row.text for row in shown] == longer
            assert [row.text for row in shown if not row.mark] == shorter


@pytest.mark.parametrize("filler", [0, None, "x"])
def test_a_long_field_keeps_the_entry_that_changed(filler):
    before = [filler] * 256
    after = before.copy()
    after[200] = 7
    shown = rows(before, after)
    (changed,) = [row.text for row in shown if row.mark == "new"]
    assert len(shown) == MOST_ROWS and changed.endswith("7") and says(shown[-1].text, "not shown")


def test_long_values_with_the_same_ends_stay_different():
    ends = "x" * 500
    first, second = rows(set(), {f"{ends}1{ends}", f"{ends}2{ends}"})
    assert first != second and len(first.text) < 200


@pytest.mark.parametrize("form", [str, lambda tag: tag, lambda tag: tag.hex, lambda tag: tag.int])
def test_four_random_tags_fit_into_a_row(form):
    chance = random.Random(0)
    tags = [form(UUID(int=chance.getrandbits(128))) for _ in range(4)]
    (row,) = rows({}, {"milk": set(tags)})
    assert len(row.text) < 60 and all(str(tag)[:6] in row.text for tag in tags)


@pytest.mark.parametrize("shift", [0, 64])
def test_ids_that_begin_alike_stay_different(shift):
    removed, added = rows({UUID(int=1 << shift)}, {UUID(int=2 << shift)})
    assert removed.text != added.text


@pytest.mark.parametrize("number", [1798956000123456789, 0.00012345678901234567, 9 * 10**24, -27 * 10**24])
def test_a_time_or_a_position_keeps_all_its_digits(number):
    assert rows(0, number) == [(str(number), "new")]


@pytest.mark.parametrize("number", [9 * 10**40, 27 * 10**40, -(3**200)], ids=["9e40", "27e40", "negative"])
def test_a_shortened_integer_keeps_its_magnitude(number):
    (row,) = rows(0, number)
    assert len(row.text) < 20 and float(row.text.replace("…", "")) == pytest.approx(number, rel=1e-5)


@pytest.mark.parametrize("value", ["7" * 40, Decimal("0." + "7" * 40)], ids=["text", "fraction"])
def test_other_long_runs_of_digits_get_no_power_of_ten(value):
    (row,) = rows(0, value)
    assert "777777…" in row.text and "e" not in row.text


@pytest.mark.parametrize("key_length", range(1, 25, 3))
def test_a_long_row_is_cut_between_entries(key_length):
    entries = [("a, b)", ("ana", number)) for number in range(30)]
    (row,) = rows({}, {"k" * key_length: entries})
    rest = re.sub(r"\('a, b\)', \(ana, \d+\)\)", "", row.text)
    assert re.match(r"k+: \[(, )+…(, )+\]", rest)


def test_only_the_name_and_the_members_are_hidden():
    class Named(OneVector):
        def __init__(self, me, members):
            super().__init__(me, members)
            self.group = list(members)
            self.stuck = 0
            self.writer = me

        def merge(self, source):
            self.writer = source.writer

    trace = Trace("mv_register", Named, "write a x; a -> b; reset a")
    assert list(dict(field_history(trace).table(1, "a"))) == ["values", "vector", "stuck", "writer"]


class ShowsAdded(GcFixed):
    def merge(self, source):
        super().merge(source)
        self.added |= source.added

    def view(self):
        return sorted(self.added)


def test_the_field_added_is_hidden_only_where_it_cannot_matter():
    class Own:
        def __init__(self, me, members):
            self.added = set()

    class OnlyRule(GcFixed):
        def acknowledgers(self, devices, reporters, departed):
            return reporters

    for version in GcFixed, OnlyRule, ShowsAdded, Own:
        replica = version("a", ["a"])
        for drawn in replica, Holder(replica):
            steps = [{"a": snapshot(drawn, "a", ["a"])}]
            assert ("added" in FieldHistory(steps, steps).labels) == (version in (ShowsAdded, Own))
        assert replica.added == set()


@pytest.mark.parametrize("version", [GcFixed, ShowsAdded])
def test_the_same_holds_in_the_timeline_of_a_recording(version):
    story = Recording("tombstone_gc", version, ["a", "b"])
    a, b = story.replicas
    a.add("x")
    b.merge(a)
    assert ("added is x" in timeline(story, states="fields").get_label()) == (version is ShowsAdded)


@pytest.mark.parametrize("make", [asyncio.Queue, asyncio.Event, asyncio.Lock, queue.Queue, threading.Event])
def test_a_tool_of_the_standard_library_is_one_row_and_a_users_private_fields_stay(make):
    inner = make_dataclass("Inner", ["_count"])  # it seems to be from the module `types`
    replica = SimpleNamespace(inbox=make(), waiting=[make()], _log=inner(1), _options=SimpleNamespace(size=2))
    steps = [{"a": snapshot(replica, "a", ["a"])}]
    table = {field: [row.text for row in rows] for field, rows in FieldHistory(steps, steps).table(0, "a")}
    only_type = [f"<{make.__name__}>"]
    assert table == {"inbox": only_type, "waiting": only_type, "_log._count": ["1"], "_options": ["size=2"]}


def test_the_document_of_a_library_is_never_compared():
    story = StateTimeline([Trace("text", Yjs, "insert a 0 x; a -> b; insert b 1 y; b -> a")])
    assert [len(step.cards) for step in story.steps] == [0, 1, 1, 1, 1]
    assert says(story.alt_text(), "shows xy … <Doc> … <Text>") and "(new)" not in story.alt_text()


def test_fields_show_what_the_notation_leaves_out_and_keep_a_known_cause():
    trace = Trace("tombstone_gc", "broken", "add a x; a -> c; rem a x; a -> b; ack b a; purge a")
    assert says(timeline(trace, states="fields").get_label(), "(x, a, 2) … acks … b: {a: 2} … Step 6 is at fault")


def test_a_replay_that_goes_on_after_its_recording_can_be_drawn():
    replay = Recording("or_set", OwnTombstones, ["a"]).replay()
    replay.play(("add", "a", "x"))
    assert "(x, (a, 1))" in StateTimeline([replay], "fields").alt_text()


def test_another_word_for_fields_gets_the_right_one():
    with pytest.warns(ScheduleWarning, match='states="fields"'):
        timeline(Trace("or_set", "fixed", "add a x"), states="field")


def test_a_phone_has_the_same_rows():
    player = Player("or_set", "add a x; add a y; rem a x", versions=OwnTombstones)
    (trace,) = player.traces
    live = [text for text, _, _ in dict(storage(trace, 3)[0])["live"]]
    assert live == ["(x, (a, 1))", "gone", "(y, (a, 2))"]


@pytest.mark.parametrize("markup", ["<img src=x>", "$x^{$", "&amp;"])
def test_markup_in_a_value_stays_text(markup):
    class Noted(OwnTombstones):
        def add(self, element):
            self.note = markup

    player = Player("or_set", "add a x", versions=Noted)
    assert escape(markup) in player.html() and "<img" not in player.html()
    ax = timeline(player, states=True)
    ax.figure.draw_without_rendering()
    assert repr(markup) in words_in(ax)


def test_a_wrapped_value_stays_in_its_column():
    picture = Picture([Trace("mv_register", OneVector, [("write", "a", "long words " * 9)])])
    lines = [text for text, _ in picture.card("a", 1).boxes["OneVector"] if "words" in text]
    label = next(text for text in picture.texts if text.text == "values")
    assert len(lines) > 1
    assert all(text.x > label.x + label.width for text in picture.texts if text.text in lines and text.style == "bold")


# Random values, read back from the picture

ATOMS = [0, 9, 10, -1, 2.5, None, "9", "", "None", "x", "a, b", "<b>", "it's", "empty"]


def random_value(chance):
    if chance.random() < 0.5:
        return chance.choice(ATOMS)
    return tuple(chance.sample(ATOMS, 2))


def with_random_fields(chance):
    """Return a register with further fields, whose values no replay can repeat."""

    class Noisy(OneVector):
        def __init__(self, me, members):
            super().__init__(me, members)
            self.single, self.group, self.table, self.log = None, set(), {}, []

        def write(self, value):
            super().write(value)
            self.single = random_value(chance)
            self.group ^= {random_value(chance)}
            self.table[chance.choice(ATOMS)] = random_value(chance)
            self.log = [*self.log[-2:], [random_value(chance)]]

    return Noisy


class WordsAsStrings(ast.NodeTransformer):
    def visit_Name(self, node):
        return ast.Constant(node.id)


def read_back(entries, kind):
    """Return the value that some rows stand for."""
    if not entries:
        return kind()
    template = {set: "{%s}", dict: "{%s}", list: "[%s]"}.get(kind, "%s")
    tree = ast.parse(template % ", ".join(entries), mode="eval")
    return ast.literal_eval(WordsAsStrings().visit(tree))


def entries_by_field(box, names):
    """Return the entries in a box, without the removed ones, and the fields that have a mark."""
    entries, marked = {}, set()
    for text, style in box:
        if text in names:
            field = text
            entries[field] = []
        elif text != "empty":
            if style != "quiet":
                entries[field].append(text)
            if style:
                marked.add(field)
    return entries, marked


@pytest.mark.everyday
@pytest.mark.parametrize("seed", range(20))
def test_the_drawn_values_are_those_of_the_recorded_objects(seed):
    chance = random.Random(seed)
    story = Recording("mv_register", with_random_fields(chance), ["a", "b", "c"])
    steps = []
    for _ in range(8):
        replica, other = chance.sample(story.replicas, 2)
        before = copy.deepcopy(vars(replica))
        if chance.random() < 0.7:
            replica.write(chance.choice(["x", "10", "<i>"]))
        else:
            replica.merge(other)
        steps.append((before, copy.deepcopy(vars(replica))))

    picture = Picture([story.replay()])
    nothing_is_crossed_or_overlapped(picture)
    for k, (before, after) in enumerate(steps, 1):
        box = picture.card(after.pop("me"), k).boxes["Noisy"]
        entries, marked = entries_by_field(box, after)
        assert {field: read_back(entries[field], type(after[field])) for field in after} == after
        assert marked == {field for field in after if after[field] != before[field]}
