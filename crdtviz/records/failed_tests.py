"""Describe the published cases that a version fails: what each does, what it expects, and what it got."""

from collections.abc import Sequence
from typing import Any, NamedTuple

from ..base.words import shown
from ..runs.wording import contrast, items
from ..schedules.writing import sentence
from ..user_code.guard import Result
from .cases import Fixture, as_answer

MOST = 3  # how many failed tests are shown
PARTS = {"vv": "vector"}  # the lessons' words for the parts of an answer


class FailedTest(NamedTuple):
    """A published case that was not passed, in words."""

    name: str
    steps: list[str]
    expected: str
    actual: str

    def __str__(self) -> str:
        return f"✗ {self.name}: {'; '.join(self.steps)}. Expected: {self.expected}. With your code: {self.actual}"


class Difference(NamedTuple):
    """The parts of an answer that are wrong, in words."""

    expected: str
    actual: str

    def __str__(self) -> str:
        return f"{self.actual} (expected: {self.expected})"


def introduction(count: int, failing: Sequence[tuple[Fixture, Result]]) -> str:
    """Say how many of `count` cases fail, as the line above their `examples`."""
    if any(result.timed_out for _, result in failing):
        return "One test did not finish, so the tests after it were not run:"
    verb = "fails" if len(failing) == 1 else "fail"
    example = ", for example" if len(failing) > len(examples(failing)) else ""
    return f"{len(failing)} of {count} tests {verb}{example}:"


def examples(failing: Sequence[tuple[Fixture, Result]]) -> list[FailedTest]:
    """Describe the first few failing cases that have different names, beginning with those that end in an error."""
    described: dict[str, FailedTest] = {}
    for case, result in sorted(failing, key=lambda pair: not pair[1].failed):
        if case.case not in described:
            expected, actual = answers(case, result)
            described[case.case] = FailedTest(case.case, steps_of(case), expected, actual)
        if result.timed_out or len(described) == MOST:  # after a time-out, the other cases were not run
            break
    return list(described.values())


def steps_of(case: Fixture) -> list[str]:
    """Say what a case does."""
    if case.family == "causal_context":
        ours, theirs = map(state, case.args)
        return [f"a replica has {ours}", f"it merges a copy that has {theirs}"]
    if case.family == "tombstone_gc":
        return purge(*case.args)
    return [sentence(tuple(event)) for event in case.args[0]]


def state(parts: dict[str, Any]) -> str:
    """Describe a state of causal_context."""
    notes = [f"{element} with the dot ({origin}, {number})" for element, origin, number in parts["dots"]]
    vector = shown(parts["vv"]) if parts["vv"] else "{}"
    cloud = items(entries(parts["cloud"]))
    return f"{', '.join(notes) or 'no elements'}, the vector {vector}, and {cloud} in its cloud"


def purge(tombstones: list, acks: dict, members: list, departed: list) -> list[str]:
    """Describe a case of tombstone_gc."""
    steps = [f"the members are {items(members)}"]
    steps += [f"{name} leaves" for name in departed]
    steps += [f"{origin} removes {element} in its update {number}" for element, origin, number in tombstones]
    steps += [f"{name} acknowledges {shown(vector)}" for name, vector in acks.items()]
    return [*steps, "a purges"]


def answers(
    case: Fixture,
    result: Result,
    *,
    whole: bool = True,
) -> tuple[str, str]:
    """Return the expected and the actual answer to a case: `whole`, or only the parts that differ."""
    if result.failed:
        return expected_answer(case), as_answer(result)
    expected, actual = [], []
    for key, label in _labels(case).items():
        if whole or case.expected[key] != result.value[key]:
            right = entries(case.expected[key])
            given = entries(result.value[key])
            right_text, given_text = contrast(right, given)
            expected.append(f"{label} {right_text}")
            actual.append(f"{label} {given_text}")
    return "; ".join(expected), "; ".join(actual)


def expected_answer(case: Fixture) -> str:
    """Return the answer that a case expects."""
    parts = [f"{label} {items(entries(case.expected[key]))}" for key, label in _labels(case).items()]
    return "; ".join(parts)


def _labels(case: Fixture) -> dict[Any, str]:
    """Return the words that stand before each part of an answer."""
    if isinstance(case.expected, dict):
        return {key: f"{PARTS.get(key, key)}:" for key in case.expected}
    return {place: f"{name} shows" for place, name in enumerate(case.args[1])}


def differences(results: Sequence[tuple[Fixture, Result]]) -> list[Difference | None]:
    """Return what is wrong in each result of `run_cases`, or None for a case that passes."""
    found: list[Difference | None] = []
    has_timed_out = False
    for case, result in results:
        if has_timed_out:
            found.append(Difference(expected_answer(case), "not run, because an earlier case did not finish"))
        elif result.failed or result.value != case.expected:
            found.append(Difference(*answers(case, result, whole=False)))
        else:
            found.append(None)
        has_timed_out = result.timed_out
    return found


def entries(values: list) -> list:
    """Return a list from JSON with tuples for its inner lists, so that a dot is written as (a, 1)."""
    return [tuple(value) if type(value) is list else value for value in values]
