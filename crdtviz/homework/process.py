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
from typing import Any

from ..base.errors import ScheduleError
from ..base.words import series
from ..user_code.limits import MARKING_SECONDS
from . import scale
from .sandbox import PACKAGE, REMEDY, Sandbox

SECONDS = 600  # for one process, also on a busy machine; usually it takes a few
ATTEMPTS = 5  # each leaves out what ended those before
SETTINGS = {"PYTHONHASHSEED": "0", "PYTHONSAFEPATH": "1", "MPLBACKEND": "agg", "OPENBLAS_NUM_THREADS": "1"}


def mark_file(
    folder: Path,
    job: dict,
    stop: Event,
    sandbox: Sandbox | None,
) -> dict[str, Any]:
    """Return the result for one of the student's files, which are in the folder "files" inside `folder`.

    job: the data type ("family"), the "class" and the "file" to mark, the "tests", and the "seconds" for the search.

    The job and the reports are directly in `folder`. The student's code cannot write there, and so cannot replace one
    of them by a link to another file.
    """
    result = folder / "result.json"
    for file in (result, folder / "running"):  # of another job
        file.unlink(missing_ok=True)
    (folder / "home").mkdir(exist_ok=True)
    ended: dict[str, str] = {}
    while len(ended) < ATTEMPTS and not stop.is_set():
        text = json.dumps(job | {"ended": ended, "packages": sandbox.packages if sandbox else None})
        (folder / "job.json").write_text(text, encoding="utf-8")
        deadline = monotonic() + SECONDS * max(job["seconds"] / MARKING_SECONDS, 1)
        run(folder, stop, sandbox, deadline)
        if sandbox and not result.exists():
            _check_start(folder)
        with suppress(FileNotFoundError, ValueError):  # the process ended before it had written all of its result
            return dict(json.loads(result.read_bytes()))
        if monotonic() >= deadline:  # what was running at that moment is not to blame
            return scale.too_slow(job["tests"], "testing")
        what, why = ending(folder)
        if what in ended:
            break
        ended[what] = why
    return scale.not_marked(job["tests"], series([*ended.values()] or ["the run was stopped"]))


def _environment(folder: Path, sandbox: Sandbox | None) -> dict[str, str]:
    """Return the variables for the process that marks the submission in a folder."""
    if sandbox:
        return sandbox.environment(folder / "home") | SETTINGS
    path = str(PACKAGE.parent)
    if os.environ.get("PYTHONPATH"):
        path += os.pathsep + os.environ["PYTHONPATH"]
    return os.environ | SETTINGS | {"PYTHONPATH": path}


def _check_start(folder: Path) -> None:
    """Raise ScheduleError if a process that did not get as far as the student's code has printed an error."""
    errors = (folder / "errors").read_text(encoding="utf-8", errors="replace").splitlines()
    if errors:
        raise ScheduleError(f"Python does not start in the sandbox ({errors[-1]}); {REMEDY}")


def run(
    folder: Path,
    stop: Event,
    sandbox: Sandbox | None,
    deadline: float,
) -> None:
    """Run the process that marks the submission in a folder, until it ends, has to stop, or reaches the deadline."""
    with (folder / "errors").open("wb") as errors:
        process = subprocess.Popen(
            [sys.executable, "-m", "crdtviz.homework.submission", str(folder)],
            cwd=folder,
            env=_environment(folder, sandbox),
            stdin=subprocess.DEVNULL,
            stdout=subprocess.DEVNULL,
            stderr=errors,
            start_new_session=True,  # a group of its own, with all processes that the student's code starts
        )
    while process.poll() is None and monotonic() < deadline and not stop.wait(0.02):
        pass
    # On macOS, a group whose processes have all ended can raise PermissionError.
    with suppress(ProcessLookupError, PermissionError):
        if hasattr(os, "killpg"):
            os.killpg(process.pid, signal.SIGKILL)
    process.kill()
    process.wait()


def ending(folder: Path) -> tuple[str, str]:
    """Return what a process was running when it ended too early, and a sentence about it."""
    file = folder / "running"
    what = file.read_text(encoding="utf-8", errors="replace").strip() if file.exists() else ""
    trace = (folder / "trace").read_text(encoding="utf-8", errors="replace") if what else ""
    line = re.search(rf'File "{re.escape(str(folder / "files"))}.(.*)", line (\d+)', trace)
    where = f", in line {line[2]} of {line[1]}" if line and "line" not in what else ""
    return what, f"{what or 'Python'} {'did not end in time' if trace else 'ended Python'}{where}"
