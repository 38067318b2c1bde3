"""Mark a folder of homework: each submission in a process of its own, then a table, and a page for each student."""

from __future__ import annotations

import csv
import json
import os
import re
import shutil
import signal
import subprocess
import sys
from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor, as_completed
from contextlib import suppress
from itertools import count
from pathlib import Path
from tempfile import TemporaryDirectory
from threading import Event
from time import monotonic
from typing import Any

from ..base.errors import ScheduleError
from ..base.words import amount, printable, series
from ..search.user_classes import calls
from ..types import find
from .exam import Test, exam, points, shares
from .feedback import MADE, write_page

CODE = ".py", ".ipynb"
IGNORED = re.compile(r"[.~]|__(pycache__|MACOSX|init__\.py)$")
SECONDS = 120  # for one process; usually it takes a few
REMARK = 1000  # characters in the table; the page has all
ATTEMPTS = 5  # each leaves out what ended those before
SETTINGS = {"PYTHONHASHSEED": "0", "PYTHONSAFEPATH": "1", "MPLBACKEND": "agg", "OPENBLAS_NUM_THREADS": "1"}


def mark_folder(
    family: str, folder: Path, out: Path, wanted: str, jobs: int, progress: Callable[[int, int], object]
) -> str:
    """Mark all submissions in a folder, write marks.csv and the feedback pages to `out`, and return a summary.

    wanted: the name of the class.
    jobs: how many processes run at once.
    progress: called with the numbers of submissions that are marked, and of all.

    After Ctrl+C, the table has the submissions that were marked until then.
    """
    found, tests, marked, stop = submissions(folder), exam(family), {}, Event()
    pages, most = page_names(found), shares(tests)
    if out.resolve() == folder.resolve():
        raise ScheduleError("the marks need a folder of their own; name another one with --out")
    (out / "feedback").mkdir(parents=True, exist_ok=True)
    for old in (out / "feedback").glob("*.html"):
        if MADE in old.read_text(encoding="utf-8", errors="replace"):
            old.unlink()
    before = kept(out / "marks.csv")
    write_table(out, [], tests)  # fails now, and not after all the work, if a spreadsheet has locked the file
    with ThreadPoolExecutor(jobs) as pool:
        running = {pool.submit(mark, each, family, wanted, tests, stop): each for each in found}
        try:
            for future in as_completed(running):
                each, marked[each] = running[future], future.result()
                write_page(out / "feedback" / pages[each], most, marked[each], name=each.name, family=family)
                progress(len(marked), len(found))
        except KeyboardInterrupt as error:
            saved = f"{len(marked)} of {amount(len(found), 'submission')} marked in {out / 'marks.csv'}"
            raise KeyboardInterrupt(saved) from error
        finally:
            stop.set()
            pool.shutdown(cancel_futures=True)
            rows = [marked[each] | {"page": pages[each]} for each in found if each in marked]
            write_table(out, rows, tests)
    if before and before.read_bytes() == (out / "marks.csv").read_bytes():
        before.unlink()
    if folder.is_file():
        return f"{sum(marked[folder]['parts'].values())} of 100 points: see {out / 'feedback' / pages[folder]}"
    return f"{amount(len(found), 'submission')} marked: see {out / 'marks.csv'} and the pages in {out / 'feedback'}"


def kept(table: Path) -> Path | None:
    """Rename an earlier table, because somebody may have written into it. Return its new place, or None."""
    if not table.exists():
        return None
    new = next(new for number in count(1) if not (new := table.with_name(f"marks-{number}.csv")).exists())
    return table.rename(new)


def submissions(folder: Path) -> list[Path]:
    """Return the submissions in a folder, sorted: Python files, notebooks, and folders with the files of a student.

    Instead of a folder, it can be one of them.
    """
    if folder.is_file():
        return [folder]
    if not folder.is_dir():
        raise ScheduleError(f"{folder} is no folder; name the one with the submissions")
    seen = [each for each in folder.iterdir() if not IGNORED.match(each.name) and not (each / "marks.csv").exists()]
    found = [each for each in seen if each.is_dir() or each.suffix.lower() in CODE]
    if not found:
        raise ScheduleError(f"{folder} has no submissions: put .py files, notebooks or folders there")
    return sorted(found, key=lambda each: (each.name.casefold(), each.name))


def page_names(found: Sequence[Path]) -> dict[Path, str]:
    """Return a file name for the page of each submission, different also where capital letters do not count."""
    names: dict[Path, str] = {}
    taken: set[str] = set()
    for each in found:
        stem = re.sub(r"[^\w .()-]", "_", each.stem if each.is_file() else each.name)[:80].strip(" .")
        name, again = stem, 1
        while name.casefold() in taken:
            again += 1
            name = f"{stem} {again}"
        taken.add(name.casefold())
        names[each] = f"{name}.html"
    return names


