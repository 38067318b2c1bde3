"""Editors turn what is typed into operations, lose none of it, and draw the tree of letters."""

import json
import random
import re
from html import unescape
from itertools import permutations

import pytest
from hypothesis import given
from hypothesis import strategies as st

from crdtviz import Editors, ScheduleError
from crdtviz.models import TextFixed
from crdtviz.widgets.games.editors import LETTERS, edits
from tests import says


def texts(editors):
    return [field.value for field in editors.fields.values()]


def type_at(editors, name, position, letters):
    """Press one key after another."""
    field = editors.fields[name]
    for at, letter in enumerate(letters, position):
        field.value = field.value[:at] + letter + field.value[at:]


class Browser:
    """A field in a browser that runs the script. The kernel gets its text and its log only when they are delivered."""

    def __init__(self, editors, name, cursor):
        self.field, self.log = editors.fields[name], editors._logs[name]
        self.before, self.after = self.field.value[:cursor], self.field.value[cursor:]
        self.entries = json.loads(self.log.value)

    def edit(self, typed="", backspaces=0, deletes=0):
        self.before = self.before[: len(self.before) - backspaces] + typed
        self.after = self.after[deletes:]
        self.entries.append([self.before + self.after, len(self.after)])

    def deliver_log(self):
        self.log.value = json.dumps(self.entries)

    def deliver_text(self):
        self.field.value = self.before + self.after

    def deliver(self):
        self.deliver_log()
        self.deliver_text()


def exchange(editors):
    for button in editors.buttons.values():
        button.click()
    return texts(editors)


def tree_read_by_rows(editors, name):
    letters = re.findall(r">([^<>]+) <small>", editors.trees[name].value)
    return unescape("".join(letters)).replace("␣", " ")


@given(st.text("ab ", max_size=6), st.text("ab ", max_size=6), st.integers(0, 8))
def test_the_edits_turn_any_text_into_any_other(old, new, cursor):
    replica = TextFixed("ana", ["ana"])
    for position, letter in enumerate(old):
        replica.insert(position, letter)
    for kind, _, *arguments in edits("ana", old, new, cursor):
        getattr(replica, kind)(*arguments)
    assert replica.view() == new


def test_a_word_stays_in_one_piece_although_one_of_its_letters_is_also_the_next_in_the_text():
    editors = Editors("fixed", "tea")
    type_at(editors, "ana", 0, "hot ")
    type_at(editors, "ben", 0, "mint ")
    assert exchange(editors) == ["mint hot tea"] * 2
    assert tree_read_by_rows(editors, "ana") == "mint hot tea"


def type_word(browser, word, chance):
    """Type a word with some slips that are corrected. A busy kernel gets several keys at once, in either message."""
    for letter in word:
        browser.edit(letter)
        if chance.random() < 0.2:
            browser.edit(chance.choice("ab"))
            browser.edit(backspaces=1)
        if browser.log.value == "[]":
            browser.deliver_log()  # nothing holds back the first message
        for deliver in chance.sample([browser.deliver_log, browser.deliver_text], chance.randint(0, 2)):
            deliver()
    browser.deliver()


@pytest.mark.everyday
@pytest.mark.parametrize("seed", range(40))
def test_random_words_with_repeated_letters_stay_in_one_piece(seed):
    chance = random.Random(seed)
    text, anas, bens = ("".join(chance.choices("ab", k=chance.randint(2, 5))) for _ in range(3))
    cursor = chance.randint(0, len(text))
    editors = Editors("fixed", text)
    type_word(Browser(editors, "ana", cursor), anas, chance)
    type_word(Browser(editors, "ben", cursor), bens, chance)
    assert exchange(editors) == [text[:cursor] + bens + anas + text[cursor:]] * 2


@pytest.mark.parametrize(("key", "text"), [("backspaces", "a-aa"), ("deletes", "aa-a")])
def test_among_equal_letters_the_one_at_the_cursor_is_deleted(key, text):
    editors = Editors("fixed", "aaaa")
    ana, ben = Browser(editors, "ana", 2), Browser(editors, "ben", 2)
    ana.edit(**{key: 1})
    ben.edit("-")
    ana.deliver()
    ben.deliver()
    assert exchange(editors) == [text] * 2


