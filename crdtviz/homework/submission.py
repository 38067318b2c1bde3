"""Mark one submission. `process.py` runs this file as a process of its own."""

import builtins
import json
import os
import random
import sys
import time
from collections.abc import Sequence
from math import inf
from pathlib import Path
from typing import Any

from ..base import messages
from ..base.errors import ScheduleError
from ..base.words import capitalized, series
from ..runs.possible import first_schedule
from ..runs.trace import Trace
from ..search.advice import other_semantics
from ..search.user_classes import calls, lacking
from ..types import Family, find
from ..user_code import limits
from ..user_code.guard import guarded
from ..user_code.output import captured
from ..user_code.tracebacks import describe
from . import sandbox
from .classes import Definitions, is_empty
from .exam import ELEMENTS, NAMES
from .feedback import Failure, UnfinishedSearch, explain
from .line_limit import Guard
from .programs import is_outline
from .scale import CHANGED, Test, not_marked, points, too_slow, total
from .score import freeing_share, growth
from .statements import run
from .verification import Views


def take(
    tests: Sequence[Test],
    family: Family,
    version: type,
    guard: Guard,
    *,
    seconds: float,
) -> tuple[dict[int, float], dict[int, Views], list[Failure]]:
    """Return what each passed test earned and what it showed; and for each failed one, its steps up to the mistake.

    seconds: the processor time after which a slow class is given no more tests.
    """
    earned: dict[int, float] = {}
    views: dict[int, Views] = {}
    failed = []
    end = time.process_time() + seconds
    for number, test in enumerate(tests):
        if time.process_time() > end:
            break
        guard.within(3)
        guard.renew()
        result = guarded(Trace, family, version, test.schedule, test.replicas)
        if result.failed:
            failed.append((result.origin.schedule, test))
            continue
        trace = result.value
        if wrong := trace.wrong_steps():
            failed.append((test.schedule[: wrong[0]], test))
        else:
            earned[number] = CHANGED if guard.changed else 1
            shown = map(trace.views, range(len(trace) + 1))
            views[number] = [dict(zip(trace.replicas, each)) for each in shown]
    return earned, views, failed


def mark(job: dict[str, Any], guard: Guard) -> dict[str, Any]:
    """Mark a class of a student's file. Return the points of each part, and what the feedback page shows.

    The job's "candidate" says which class: 0 for the one that counts, and from 1 on, one of the "other_classes".
    """
    file, definitions = Path(job["file"]), Definitions()
    names, error, is_their_error = run(file, guard, definitions)
    try:
        candidates = definitions.candidates(job["family"], job["class"])
    except ScheduleError as none:
        return not_marked(error or str(none))
    name, version, place = candidates[job["candidate"]]
    names[name] = version  # its methods may use this name, which a later class may have taken
    empty = is_empty(version, job["family"])
    if empty and not is_outline(file, job["family"]):
        cause = error or "they are not in a class at the top level of the file"
        return not_marked(f"{name} is still empty, and the other methods could not be run: {cause}")

    result = _mark_class(job, version, guard, empty=empty)
    result["empty"] = empty
    result["defined_at"] = place
    modules = [sys.modules.get(base.__module__) for base in version.__mro__]
    result["sources"] = [getattr(module, "__file__", None) for module in modules]
    result["other_classes"] = [(other.name, other.place) for other in candidates[1:]]
    failed = definitions.failed
    if total(result) == 100:  # no other definition can have cost points
        failed = {name: failed[name]} if name in failed else {}
    elif name in failed:
        return not_marked(f"the last definition of {name} could not be run: {failed[name]}")
    result["doubts"] = [f"The last definition of {each} could not be run: {why}." for each, why in failed.items()]
    if total(result) and guard.has_run_our_type():
        result["doubts"].append(f"{name} inherits from a data type of crdtviz, or calls its methods.")
    if not empty and total(result) < 100:
        result["doubts"] += _lacks(version, job["family"])
        if guard.doubt:
            result["doubts"].append(guard.doubt)
    named = names.get(job["class"])
    if isinstance(named, type) and named is not version and not is_empty(named, job["family"]):
        result["doubts"] += _lacks(named, job["family"])
    if is_their_error and error not in failed.values() and not result.get("unmarked"):
        result["remarks"].append(f"An error outside the class, which costs no points: {error}")
    return result


def _lacks(version: type, family: str) -> list[str]:
    """Return a doubt if a class lacks methods, or else an empty list."""
    missing = lacking(version, find(family))
    if not missing:
        return []
    return [f"{version.__name__} lacks {series(missing)}. Look for another name or other arguments."]


