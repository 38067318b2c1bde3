"""The published cases, and the answers of a version to them."""

import json
from importlib.resources import files
from typing import Any, NamedTuple

from ..base.errors import pick
from ..runs.trace import Trace
from ..types import Family, find, name_of_type, without_network
from ..types.displays import ITEMS
from ..types.family import Version
from ..types.subclasses import kind_of, overridden
from ..user_code.guard import Result, guarded, users_call
from ..user_code.limits import CASE_SECONDS
from ..user_code.tracebacks import describe
from .own_cases import check_arguments

RECORDS = {  # family -> name of its record, in the order of the lessons
    "lww_element_set": "FA-74921",
    "or_set": "FA-74931",
    "mv_register": "FA-74961",
    "causal_context": "FA-75001",
    "tombstone_gc": "FA-75126",
}
VARIANTS = range(1, 6)
LATE = "no answer in three seconds"


class Fixture(NamedTuple):
    """One boundary case in one variant: the arguments of `solve`, the expected answer, and each version's answer."""

    record: str
    family: str
    variant: int
    case: str
    args: list
    expected: Any
    actual: dict[str, Any]


def read(name: str) -> Any:
    """Read a JSON file of the package data. Each call parses it again, so callers may change the result."""
    return json.loads(files(__package__).joinpath(name).read_text(encoding="utf-8"))


def name_in_records(family: str | Family) -> str:
    """Return the name under which to look for a data type in RECORDS. The cases are the same on every network."""
    if isinstance(family, str):
        return without_network(family)
    name = name_of_type(family)
    if not name or find(name).events != family.events:  # a case may need any of the events
        return ""
    return without_network(name)


def fixtures(family: str | Family) -> list[Fixture]:
    """Return all fixtures of a family, ordered by variant. Raises KeyError for an unknown family."""
    name = name_in_records(family)
    record = read(RECORDS[name] + ".json")
    return [
        Fixture(record["record"], name, int(variant), **one)
        for variant, cases in record["variants"].items()
        for one in cases
    ]


def union(version: Any, *states: dict) -> Any:
    """Return the answer to a case of causal_context: the join of two states."""
    ours, theirs = (version("a", (), map(tuple, s["dots"]), s["vv"], map(tuple, s["cloud"])) for s in states)
    ours.merge(theirs)
    parts = {"dots": ours.dots, "vv": ours.vector.items(), "cloud": ours.cloud}
    answer = {"elements": ITEMS.read(ours.view())}
    for name, part in parts.items():
        answer[name] = sorted(map(list, part))
    return answer


def purged(version: Any, tombstones: Any, acks: dict, members: Any, departed: Any) -> Any:
    """Return the answer to a case of tombstone_gc: the elements whose tombstones are purged, and those kept."""
    replica, stones = version("a", members), list(map(tuple, tombstones))
    replica.departed = frozenset(departed)
    gone = replica.stable(stones, acks)
    return {"purged": sorted(s[0] for s in stones if s in gone), "kept": sorted(s[0] for s in stones if s not in gone)}


SOLVES: dict[str, Any] = {"causal_context": union, "tombstone_gc": purged}  # the other families run schedules


def solve(family: str | Family, version: Version, *arguments: Any) -> Any:
    """Return the answer of a version to the arguments of a published case, as plain JSON data.

    Most families take a schedule and its replicas; the answer is what each replica shows at the end. Two families take
    states, and `crdtviz.records.cases.fixtures(family)[0].args` is an example:

    - causal_context joins two states `{"dots": [[element, replica, counter], …], "vv": {replica: counter}, "cloud":
      [[replica, counter], …]}`. An answer can be joined again.
    - tombstone_gc takes tombstones `[[element, origin, counter], …]`, acks `{replica: {origin: counter}}`, all members,
      and those members that have departed. It returns which elements' tombstones are purged and which are kept.

    Raises ScheduleError for invalid arguments. Errors of your own class are passed on unchanged.
    """
    runner = find(family).version(version)
    name = name_in_records(family)
    check_arguments(name, arguments)
    if name in SOLVES:
        return SOLVES[name](runner, *arguments)
    trace = Trace(family, version, *arguments)
    return trace.views(len(trace))


def run_case(family: str | Family, version: Version, case: Fixture) -> Result:
    """Run a version on a case. An error may come from the class, or from what it has returned."""
    return guarded(users_call, solve, family, version, *case.args, seconds=CASE_SECONDS)


def as_answer(result: Result) -> Any:
    """Return the answer in a result, or a text that says why there is none."""
    if result.timed_out:
        return LATE
    return describe(result.error) if result.failed else result.value


def run_cases(
    family: str | Family,
    version: Version,
    variant: int | None = None,
) -> list[tuple[Fixture, Result]]:
    """Return the cases that apply (see `answers`) with their results. After one time-out, the others are not run."""
    data_type = find(family)
    version = data_type.version(version)
    if variant is not None:
        pick(variant, VARIANTS, "variant")
    name = name_in_records(family)
    if name not in RECORDS or (name in SOLVES and not _takes_states(data_type, version)):
        return []
    results = []
    result = None
    for case in fixtures(name):
        if variant in (None, case.variant):
            if result is None or not result.timed_out:
                result = run_case(family, version, case)
            results.append((case, result))
    return results


def _takes_states(family: Family, version: type) -> bool:
    """Return whether a version can answer cases that give it states: it has our attributes, and the code they test."""
    if not kind_of(family, version).has_our_storage:
        return False
    caller_of_rule = "stable" if family.purging else "merge"
    return hasattr(version, family.rule) or caller_of_rule in overridden(version, family.base)


def answers(family: str | Family, version: Version) -> list[dict[str, Any]]:
    """Return the results of a version on the published cases, as dictionaries: check, actual, expected, passed.

    The list is empty if no case applies: the cases of causal_context and tombstone_gc need a subclass of the family's
    base class, and a family with another promise, such as `lww_element_set:remove-wins`, has no cases. Raises
    ScheduleError for an unknown name.
    """
    return [observation(case, result) for case, result in run_cases(family, version)]


def observation(case: Fixture, result: Result) -> dict[str, Any]:
    """Return the result of one case in the form that `answers` lists."""
    actual = as_answer(result)
    passed = actual == case.expected
    return {"check": case.case, "actual": actual, "expected": case.expected, "passed": passed}
