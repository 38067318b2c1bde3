"""Compare the fields of several versions with those of the first one."""

from __future__ import annotations

import re
from collections.abc import Sequence
from itertools import product

from ..base.words import series
from ..runs.causes import remembered
from ..runs.storage import extra_run
from ..runs.trace import Trace
from .fields import Row, Table, fields_in_run
from .replicas import Replay, field_history

_EMPTY = [Row("empty", "none")]
_ABSENT = (Row("not defined", "none"),)


class FieldComparison:
    """The fields of some runs of one schedule. They are compared in full, including rows that do not fit into a box."""

    def __init__(self, traces: Sequence[Trace]):
        self._traces = traces
        histories = [field_history(trace) for trace in traces]
        self._histories = [history.beside(histories) for history in histories]
        class_names = "|".join(re.escape(trace.version.__name__) for trace in traces)
        self._class_name = re.compile(rf"\b({class_names})(?=\()")

    def differences(self, k: int, name: str) -> list[Table]:
        """Return for each version the fields of a replica whose entries or marks differ from the first version's."""
        first = self._histories[0].all_rows(k, name)
        in_use = self._fields_in_use(k, name)
        tables = []
        for history in self._histories:
            own = history.all_rows(k, name)
            drawn = dict(history.table(k, name))
            table = []
            for field in own | first:
                if field in in_use and own.get(field) != first.get(field):
                    table.append((field, drawn.get(field, _ABSENT)))
            tables.append(tuple(table))
        return tables

    def values_differ(self, version: int, k: int, name: str, field: str) -> bool:
        """Return whether a field has another value than in the first version, or is defined in only one of the two."""
        return self._text(version, k, name, field) != self._text(0, k, name, field)

    def tables(self, k: int, name: str) -> list[Table]:
        """Return for each version the fields of a replica after k steps, except those that are empty in all."""
        in_use = self._fields_in_use(k, name)
        tables = []
        for history in self._histories:
            table = history.table(k, name)
            tables.append(tuple((field, rows) for field, rows in table if field in in_use))
        return tables

    def leaves_out_fields(self, k: int, name: str) -> bool:
        """Return whether a replica has a field after k steps that is empty in all versions."""
        in_use = self._fields_in_use(k, name)
        return any(history.all_rows(k, name).keys() - in_use for history in self._histories)

    def first_differences(self) -> dict[Trace, str]:
        """Say where each version begins to differ from the first one, in a field that both have.

        Nothing is said about a version with random data, which differs even from itself.
        """
        first, *others = self._traces
        sentences = {}
        for version, trace in enumerate(others, 1):
            labels = self._histories[0].labels | self._histories[version].labels
            common = self._ever_defined(0, labels) & self._ever_defined(version, labels)
            place = self._first_difference(version, common)
            if place and _is_repeatable(first) and _is_repeatable(trace):
                start = "The" if common == labels else "Among the fields that both have, the"
                sentences[trace] = f"{start} first difference between {first.name} and {trace.name} is {place}."
        return sentences

    def _first_difference(self, version: int, fields: set[str]) -> str:
        """Say where some fields first differ, or return "". The replica of a step is examined first."""
        trace = self._traces[0]
        for k in range(len(trace) + 1):
            _, at = trace.parties(k)
            for name in sorted(trace.replicas, key=lambda replica: replica != at):
                if differing := {field for field in fields if self.values_differ(version, k, name, field)}:
                    return self._place(version, k, name, differing)
        return ""

    def _place(self, version: int, k: int, name: str, differing: set[str]) -> str:
        """Name a step, a replica and some fields. Return "" if they look the same, as a set and a list can."""
        fields = [f"“{field}”" for field, _ in self.differences(k, name)[version] if field in differing]
        if not fields:
            return ""
        when = f"in step {k}" if k else "at the start"
        noun = "field" if len(fields) == 1 else "fields"
        return f"{when}, in {name}'s {noun} {series(fields)}"

    def _text(self, version: int, k: int, name: str, field: str) -> str | None:
        """Return a value for comparing. A replica in it, such as a delta, is written without the name of its class."""
        value = self._histories[version].value(k, name, field)
        return self._class_name.sub("", value.text) if value else None

    def _ever_defined(self, version: int, fields: set[str]) -> set[str]:
        trace, history = self._traces[version], self._histories[version]
        places = product(range(len(trace) + 1), trace.replicas, fields)
        return {field for k, name, field in places if history.value(k, name, field)}

    def _fields_in_use(self, k: int, name: str) -> set[str]:
        versions = [history.all_rows(k, name) for history in self._histories]
        return {field for version in versions for field, rows in version.items() if rows != _EMPTY}


@remembered
def _is_repeatable(trace: Trace) -> bool:
    """Return whether a second run stores the same data as the one that is drawn."""
    if isinstance(trace, Replay) and trace.recorded_fields:  # the replay is the second run
        return trace.recorded_fields.has_same_data(fields_in_run(trace))
    if trace.version in trace.family.versions.values():
        return True
    again = extra_run(trace.version, lambda: Trace(trace.family, trace.version, *trace.case))
    return again is not None and fields_in_run(trace).has_same_data(fields_in_run(again))
