"""Run `submission` on one file in a process of its own, and again if the student's code ends that process."""

import json
import os
import re
import signal
import subprocess
import sys
from contextlib import suppress
from pathlib import Path
from threading import Event
from time import monotonic
from typing import NamedTuple

from ..base.errors import ScheduleError
from ..base.words import series
from ..user_code.limits import MARKING_SECONDS
from .result import Result, not_marked, too_slow
from .sandbox import PACKAGE, REMEDY, Sandbox
from .verification import verified

SECONDS = 600  # for one process, also on a busy machine; usually it takes a few
ATTEMPTS = 5  # each leaves out what ended those before
SETTINGS = {"PYTHONHASHSEED": "0", "PYTHONSAFEPATH": "1", "MPLBACKEND": "agg", "OPENBLAS_NUM_THREADS": "1"}


class Marking(NamedTuple):
    """What all submissions are marked with.

    wanted: the name of the class.
    stop: once it is set, all processes are ended.
    seconds: the processor time for the tests of one class, and again for its search.
    """

    family: str
    wanted: str
    stop: Event
    sandbox: Sandbox | None
    seconds: float = MARKING_SECONDS


def mark_file(
    marking: Marking,
    folder: Path,
    file: Path,
    candidate: int,
) -> Result:
    """Return the result for one of the student's files, which are in the folder "files" inside `folder`.

    candidate: the number of the class in that file. Number 0 is the one that counts.

    The job and the reports are directly in `folder`. The student's code cannot write there, and so cannot replace one
    of them by a link to another file.
    """
    family, wanted, stop, sandbox, seconds = marking
    for name in ("result.json", "running", "trace"):
        (folder / name).write_bytes(b"")  # they may be those of another job
    (folder / "home").mkdir(exist_ok=True)
    ended: dict[str, str] = {}
    waited: set[str] = set()
    job = {
        "family": family,
        "class": wanted,
        "seconds": seconds,
        "file": str(file),
        "candidate": candidate,
        "ended": ended,
        "packages": sandbox.packages if sandbox else None,
    }
    while len(ended) < ATTEMPTS and not stop.is_set():
        (folder / "job.json").write_text(json.dumps(job), encoding="utf-8")
        deadline = monotonic() + SECONDS * max(seconds / MARKING_SECONDS, 1)
        run(marking, folder, deadline)
        with suppress(ValueError, RecursionError):  # the report is incomplete, or is not readable as JSON
            return verified(json.loads(_written(folder / "result.json")), family)
        if monotonic() >= deadline:  # what was running at that moment is not to blame
            return too_slow("testing")
        what, trace = _written(folder / "running"), _written(folder / "trace")
        if sandbox and not what and (errors := _written(folder / "errors")):
            raise ScheduleError(f"Python does not work in the sandbox ({errors.splitlines()[-1]}); {REMEDY}")
        if trace.startswith("Timeout") and what not in waited:  # the computer may have stalled, so try once more
            waited.add(what)
        elif what in ended:
            break
        else:
            ended[what] = _ending(folder, what, trace)
    return not_marked(series([*ended.values()] or ["the run was stopped"]))


def _environment(folder: Path, sandbox: Sandbox | None) -> dict[str, str]:
    """Return the variables for the process that marks the submission in a folder."""
    if sandbox:
        return sandbox.environment(folder / "home") | SETTINGS
    path = str(PACKAGE.parent)
    if os.environ.get("PYTHONPATH"):
        path += os.pathsep + os.environ["PYTHONPATH"]
    return os.environ | SETTINGS | {"PYTHONPATH": path}


def _written(file: Path) -> str:
    """Return what a process has written into one of its reports."""
    return file.read_text(encoding="utf-8", errors="replace").strip()


def run(marking: Marking, folder: Path, deadline: float) -> None:
    """Run the process that marks the submission in a folder, until it ends, has to stop, or reaches the deadline."""
    with (folder / "errors").open("wb") as errors:
        process = subprocess.Popen(
            [sys.executable, "-m", "crdtviz.homework.submission", str(folder)],
            cwd=folder,
            env=_environment(folder, marking.sandbox),
            stdin=subprocess.DEVNULL,
            stdout=subprocess.DEVNULL,
            stderr=errors,
            start_new_session=True,  # a group of its own, with all processes that the student's code starts
        )
    while process.poll() is None and monotonic() < deadline and not marking.stop.wait(0.02):
        pass
    # On macOS, a group whose processes have all ended can raise PermissionError.
    with suppress(ProcessLookupError, PermissionError):
        if hasattr(os, "killpg"):
            os.killpg(process.pid, signal.SIGKILL)
    process.kill()
    process.wait()


def _ending(folder: Path, what: str, trace: str) -> str:
    """Return a sentence about a process that ended too early, from `what` it was running and its watchdog's `trace`."""
    line = re.search(rf'File "{re.escape(str(folder / "files"))}.(.*)", line (\d+)', trace)
    where = f", in line {line[2]} of {line[1]}" if line and "line" not in what else ""
    return f"{what or 'Python'} {'did not end in time' if trace else 'ended Python'}{where}"
