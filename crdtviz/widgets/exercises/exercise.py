"""Small exercises that are checked at once, with a hint for the first mistake."""

from collections import deque
from collections.abc import Callable, Iterator
from contextlib import suppress
from copy import deepcopy
from itertools import chain, product
from typing import Any, NamedTuple

from ...base.errors import is_integer, pick
from ...base.words import series, short
from ...models.common import covers
from ...runs.prints import under_heading
from ...types.displays import NO_RETURN
from ...user_code.guard import Result, guarded, users_call
from ...user_code.tracebacks import describe, loop_line
from ..shared.solved import solved
from .reasons import crash, endless
from .remove_check import check_remove
from .repair_check import REPAIRS, check_repair
from .report import Checked, Report


class Check(NamedTuple):
    """One test of an answer: the arguments for a function, or the key in a table, and the right result."""

    given: tuple
    right: Any
    hint: str  # shown if the answer gives another result


EVERY = "Every name in b counts."
EXERCISES = {
    "numbers": [
        Check(("mia",), 1, "How many of her writes did Noah see before he wrote Garden?"),
        Check(("noah",), 2, "Beach was his first write, and Garden is his next."),
    ],
    "covers": [
        Check(({"mia": 1}, {"mia": 1}), True, "Equal numbers are enough."),
        Check(({"mia": 1, "noah": 2}, {"mia": 1}), True, "It does not matter that a knows more than b."),
        Check(({"noah": 2}, {"mia": 1}), False, "Noah's two titles say nothing about Mia's. She is missing from a."),
        Check(({"mia": 1}, {"mia": 1, "noah": 1}), False, f"Noah's title is missing from a. {EVERY}"),
        Check(({"mia": 2, "noah": 1}, {"mia": 1, "noah": 2}), False, "Noah's second title is missing from a."),
        Check(({"mia": 1, "noah": 2}, {"mia": 2, "noah": 1}), False, "Mia's second title is missing from a."),
        Check(({"mia": 1, "noah": 1}, {"pia": 1}), False, f"This title is Pia's. {EVERY}"),
    ],
}
ONE_BY_ONE = "Compare the numbers of one name at a time: the one in a must be at least as high as the one in b."
SMALL_VECTORS = [(["mia"], 10), (["mia", "noah", "omar"], 2)]  # their names, and their highest number
START = "Change the numbers, and run the cell again."
ABSENT = "A name can be missing in either dictionary. `a.get(name, 0)` and `b.get(name, 0)` return 0 then."
NUMBERS = 'Write a dictionary with a number for each name: `{"mia": 0, "noah": 0}`.'


def _vectors(names: list[str], highest: int) -> list[dict[str, int]]:
    """List all version vectors with numbers up to `highest`. As in the register, an entry of 0 is left out."""
    vectors = []
    for numbers in product(range(highest + 1), repeat=len(names)):
        vectors.append({name: number for name, number in zip(names, numbers) if number})
    return sorted(vectors, key=len)


def _small_pairs() -> Iterator[Check]:
    """Yield a check of `covers` for every pair of small vectors. The second has its names in the opposite order."""
    for names, highest in SMALL_VECTORS:
        forwards = _vectors(names, highest)
        backwards = _vectors(names[::-1], highest)
        for a, b in product(forwards, backwards):
            yield Check((a, b), covers(a, b), ONE_BY_ONE)


def _suspect_pairs(answer: Any, seconds: float) -> Iterator[Check]:
    """Yield the checks of small pairs on which a function is wrong, fails, or is running when the time is up.

    The others share one time limit, because each limit needs a thread.
    """
    remaining = deque(_small_pairs())

    def drop_right_ones() -> None:
        while remaining and answer(*deepcopy(remaining[0].given)) == remaining[0].right:
            remaining.popleft()

    while remaining:
        guarded(users_call, drop_right_ones, seconds=seconds, quiet=True)
        if remaining:
            yield remaining.popleft()


def as_table(answer: Any, names: list[str]) -> dict[str, int] | None:
    """Return an answer as {name: number}, or None if it is no such table. Capitals and initials are accepted."""
    if not isinstance(answer, dict):
        return None
    spellings = {spelling: name for name in names for spelling in (name, name[0])}
    table = {}
    for key, value in answer.items():
        name = spellings.get(key.strip().lower()) if isinstance(key, str) else None
        number = whole_number(value)
        if name is None or name in table or number is None:
            return None
        table[name] = number
    return table


