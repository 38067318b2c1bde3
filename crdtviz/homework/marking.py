"""Mark a download of homework: each submission on a copy of its files, then a table, and a page for each student."""

from collections.abc import Callable, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor, as_completed
from dataclasses import replace
from pathlib import Path
from tempfile import TemporaryDirectory
from threading import Event

from ..base.errors import ScheduleError
from ..base.words import amount, series
from ..types import find
from ..user_code.limits import MARKING_SECONDS
from . import sandbox
from .archives import is_archive
from .choices import mark
from .downloads import NO_STUDENT, Download, Submission
from .feedback import write_page
from .files import CODE_ENDING
from .namesakes import with_namesakes
from .output import EarlierRun, make_folder, page_names, some, write_table, write_unused
from .process import Marking
from .result import Row


def mark_folder(
    family: str,
    folder: Path,
    out: Path,
    wanted: str,
    jobs: int,
    progress: Callable[[int, int], object],
    *,
    seconds: float = MARKING_SECONDS,
    sandboxed: bool = True,
) -> str:
    """Mark all submissions in a folder, write the tables and the feedback pages to `out`, and return a summary.

    folder: it can also be an archive, or the file of one student.
    wanted: the name of the class.
    jobs: how many processes run at once.
    progress: called with the numbers of submissions that are marked, and of all.
    seconds: the processor time for the tests of one submission, and again for its search.
    sandboxed: whether the students' programs run in a sandbox. If there is none, ScheduleError is raised.

    After Ctrl+C, the table has the submissions that were marked until then.
    """
    if out.resolve() == folder.resolve():
        raise ScheduleError("the marks need a folder of their own; name another one with --out")
    prepared = sandbox.prepare() if sandboxed else None
    find(family)  # refuses an unknown data type before a folder is made
    marking = Marking(family, wanted, Event(), prepared, seconds)
    results: dict[int, Row] = {}
    with TemporaryDirectory(prefix="crdtviz", ignore_cleanup_errors=True) as scratch, ThreadPoolExecutor(jobs) as pool:
        download = Download(folder, Path(scratch), out)
        found, unused = download.submissions, download.unused
        pages = page_names([upload.path for each in found for upload in each.uploads])
        make_folder(out)
        earlier = EarlierRun(out, pages.values())
        write_table(out, [], family)  # fails now, and not after all the work, if the file cannot be written
        running = {pool.submit(mark, each, marking): number for number, each in enumerate(found)}
        try:
            for future in as_completed(running):
                number, row = running[future], future.result()
                row.page = pages[row.upload]
                names = series([student.name or student.id for student in found[number].students])
                write_page(out / "feedback" / row.page, row, names, family)
                results[number] = row
                unused |= row.unused
                progress(len(results), len(found))
        except KeyboardInterrupt as error:
            saved = f"{len(results)} of {amount(len(found), 'submission')} marked in {out / 'marks.csv'}"
            if earlier.places():
                saved += f"; the earlier marks are in {series(earlier.places())}"
            raise KeyboardInterrupt(saved) from error
        finally:
            marking.stop.set()
            pool.shutdown(cancel_futures=True)
            rows = []
            for number, row in sorted(results.items()):
                for student in found[number].students:
                    rows.append(replace(row, name=student.name, id=student.id))
            rows = with_namesakes(rows)
            write_table(out, rows, family)
            write_unused(out, unused)
    earlier.drop_if_repeated()
    if folder.is_file() and not is_archive(folder):
        lines = [summary_of_one(rows[0], out)]
    else:
        lines = summary(rows, unused, out) + _layout(found, unused)
    if slow := [_student(row, rows) for row in rows if row.result.slow]:
        lines.append(f"Testing was cut short for {some(slow)}: to allow more time, add --seconds {4 * seconds:g}")
    if earlier.places():
        lines.append(f"The earlier marks are in {series(earlier.places())}")
    return "\n".join(lines)


def summary_of_one(row: Row, out: Path) -> str:
    """Return what is said about a single file."""
    page = out / "feedback" / row.page
    if row.result.unmarked:
        return "\n".join([*row.result.remarks, *row.result.doubts, f"See {page}"])
    return "\n".join([f"{row.result.total} of 100 points: see {page}", *row.result.doubts])


def summary(
    rows: Sequence[Row],
    unused: Mapping[str, str],
    out: Path,
) -> list[str]:
    """Return the lines that are said about a class."""
    unmarked = [_student(row, rows) for row in rows if row.result.unmarked]
    marked = [row for row in rows if not row.result.unmarked]
    doubtful = [_student(row, rows) for row in marked if row.result.doubts]
    strays = [place for place, reason in unused.items() if reason == NO_STUDENT]
    counts = f"{len(marked)} of {amount(len(rows), 'student')} marked"
    lines = [f"{counts}: see {out / 'marks.csv'} and the pages in {out / 'feedback'}"]
    if unmarked:
        lines.append(f"{len(unmarked)} not marked, with the reason in the table: {some(unmarked)}")
    if doubtful:
        lines.append(f"{len(doubtful)} to check, with the reason in the table: {series(doubtful)}")
    if unused:
        lines.append(f"The files that were not used are listed in {out / 'unused.csv'}")
    if strays:
        lines.append(f"No student was found for {some(strays)}")
    return lines


def _layout(found: Sequence[Submission], unused: Mapping[str, str]) -> list[str]:
    """Say how a folder was read, if it may hold the work of one student or that of several."""
    first = found[0].uploads[0]
    if any(student.id for each in found for student in each.students):
        return []
    has_other_programs = any(CODE_ENDING.search(place) for place in unused)
    if len(found) == 1 and has_other_programs:
        return [f"All of {first.place} was taken as one student's work. If it holds several, mark that folder"]
    above, _, _ = first.place.rpartition("/")
    if above and len(found) > 1:
        return [f"Each file or folder in {above} was taken as one student's work"]
    return []


def _student(row: Row, rows: Sequence[Row]) -> str:
    """Return the name of a student, with the id if another one has the same name."""
    is_shared = sum(other.name == row.name for other in rows) > 1
    if row.name and row.id and is_shared:
        return f"{row.name} ({row.id})"
    return row.name or row.id
