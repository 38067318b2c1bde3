"""Copy the files of a submission into a folder of their own, and note where each came from or why it was left out."""

import os
import re
import shutil
from collections.abc import Sequence
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import NamedTuple

from ..base.errors import ScheduleError
from .archives import BY_A_TOOL, BY_HAND, DAMAGE, DEPTH, TOOL_FOLDERS, Allowance, is_archive, members, unpack

CODE = ".py", ".ipynb"
CODE_ENDING = re.compile(r"(\.py|\.ipynb)(\.txt|\.json)?$", re.IGNORECASE)  # editors and browsers add the second
IGNORED = re.compile(r"[.~]")  # at the start of a name
MEGABYTES, FILES = 200, 10_000  # in all archives of one submission


class Upload(NamedTuple):
    """A file, folder or archive that a student handed in.

    place: its path in the download, which is how the teacher knows it.
    name: the name that the student gave it.
    replaced: whether the student handed it in again later, or the teacher has unpacked it.
    """

    path: Path
    place: str
    name: str
    replaced: bool = False


def is_clutter(path: Path) -> bool:
    """Return whether a file or folder is nobody's work: it is hidden, a cache or an environment, for example."""
    if IGNORED.match(path.name) or path.name in TOOL_FOLDERS:
        return True
    is_environment = os.path.exists(path / "pyvenv.cfg") or os.path.exists(path / "conda-meta")
    # After `python -m venv .`, the work is in the folder of the environment.
    return is_environment and not any(file.is_file() and may_hold_solution(file) for file in path.iterdir())


def may_hold_solution(path: Path) -> bool:
    """Return whether a path is a program that defines `view`, an archive with a program, or a folder with either."""
    for file in [path, *path.rglob("*")]:
        try:
            if is_archive(file) and any(CODE_ENDING.search(member.name) for member in members(file)):
                return True
            if CODE_ENDING.search(file.name) and file.is_file() and b"def view" in file.read_bytes():
                return True
        except (ScheduleError, OSError, *DAMAGE):  # it needs a row, with the reason
            return True
    return False


def contents(folder: Path) -> list[Path]:
    """Return what is in a folder, in alphabetical order."""
    return sorted(folder.iterdir(), key=lambda path: (path.name.casefold(), path.name))


class Files:
    """A copy of some uploads in a new folder. Each archive becomes a folder of the same name.

    places: for each file of the copy, its path in the download.
    uploads: for each file of the copy, the upload that it came with.
    left_out: what was not copied, as {path in the download: reason}.
    unreadable: the part of `left_out` that may have the program in it.
    """

    def __init__(self, uploads: Sequence[Upload], folder: Path):
        self.places: dict[Path, str] = {}
        self.uploads: dict[Path, Upload] = {}
        self.left_out: dict[str, str] = {}
        self.unreadable: dict[str, str] = {}
        self.allowance = Allowance(MEGABYTES, FILES)
        folder.mkdir()
        for number, upload in enumerate(uploads):
            if number == 0 and upload.path.is_dir():
                target = folder
            elif (folder / python_name(upload.name)).exists():
                target = folder / f".{number}" / upload.name
                target.parent.mkdir(exist_ok=True)
            else:
                target = folder / upload.name
            self._upload = upload  # the one that is being copied
            self.copy(upload.path, target, upload.place, 0)

    def copy(self, source: Path, target: Path, place: str, depth: int) -> None:
        """Copy a file, folder or archive, which is inside `depth` archives."""
        try:
            if source.is_dir():
                self.copy_folder(source, target, place, depth)
            elif is_archive(source):
                self.copy_archive(source, target, place, depth)
            elif source.is_file():
                self.copy_file(source, target, place)
            elif source.is_symlink() and not CODE_ENDING.search(place):
                self.left_out[place] = "it is a link that leads to no file"
            else:
                raise ScheduleError("it is missing, or no ordinary file")
        except ScheduleError as error:
            self._leave_out(place, str(error), may_be_program=True)
        except OSError as error:
            self._leave_out(place, f"it cannot be read ({error.strerror})", may_be_program=True)

    def copy_file(self, source: Path, target: Path, place: str) -> None:
        """Copy a file. A program gets the ending that Python needs."""
        usable = target.with_name(python_name(target.name))
        if usable != target and source.with_name(usable.name).exists():  # a.py.txt next to a.py
            usable = target.with_name(target.name + usable.suffix)
        shutil.copyfile(source, usable)
        self.places[usable] = place
        self.uploads.setdefault(usable, self._upload)

    def copy_folder(self, source: Path, target: Path, place: str, depth: int) -> None:
        """Copy what is in a folder."""
        target.mkdir(exist_ok=True)
        for path in contents(source):
            if is_clutter(path):
                self.left_out[f"{place}/{path.name}"] = BY_A_TOOL
            elif path.is_symlink() and path.is_dir():
                self.left_out[f"{place}/{path.name}"] = "it is a link to a folder"
            elif path.is_symlink() and not _leads_into(path, self._upload.path):
                self._leave_out(f"{place}/{path.name}", "it is a link that leads out of the submission")
            else:
                self.copy(path, target / path.name, f"{place}/{path.name}", depth)

    def copy_archive(self, source: Path, target: Path, place: str, depth: int) -> None:
        """Copy what is in an archive."""
        if depth == DEPTH:
            raise ScheduleError(f"it is inside {DEPTH} other archives; {BY_HAND}")
        with TemporaryDirectory(prefix="crdtviz") as unpacked:
            for name, reason in unpack(source, Path(unpacked), self.allowance).items():
                self._leave_out(f"{place}/{name}", reason)
            self.copy_folder(Path(unpacked), target, place, depth + 1)

    def _leave_out(self, place: str, reason: str, may_be_program: bool = False) -> None:
        """Note why a file is not copied, and whether it may be the program. Its name can say so too."""
        self.left_out[place] = reason
        if self._upload.replaced:  # it is not needed
            return
        if may_be_program or CODE_ENDING.search(place):
            self.unreadable[place] = reason


def _leads_into(link: Path, folder: Path) -> bool:
    """Return whether the target of a link is inside a folder."""
    target = Path(os.path.realpath(link))  # `resolve` would raise an error for a loop of links
    return target.is_relative_to(os.path.realpath(folder))


def python_name(name: str) -> str:
    """Return the name of a file as Python needs it: "a.py" for "a.PY" and "a.py.txt"."""
    return CODE_ENDING.sub(lambda ending: ending[1].lower(), name)
