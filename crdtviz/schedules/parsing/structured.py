"""Read a step whose parts are already separate: a JSON array, a JSON object, or a row below a header."""

import json
from collections.abc import Mapping, Sequence
from typing import Any

from ...base.errors import ScheduleError
from ...base.words import listed
from ..events import COUNT_ROLES, PARTY_ROLES
from . import tables
from .amounts import COUNTING, is_delete
from .doubts import Step
from .forms import VERBS, stems
from .phrases import Reader


def array_step(words: Sequence[Any], reader: Reader) -> Step:
    """Return the words of a JSON array as a step. An increment or a decrement can end with its amount."""
    kind = reader.kind(words[0]) if words else None
    if kind in COUNTING and len(words) == len(reader.grammar[kind]) + 2:
        return Step([*words[:-1]], amount=words[-1])
    return Step([*words])


def row_steps(row: Mapping[str, str], reader: Reader) -> list[Step]:
    """Return the step in a row of a table, if it has one."""
    step = record_step(row, reader)
    event = reader.event(step.event)
    return [step._replace(event=event)] if event else []


def record_step(record: Mapping[str, Any], reader: Reader) -> Step:
    """Return a record as a step: {"op": "Deleted", "item": "milk", "device": "a"} has the event rem, a, milk.

    The step keeps the values that were not used and may matter, such as "status": "failed". A missing argument is
    left out of the event. ScheduleError is raised instead if the record has an unknown column, which may hold that
    argument, or a timestamp, which would take its place.
    """
    cells = _Cells(record)
    _, verb = cells.take(tables.EVENT)
    kind = reader.kind(verb) or verb or ""  # an unknown verb stays as it is, even if it is no text
    roles = reader.grammar.get(kind, ()) if isinstance(kind, str) else ()
    arguments, columns = cells.take_arguments(roles)
    amount = cells.take_amount(kind, roles)
    if len(arguments) < len(roles):
        _check_missing(kind, roles, columns, cells.unused)
    doubt = ""
    if kind == "merge" and _hides_direction(verb, columns):
        doubt = 'its columns do not say who sends to whom; move its replicas into columns named "from" and "to"'
    unused = cells.important(lacks_amount=kind in COUNTING and amount is None)
    label = tables.number_of(record)
    step = Step([kind, *arguments], doubt=doubt, unused=unused, label=label)
    return step if amount is None else step._replace(amount=amount)


class _Cells:
    """The values of a record that are not empty. Each can be taken once, and the others stay in `unused`."""

    def __init__(self, record: Mapping[str, Any]):
        self.unused: dict[str, Any] = {}
        for key, value in record.items():
            if value not in ("", None):
                self.unused[str(key)] = value
        self.keys = {tables.column(key): key for key in reversed(self.unused)}

    def take(self, choices: str, is_text: bool = False) -> tuple[str, Any]:
        """Return the first of some columns that has a value, and that value; or "" and None.

        is_text: whether anything is a value, even `-`.
        """
        for column in choices.split():
            key = self.keys.get(column)
            if key in self.unused and (is_text or not tables.is_blank(self.unused[key])):
                return column, self.unused.pop(key)
        return "", None

    def take_arguments(self, roles: Sequence[str]) -> tuple[list, list[str]]:
        """Return the values that were found for some roles, and the column of each role, or "" if it has none."""
        arguments, columns = [], []
        for role in roles:
            noun = role.split()[-1]
            is_text = role not in (*PARTY_ROLES, *COUNT_ROLES)
            column, value = self.take(tables.COLUMNS.get(noun, role), is_text)
            if type(value) in (int, float, bool) and role not in COUNT_ROLES:
                value = json.dumps(value)  # a name or an element is text
            if column:
                arguments.append(value)
            columns.append(column)
        return arguments, columns

    def take_amount(self, kind: Any, roles: Sequence[str]) -> Any:
        """Return the amount of an increment or a decrement, or the length of a delete; or None."""
        if kind in COUNTING:
            return self.take(tables.COLUMNS["amount"])[1]
        if is_delete(roles):
            return self.take(tables.COLUMNS["length"])[1]
        return None

    def important(self, lacks_amount: bool) -> dict[str, Any]:
        """Return the unused values that may change the meaning of the event."""
        keys = []
        for key, value in self.unused.items():
            if tables.may_matter(key, value):
                keys.append(key)
        if lacks_amount:  # a number may be that of the row, or an amount
            numbers = [key for key in self.unused if tables.column(key) in ("n", "number")]
            keys += [key for key in numbers if not tables.is_blank(self.unused[key])]
        return {key: self.unused[key] for key in keys}


def _check_missing(
    kind: str,
    roles: Sequence[str],
    columns: list[str],
    unused: Mapping[str, Any],
) -> None:
    """Raise ScheduleError for a record that lacks arguments, if it has an unknown column or a timestamp."""
    if unknown := sorted({*map(tables.column, unused)} - tables.KNOWN_COLUMNS):
        known = "event, replica, element, value, timestamp, source, destination"
        raise ScheduleError(f"unknown column or key: {listed(unknown)}; use names such as {known}")
    missing = [role for role, column in zip(roles, columns) if not column]
    if "timestamp" in roles and "timestamp" not in missing:
        role = missing[0]
        if role in columns:  # its cell was used for an earlier role, whose own cell is empty
            role = roles[columns.index(role)]
        raise tables.empty_cell(kind, role)


def _hides_direction(verb: str, columns: list[str]) -> bool:
    """Return whether a merge leaves open who sends to whom. The names of its columns or its verb can say that."""
    if len(columns) != 2 or not {*columns} <= tables.UNDIRECTED:
        return False
    return {*stems(verb)}.isdisjoint(VERBS["SEND"].split())
