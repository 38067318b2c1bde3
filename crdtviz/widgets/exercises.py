"""Small exercises that are checked at once, with a hint for the first mistake."""

from __future__ import annotations

from collections.abc import Callable
from copy import deepcopy
from typing import Any, NamedTuple

from ..base.errors import pick
from ..base.guard import guarded, users_call
from ..base.tracebacks import describe
from ..base.words import short
from .panel import paragraphs
from .solved import solved


class Check(NamedTuple):
    """One test of an answer: the arguments for a function, or the key in a table, and the right result."""

    given: tuple
    right: Any
    hint: str  # for an answer that passes the checks before this one, but not this one


EVERY = "Look at every name in b: a `return` ends the loop."
EXERCISES = {
    "numbers": [
        Check(("mia",), 1, "Look at Mia's entry. How many of her writes did Noah see before he wrote Garden?"),
        Check(("noah",), 2, "Look at Noah's entry. Beach was his first write, and Garden is his next."),
    ],
    "covers": [
        Check(({"mia": 1}, {"mia": 1}), True, "Equal numbers are enough."),
        Check(({"mia": 1, "noah": 2}, {"mia": 1}), True, "It does not matter that a knows more than b."),
        Check(({"noah": 2}, {"mia": 1}), False, "Noah's two titles say nothing about Mia's. Compare her numbers."),
        Check(({"mia": 1}, {"mia": 1, "noah": 1}), False, f"Noah's title is missing from a. {EVERY}"),
        Check(({"mia": 2, "noah": 1}, {"mia": 1, "noah": 2}), False, "Noah's second title is missing from a."),
        Check(({"mia": 1, "noah": 2}, {"mia": 2, "noah": 1}), False, "Mia's second title is missing from a."),
        Check(({"mia": 1, "noah": 1}, {"pia": 1}), False, f"This title is Pia's. {EVERY}"),
    ],
}
ONE_BY_ONE = "Compare the numbers of one name at a time."
START = "Change the numbers, and run the cell again."
ABSENT = "A name can be missing in either dictionary. `a.get(name, 0)` and `b.get(name, 0)` return 0 then."
ERROR_HINTS = {KeyError: ABSENT, TypeError: ONE_BY_ONE}
NUMBERS = 'Write a dictionary with a number for each name: `{"mia": 0, "noah": 0}`.'


class Exercise:
    """Check a learner's answer to one of the EXERCISES, and explain the first mistake.

    name: "numbers" or "covers".
    answer: a table {name: number} for "numbers"; a function of two such tables for "covers".
    seconds: the time limit for each call of the function.

    For example, `Exercise("numbers", {"mia": 0, "noah": 1})`. A notebook shows the result, which is in `said` as a list
    of sentences. Raises ScheduleError for an unknown exercise.
    """

    def __init__(self, name: str, answer: Callable | dict, seconds: float = 5):
        checks = EXERCISES[pick(name, EXERCISES, "exercise")]
        mistakes = (self.mistake(name, answer, check, seconds) for check in checks)
        untouched = isinstance(answer, dict) and not any(answer.values())  # as after "Run All Cells"
        problem = [START] if untouched else next(filter(None, mistakes), [])
        self.said = problem or ["✓ Correct."]
        self.mark = solved(name, now=not problem)

    def mistake(self, name: str, answer: Any, check: Check, seconds: float) -> list[str]:
        """Return what is wrong with an answer in one check, and a hint; or an empty list if it is right."""
        if isinstance(check.given[0], str):  # a table is asked for
            names = {one.given[0] for one in EXERCISES[name]}
            if not isinstance(answer, dict) or {*answer} - names or {*map(type, answer.values())} - {int}:
                return [f"✗ {short(answer)} does not have the right form. {NUMBERS}"]
            return [] if answer.get(check.given[0], 0) == check.right else [f"✗ Not yet. {check.hint}"]
        if not callable(answer):
            return [f"✗ Pass the function itself, as in Exercise({name!r}, {name})."]
        call = f"✗ {name}({', '.join(map(str, check.given))})"
        result = guarded(users_call, answer, *deepcopy(check.given), seconds=seconds, quiet=True)
        if result.timed_out:
            return [f"{call} did not end. Is there a loop that runs forever?"]
        if result.failed:
            advice = [text for kind, text in ERROR_HINTS.items() if isinstance(result.error, kind)]
            return [f"{call} stopped: {describe(result.error)}", *advice]
        got = result.value
        if got is None:
            also = f" (It printed {short(result.printed.strip())}.)" if result.printed else ""
            return [f"{call} returned nothing.{also}", "Is there a return for this case?"]
        hint = check.hint if isinstance(got, bool) else "Return True or False, without quotes."
        return [] if got == check.right else [f"{call} returned {short(got)}, not {check.right}.", hint]

    def _repr_mimebundle_(self, **_: Any) -> dict[str, str]:
        return {"text/html": paragraphs(self.said) + self.mark, "text/plain": "\n".join(self.said)}