def _mark_class(
    job: dict[str, Any],
    version: type,
    guard: Guard,
    *,
    empty: bool,
) -> dict[str, Any]:
    """Test a class, and return its result. The `empty` outline gets 0 points even if it only raises errors."""
    family = find(job["family"])
    tests = [Test(*test) for test in job["tests"]]
    seconds = job["seconds"]
    if family.for_version(family.version(version)) is not family:
        return not_marked(f"{version.__name__} is operation-based, but this task needs a class with merge")
    guard.limit(version, ["__init__", "apply", *calls(family)], family.display)
    earned, views, failed = take(tests, family, version, guard, seconds=seconds)
    if failed and guard.needed:
        return not_marked(guard.needed)
    if len(earned) + len(failed) < len(tests):
        return too_slow("testing")
    if guard.errors > len(tests) / 2 and not guard.doubt:
        guard.doubt = "An error stops most tests, so the points say little about the rest of the class."
    guard.copies = False  # from here on, the class runs as it does for the student
    guard.count_lines(bool(failed))  # the full search has long runs, which need more lines, and time limits of its own
    guard.within(inf)
    try:
        examples, hint, right = explain(family, version, failed, guard.renew, seconds=seconds)
    except UnfinishedSearch as unfinished:
        (limit,) = unfinished.args
        return too_slow("the search") if "slow" in messages.kinds(limit) else not_marked(limit)
    if not right and guard.needed:
        return not_marked(guard.needed)
    guard.count_lines(True)
    parts, remarks = points(tests, earned, right), []
    if not any(parts.values()) and not empty:
        guard.renew()
        if reason := _why_untested(family, version):
            return not_marked(f"{version.__name__} could not be tested: {reason}")
    guard.within(60)
    why, percent = "", 50
    if family.bounded:
        why = no_solution(tests, family, version)
    elif family.purging and not right and (share := freeing_share(family, version)) < 1:
        cases = "in some cases, " if share else ""
        why = f"{cases}its purge frees nothing, even after all members have acknowledged a removal"
        percent += round(50 * share)
    if why:
        result = f" So it earns {percent} % of the points." if any(parts.values()) else ""
        parts = {part: earned * percent // 100 for part, earned in parts.items()}
        remarks.append(f"{capitalized(why)}.{result}")
    remarks += [example["remark"] for example in examples[:1]]
    if hint and not any(example["error"] for example in examples[:1]):
        remarks.append(capitalized(hint))
    if CHANGED in earned.values():
        remarks.append("A merge must not change its source.")
    if version.__name__ != job["class"]:
        remarks.append(f"The class {version.__name__} was marked.")
    return {"parts": parts, "remarks": remarks, "examples": examples, "views": views, "class": version.__name__}


def _why_untested(family: Family, version: type) -> str:
    """Return the error if a class cannot even make one update and show it, or else ""."""
    schedule = first_schedule(family, NAMES[:1], ELEMENTS)
    result = guarded(Trace, family, version, schedule, NAMES[:2])
    return describe(result.error) if result.failed else ""


def no_solution(tests: Sequence[Test], family: Family, version: type) -> str:
    """Return why a class is no solution of a project although it passes many tests, or ""."""
    if more := growth(family, version):
        return f"what a replica stores grows with each step: {more}"

    def rules_that_fit(test: Test) -> set[str]:
        return set(other_semantics(Trace(family, version, test.schedule, test.replicas)))

    others: set[str] = set()
    for number, test in enumerate(tests):
        alike = guarded(rules_that_fit, test).value or set()  # none if the class fails
        others = others & alike if number else alike
        if not others:
            return ""
    return f"it is right for the rule of another year, {min(others)}"


def imported(folder: Path) -> list[str]:
    """Return the files in a folder that have been imported."""
    files = [getattr(module, "__dict__", {}).get("__file__") for module in [*sys.modules.values()]]
    return [file for file in files if isinstance(file, str) and Path(file).is_relative_to(folder)]


def main() -> None:
    """Mark the submission that job.json describes, in the folder that the command line names."""
    folder = Path(sys.argv[1])
    job = json.loads((folder / "job.json").read_text(encoding="utf-8"))
    limits.clock = time.process_time  # so that marks do not depend on what else the machine does
    sleep: Any = time.sleep
    time.sleep = lambda *given: sleep(min(*given, 0.0001))  # a class that waits loses nothing, but takes no time
    vars(builtins)["display"] = lambda *objects, **_: print(*objects)  # Jupyter has it without an import
    random.seed(0)  # so that a class with random tags gets the same points in every run
    # These files are opened first, because they are outside the sandbox.
    guard = Guard(folder, job["ended"])
    output = (folder / "result.json").open("w", encoding="utf-8")
    if job["packages"] is not None:  # None stands for --no-sandbox
        sandbox.enter(job["packages"], [folder / "files", folder / "home"])
    os.chdir(folder / "files")
    os.dup2(1, 2)  # so that the student's code cannot pretend that Python has failed to start
    with captured():
        result = mark(job, guard)
    result["imported"] = imported(folder)
    with output:
        output.write(json.dumps(result, default=str))
    os._exit(0)  # threads that the student's code left behind would go on


if __name__ == "__main__":
    main()
