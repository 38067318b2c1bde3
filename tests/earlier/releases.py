"""Read the names, lessons and solutions of earlier releases.

A release is named by its version. Three commits had version 0.2.0, so the names of two of them end with their commit.
"""

import json
from pathlib import Path

HERE = Path(__file__).parent


def lines(file: str) -> list[str]:
    """Return the lines of a file in this folder, without comments and empty lines."""
    return [line for line in (HERE / file).read_text(encoding="utf-8").splitlines() if line and line[0] != "#"]


def _read_names() -> dict[str, str]:
    names = {}
    for line in lines("names.txt"):
        release, name = line.split(maxsplit=1)
        names[name] = release
    return names


def _read_lessons(cells: list[str]) -> dict[str, list[str]]:
    lessons = {}
    for line in lines("lessons.txt"):
        release, lesson, *positions = line.split()
        lessons[f"{release} {lesson}"] = [cells[int(position)] for position in positions]
    return lessons


NAMES = _read_names()  # a name with its arguments -> the first release that offered it
CELLS = json.loads((HERE / "cells.json").read_text(encoding="utf-8"))  # the code of each distinct cell
LESSONS = _read_lessons(CELLS)  # release and lesson -> the code of its cells
# release, lesson and exercise -> its cell, with the solution in it. Those that did not change are listed once.
SOLUTIONS = json.loads((HERE / "solutions.json").read_text(encoding="utf-8"))
