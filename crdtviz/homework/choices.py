"""Mark one submission: choose its file and its class, and say if another choice would give other points.

A sentence that says so is called a doubt. It is shown with the remarks of a result, and the summary names the student.
The rules for these choices are in docs/marking.md.
"""

import sys
from collections.abc import Callable, Collection
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory

from ..base.words import amount
from .downloads import REPLACED, Submission
from .files import CODE, Files
from .output import some
from .process import Marking, mark_file
from .programs import Rank, has_stray_methods, ranked
from .result import Result, Row, not_marked

TRIED = 5  # files of one submission, and as many further classes in them
_NEWEST_PYTHON = 3, 15  # students may have used its features
_FEW_POINTS = 5  # the teacher is asked to check a class that has no more than these


def mark(submission: Submission, marking: Marking) -> Row:
    """Return the row for a submission, still without its page and its student."""
    family = marking.family
    with TemporaryDirectory(prefix="crdtviz", ignore_cleanup_errors=True) as scratch:
        folder = Path(scratch).resolve()
        files = Files(submission.uploads, folder / "files")  # a copy, because students' code may write there
        programs = ranked(files, family, marking.wanted)
        if not programs:
            return without_program(submission, files)
        strays = [place for file, place in files.places.items() if has_stray_methods(file, family)]
        choice = Choice(files, programs, partial(mark_file, marking, folder))
        has_id = any(student.id for student in submission.students)
        rivals = choice.other_files(may_be_others=not has_id) + choice.other_classes()

    result, place = choice.result, files.places[choice.file]
    errors = " ".join([*result.remarks, *(example.error for example in result.examples)])
    if marking.sandbox and "PermissionError" in errors:
        result.remarks.append("The program ran in a sandbox, which forbids other files and connections.")
    doubts = result.doubts + rivals + unreadable(files)
    if "Error" in errors and result.total < 100 and sys.version_info < _NEWEST_PYTHON:
        ours = f"{sys.version_info.major}.{sys.version_info.minor}"
        doubts.append(f"The program ran on Python {ours}. If it needs a newer Python, mark it with that one.")
    if files.uploads[choice.file].replaced:
        doubts.append(f"{place} has a later version, in which no complete class was found.")
    if strays and result.total < 100:
        doubts.append(f"There are more methods in {some(strays)}: outside the class, in a block, or in untested text.")
    if not result.unmarked:
        chosen = f"{result.class_name} ({result.defined_at}) in {place}"
        if doubts and result.total == 0:
            mistakes = result.remarks
            result = not_marked(f"{chosen} earns no points, but that may be unfair.")
            result.remarks += mistakes
        elif rivals:
            doubts.insert(0, f"{chosen} counts.")
        elif result.empty:
            doubts.append(f"{result.class_name} is still empty. Only programs and code cells are tested.")
        elif result.total <= _FEW_POINTS:
            doubts.append("Even simple schedules go wrong. Read the code, because the points say little about it.")
    result.doubts = doubts
    upload = files.uploads[choice.file]
    unused = unused_files(files, choice.used)
    return Row(result, place, choice.file.name, upload.path, unused)


