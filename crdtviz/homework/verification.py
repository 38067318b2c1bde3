"""Compare what a class has shown with the right results, outside the process in which the student's code has run.

That code can change anything in its own process, including the points that the process reports.
"""

from typing import Any, get_args, get_origin, get_type_hints

from ..runs.run import Run
from ..types import Family, find
from ..user_code.guard import Case, goes_wrong
from .requirements import HUNT, Requirement, requirements
from .result import Example, Result, Views, not_marked


class _Replay(Run):
    """A run of a case in which the replicas show the views that were reported for it."""

    def __init__(self, family: Family, case: Case, views: Views) -> None:
        super().__init__(family, family.fixed, case.replicas, case.schedule)
        self.has_ids = False  # views have none
        self._views = views

    def read_view(self, name: str) -> list:
        return self._views[len(self)][name]

    def fails(self) -> bool:
        return bool(self.run_schedule().wrong_steps())


def verified(report: Any, family: str) -> Result:
    """Return the result in a report, with no more points than its views have earned.

    The points for the search need the right views for all requirements.
    """
    try:
        result: Result = _converted(report, Result)
    except AttributeError, TypeError, ValueError, OverflowError:
        return not_marked("the program has changed the report of its tests")
    reported, result.points = result.points, {}
    are_all_right = True
    for requirement in requirements(family):
        is_right = _are_right(result.views.get(requirement.name, []), requirement, find(family))
        are_all_right = are_all_right and is_right
        if requirement.name == HUNT:
            is_right = are_all_right
        is_claimed = bool(reported.get(requirement.name))
        result.points[requirement.name] = requirement.points if is_claimed and is_right else 0
        if is_claimed and not is_right:
            result.doubts = ["The program reported points that its results have not earned. They do not count."]
    return result


def _are_right(shown: list[Views], requirement: Requirement, family: Family) -> bool:
    """Return whether the right views were reported for every case of a requirement."""
    cases = list(requirement.cases())
    if len(shown) != len(cases):
        return False
    for case, views in zip(cases, shown):
        replay = _Replay(family, case, views)
        if goes_wrong(replay.fails):
            return False
    return True


def _converted(value: Any, kind: Any) -> Any:
    """Convert what was read from JSON to a type. A Result gets only its own fields."""
    if kind in (Result, Example):
        fields = {}
        for name, field_kind in get_type_hints(kind).items():
            if name in value:
                fields[name] = _converted(value[name], field_kind)
        return kind(**fields)
    if get_origin(kind) is list:
        (item_kind,) = get_args(kind)
        return [_converted(item, item_kind) for item in value]
    if get_origin(kind) is dict:
        _, item_kind = get_args(kind)
        return {key: _converted(item, item_kind) for key, item in value.items()}
    return kind(value)
