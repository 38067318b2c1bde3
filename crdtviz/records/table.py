"""The table of a record: what each version answers to each of its published cases."""

from collections.abc import Sequence
from typing import NamedTuple

from ..base.errors import ScheduleError, pick
from ..pictures.player.pages import CellOutput, render
from ..types import Family, find
from ..types.family import THREE, Versions, labelled_versions
from ..user_code.guard import guarded
from .cases import RECORDS, VARIANTS, name_in_records, run_cases
from .failed_tests import Difference, differences, expected_answer, steps_of


class Row(NamedTuple):
    """A case in words. It has a cell for each version: what differs, or None if the version passes."""

    name: str
    steps: list[str]
    expected: str
    cells: list[Difference | None]


class Cases(CellOutput):
    """A table with a row for each published case of a data type, and a column for each version.

    A notebook displays it, and a row there unfolds to its input and its expected answer. `print` writes it as text.

    >>> Cases("mv_register").passed
    [7, 6, 9]

    family: one of the five data types that have a record, such as "or_set", or its Family.
    versions: as for a Player: one, a list, or {label: version}. By default, "broken", "attempt" and "fixed".
    variant: 1 to 5. The record has each case with five sets of values.

    `passed` lists how many cases each version passes. An error or an endless loop in your own code fails its case.
    Raises ScheduleError for an unknown name, and for a class to which the cases do not apply.
    """

    def __init__(
        self,
        family: str | Family,
        versions: Versions = THREE,
        *,
        variant: int = 1,
    ):
        data_type = find(family)
        name = name_in_records(family)
        if name not in RECORDS:
            raise ScheduleError(f"this data type has no published cases; use one of {', '.join(RECORDS)}")
        self.title = f"The published cases of {RECORDS[name]}, variant {pick(variant, VARIANTS, 'variant')}"
        labelled = labelled_versions(versions)
        if not labelled:
            raise ScheduleError('versions: name at least one, for example ["broken"]')
        columns = []
        for label, version in labelled:
            results = guarded(run_cases, family, version, variant, quiet=True).value
            if not results:
                remedy = f"pass a function {data_type.rule}, or a subclass of {data_type.base.__name__}"
                raise ScheduleError(f"{label} cannot run these cases, because they are states of our class; {remedy}")
            columns.append(differences(results))
        self.versions = [label for label, _ in labelled]
        self.passed = [column.count(None) for column in columns]
        self.rows: list[Row] = []
        for (case, _), *cells in zip(results, *columns):
            self.rows.append(Row(case.case, steps_of(case), expected_answer(case), cells))

    def __str__(self) -> str:
        totals = [f"{count} of {len(self.rows)}" for count in self.passed]
        widths = []
        for label, total in zip(self.versions, totals):
            widths.append(max(len(label), len(total)))

        def line(cells: Sequence[str], text: str) -> str:
            padded = [cell.ljust(width) for cell, width in zip(cells, widths)]
            return "  ".join([*padded, text])

        lines = [self.title, line(self.versions, "case")]
        for row in self.rows:
            lines.append(line(["✗" if cell else "✓" for cell in row.cells], row.name))
        lines.append(line(totals, "passed"))
        for row in self.rows:
            failures = [f"    {label}: {cell}" for label, cell in zip(self.versions, row.cells) if cell]
            if failures:
                lines += ["", f"✗ {row.name}", *failures]
        return "\n".join(lines)

    def html(self) -> str:
        """Return the table as HTML, with its style, for use in any page."""
        return render("cases.html", ["page", "cases"], table=self)
