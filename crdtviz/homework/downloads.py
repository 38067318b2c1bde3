"""Work out who handed in what: in a download from Canvas, Moodle or Gradescope, or in a plain folder.

The formats and their limits are in docs/marking.md. Two cases are rare: if the name of a Canvas file begins with three
numbers, as in `1_101_9001_set.py`, the first is read as the name of a group. Names such as `sheet_3_4711_ana.py` are
not taken for those of Canvas if all begin with the same word.
"""

import os
import re
import shutil
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path
from tempfile import mkdtemp

from ..base.decoding import decoded
from ..base.errors import ScheduleError
from .archives import ARCHIVE, BY_A_TOOL, DEPTH, Allowance, is_archive, unpack
from .files import CODE_ENDING, Upload, contents, is_clutter, may_hold_solution
from .systems import (
    GRADESCOPE_FOLDER,
    GRADESCOPE_LIST,
    Student,
    from_canvas,
    from_moodle,
    gradescope_students,
    name_before_canvas,
)

MEGABYTES, FILES = 4000, 200_000  # in the archives that hold the whole class
NO_STUDENT = "it is not a program, and no submission has the same name"
REPLACED = "another version of it counts"


@dataclass
class Submission:
    """All that a student handed in, or a group of students together."""

    students: list[Student]
    uploads: list[Upload]


def single(path: Path) -> Submission:
    """Return a file or folder as the submission of a student who is called like it."""
    return Submission([Student(bare_name(path))], [Upload(path, path.name, path.name)])


def _alphabetical(submission: Submission) -> str:
    return submission.uploads[0].place.casefold()


class Download:
    """The submissions in a folder or an archive, or a single file. Raises ScheduleError if there are none.

    scratch: an empty folder for what is unpacked, which has to stay while the submissions are used.
    out: the folder for the marks, which may be inside the other.

    submissions: in alphabetical order. No student is in two of them.
    unused: what belongs to no submission, as {path in the download: reason}.
    """

    def __init__(self, source: Path, scratch: Path, out: Path):
        self.scratch, self.out = scratch, out.resolve()
        self.allowance = Allowance(MEGABYTES, FILES)
        self.found: dict[tuple[str, ...], Submission] = {}
        self.unused: dict[str, str] = {}
        if is_archive(source):
            self.read_archive(source)
        elif source.is_file():
            self.found["plain", "", source.name] = single(source)
        elif source.is_dir():
            self.read(source, "", 0)
        else:
            raise ScheduleError(f"{source} is not a folder; name the folder or the archive with the submissions")
        self.keep_latest_on_gradescope()
        self.submissions = sorted(self.found.values(), key=_alphabetical)
        if not self.submissions:
            raise ScheduleError(f"{source} has no submissions: put .py files, notebooks, folders or archives there")

    def read_archive(self, archive: Path) -> None:
        """Find the submissions in the archive that the teacher has named."""
        folder = Path(mkdtemp(dir=self.scratch))
        try:
            self.unused |= unpack(archive, folder, self.allowance)
        except ScheduleError as error:
            raise ScheduleError(f"{archive} cannot be read: {error}") from None
        self.read(folder, "", 1, wrapped=True)

    def read(self, folder: Path, above: str, depth: int, wrapped: bool = False) -> None:
        """Find the submissions in a folder.

        above: the path of the folder in the download, with "/" at its end, or "".
        depth: how many archives it is in.
        wrapped: whether a folder or archive that is alone in it holds the whole class, and not one student's work.
        """
        uploads = {}  # those that no system has named
        for path in contents(folder):
            uploads[path] = Upload(path, above + path.name, path.name)
        if (folder / GRADESCOPE_LIST).is_file():
            self.read_gradescope(uploads, folder, above)
        self.read_moodle(uploads)
        self.read_canvas(uploads)
        reasons = {}
        for path in uploads:
            # the marks may be among the submissions
            if not self.out.is_relative_to(os.path.realpath(path)) or has_code(path):
                reasons[path] = why_no_submission(path)
        work = [path for path in reasons if not reasons[path]]
        alone = wrapped and len(work) == 1 and not self.found
        for path in work:
            if not self.read_inner_download(path, above + path.name, depth, alone):
                name = bare_name(path)
                self.add(("plain", above, name), [Student(name)], uploads[path])
        for path, reason in reasons.items():
            is_unpacked = is_archive(path) and reason not in ("", BY_A_TOOL)
            owner = self.found.get(("plain", above, bare_name(path) if is_unpacked else path.stem))
            if reason == NO_STUDENT and owner:  # ana.pdf next to ana.py
                owner.uploads.append(uploads[path])
            elif is_unpacked and owner:  # ana.zip next to the folder ana, which may be older
                owner.uploads.append(uploads[path]._replace(replaced=True))
            elif reason:
                self.unused[above + path.name] = reason

    def read_inner_download(self, path: Path, place: str, depth: int, alone: bool) -> bool:
        """Find the submissions in a folder or archive if it holds those of a class. Return whether it does."""
        if path.is_dir():
            if not (alone or is_download(path)):
                return False
            self.read(path, f"{place}/", depth, wrapped=alone and _leads_to_several_solutions(path))
            return True
        if not is_archive(path) or depth == DEPTH:
            return False
        folder = Path(mkdtemp(dir=self.scratch))
        try:
            left_out = unpack(path, folder, self.allowance)
        except ScheduleError:  # it gets a row, with the reason
            shutil.rmtree(folder)
            return False
        if not (alone or is_download(folder)):
            shutil.rmtree(folder)
            return False
        self.unused |= {f"{place}/{name}": reason for name, reason in left_out.items()}
        self.read(folder, f"{place}/", depth + 1, wrapped=True)
        return True

    def add(self, key: tuple[str, ...], students: Sequence[Student], upload: Upload) -> None:
        """Add an upload to the submission with a key."""
        submission = self.found.setdefault(key, Submission([*students], []))
        submission.uploads.append(upload)

    def read_moodle(self, uploads: dict[Path, Upload]) -> None:
        """Move the uploads that Moodle has named to their submissions."""
        for path, match in from_moodle(uploads).items():
            student = Student(match["student"], match["id"] or "")
            upload = uploads.pop(path)._replace(name=match["file"] or path.name)
            self.add(("Moodle", *student), [student], upload)

    def read_canvas(self, uploads: dict[Path, Upload]) -> None:
        """Move the uploads that Canvas has named to their submissions, the latest first."""
        matches = from_canvas(uploads)
        names = {(match["id"], match["file"]) for match in matches.values()}
        seen = set()
        for path, match in sorted(matches.items(), key=lambda item: -int(item[1]["number"] or 0)):
            student = Student(match["student"] or "", match["id"])
            name = name_before_canvas(match["file"] or path.name)
            # Without a task.py, the student may have chosen the names task-1.py and task-2.py.
            replaced = (student, name) in seen and (student.id, name) in names
            upload = uploads.pop(path)._replace(name=name, replaced=replaced)
            self.add(("Canvas", *student), [student], upload)
            seen.add((student, name))

    def read_gradescope(self, uploads: dict[Path, Upload], folder: Path, above: str) -> None:
        """Move the uploads in Gradescope's list to their submissions, and add those whose files are missing."""
        listed = gradescope_students(folder / GRADESCOPE_LIST, above + GRADESCOPE_LIST)
        uploads.pop(folder / GRADESCOPE_LIST, None)
        for name, students in listed.items():
            if Path(name).name == name and name != "..":  # not a path to another folder
                uploads.pop(folder / name, None)
                self.add(("Gradescope", name), students or [Student(name)], Upload(folder / name, above + name, name))

    def keep_latest_on_gradescope(self) -> None:
        """Leave each student only in the submission with the highest number."""
        keys = [key for key in self.found if key[0] == "Gradescope"]
        seen: set[Student] = set()
        for key in sorted(keys, key=lambda key: int(re.sub(r"\D", "", key[1]) or 0), reverse=True):
            submission = self.found[key]
            submission.students = [student for student in submission.students if student not in seen]
            seen.update(student for student in submission.students if student.id)  # a name alone may be that of two
            if not submission.students:
                self.unused |= {upload.place: REPLACED for upload in submission.uploads}
                del self.found[key]


