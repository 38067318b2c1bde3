"""Test a student's class against the requirements. This runs in the process of the submission."""

import time
from math import inf

from ..base import messages
from ..base.words import capitalized
from ..runs.possible import first_schedule
from ..runs.trace import Trace
from ..search.user_classes import calls
from ..types import Family, find
from ..user_code.guard import Case, guarded
from ..user_code.tracebacks import describe
from .feedback import UnfinishedSearch, example, search
from .growth import storage_fault
from .line_limit import Guard
from .requirements import HUNT, NAMES, Requirement, requirements
from .result import Example, Result, Views, not_marked, too_slow


def mark_class(
    name: str,
    version: type,
    guard: Guard,
    *,
    seconds: float,
    empty: bool,
) -> Result:
    """Return the result for a class of the data type with this name.

    seconds: the processor time for the tests, and again for the search.
    empty: whether it is still the outline, which gets 0 points even if it only raises errors.
    """
    family = find(name)
    if family.for_version(family.version(version)) is not family:
        return not_marked(f"{version.__name__} is operation-based, but this task needs a class with merge")
    guard.limit(version, ["__init__", "apply", *calls(family)])
    *listed, hunt = requirements(name)
    result = Result(class_name=version.__name__)
    failures: list[tuple[Requirement, Case]] = []
    end = time.process_time() + seconds
    for requirement in listed:
        guard.copies = not requirement.source
        views, failure = _run(requirement, family, version, guard)
        if failure:
            failures.append((requirement, failure))
        else:
            result.views[requirement.name] = views
            if fault := _storage_fault(requirement, family, version, guard):
                result.remarks.append(fault)
            else:
                result.points[requirement.name] = requirement.points
        if time.process_time() > end:
            return too_slow("testing")
    if guard.errors > len(listed) / 2 and not guard.doubt:
        guard.doubt = "An error stops most tests, so the points say little about the rest of the class."

    guard.copies = False  # the search runs the class as it is
    guard.count_lines(bool(failures))  # the full search has long runs, which need more lines, and limits of its own
    guard.within(inf)
    guard.renew()
    try:
        found, hint, is_right = search(family, version, has_failed=bool(failures), seconds=seconds)
    except UnfinishedSearch as unfinished:
        (limit,) = unfinished.args
        return too_slow("the search") if "slow" in messages.kinds(limit) else not_marked(limit)
    if is_right:
        result.points[HUNT] = hunt.points
    if found:
        failures.insert(0, (hunt, found))  # it is the shortest
    elif failures:
        _, first_case = failures[0]
        failures.append((hunt, first_case))
    if guard.needed and result.total < 100:
        return not_marked(guard.needed)
    if not result.total and not empty and (reason := _why_untested(family, version, guard)):
        return not_marked(f"{version.__name__} could not be tested: {reason}")

    result.examples = _examples(failures, family, version, guard)
    if found and hint and not result.examples[0].error:  # the hint is about these steps
        result.examples[0].summary += f" {capitalized(hint)}"
    if result.examples:
        result.remarks.append(result.examples[0].summary)
    if hint and not found:
        result.remarks.append(capitalized(hint))
    return result


def _run(
    requirement: Requirement,
    family: Family,
    version: type,
    guard: Guard,
) -> tuple[list[Views], Case | None]:
    """Run the cases of a requirement. Return their views or, if one fails, its steps up to the mistake."""
    views = []
    for case in requirement.cases():
        guard.within(3)
        guard.renew()
        run = guarded(Trace, family, version, *case)
        if run.failed:
            return [], case._replace(schedule=run.origin.schedule)
        trace = run.value
        if wrong := trace.wrong_steps():
            return [], case._replace(schedule=case.schedule[: wrong[0]])
        shown = map(trace.views, range(len(trace) + 1))
        views.append([dict(zip(trace.replicas, each)) for each in shown])
    return views, None


def _storage_fault(requirement: Requirement, family: Family, version: type, guard: Guard) -> str:
    """Say how a class stores too much for a requirement, or return ""."""
    if not requirement.storage:
        return ""
    for case in requirement.schedules:
        guard.renew()
        if fault := storage_fault(family, version, case):
            return fault
    return ""


def _examples(
    failures: list[tuple[Requirement, Case]],
    family: Family,
    version: type,
    guard: Guard,
) -> list[Example]:
    """Return an example for each failure. Those with the same steps share one."""
    by_steps: dict[tuple, Example] = {}
    for requirement, case in failures:
        steps = tuple(case.schedule)
        if steps not in by_steps:
            guard.copies = requirement.name != HUNT and not requirement.source
            guard.renew()
            by_steps[steps] = example(family, version, case)
        by_steps[steps].requirements.append(requirement.name)
    return list(by_steps.values())


def _why_untested(family: Family, version: type, guard: Guard) -> str:
    """Return the error if a class cannot even make one update and show it, or else ""."""
    guard.renew()
    schedule = first_schedule(family, NAMES[:1])
    run = guarded(Trace, family, version, schedule, NAMES[:2])
    return describe(run.error) if run.failed else ""
