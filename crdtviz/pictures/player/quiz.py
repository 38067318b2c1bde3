"""The questions of the lessons, and the quiz: a page with multiple-choice questions.

quiz.html contains all replies; quiz.css shows the chosen one.
"""

import tomllib
from collections.abc import Iterable, Sequence
from functools import cache
from pathlib import Path
from typing import Any

from markupsafe import soft_str

from ...base.errors import ScheduleError, pick
from ...base.words import short
from .pages import CellOutput, render, says_correct


@cache
def questions() -> dict[str, dict[str, Any]]:
    """Return the questions of all lessons by name, in the order of the lessons. questions.toml describes their form."""
    return tomllib.loads(Path(__file__).with_name("questions.toml").read_text(encoding="utf-8"))


def is_pair(option: Any) -> bool:
    """Return whether an option is an answer and a reply. A word of two letters is not."""
    return isinstance(option, (tuple, list)) and len(option) == 2


def question(asked: str | dict[str, Any]) -> dict[str, Any]:
    """Return a question of the lessons by its name, or one of your own with its answers and replies as text.

    Raises ScheduleError for an unknown name, and unless a question has a text, and options with a reply each.
    """
    if isinstance(asked, str):
        return questions()[pick(asked, questions(), "question")]
    options = asked.get("options") if isinstance(asked, dict) else None
    options = list(options) if isinstance(options, Iterable) else []
    if not (options and asked.get("question") and all(map(is_pair, options))):
        form = '{"question": text, "options": [(answer, reply), …]}'
        raise ScheduleError(f"a question has the form {form}, not {short(asked)}")
    return asked | {"options": [(soft_str(answer), soft_str(reply)) for answer, reply in options]}


class Quiz(CellOutput):
    """Multiple-choice questions with a reply to each answer, as a page that needs no kernel.

    >>> options = [("Ana's", "No, a merge only reads her copy."), ("Ben's", "Correct.")]
    >>> Quiz({"question": "Ben merges Ana's copy. Whose list can change?", "options": options})

    questions: each is {"question": text, "options": [(answer, reply), …]}, as in the `ask` of a Player, or the name of
        a question of the lessons. The reply to a right answer begins with the word "Correct". To draw the options as
        a row of boxes, in which a choice includes all boxes before it, add "boxes": a state for each option, "yes"
        (present), "no" (missing) or "" (neither).
    """

    def __init__(self, *questions: str | dict[str, Any]):
        self.questions = [question(asked) for asked in questions]

    def __str__(self) -> str:
        return "\n".join(f"{asked['question']} {', '.join(self.right(asked))}" for asked in self.questions)

    @staticmethod
    def right(asked: dict[str, Any]) -> Sequence[str]:
        """Return the right answers to a question."""
        return [option for option, reply in asked["options"] if says_correct(reply)]

    def html(self) -> str:
        """Return the questions as HTML, with their style, for use in any page."""
        with_boxes = [{"boxes": None} | asked for asked in self.questions]
        return render("quiz.html", ["page", "choices", "quiz"], questions=with_boxes)
