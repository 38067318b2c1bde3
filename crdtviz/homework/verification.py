"""Compare what a class has shown with the right results, outside the process in which the student's code has run.

That code can change anything in its own process, including the points that the process reports.
"""

from collections.abc import Sequence
from typing import Any

from ..runs.run import Run
from ..types import Family, find
from ..user_code.guard import goes_wrong
from .scale import Test, points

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
    result: dict[str, Any],
    family: str,
    tests: Sequence[Test],
) -> dict[str, Any]:
    """Return a result with no more points than its "views" have earned. Those for the search need all tests to pass."""
    data_type, views = find(family), result.pop("views", {})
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
