"""Read the code cells of a notebook as plain Python. IPython is not needed, so marks are the same without it."""

import ast
import json
import re
import warnings
from threading import Lock

# `%time f()`, `!ls`, `files = !ls`, `?len`, `pip install numpy`, `replica.view?`
IPYTHON_LINE = re.compile(r"(?P<indent>\s*)(([\w, ]+=\s*)?[%!]|\?|(pip|conda) \w|[\w.*]+\?+\s*$)")
TIME = re.compile(r"^(\s*(?:[\w., ]+=\s*)?)%time\s+")  # it only measures the code that follows
OTHER_LANGUAGE = re.compile(r"\s*%%(bash|sh|script|html|javascript|js|latex|markdown|svg)\b")

_PARSING = Lock()  # threads have to take turns, because they share the filters for warnings


def sources(notebook: str, *, code: bool) -> dict[int, str]:
    """Return what is written in the code cells of a notebook, or in its other cells, by the number of each cell."""
    cells = {}
    for number, cell in enumerate(json.loads(notebook)["cells"], 1):  # nbformat would take longer to load than all else
        is_code = cell["cell_type"] == "code"
        if is_code == code:
            cells[number] = "".join(cell["source"])
    return cells


def code_cells(notebook: str) -> dict[int, str]:
    """Return the Python code in a notebook, by the number of each cell."""
    cells = sources(notebook, code=True)
    return {number: as_python(source) for number, source in cells.items()}


def as_python(cell: str) -> str:
    """Return a cell without the lines that only IPython understands. The other lines keep their numbers."""
    if OTHER_LANGUAGE.match(cell):
        return ""
    lines = re.split(r"\r\n?|\n", cell)
    while (at := _first_error(lines)) is not None:
        if TIME.match(lines[at]):
            lines[at] = TIME.sub(r"\1", lines[at])
            continue
        command = IPYTHON_LINE.match(lines[at])
        if not command:
            break
        last = at
        while lines[last].endswith("\\") and last + 1 < len(lines):
            last += 1
        for index in range(at, last + 1):
            lines[index] = ""
        if command["indent"]:  # it may be all that a block has, or matter to a method
            lines[at] = f"{command['indent']}get_ipython()"
    return "\n".join(lines)


def syntax_tree(code: str) -> ast.Module:
    """Parse a student's code without warnings, such as those about escape sequences. Any thread may call this."""
    with _PARSING, warnings.catch_warnings(action="ignore"):
        return ast.parse(code)


def _first_error(lines: list[str]) -> int | None:
    """Return the index of the line with a syntax error, or None if Python names none."""
    try:
        syntax_tree("\n".join(lines))
    except SyntaxError as error:
        if error.lineno:
            return min(error.lineno, len(lines)) - 1
    except ValueError, RecursionError, MemoryError:
        pass
    return None