@pytest.mark.parametrize("order", list(permutations(["log", "text", "send"])), ids="-".join)
def test_a_late_key_and_a_send_can_arrive_in_any_order(order, monkeypatch):
    monkeypatch.setattr("crdtviz.widgets.games.editors.LATE", 60)
    editors = Editors("fixed", "tea")
    type_at(editors, "ana", 0, "hot ")
    ben = Browser(editors, "ben", 3)
    ben.edit("s")
    ben.deliver()
    ben.edit("!")
    messages = {"log": ben.deliver_log, "text": ben.deliver_text, "send": editors.buttons["ana"].click}
    for name in order:
        messages[name]()
    assert texts(editors) == ["hot tea", "hot teas!"]


def test_a_log_that_is_ahead_of_its_field_or_behind_it_does_not_change_the_field():
    editors = Editors()
    ana = Browser(editors, "ana", 0)
    ana.edit("a")
    ana.deliver_log()
    assert texts(editors) == ["", ""]
    ana.edit("b")
    ana.deliver_text()
    assert texts(editors) == ["ab", ""]


def test_a_paste_that_is_too_long_and_is_shortened_at_once_is_accepted():
    editors = Editors()
    ana = Browser(editors, "ana", 0)
    ana.edit("x" * (LETTERS + 1))
    ana.edit(backspaces=1)
    ana.deliver()
    assert exchange(editors) == ["x" * LETTERS] * 2


def test_without_the_script_a_word_can_begin_like_the_one_after_it():
    editors = Editors("fixed", "tea")
    type_at(editors, "ana", 0, "two ")
    type_at(editors, "ben", 0, "the ")
    assert exchange(editors) == ["the two tea"] * 2


def test_the_status_tells_unsent_edits_from_texts_that_have_diverged():
    editors = Editors("attempt", "at")
    assert says(editors.says.value, "same text")
    type_at(editors, "ana", 0, "h")
    type_at(editors, "ben", 0, "c")
    assert says(editors.says.value, "not been sent")
    assert exchange(editors) == ["chat", "hcat"]
    assert says(editors.says.value, "different texts")
    editors.again.click()
    assert texts(editors) == ["at", "at"] and tree_read_by_rows(editors, "ben") == "at"


def test_a_replaced_selection_keeps_what_the_other_typed_inside_it():
    editors = Editors("fixed", "a cat!")
    editors.fields["ana"].value = "a dog!"
    type_at(editors, "ben", 3, "h")
    assert exchange(editors) == ["a dogh!"] * 2
    assert editors.trees["ben"].value.count("<s>") == 3


@pytest.mark.parametrize(("late", "text"), [(60, "hot tea pot"), (0, "tea pot")])
def test_keys_that_a_send_has_overtaken_do_not_delete_what_was_sent(late, text, monkeypatch):
    """The same change at a later time is a writer who replaces the text."""
    monkeypatch.setattr("crdtviz.widgets.games.editors.LATE", late)
    editors = Editors("fixed", "tea")
    type_at(editors, "ana", 0, "hot ")
    type_at(editors, "ben", 3, " ")
    exchange(editors)
    editors.fields["ben"].value = "tea pot"
    assert exchange(editors) == [text] * 2


def test_a_key_right_after_a_send_is_an_edit_of_the_new_text(monkeypatch):
    monkeypatch.setattr("crdtviz.widgets.games.editors.LATE", 60)
    editors = Editors("fixed", "tea")
    type_at(editors, "ana", 0, "hot ")
    editors.buttons["ana"].click()
    type_at(editors, "ben", 3, ",")
    assert texts(editors) == ["hot tea", "hot, tea"]


@pytest.mark.parametrize("pasted", ['<b>&"x"</b>', "שלום 🙂", "  a\xa0;#", "-> 1"])
def test_a_pasted_text_arrives_as_it_is_and_stays_text(pasted):
    editors = Editors()
    editors.fields["ben"].value = pasted
    assert exchange(editors) == [pasted] * 2
    assert editors.trees["ana"].value.count("<li>") == len(pasted)
    assert "><<" not in editors.trees["ana"].value