def _leads_to_several_solutions(folder: Path) -> bool:
    """Return whether a folder has several independent solutions. If it holds only another folder, look into that."""
    try:
        work = [path for path in contents(folder) if not why_no_submission(path)]
    except PermissionError:  # it gets a row, with the reason
        return False
    if len(work) == 1 and work[0].is_dir():
        return _leads_to_several_solutions(work[0])
    solutions = [path for path in work if may_hold_solution(path)]
    return len(solutions) > 1 and not any(_imports_one_of(path, work) for path in solutions)


def _imports_one_of(path: Path, neighbours: Sequence[Path]) -> bool:
    """Return whether a Python file imports one of its neighbours, which makes them the work of one student."""
    if path.suffix != ".py" or not path.is_file():
        return False
    imported = re.findall(r"(?m)^\s*(?:from|import) \.?(\w+)", decoded(path.read_bytes()))
    return any(neighbour.stem in imported for neighbour in neighbours)


def is_download(folder: Path) -> bool:
    """Return whether a folder holds what a system hands out for a class, perhaps inside another folder."""
    try:
        paths = contents(folder)
    except PermissionError:  # it gets a row, with the reason
        return False
    if GRADESCOPE_FOLDER.fullmatch(folder.name) or (folder / GRADESCOPE_LIST).is_file() or from_moodle(paths):
        return True
    work = [path for path in paths if not why_no_submission(path)]
    canvas = from_canvas(work)
    if len(canvas) == len(work) and len({match["id"] for match in canvas.values()}) > 1:
        return True
    return len(work) == 1 and work[0].is_dir() and not work[0].is_symlink() and is_download(work[0])


def why_no_submission(path: Path) -> str:
    """Return why a file or folder is not a student's work, or "" if it may be."""
    if is_clutter(path) or path.name == "__init__.py":
        return BY_A_TOOL
    if path.is_dir():
        has_marks = os.path.isfile(path / "marks.csv") and os.path.isdir(path / "feedback")
        return "it holds the marks of an earlier run" if has_marks and not has_code(path) else ""
    if is_archive(path):
        unpacked = path.with_name(bare_name(path))
        return f"the folder {unpacked.name} next to it is used" if has_code(unpacked) else ""
    return "" if CODE_ENDING.search(path.name) else NO_STUDENT


def has_code(folder: Path) -> bool:
    """Return whether a program or an archive is anywhere in a folder."""
    return any(CODE_ENDING.search(path.name) or is_archive(path) for path in folder.rglob("*"))


def bare_name(path: Path) -> str:
    """Return the name of a folder, or that of a program or an archive without its ending."""
    if path.is_dir():
        return path.name
    return CODE_ENDING.sub("", ARCHIVE.sub("", path.name))
