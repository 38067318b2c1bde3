"""Checks for the arguments of `solve`: how many there are and, where they are states, whether their form is right.

The published rules define an answer for any state of that form, even one that no schedule leads to. Each check raises
ScheduleError with a message that names the place, what is wrong and what would be right.
"""

from collections.abc import Collection, Mapping, Sequence
from typing import Any

from ..base.errors import ScheduleError, is_integer
from ..base.words import short

PARTS = "dots", "vv", "cloud"  # of a state
ARGUMENTS = {  # of the families that are asked about states; the others take a schedule and its replicas
    "causal_context": ("first state", "second state"),
    "tombstone_gc": ("tombstones", "acks", "members", "departed"),
}


class Checker:
    """Checks one case. Answers are sorted, so elements are all strings or all integers, and so are replicas."""

    def __init__(self) -> None:
        self.first: dict[str, str | int] = {}  # the first element and the first replica

    def check_state(self, state: Any, where: str) -> None:
        """Check one state: its dots, its version vector and its dot cloud."""
        check_table(state, where, '{"dots": [], "vv": {}, "cloud": []}')
        for part in PARTS:
            if part not in state:
                raise ScheduleError(f'{where}: "{part}" is missing; a state has "dots", "vv" and "cloud"')
        self._check_rows(state["dots"], f"{where}'s dots", "element", "replica")
        vector = state["vv"]
        if is_list(vector):  # as in an answer
            self._check_rows(vector, f"{where}'s vv", "replica")
            if len(dict(vector)) < len({*map(tuple, vector)}):
                raise ScheduleError(f"{where}'s vv: a replica has two counters; list each replica once")
        else:
            self._check_counters(vector, f"{where}'s vv")
        self._check_rows(state["cloud"], f"{where}'s cloud", "replica")

    def check_collection(self, tombstones: Any, acks: Any, members: Any, departed: Any) -> None:
        """Check the arguments of a case of tombstone_gc. At least one of the members must not have departed."""
        for what, replicas in (("members", members), ("departed", departed)):
            for i, name in enumerate(check_items(replicas, what), 1):
                self._check_name(name, "replica", f"{what}, item {i}")
        if not set(members) - set(departed):
            raise ScheduleError("members: name at least one that has not departed, or nobody can acknowledge a removal")
        self._check_rows(tombstones, "tombstones", "element", "origin")
        for name, counters in check_table(acks, "acks", '{"a": {"b": 2}}').items():
            self._check_name(name, "replica", "acks")
            self._check_counters(counters, f"acks of {short(name)}")

    def _check_rows(self, rows: Any, what: str, *roles: str) -> None:
        """Check a list in which each item has a name for each role, then a counter."""
        for i, row in enumerate(check_items(rows, what), 1):
            where = f"{what}, item {i}"
            if not isinstance(row, (list, tuple)) or len(row) != len(roles) + 1:
                raise ScheduleError(f"{where} must be a list [{', '.join(roles)}, counter], not {short(row)}")
            for role, name in zip(roles, row):
                self._check_name(name, role, where)
            check_counter(row[-1], f"{where}: the counter")

    def _check_counters(self, table: Any, what: str) -> None:
        """Check a dictionary from replicas to counters; 0 means the same as a missing replica."""
        for name, counter in check_table(table, what, '{"a": 2}').items():
            self._check_name(name, "replica", what)
            check_counter(counter, f"{what}: the counter of {short(name)}")

    def _check_name(self, name: Any, role: str, where: str) -> None:
        """Check the name of an "element", or of a replica in any other role."""
        if not (is_integer(name) or isinstance(name, str)):
            raise ScheduleError(f"{where}: the {role} must be a string or an integer, not {short(name)}")
        first = self.first.setdefault("element" if role == "element" else "replica", name)
        if isinstance(name, str) != isinstance(first, str):
            mixed = f"the {role} {short(name)} cannot be compared with {short(first)}"
            raise ScheduleError(f"{where}: {mixed}; write both as strings")


def check_arguments(family: Any, arguments: Sequence) -> None:
    """Check the arguments of `solve` for a family; a schedule and its replicas are only counted here."""
    roles = ARGUMENTS.get(family, ("schedule", "replicas"))
    if len(arguments) != len(roles):
        raise ScheduleError(f"after the version come {len(roles)} arguments ({', '.join(roles)}), not {len(arguments)}")
    if family == "causal_context":
        checker = Checker()
        for role, state in zip(roles, arguments):
            checker.check_state(state, f"the {role}")
    elif family == "tombstone_gc":
        Checker().check_collection(*arguments)


def check_counter(counter: Any, what: str) -> None:
    """Check that a counter is a whole number. JSON may write it as 2.0."""
    is_number = is_integer(counter) or isinstance(counter, float)
    if not is_number or counter < 0 or counter % 1 != 0:
        raise ScheduleError(f"{what} must be an integer of at least 0, not {short(counter)}")


def is_list(items: Any) -> bool:
    """Return whether `items` is a list, a tuple, a set or the like."""
    return isinstance(items, Collection) and not isinstance(items, (str, bytes, Mapping))


def check_items(items: Any, what: str) -> list:
    """Return the items of a list."""
    if not is_list(items):
        raise ScheduleError(f"{what} must be a list, not {short(items)}")
    return list(items)


def check_table(table: Any, what: str, example: str) -> Mapping:
    """Return `table` if it is a dictionary."""
    if not isinstance(table, Mapping):
        raise ScheduleError(f"{what} must be a dictionary such as {example}, not {short(table)}")
    return table
