"""Read the letters that a row of a CSV or TSV file inserts exactly as they are in the file.

Everywhere else, curly quotes become straight ones, `#` begins a comment, and white space only separates.
"""

import csv
import re
from collections.abc import Sequence
from contextlib import suppress

from .amounts import is_insert
from .doubts import Step
from .phrases import Reader
from .structured import row_steps
from .tables import COLUMNS, labelled
from .tokens import Token, plain_text

# Unless it is in quotes, such a cell is not taken literally: one letter with something around it, or a comment.
DECORATED = re.compile(r"\s*\S[\s.;]+|\s+\S|\s*['“].['”]\s*|.*\S\s+(?:#|//)(?:\s.*)?")


def literal_insert(
    lines: Sequence[str],
    names: Sequence[str],
    reader: Reader,
) -> tuple[list[Step], int]:
    """Return the insert in a row, if it has one, and how many lines that row takes.

    lines: the lines of the file from the row on, with their line breaks.
    names: the columns, if the table has a header.
    """
    for separator in ",;\t" if lines else "":
        is_padded = lines[0].count(f"{separator} ") > 1  # as in `insert, a, 0, x`
        rows = csv.reader(lines, delimiter=separator, skipinitialspace=is_padded, strict=True)
        with suppress(csv.Error):
            if steps := insert_in(next(rows), lines[0], names, reader):
                return steps, rows.line_num
    return [], 1


def insert_in(
    cells: list[str],
    line: str,
    names: Sequence[str],
    reader: Reader,
) -> list[Step]:
    """Return the insert in the cells of a row, which begins with `line`, if its letters are to be taken literally."""
    while cells and not cells[-1]:  # a spreadsheet fills short rows
        cells.pop()
    places = [names.index(name) for name in COLUMNS["letter"].split() if name in names]
    place = places[0] if places else len(cells) - 1
    if not 0 <= place < len(cells):
        return []
    letters = cells[place].replace("\r\n", "\n")
    if DECORATED.fullmatch(letters) and f'"{letters}"' not in line:
        return []
    cells = [plain_text(cell).strip() for cell in cells]
    cells[place] = letters
    if names:
        steps = row_steps(labelled(names, cells), reader)
    else:
        tokens = [*map(Token, cells[:-1]), Token(letters, "quoted")]
        steps = reader.by_form(tokens, "")
    inserts = [step for step in steps if is_insert(reader.grammar[step.kind])]
    return [step for step in inserts if step.event[-1] == letters]
