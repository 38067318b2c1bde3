"""Slides, worksheets and the web site understand a cell as Python does, and mark the same answers as a notebook."""

import pytest
from nbformat.v4 import new_code_cell

from crdtviz import Quiz
from tools.shared.lessons import Lesson, Section, options, pieces
from tools.worksheets.build import worksheet


def sheet(*cells):
    """The parts of the worksheet for a lesson with these cells."""
    section = Section("", [piece for cell in cells for piece in pieces(cell)])
    return worksheet(Lesson("09_mine", "Mine", [section], Section("", [])))


@pytest.mark.parametrize(
    ("reply", "right", "on_slides"),
    [
        ("Correct. Yes.", True, "Yes."),
        ("Correct! Yes.", True, "Yes."),
        ("Correct", True, ""),
        ("Correct, because Ben merged.", True, "Correct, because Ben merged."),
        ("Correctness is not convergence.", False, "Correctness is not convergence."),
        ("Correction: it grows.", False, "Correction: it grows."),
        ("Correctly merged, it would stay.", False, "Correctly merged, it would stay."),
    ],
)
def test_the_same_answers_are_right_in_a_notebook_and_on_slides(reply, right, on_slides):
    asked = {"question": "Is it there?", "options": [("yes", reply)]}
    (option,) = options(asked)
    assert option["right"] == bool(Quiz.right(asked)) == right
    assert option["reply"] == on_slides


@pytest.mark.parametrize(
    ("code", "asked"),
    [
        ("Player(ask='slow-clock')", ["slow-clock"]),
        ('crdtviz.Player(\n    ask = """slow-clock""",\n)', ["slow-clock"]),
        ("name = 'slow-clock'\nPlayer(ask=name)", ["slow-clock"]),
        ("%matplotlib inline\nPlayer(ask='slow-clock')  # not a Walkthrough(…)", ["slow-clock"]),
        ("Quiz(*['later-time'], 'what-ana-sees')", ["later-time", "what-ana-sees"]),
        ("Walkthrough('lww_element_set', examples={'clock': 'slow-clock'})", []),
        ('Player("or_set", "add ana milk")  # as in "slow-clock", and in Laws(…)', []),
        ('print("slow-clock")', []),
    ],
)
def test_a_cell_asks_the_same_questions_however_it_is_written(code, asked):
    found = pieces(new_code_cell(code))
    assert [piece.text for piece in found if piece.kind != "result"] == asked


@pytest.mark.parametrize(
    ("code", "kind"),
    [
        ("from crdtviz import Player\nPlayer(ask='slow-clock')  # unlike BreakIt(…)", "vote"),
        ("from crdtviz import Exercise\nExercise('numbers', {})", "vector"),
    ],
)
def test_a_worksheet_is_not_misled_by_quotation_marks_or_comments(code, kind):
    tags = ["nbval-ignore-output"] if kind == "vector" else []
    (part,) = sheet(new_code_cell(code, metadata={"tags": tags}))
    assert part["kind"] == kind
