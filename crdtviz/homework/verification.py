"""Compare what a class has shown with the right results, outside the process in which the student's code has run.

That code can change anything in its own process, including the points that the process reports.
"""

from collections.abc import Callable, Iterable, Sequence
from typing import Any

from ..runs.run import Run
from ..types import Family, find
from ..user_code.guard import goes_wrong
from .scale import Test, not_marked, points

Views = list[dict[str, list]]  # after 0, 1, … events, by replica


class _Replay(Run):
    """A run of a test in which the replicas show the views that were reported for it."""

    def __init__(self, family: Family, test: Test, views: Views) -> None:
        super().__init__(family, family.fixed, test.replicas, test.schedule)
        self.has_ids = False  # views have none
        self._views = views

    def read_view(self, name: str) -> list:
        return self._views[len(self)][name]

    def fails(self) -> bool:
        return bool(self.run_schedule().wrong_steps())


def verified(
    report: Any,
    family: str,
    tests: Sequence[Test],
) -> dict[str, Any]:
    """Return the result in a report, with no more points than its "views" have earned.

    The points for the search need all tests to pass.
    """
    try:
        result = _fields(report, _RESULT)
    except AttributeError, TypeError, ValueError:
        return not_marked("the program has changed the report of its tests")
    data_type, views = find(family), result.pop("views")
    passed = {}
    for number, test in enumerate(tests):
        shown = views.get(str(number))
        if shown and not goes_wrong(_Replay(data_type, test, shown).fails):
            passed[number] = 1
    parts = points(tests, passed, right=len(passed) == len(tests))
    for part, earned in parts.items():
        reported = result["parts"].get(part, 0)
        if reported in range(earned + 1):
            parts[part] = int(reported)
        else:
            result["doubts"] = ["The program reported points that its results have not earned. They do not count."]
    return result | {"parts": parts}


def _fields(report: dict, types: dict[str, Callable]) -> dict:
    """Return only the expected fields, each converted to its type. A missing field gets an empty value."""
    fields = {}
    for name, convert in types.items():
        value = report.get(name, "")  # each of the types turns "" into its empty value
        fields[name] = convert(value)
    return fields


def _texts(values: Iterable) -> list[str]:
    return list(map(str, values))


# The fields that submission.py and feedback.py report. Add any new field here, or else it is dropped.
_EXAMPLE: dict[str, Callable] = {
    "title": str,
    "player": str,
    "error": str,
    "steps": str,
    "printed": str,
    "names": _texts,
    "words": _texts,
}
_RESULT: dict[str, Callable] = {
    "parts": dict,
    "views": dict,
    "class": str,
    "defined_at": str,
    "unmarked": str,
    "empty": bool,
    "slow": bool,
    "remarks": _texts,
    "doubts": _texts,
    "sources": _texts,
    "imported": _texts,
    "other_classes": lambda pairs: [(name, place) for name, place in pairs],
    "examples": lambda examples: [_fields(example, _EXAMPLE) for example in examples],
}
