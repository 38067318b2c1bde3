"""Mark one submission. `process.py` runs this file as a process of its own."""

import builtins
import json
import os
import random
import sys
import time
from dataclasses import asdict
from pathlib import Path
from typing import Any

from ..base.errors import ScheduleError
from ..base.words import series
from ..search.user_classes import lacking
from ..types import find
from ..user_code import limits
from ..user_code.output import captured
from . import sandbox
from .classes import Definitions, is_empty
from .line_limit import Guard
from .programs import is_outline
from .result import Result, not_marked
from .statements import run
from .testing import mark_class


def mark(job: dict[str, Any], guard: Guard) -> Result:
    """Mark a class of a student's file.

    The job's "candidate" says which class: 0 for the one that counts, and from 1 on, one of the `other_classes`.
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

    result = mark_class(job["family"], version, guard, seconds=job["seconds"], empty=empty)
    if version.__name__ != job["class"] and not result.unmarked:
        result.remarks.append(f"The class {version.__name__} was marked.")
    result.empty = empty
    result.defined_at = place
    modules = [sys.modules.get(base.__module__) for base in version.__mro__]
    result.sources = [getattr(module, "__file__", "") for module in modules]
    result.other_classes = [f"{other.name} ({other.place})" for other in candidates[1:]]
    failed = definitions.failed
    if result.total == 100:  # no other definition can have cost points
        failed = {name: failed[name]} if name in failed else {}
    elif name in failed:
        return not_marked(f"the last definition of {name} could not be run: {failed[name]}")
    result.doubts = [f"The last definition of {each} could not be run: {why}." for each, why in failed.items()]
    if result.total and guard.has_run_our_type():
        result.doubts.append(f"{name} inherits from a data type of crdtviz, or calls its methods.")
    if not empty and result.total < 100:
        result.doubts += _lacks(version, job["family"])
        if guard.doubt:
            result.doubts.append(guard.doubt)
    named = names.get(job["class"])
    if isinstance(named, type) and named is not version and not is_empty(named, job["family"]):
        result.doubts += _lacks(named, job["family"])
    if is_their_error and error not in failed.values() and not result.unmarked:
        result.remarks.append(f"An error outside the class, which costs no points: {error}")
    return result


def _lacks(version: type, family: str) -> list[str]:
    """Return a doubt if a class lacks methods, or else an empty list."""
    missing = lacking(version, find(family))
    if not missing:
        return []
    return [f"{version.__name__} lacks {series(missing)}. Look for another name or other arguments."]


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
    result.imported = imported(folder)
    with output:
        output.write(json.dumps(asdict(result), default=str))
    os._exit(0)  # threads that the student's code left behind would go on


if __name__ == "__main__":
    main()