def mark(submission: Path, family: str, wanted: str, tests: Sequence[Test], stop: Event) -> dict[str, Any]:
    """Return the result for a submission: its file, the points of each part, remarks, and what its page shows."""
    result: dict[str, Any] = {"file": submission.name, "parts": points(tests, {})}
    with TemporaryDirectory(prefix="crdtviz", ignore_cleanup_errors=True) as place:
        folder, files = Path(place), Path(place) / "files"  # a copy, because students' code may write there
        try:
            if submission.is_dir():
                shutil.copytree(submission, files, ignore=lambda _, names: [*filter(IGNORED.match, names)])
            else:
                files.mkdir()
                shutil.copy(submission, files)
        except OSError as error:
            return result | {"remarks": [f"Not marked: the files cannot be read: {error}"]}
        code = sorted(file for file in files.rglob("*") if file.suffix.lower() in CODE)
        if not code:
            return result | {"remarks": ["Not marked: there is no .py file and no notebook."]}
        file = max(code, key=lambda file: fit(file, family, wanted))
        if submission.is_dir():
            result["file"] = f"{submission.name}/{file.relative_to(files).as_posix()}"
        ended: dict[str, str] = {}
        while len(ended) < ATTEMPTS and not stop.is_set():
            job = {"family": family, "class": wanted, "file": str(file), "tests": tests, "ended": ended}
            (folder / "job.json").write_text(json.dumps(job), encoding="utf-8")
            run(folder, stop)
            if (folder / "result.json").exists():
                result.update(json.loads((folder / "result.json").read_text(encoding="utf-8")))
                return result
            what, why = ending(folder)
            if what in ended:
                break
            ended[what] = why
    return result | {"remarks": [f"Not marked: {series([*ended.values()])}"]}


def fit(file: Path, family: str, wanted: str) -> tuple[bool, int]:
    """Return whether a file defines the class to mark, and how many of its methods: the largest is the best."""
    text = file.read_bytes().decode("latin-1")
    methods = sum(bool(re.search(rf"\bdef {name}\b", text)) for name in calls(find(family)))
    return bool(re.search(rf"\bclass {re.escape(wanted)}\b", text)), methods


def run(folder: Path, stop: Event) -> None:
    """Run the process that marks the submission in a folder, until it ends, takes too long, or has to stop."""
    path = os.pathsep.join(filter(None, [str(Path(__file__).parents[2]), os.environ.get("PYTHONPATH")]))
    process = subprocess.Popen(
        [sys.executable, "-m", "crdtviz.homework.submission", str(folder)],
        cwd=folder / "files",
        env=os.environ | SETTINGS | {"PYTHONPATH": path},
        stdin=subprocess.DEVNULL,
        stdout=subprocess.DEVNULL,
        stderr=subprocess.DEVNULL,
        start_new_session=True,  # a group of its own, with all processes that the student's code starts
    )
    end = monotonic() + SECONDS
    while process.poll() is None and monotonic() < end and not stop.wait(0.02):
        pass
    with suppress(ProcessLookupError):
        if hasattr(os, "killpg"):
            os.killpg(process.pid, signal.SIGKILL)
    process.kill()
    process.wait()


def ending(folder: Path) -> tuple[str, str]:
    """Return what a process was running when it ended too early, and a sentence about it."""
    file = folder / "running"
    what = file.read_text(encoding="utf-8").strip() if file.exists() else ""
    trace = (folder / "trace").read_text(encoding="utf-8", errors="replace") if what else ""
    line = re.search(rf'File "{re.escape(str(folder / "files"))}.(.*)", line (\d+)', trace)
    where = f", in line {line[2]} of {line[1]}" if line and "line" not in what else ""
    return what, f"{what or 'Python'} {'did not end' if trace else 'ended Python'}{where}"


def write_table(out: Path, rows: Sequence[dict[str, Any]], tests: Sequence[Test]) -> None:
    """Write marks.csv, so that spreadsheets show it correctly after a double click."""
    with (out / "marks.csv").open("w", encoding="utf-8-sig", errors="backslashreplace", newline="") as file:
        table = csv.writer(file)
        table.writerow(["submission", "total", *points(tests, {}), "page", "remark"])
        for row in rows:
            remark = " | ".join(row["remarks"])
            remark = remark if len(remark) <= REMARK else f"{remark[:REMARK]}…"
            parts = row["parts"].values()
            table.writerow([text(row["file"], "./"), sum(parts), *parts, text(row["page"], "./"), text(remark, "'")])


def text(value: str, front: str) -> str:
    """Return a text for a cell, with something in front if a spreadsheet would take it for a formula."""
    return (front if value.startswith(("=", "+", "-", "@", "\t", "\r")) else "") + printable(value)