def whole_number(value: Any) -> int | None:
    """Return the number that 2, 2.0 or "2" stands for; for anything else, None."""
    may_be_number = is_integer(value) or type(value) in (float, str)
    with suppress(ValueError, OverflowError):
        if may_be_number and float(value).is_integer():
            return int(float(value))
    return None


def _is_missing_name(error: BaseException, check: Check) -> bool:
    """Return whether an error is about a name that only one of two vectors has."""
    a, b = check.given
    missing = [(name,) for name in a.keys() ^ b.keys()]
    return isinstance(error, KeyError) and error.args in missing


def _check_numbers(answer: Any) -> Report:
    """Return the verdict on a table {name: number}."""
    names = [check.given[0] for check in EXERCISES["numbers"]]
    table = as_table(answer, names)
    if table is None:
        return _mistake(f"{short(answer)} is not a version vector for {series(names)}.", NUMBERS)
    for (name,), right, hint in EXERCISES["numbers"]:
        number = table.get(name, 0)
        if number != right:
            return _mistake(f"{name.title()}'s entry should not be {number}.", hint)
    return Report(solved=True, reason="Both entries are right.")


def _check_covers(answer: Any, seconds: float) -> Report:
    """Return the verdict on a function, with what it printed in its last call."""
    if not callable(answer):
        return _mistake("Pass the function itself, as in Exercise('covers', covers).")
    for check in chain(EXERCISES["covers"], _suspect_pairs(answer, seconds)):
        code = f"covers{check.given}"
        result = guarded(users_call, answer, *deepcopy(check.given), seconds=seconds, quiet=True)
        report = _judge_call(f"`{code}`", check, result)
        if result.printed:
            report.printed = ["Your code printed:", *under_heading(code, result.printed)]
        if not report.solved:
            break
    return report


def _judge_call(call: str, check: Check, result: Result) -> Report:
    """Return the verdict on a function if this call of it is the last one."""
    if result.timed_out:
        return _mistake(endless(f"{call} does not finish", loop_line(result.error)))
    if result.failed:
        advice = [ABSENT] if _is_missing_name(result.error, check) else []
        return _mistake(crash(describe(result.error)), f"The call was {call}.", *advice)
    got = result.value
    if got is None:
        also = f", although it printed {short(result.printed.strip())}" if result.printed else ""
        return _mistake(f"{call} returned nothing{also}.", NO_RETURN)
    if getattr(got, "shape", None) == ():  # one value of NumPy, such as the result of `np.all`
        got = got.item()
    if (got == check.right) is True:  # an array gives an array
        return Report(solved=True, reason="Your function is right for every pair of vectors that was tried.")
    if isinstance(got, bool):
        return _mistake(f"{call} returned {got} but should return {check.right}.", check.hint)
    quotes = ", without quotes" if isinstance(got, str) and got in ("True", "False") else ""
    return _mistake(
        f"{call} returned {short(got)}, which is of type {type(got).__name__}.",
        f"Return True or False{quotes}.",
    )


def _mistake(reason: str, *advice: str) -> Report:
    return Report(reason=reason, remarks=list(advice))


class Exercise(Checked):
    """Check a learner's answer to a small exercise, and explain the first mistake.

    name: "numbers" or "covers" from lesson 03; or "one-pair", "one-vector" or "remove" for problem 2 of lesson 01, 03
        or 04.
    answer: a table {name: number} for "numbers"; a function of two such tables for "covers". The function is tried
        on some chosen pairs, and then on all pairs of small vectors. No entry is 0. For "remove", a subclass of
        DeltaFixed with its own `rem`. For the other two problems, a whole class.
    seconds: the time limit for each call of the function, or for each run of a class for "remove".

    For example, `Exercise("numbers", {"mia": 0, "noah": 1})`. A notebook shows the result: whether it is `solved`,
    and the `reason`. `report` has all parts of that page. Raises ScheduleError for an unknown exercise.
    """

    def __init__(self, name: str, answer: Callable | dict, seconds: float = 5):
        pick(name, [*EXERCISES, *REPAIRS, "remove"], "exercise")
        is_untouched = isinstance(answer, dict) and not any(answer.values())  # as after "Run All Cells"
        if name in EXERCISES and is_untouched:
            self.report = Report(reason=START)
        elif name == "numbers":
            self.report = _check_numbers(answer)
        elif name == "covers":
            self.report = _check_covers(answer, seconds)
        elif not isinstance(answer, type):
            self.report = Report(reason="Pass the class itself, without parentheses after its name.")
        elif name in REPAIRS:
            self.report = check_repair(REPAIRS[name], answer)
        else:
            self.report = check_remove(answer, seconds)
        self.mark = solved(name, now=self.solved)
