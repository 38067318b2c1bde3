"""Keep the answers to exercises from being published. A teacher who tries a rule in class writes it into the lesson."""

import ast
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from crdtviz.base.words import series
from crdtviz.user_code.guard import guarded, users_call

from .course import NOTEBOOKS, lesson_files
from .lessons import EXERCISES, called_name, parse_cell, read_notebook

CHECKS = "Workshop", "Exercise"  # the classes that say whether an answer is `solved`


def stop_if_solved(command: str, folder: Path = NOTEBOOKS) -> None:
    """End a command with a message if the code in any exercise of the course is already its solution."""
    places = []
    for path in lesson_files(folder):
        for call in _solved_exercises(path):
            places.append(f"{folder.name}/{path.name} has the answer in the cell with `{call}`")
    if places:
        sys.exit(f"{command}: {series(places)}; put the starter code back, save the lesson, and run this again")


def _solved_exercises(lesson: Path) -> list[str]:
    """Run the definitions and the checks of a lesson in order, and return the call of each check that is passed.

    An answer may use what an earlier cell has imported. Starter code may fail, and is then not solved.
    """
    names: dict[str, Any] = {"__name__": "lesson"}
    solved = []
    for statement, is_exercise in _statements(lesson):
        checks = _checks_in(statement)
        if not checks and not isinstance(statement, ast.Expr):  # pictures take long
            guarded(users_call, exec, ast.unparse(statement), names, quiet=True)
        elif is_exercise:
            for call in checks:
                result = guarded(users_call, eval, f"{call}.solved", names, quiet=True)
                if result.value:
                    solved.append(call)
    return solved


def _statements(lesson: Path) -> Iterator[tuple[ast.stmt, bool]]:
    """Yield the statements of all cells that are valid Python, each with whether its cell is an exercise."""
    for cell in read_notebook(lesson).cells:
        if cell.cell_type != "code":
            continue
        try:
            tree = parse_cell(cell.source)
        except SyntaxError:
            continue
        for statement in tree.body:
            yield statement, EXERCISES in cell.metadata.get("tags", [])


def _checks_in(statement: ast.stmt) -> list[str]:
    """Return the calls of the CHECKS in a statement."""
    calls = [node for node in ast.walk(statement) if isinstance(node, ast.Call)]
    return [ast.unparse(call) for call in calls if called_name(call) in CHECKS]
