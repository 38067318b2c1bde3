"""Which notebooks belong to the course. Their folder can also contain drafts, which commands leave alone.

This needs only the standard library, because `make links` and the build of a wheel run before anything is installed.
"""

import ast
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
NOTEBOOKS = ROOT / "notebooks"
_LIST_FILE = "crdtviz/cli/lab.py"


def _read_course() -> tuple[str, ...]:
    """Return the package's list of lessons. Importing it would need the package's dependencies."""
    module = ast.parse((ROOT / _LIST_FILE).read_bytes())
    for statement in module.body:
        if isinstance(statement, ast.Assign) and ast.unparse(statement.targets[0]) == "COURSE":
            return tuple(ast.literal_eval(statement.value))
    raise LookupError(f"{_LIST_FILE} has to list the lessons as COURSE = (…)")


COURSE = _read_course()


def lesson_files(folder: Path = NOTEBOOKS) -> list[Path]:
    """Return the lessons in a folder, sorted by name."""
    return sorted(path for path in folder.glob("*.ipynb") if path.stem in COURSE)


def other_notebooks(folder: Path = NOTEBOOKS) -> list[Path]:
    """Return the notebooks in a folder that are not lessons, sorted by name."""
    return sorted(path for path in folder.glob("*.ipynb") if path.stem not in COURSE)


def report_others(folder: Path = NOTEBOOKS) -> None:
    """Print which notebooks are not lessons, so that a teacher notices if a new lesson is among them."""
    names = ", ".join(path.name for path in other_notebooks(folder))
    if names:
        print(f"Not part of the course: {names}. To add a lesson, list it in COURSE in {_LIST_FILE}.")
