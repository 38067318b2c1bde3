"""Notice rows that may belong to one student, such as those of ana.py and ana_final.py."""

from __future__ import annotations

import re
from collections.abc import Sequence
from typing import Any

from .exam import total
from .results import some

WORD = re.compile(r"[^\W_]+")
VERSION = re.compile(r"v\d+|old|new|final|copy|late")  # a word that is no part of a student's name


def with_namesakes(rows: Sequence[dict[str, Any]]) -> list[dict[str, Any]]:
    """Return the rows, with a doubt in each one that has a namesake with other points."""
    words = [_words(row["name"]) for row in rows]
    checked = []
    for row, own_words in zip(rows, words):
        namesakes = []
        for other, other_words in zip(rows, words):
            is_known = row["id"] and other["id"]  # a system says that they are two students
            if not is_known and _begin_alike(own_words, other_words) and total(other) != total(row):
                namesakes.append(other["file"])
        if namesakes:
            doubt = f"This student may also have handed in {some(namesakes)}, with another result."
            row = row | {"remarks": [*row["remarks"], doubt], "doubts": [*row.get("doubts", []), doubt]}
        checked.append(row)
    return checked


def _words(name: str) -> list[str]:
    """Return the words of a name in lower case, without those that name a version, and without a number like (1)."""
    name = re.sub(r"\(\d+\)", "", name).casefold()
    return [word for word in WORD.findall(name) if not VERSION.fullmatch(word)]


def _begin_alike(one: list[str], other: list[str]) -> bool:
    """Return whether the words of one name are the first words of another."""
    shared = min(len(one), len(other))
    return shared > 0 and one[:shared] == other[:shared]