class Choice:
    """The file that counts: of the most likely programs, the one with the most points.

    test: marks a class of a file, by its number among the candidates. Number 0 is the class that counts in that file.

    used: the `file` that counts, and those that it imports.
    """

    def __init__(
        self,
        files: Files,
        programs: dict[Path, Rank],
        test: Callable[[Path, int], Result],
    ):
        self._places = files.places
        self._programs = programs
        self._test = test
        self._code = {file: file.read_bytes() for file in programs}  # now, because a program may change the files
        best_rank = max(programs.values())
        likely = [file for file, rank in programs.items() if rank == best_rank]
        self._results = {file: test(file, 0) for file in likely[:TRIED]}
        self.file = max(self._results, key=lambda file: _points(self._results[file]))
        self.result = self._results[self.file]
        self.used = {self.file, *map(Path, self.result.imported)}

    def other_files(self, *, may_be_others: bool) -> list[str]:
        """Test the other programs, and return a doubt for each one that a teacher might choose for other points.

        A program that was replaced, or has only some of the methods, matters only if it earns more.

        may_be_others: whether they may be the work of other students, because no system has said whose they are.
        """
        doubts, untried, has_separate = [], [], False
        for file, rank in self._programs.items():
            if file == self.file or str(file) in self.result.sources:  # it defines the class, or a base
                continue
            is_as_likely = rank == self._programs[self.file]
            is_rival = rank.has_work and (is_as_likely or (rank.is_whole and rank.is_latest))
            if not is_rival and self.result.total == 100:
                continue
            if file not in self._results:
                if len(self._results) == TRIED:
                    untried.append(self._places[file])
                    continue
                self._results[file] = self._test(file, 0)
            other = self._results[file]
            earns_less = _points(other) < _points(self.result)
            is_separate = is_rival and may_be_others and self._is_separate(file)
            if _may_earn_more(other, self.result) or (is_rival and earns_less) or is_separate:
                doubts.append(_outcome(self._places[file], other))
            has_separate = has_separate or is_separate
        if has_separate:
            doubts.append("If this folder or archive is the work of several students, move all its files out of it.")
        if untried:
            doubts.append(f"Only {TRIED} files are tried, so this leaves out {some(untried)}.")
        return doubts

    def other_classes(self) -> list[str]:
        """Test the other classes in the programs that were tried, and return a doubt for each one that earns more."""
        if self.result.total == 100:
            return []
        others = []
        for file, result in self._results.items():
            for number, name in enumerate(result.other_classes, 1):
                others.append((file, number, f"{name} in {self._places[file]}"))
        doubts = []
        for file, number, name in others[:TRIED]:
            result = self._test(file, number)
            if _may_earn_more(result, self.result):
                doubts.append(_outcome(name, result))
        if others[TRIED:]:
            doubts.append(f"Only {TRIED} of {len(others)} other classes were tried.")
        return doubts

    def _is_separate(self, file: Path) -> bool:
        """Return whether a file is independent of the one that counts: not a module that it imports, nor a copy."""
        is_export = file.with_suffix("") == self.file.with_suffix("")
        is_copy = self._code[file] == self._code[self.file]
        return not (is_export or is_copy or file in self.used)


def _points(result: Result) -> int:
    """Return the points of a result, for comparing it. What was not marked is worse than no points."""
    return -1 if result.unmarked else result.total


def _may_earn_more(other: Result, result: Result) -> bool:
    """Return whether another file or class earns more, or was too slow to find that out."""
    return other.slow or _points(other) > _points(result)


def _outcome(name: str, result: Result) -> str:
    """Say what a file or a class that does not count would earn."""
    if result.unmarked:
        return f"{name} could not be tested ({result.unmarked})."
    return f"{name} would earn {amount(result.total, 'point')}."


def without_program(submission: Submission, files: Files) -> Row:
    """Return the row for a submission without a Python file or a notebook."""
    only = f", only {some([file.name for file in files.places])}" if files.places else ""
    reason = " ".join(unreadable(files)) or f"there is no .py file and no notebook{only}."
    first = submission.uploads[0]
    unused = unused_files(files, ())
    return Row(not_marked(reason), first.place, first.name, first.path, unused)


def unreadable(files: Files) -> list[str]:
    """Return a sentence for each file that could not be read, and may have the program in it."""
    return [f"{place} was left out: {reason}." for place, reason in files.unreadable.items()]


def unused_files(files: Files, used: Collection[Path]) -> dict[str, str]:
    """Return the files of a submission that played no part in its mark, as {path in the download: reason}."""
    unused = dict(files.left_out)
    for file, place in files.places.items():
        if file in used:
            continue
        if files.uploads[file].replaced:
            unused[place] = REPLACED
        elif file.suffix in CODE:
            unused[place] = "another file counts, which does not import it"
        else:
            unused[place] = "it is neither a .py file nor a notebook"
    return unused
