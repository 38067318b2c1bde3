"""Copy the lessons into the folder in which a student works, and keep the copies up to date without losing any work.

Each copy records in its metadata the fingerprint of the lesson that it was made from. As long as its own fingerprint is
the same, it can be replaced. It is kept all the same, because that lesson may itself have had answers in it.

A lesson is as trustworthy as the package that it comes with, so it is signed. What is read from the student's folder is
never signed, because it can contain any script.
"""

import json
import os
from collections import defaultdict
from collections.abc import Iterator, Sequence
from hashlib import sha256
from itertools import count
from pathlib import Path
from typing import Any
from uuid import uuid4

from ..base.words import series
from .terminal import complain
from .trust import is_trusted, trust

FOLDER = "crdtviz-lessons"
_SHELF = "replaced"  # the folder for former copies, inside the student's
_CONFTEST = b'collect_ignore_glob = ["*"]  # nbval leaves out these former copies of the lessons\n'
_ORIGIN = "crdtviz_copy_of"
_NO_WORK = ("kernelspec", "language_info", _ORIGIN)  # Jupyter changes the first two as soon as it opens a notebook

_MISSING = "cannot find {names} in {course}: restore what is missing with git, or download crdtviz again"
_DAMAGED = (
    "cannot read {names} in {course}: first rename such a file, so that you keep any answers in it, "
    "and then restore the lesson with git, or download crdtviz again"
)
_UNREADABLE = (
    "cannot read {names} in {folder}: open such a file in JupyterLab, which restores it after an interrupted save; "
    "only if that fails, rename it, and run this command again"
)
_FAILED = "cannot update {names} in {folder} ({reason}): correct that, and run this command again"
_KEPT = "you have a fresh copy of {names}, and what you had before is kept in {shelf}"
_OUTDATED = (
    "there is a newer version of {names}, but your work stays as it is: "
    "to get the new version of a lesson too, rename your copy in {folder}, and run this command again"
)
_UNTRUSTED = (
    "Jupyter will show text in place of the pictures in {names}, because it does not trust the changes: "
    "if they are your own, choose View > Activate Command Palette > Trust Notebook there"
)
_NO_SIGNATURES = (
    "Jupyter will show text in place of the pictures in {names}, because it does not keep their signatures: "
    "set NotebookNotary.db_file in its configuration to a file that you can write"
)


def usual_folder(lessons: Sequence[Path]) -> Path:
    """Return the folder for a student who has named none. They may be in their folder already."""
    here = Path.cwd()
    for folder in (here, *here.parents):
        has_lessons = any(os.path.exists(folder / lesson.name) for lesson in lessons)
        if folder.name == FOLDER and has_lessons:
            return folder
    if not os.path.exists(FOLDER):
        copies = [lesson for lesson in lessons if _is_copy(here / lesson.name)]
        if len(copies) > len(lessons) / 2:  # a few may just have been downloaded
            return here
    return Path(FOLDER)


def _is_copy(path: Path) -> bool:
    notebook = _read(path)
    return notebook is not None and _ORIGIN in notebook.metadata


def lay_out(lessons: Sequence[Path], folder: Path) -> None:
    """Bring the copies of some lessons in a folder up to date, and report what was replaced or could not be done.

    In the folder of the lessons themselves, they are only signed. Raises OSError only if there can be no such folder.
    """
    folder.mkdir(parents=True, exist_ok=True)
    names = defaultdict(list)  # by message, and the reason that it gives
    for lesson in lessons:
        try:
            for message in _provide(lesson, folder / lesson.name):
                names[message, ""].append(lesson.name)
        except OSError as error:
            names[_FAILED, error.strerror or str(error)].append(lesson.name)
    places = {"course": lessons[0].parent, "folder": folder, "shelf": folder / _SHELF}
    for (message, reason), concerned in names.items():
        complain(message.format(names=series(concerned), reason=reason, **places))


