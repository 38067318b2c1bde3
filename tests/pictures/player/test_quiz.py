"""The quiz: each choice has its reply, and no two questions share their buttons."""

import re

import pytest

from crdtviz.pictures.player import Quiz

SUM = {"question": "1 + 1?", "options": [("1", "One more."), ("2", "Correct."), ("<3", "Too much.")]}


def test_a_quiz_is_a_page_with_a_reply_after_each_option():
    page = Quiz(SUM, SUM | {"boxes": ["yes", "yes", "no"]}).html()
    assert re.findall(r'name="(quiz\d)">([^<]+)</label><p class="reply" role="status">([^<]+)', page) == [
        (name, *said)
        for name in ("quiz1", "quiz2")
        for said in (("1", "One more."), ("2", "Correct."), ("&lt;3", "Too much."))
    ]
    assert page.count('right"><input') == 2 and 'class="no"' in page and "<script" not in page


def test_in_a_terminal_it_says_the_right_answer():
    assert str(Quiz(SUM)) == "1 + 1? 2"


@pytest.mark.parametrize("boxes", [None, [], ["yes"]])
def test_an_option_without_a_box_gets_an_empty_one(boxes):
    classes = re.findall(r'<label class="([^"]*)"', Quiz(SUM | {"boxes": boxes}).html())
    assert classes == ["yes" if boxes else "", " right", ""]
