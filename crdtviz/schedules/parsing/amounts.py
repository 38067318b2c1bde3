"""Words and amounts, which stand for their single steps: `a inserts "Hi" at 0`, `a increments by 10`."""

import re
from collections.abc import Sequence
from copy import copy
from typing import Any

from ...base.errors import ScheduleError
from ...base.words import short
from ..events import EVENTS, Grammar
from .dates import GROUPED, TWO_NUMBERS

COUNTING = "increment", "decrement"  # besides these, the delete of a text can have an amount
NUMBER = re.compile(r"[-+]?\d+(?:\.\d+)?", re.ASCII)  # what can be meant as an amount
WHOLE = re.compile(r"\+?0*([1-9]\d{0,99})(?:\.0+)?", re.ASCII)  # a spreadsheet may write 5.0


def is_delete(roles: Sequence[str]) -> bool:
    """Return whether an event with these roles deletes a letter of a text."""
    return roles[1:] == ("text position",)


def is_insert(roles: Sequence[str]) -> bool:
    """Return whether an event with these roles inserts a letter into a text."""
    return roles[1:] == ("text position", "letter")


def single_steps(
    event: list,
    grammar: Grammar,
    before: int,
    amount: Any = 1,
) -> list[list]:
    """Return the single steps that an event with a word or an amount stands for. Any other event is one step.

    before: how many events come before it.

    Raises ScheduleError if the amount is no positive integer, or if the schedule would become too long.
    """
    if GROUPED.fullmatch(str(amount)):
        raise ScheduleError(TWO_NUMBERS.format(short(amount)))
    word = event[-1]
    roles = grammar[event[0]]
    has_word = is_insert(roles) and isinstance(word, str) and len(word) > 1
    found = WHOLE.fullmatch(str(len(word) if has_word else amount))
    if not found:
        raise ScheduleError(f"an amount must be an integer of at least 1, not {short(amount)}")
    count = int(found[1])
    if count > 1 and before + count > EVENTS:
        raise ScheduleError(f"with its {count:,} steps, the schedule would have more than {EVENTS:,}; use fewer")
    if has_word:
        kind, replica, position, _ = event
        return [[kind, replica, position + place, letter] for place, letter in enumerate(word)]
    return [copy(event) for _ in range(count)]  # unlike list.copy, this keeps an AmbiguousMerge
