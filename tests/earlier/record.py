"""Add this version's names, lessons and solutions to those of earlier releases. `make record` runs this."""

from __future__ import annotations

import json
import re
import sys
from collections.abc import Iterator
from pathlib import Path

from crdtviz import __version__
from tests.earlier.releases import CELLS, HERE, LESSONS, NAMES, SOLUTIONS
from tests.earlier.surface import surface
from tests.notebooks.answers import worked
from tests.notebooks.cells import Sources
from tests.notebooks.lessons import code_cells
from tools.shared.course import lesson_files

_EXERCISE = re.compile(r"^(Exercise|Workshop)\(", re.MULTILINE)


def _new_names() -> list[str]:
    """Return the lines to add to names.txt."""
    return [f"{__version__} {name}" for name in surface() if name not in NAMES]


def _lessons_and_cells() -> tuple[list[str], list[str]]:
    """Return the lines to add to lessons.txt, and the cells of all releases, with the new ones at the end."""
    lessons = []
    cells = list(CELLS)
    for path in lesson_files():
        positions = []
        for cell in code_cells(path):
            if cell.source not in cells:
                cells.append(cell.source)
            positions.append(str(cells.index(cell.source)))
        lessons.append(" ".join([__version__, path.stem, *positions]))
    return lessons, cells


def _solved_exercises(path: Path) -> Iterator[tuple[str, str]]:
    """Yield the id and the code of each exercise in a lesson, with its solution filled in."""
    unsolved = Sources(path)
    for cell in worked(path).cells:
        is_filled_in = cell.id in unsolved and cell.source != unsolved[cell.id]
        if is_filled_in and _EXERCISE.search(cell.source):
            yield cell.id, cell.source


def _new_solutions() -> dict[str, str]:
    """Return the entries to add to solutions.json."""
    solutions = {}
    for path in lesson_files():
        for cell, code in _solved_exercises(path):
            if code not in SOLUTIONS.values():
                solutions[f"{__version__} {path.stem} {cell}"] = code
    return solutions


def _append(file: str, lines: list[str]) -> None:
    with open(HERE / file, "a", encoding="utf-8") as text:
        for line in lines:
            print(line, file=text)


def _write_json(file: str, data: object) -> None:
    text = json.dumps(data, indent=1, ensure_ascii=False)
    (HERE / file).write_text(f"{text}\n", encoding="utf-8")


def main() -> None:
    if any(lesson.startswith(f"{__version__} ") for lesson in LESSONS):
        sys.exit(f"Version {__version__} is already recorded: set a new __version__ in crdtviz/__init__.py.")
    # Collect everything first, so that an error leaves the files unchanged.
    names = _new_names()
    lessons, cells = _lessons_and_cells()
    solutions = _new_solutions()
    _append("names.txt", names)
    _append("lessons.txt", lessons)
    _write_json("cells.json", cells)
    _write_json("solutions.json", SOLUTIONS | solutions)
    print(f"Recorded version {__version__} in tests/earlier. To see what is new: git diff tests/earlier")


if __name__ == "__main__":
    main()
