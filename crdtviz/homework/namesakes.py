"""Notice rows that may belong to one student, such as those of ana.py and ana_final.py."""

import re
from collections.abc import Sequence
from dataclasses import replace
from pathlib import PurePosixPath

from .files import CODE_ENDING
from .output import some
from .result import Row

WORD = re.compile(r"[^\W_]+")
VERSION = re.compile(r"v\d+|old|new|final|copy|late")  # a word that is not part of a student's name


def with_namesakes(rows: Sequence[Row]) -> list[Row]:
    """Return the rows, with a doubt in each one whose student may also have work in another row."""
    names = [_names_in(row) for row in rows]
    checked = []
    for row in rows:
        own_name = [] if row.result.empty else _words(row.name)  # an outline may be the teacher's own file
        places = []
        for other, other_names in zip(rows, names):
            if other is row or (row.id and other.id):  # a system says that they are two students
                continue
            for place, name in other_names:
                is_same_result = place == other.file and other.result.total == row.result.total
                if _begin_alike(name, own_name) and not is_same_result and place not in places:
                    places.append(place)
        if places:
            doubt = f"This student may also have handed in {some(places)}, but that is counted in another row."
            result = replace(row.result, doubts=[*row.result.doubts, doubt])  # the members of a group share a result
            row = replace(row, result=result)
        checked.append(row)
    return checked


def _names_in(row: Row) -> list[tuple[str, list[str]]]:
    """Return the programs of a row, each with the words of a name that may be its student's.

    In a plain folder, that can be the name of the file, as in late/ana.py.
    """
    names = [(row.file, _words(row.name))]
    if not row.id:
        for place in [row.file, *row.unused]:
            if CODE_ENDING.search(place):
                names.append((place, _words(CODE_ENDING.sub("", PurePosixPath(place).name))))
    return names


def _words(name: str) -> list[str]:
    """Return the words of a name in lower case, without those that name a version, and without a number like (1)."""
    name = re.sub(r"\(\d+\)", "", name).casefold()
    return [word for word in WORD.findall(name) if not VERSION.fullmatch(word)]


def _begin_alike(one: list[str], other: list[str]) -> bool:
    """Return whether the words of one name are the first words of another."""
    shared = min(len(one), len(other))
    return shared > 0 and one[:shared] == other[:shared]
