"""Copy the lessons into the folder in which a student works, and keep the copies up to date without losing any work.

Each copy records in its metadata the fingerprint of the lesson that it was made from. As long as its own fingerprint is
the same, nobody has changed it.

A lesson is as trustworthy as the package that it comes with, so it is signed. What is read from the student's folder is
never signed, because it can contain any script.
"""

import json
from collections import defaultdict
from collections.abc import Sequence
from hashlib import sha256
from pathlib import Path
from typing import Any

from ..base.words import series
from .terminal import complain
from .trust import is_trusted, trust

_ORIGIN = "crdtviz_copy_of"
_NO_WORK = ("kernelspec", "language_info", _ORIGIN)  # Jupyter changes the first two as soon as it opens a notebook
# The copies that release 0.15.0 made do not record their origin. These are the fingerprints of its lessons.
_UNRECORDED = {
    "00_start_here": "c66ca494864ed7fd",
    "01_lww_element_set": "c2b53a4c49495697",
    "02_or_set": "d3a26e184b4463cd",
    "03_mv_register": "2ee69dce878ddf7f",
    "04_causal_context": "9bdfdc452c17d63e",
    "05_tombstone_gc": "ed9a2520cf874b39",
    "06_playground": "5fe64dcbd26bb479",
    "07_counter": "63a9d73667df10e4",
    "08_text": "a5a5e67b4ba5ad96",
}
_OUTDATED = (
    "there is a newer version of {names}, but your work stays as it is: "
    "to get the new version of a lesson too, rename your copy in {folder}, and run this command again"
)
_UNTRUSTED = (
    "Jupyter will show text in place of the pictures in {names}, because it does not trust the changes: "
    "if they are your own, choose View > Activate Command Palette > Trust Notebook there"
)
_NOT_KEPT = (
    "Jupyter will show text in place of the pictures in {names}, because it does not keep their signatures: "
    "set NotebookNotary.db_file in its configuration to a file that you can write"
)


def lay_out(lessons: Sequence[Path], folder: Path) -> None:
    """Bring the copies of some lessons in a folder up to date, and report what could not be done.

    In the folder of the lessons themselves, they are only signed.
    """
    folder.mkdir(parents=True, exist_ok=True)
    names = defaultdict(list)  # by problem
    for lesson in lessons:
        for problem in _provide(lesson, folder / lesson.name):
            names[problem].append(lesson.name)
    for problem, concerned in names.items():
        complain(problem.format(names=series(concerned), folder=folder))


def _provide(source: Path, target: Path) -> list[str]:
    """Write and sign a copy of a lesson, unless that would replace someone's work. Return the problems."""
    lesson = _read(source)
    if lesson is None:
        complain(f"{source} is missing or damaged: restore it with git, or download crdtviz again")
        return []
    if target.parent.samefile(source.parent):
        return _sign(lesson)
    newest = _fingerprint(lesson)
    if target.exists():
        copy = _read(target)
        if copy is None:
            complain(f"{target} cannot be read as a notebook: rename it, and run this command again")
            return []
        origin = copy.metadata.get(_ORIGIN, _UNRECORDED.get(source.stem))
        problems = []
        if origin != newest:
            problems.append(_OUTDATED)
        if not is_trusted(copy):
            problems.append(_UNTRUSTED)
        is_changed = _fingerprint(copy) not in (origin, newest)
        if is_changed or not problems:
            return problems
    lesson.metadata[_ORIGIN] = newest
    beside = target.with_name(f".{target.name}.new")  # so that an interruption leaves no half of a lesson
    beside.write_bytes(_content(lesson))
    beside.replace(target)
    return _sign(lesson)


def _sign(lesson: Any) -> list[str]:
    trust(lesson)
    return [] if is_trusted(lesson) else [_NOT_KEPT]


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