def _provide(source: Path, target: Path) -> Iterator[str]:
    """Write and sign a copy of a lesson, unless someone has worked in the present one. Yield the messages about it."""
    lesson = _read(source)
    if lesson is None:
        yield _DAMAGED if source.exists() else _MISSING
    elif target.parent.samefile(source.parent):
        yield from _sign(lesson)
    else:
        lesson.metadata[_ORIGIN] = _fingerprint(lesson)
        if os.path.lexists(target):
            yield from _update(target, lesson)
        else:
            yield from _renew(target, lesson)


def _update(target: Path, lesson: Any) -> Iterator[str]:
    """Replace a copy that is outdated or not trusted, unless it was changed or is a link. Yield the messages."""
    copy = _read(target)
    if copy is None:
        yield _UNREADABLE
        return
    newest = lesson.metadata[_ORIGIN]
    origin = copy.metadata.get(_ORIGIN)
    present = _fingerprint(copy)
    if present not in (origin, newest) or target.is_symlink():
        if newest not in (origin, present):
            yield _OUTDATED
        if not is_trusted(copy):
            yield _UNTRUSTED
    elif origin != newest or not is_trusted(copy):
        yield from _renew(target, lesson)


def _renew(target: Path, lesson: Any) -> Iterator[str]:
    """Write a lesson into a file, and sign it. Keep what was there before, and yield the messages."""
    content = _content(lesson)
    backup = target.with_name(f".~{target.name}")  # from an interrupted save; Jupyter's next save would delete it
    formers = {path.read_bytes() for path in (target, backup) if path.exists()}
    formers.discard(content)
    for former in sorted(formers):
        _keep(former, target.parent / _SHELF / target.name)
    _write(target, content)
    if formers:
        yield _KEPT
    yield from _sign(lesson)


def _keep(content: bytes, path: Path) -> None:
    """Write a former copy under the first free number, as in `02_or_set (1).ipynb`, unless it is there already."""
    path.parent.mkdir(exist_ok=True)
    conftest = path.with_name("conftest.py")
    if not os.path.lexists(conftest):
        _write(conftest, _CONFTEST)
    kept = filter(Path.is_file, path.parent.glob(f"{path.stem}*"))
    if any(other.read_bytes() == content for other in kept):
        return
    numbered = (path.with_stem(f"{path.stem} ({number})") for number in count(1))
    free = next(other for other in numbered if not os.path.lexists(other))
    _write(free, content)


def _write(path: Path, content: bytes) -> None:
    """Write a file completely or not at all, even if another command writes it at the same time."""
    beside = path.with_name(f".{uuid4().hex}.new")
    try:
        with beside.open("xb") as file:
            file.write(content)
            file.flush()
            os.fsync(file.fileno())
        beside.replace(path)
    finally:
        beside.unlink(missing_ok=True)


def _sign(lesson: Any) -> Iterator[str]:
    trust(lesson)
    if not is_trusted(lesson):
        yield _NO_SIGNATURES


def _fingerprint(notebook: Any) -> str:
    """Return a code for all that a person can change in a notebook. That includes outputs, such as a game's ✓."""
    metadata = {key: value for key, value in notebook.metadata.items() if key not in _NO_WORK}
    text = json.dumps([notebook.cells, metadata], sort_keys=True)
    return sha256(text.encode()).hexdigest()[:16]


def _content(notebook: Any) -> bytes:
    from nbformat.v4 import writes

    return f"{writes(notebook)}\n".encode()


def _read(path: Path) -> Any:
    """Return the notebook in a file, or None if the file is missing or damaged."""
    from nbformat.reader import reads

    try:
        notebook = reads(path.read_text(encoding="utf-8"))
        _content(notebook)  # JSON can contain half of a character, which can be neither written nor signed
    except Exception:  # nbformat raises many kinds of error for JSON of the wrong shape
        return None
    return notebook
