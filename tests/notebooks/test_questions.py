"""The questions of the lessons: one right answer each, at different places, and nothing on the page gives it away."""

import re
from collections import Counter

import nbformat
import pytest

from crdtviz import Player
from crdtviz.pictures.player.quiz import questions
from tests.notebooks.execute import CORE, EVERY

VOTES = {name: asked for name, asked in questions().items() if "schedule" in asked}


def right(asked):
    """The place of the right answer, from 0."""
    (place,) = [place for place, (_, reply) in enumerate(asked["options"]) if reply.startswith("Correct.")]
    return place


def sources(path, kind="code"):
    return [cell.source for cell in nbformat.read(path, as_version=4).cells if cell.cell_type == kind]


@pytest.mark.parametrize("name", questions())
def test_each_question_has_exactly_one_reply_that_begins_with_correct(name):
    right(questions()[name])
    assert sum("correct" in reply.lower() for _, reply in questions()[name]["options"]) == 1


def test_votes_have_their_right_answers_at_different_places():
    places = Counter(right(asked) for asked in VOTES.values())
    assert {0, 1, 2} == {*places} and max(places.values()) <= len(VOTES) / 2


@pytest.mark.parametrize("path", CORE, ids=lambda path: path.stem)
def test_the_votes_of_a_lesson_differ_in_their_right_place(path):
    asked = re.findall(r'ask="(.*?)"', "\n".join(sources(path)))
    assert len({right(VOTES[name]) for name in asked}) == min(len(asked), 3)


def test_some_programs_are_right():
    assert sum(Player(ask=name).traces[0].name == "fixed" for name in VOTES) >= 2


def test_each_question_is_asked_once():
    code = "\n".join(source for path in EVERY for source in sources(path))
    asked = [name for call in re.findall(r"(?:ask=|Quiz\().*", code) for name in re.findall(r'"([\w-]+)"', call)]
    current = [name for name in questions() if name != "how-long-in-memory"]  # a walkthrough has it as an example
    rule = "the lessons ask each question of questions.toml once, in the order of that file"
    assert [name for name in asked if name in questions()] == current, rule


@pytest.mark.parametrize("path", CORE, ids=lambda path: path.stem)
def test_no_answer_can_be_read_in_code(path):
    """Some viewers show the code of folded cells."""
    for source in sources(path):
        assert "Correct" not in source
        assert not ("ask=" in source and re.search("broken|attempt|fixed", source, re.I)), source