def test_writers_can_be_told_apart_without_colour():
    editors = Editors("fixed", "a")
    type_at(editors, "ben", 1, "t")
    assert re.findall("<small>(.*?)</small>", editors.trees["ben"].value) == ["1 A", "2 B"]


def test_a_text_that_is_too_long_stays_in_its_field_until_it_is_shortened():
    editors = Editors("fixed", "tea")
    long = "tea" + "x" * LETTERS
    editors.fields["ana"].value = long
    assert says(editors.says.value, f"{LETTERS} letters … Start again")
    assert texts(editors) == [long, "tea"] and all(button.disabled for button in editors.buttons.values())
    editors.fields["ana"].value = long[:LETTERS]
    assert exchange(editors) == [long[:LETTERS]] * 2 and not editors.buttons["ana"].disabled
    editors.fields["ana"].value += "x"
    editors.fields["ana"].value = long[:LETTERS]
    assert says(editors.says.value, "same text")


def test_a_learners_rule_decides_where_a_letter_appears():
    editors = Editors(lambda self, new: len(self.letters), "at")
    type_at(editors, "ana", 0, "c")
    assert texts(editors) == ["atc", "at"]


def raises(self, new):
    return self.lettres if new.letter == "!" else len(self.letters)


def never_ends(self, new):
    while new.letter == "!":
        pass
    return len(self.letters)


@pytest.mark.parametrize(("rule", "said"), [(raises, "stopped with … lettres"), (never_ends, "did not finish")])
def test_an_error_in_a_rule_is_shown_and_keeps_what_was_typed(rule, said, monkeypatch):
    editors = Editors(rule, "tea")
    with monkeypatch.context() as patch:
        patch.setattr("crdtviz.user_code.limits.TAP_SECONDS", 0.25)
        editors.fields["ana"].value = "tea! Now"
    assert says(editors.says.value, said) and texts(editors) == ["tea! Now", "tea"]
    assert editors.fields["ana"].disabled
    editors.again.click()
    type_at(editors, "ana", 3, "s")
    assert exchange(editors) == ["teas"] * 2


def test_a_rule_that_fails_on_the_first_text_is_reported_too():
    assert says(Editors(lambda self, new: None, "tea").says.value, "stopped with TypeError")


@pytest.mark.parametrize("arguments", [("fixt",), (dict,), ("fixed", "x" * (LETTERS + 1)), ("fixed", ["ana", "ben"])])
def test_wrong_arguments_are_refused(arguments):
    with pytest.raises(ScheduleError):
        Editors(*arguments)


@pytest.mark.parametrize("anas", ["a big cup", "herbs"])
def test_typing_over_the_whole_text_keeps_a_first_letter_that_the_old_text_had_too(anas):
    editors = Editors("fixed", "hot tea")
    for name, text in {"ana": anas, "ben": "milk"}.items():
        editors.fields[name].value = text[0]
        type_at(editors, name, 1, text[1:])
    assert exchange(editors) == [f"milk{anas}"] * 2


def test_backspace_in_a_text_of_two_letters_deletes_only_one():
    assert edits("ana", "at", "a", 2) == [("delete", "ana", 1)]


def test_the_editors_deliver_edits_and_also_the_messages_of_a_widget(monkeypatch):
    editors, sent = Editors("fixed", "tea"), []
    monkeypatch.setattr(editors.comm, "send", lambda data, buffers: sent.append((data["content"], buffers)))
    editors.focus()
    editors.send({"n": 1}, [b"x"])
    editors.send(content={"n": 2}, buffers=[b"y"])
    assert sent == [({"do": "focus"}, None), ({"n": 1}, [b"x"]), ({"n": 2}, [b"y"])]
    type_at(editors, "ana", 3, "m")
    editors.buttons["ana"].click()
    assert texts(editors) == ["team", "team"]
