"""The folder with the marks: its tables, the names of its pages, and what an earlier run has left there."""

import csv
import re
from collections.abc import Collection, Iterable, Mapping, Sequence
from itertools import count
from pathlib import Path
from typing import Any

from ..base.words import printable, series
from .feedback import MADE
from .requirements import requirements
from .result import Result, Row
from .systems import MOODLE

NAMED = 10  # students or files in a sentence; the tables have all
REMARK = 1000  # characters in the table; the page has all
UNSAFE = r"[^\w .()-]"  # in the name of a file
FORMULA = r'(?=[\s"]*[-+=@－＋＝＠])'  # the start of a formula; spreadsheets may ignore spaces and quotes there
OUTPUTS = "marks.csv", "unused.csv", "feedback"
# What git should ignore. feedback.zip is what a teacher makes for Moodle.
IGNORED = "/marks.csv", "/marks-*.csv", "/unused.csv", "/unused-*.csv", "/feedback/", "/feedback-*/", "/feedback.zip"


def some(names: Sequence[str]) -> str:
    """Return the first names of a list, and how many more there are."""
    more = [f"{len(names) - NAMED} more"] if len(names) > NAMED else []
    return series([*names[:NAMED], *more])


def page_names(found: Sequence[Path]) -> dict[Path, str]:
    """Return a file name for the page of each submission, different also where capital letters do not count."""
    names: dict[Path, str] = {}
    taken: set[str] = set()
    for each in found:
        stem = page_stem(each.stem if each.is_file() else each.name)
        name, again = stem, 1
        while name.casefold() in taken:
            again += 1
            name = f"{stem} {again}"
        taken.add(name.casefold())
        names[each] = f"{name}.html"
    return names


def page_stem(name: str) -> str:
    """Return the name of a page without its ending, in characters that every file system takes."""
    moodle = MOODLE.fullmatch(name)
    if not moodle or not moodle["id"]:
        return re.sub(UNSAFE, "_", name)[:80].strip(" .")
    # Moodle's import (mod/assign/feedback/file/importziplib.php) splits a name at "_", and skips hidden files
    student = re.sub(f"_|{UNSAFE}", " ", moodle["student"])[:40].lstrip(" .")
    file = re.sub(UNSAFE, "_", moodle["file"] or "feedback")[:20]
    return f"{student}_{moodle['id']}_assignsubmission_{moodle['kind']}_{file}"


def make_folder(out: Path) -> None:
    """Create the folder for the marks, and keep git from adding the names and marks of students to a repository.

    A new folder ignores itself, as pytest's cache does. In one that may have other files, only ours are ignored.
    """
    patterns = IGNORED if out.exists() else ("*",)
    (out / "feedback").mkdir(parents=True, exist_ok=True)
    with (out / ".gitignore").open("a+", encoding="utf-8", errors="replace") as file:
        file.seek(0)
        present = file.read().splitlines()
        missing = [pattern for pattern in patterns if pattern not in present]
        if missing and "*" not in present:
            print("", "# written by crdtviz marks", *missing, sep="\n", file=file)


def write_table(out: Path, rows: Sequence[Row], family: str) -> None:
    """Write marks.csv. What could not be marked has empty cells in place of points."""
    columns = ["total", *(requirement.name for requirement in requirements(family))]
    lines: list = [["submission", *columns, "page", "remark", "id", "name", "status"]]
    for row in rows:
        result = row.result
        numbers: list = [result.total, *result.points.values()]
        status = "marked"
        if result.unmarked:
            numbers, status = [""] * len(columns), "not marked"
        file = text(row.file, "./")
        page = text(row.page, "./")
        remark = text(_remark(result), "'")
        student = text(row.id, "'"), text(row.name, "'")
        lines.append([file, *numbers, page, remark, *student, status])
    write_csv(out / "marks.csv", lines)


def _remark(result: Result) -> str:
    """Return the remarks of a result for one cell. Doubts about its points come first, so that they are not cut off."""
    remarks = result.remarks + result.doubts
    if result.doubts and not result.unmarked:
        remarks = [f"Please check: {' '.join(result.doubts)}", *result.remarks]
    remark = " | ".join(remarks)
    return remark if len(remark) <= REMARK else f"{remark[:REMARK]}…"


def write_unused(out: Path, unused: Mapping[str, str]) -> None:
    """Write unused.csv, if there is anything to list."""
    if unused:
        lines = [[text(place, "./"), text(reason, "'")] for place, reason in sorted(unused.items())]
        write_csv(out / "unused.csv", [["file", "reason"], *lines])


def write_csv(to: Path, lines: Iterable[Sequence[Any]]) -> None:
    """Write a table, so that spreadsheets show it correctly after a double click."""
    with to.open("w", encoding="utf-8-sig", errors="backslashreplace", newline="") as file:
        csv.writer(file).writerows(lines)


def text(value: str, front: str) -> str:
    """Return a text for a cell, with something in front if a spreadsheet would take it for a formula.

    In many countries, spreadsheets split lines at semicolons, so a formula after a semicolon gets an apostrophe too.
    Tabs and line breaks are escaped.
    """
    cell = re.sub(f";{FORMULA}", ";'", printable(value))
    return front + cell if re.match(FORMULA, cell) else cell


def numbered(path: Path, number: int) -> Path:
    """Return where an output of an earlier run is kept: marks-1.csv, feedback-1."""
    return path.with_stem(f"{path.stem}-{number}")


def free_number(out: Path) -> int:
    """Return the lowest number under which nothing of an earlier run is kept."""
    return next(number for number in count(1) if not any(numbered(out / name, number).exists() for name in OUTPUTS))


class EarlierRun:
    """Moves the tables and pages of an earlier run out of the way, all under one number. Other files stay.

    pages: the names that new pages may get. A page of such a name is moved even if an editor has rewritten all of it.
    """

    def __init__(self, out: Path, pages: Collection[str]):
        number, needed = free_number(out), {page.casefold() for page in pages}
        self.folder = numbered(out / "feedback", number)
        self.moved: dict[Path, Path] = {}
        for table in (out / "marks.csv", out / "unused.csv"):  # first, because a spreadsheet may have locked them
            if table.exists():  # somebody may have written into it
                self.moved[table] = table.rename(numbered(table, number))
        for page in sorted((out / "feedback").glob("*")):
            if page.name.casefold() in needed or is_ours(page):
                self.folder.mkdir(exist_ok=True)
                self.moved[page] = page.rename(self.folder / page.name)

    def drop_if_repeated(self) -> None:
        """Delete the earlier files if each of them has been written again, byte for byte."""
        if all(new.is_file() and new.read_bytes() == old.read_bytes() for new, old in self.moved.items()):
            for old in self.moved.values():
                old.unlink()
            if self.folder.exists():
                self.folder.rmdir()
            self.moved = {}

    def places(self) -> list[str]:
        """Return the tables and the folder that hold the earlier run."""
        return [*dict.fromkeys(str(old.parent if old.parent == self.folder else old) for old in self.moved.values())]


def is_ours(page: Path) -> bool:
    """Return whether a file is a page that `crdtviz marks` has written."""
    return page.suffix == ".html" and page.is_file() and MADE.encode() in page.read_bytes()
