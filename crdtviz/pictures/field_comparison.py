"""Compare the fields of several versions with those of the first one."""

from __future__ import annotations

from collections.abc import Sequence

from ..base.words import series
from ..runs.causes import remembered
from ..runs.storage import extra_run
from ..runs.trace import Trace
from .fields import FieldHistory, Row, Table, fields_in_run
from .replicas import Replay, field_history

_EMPTY = [Row("empty", "none")]
_ABSENT = (Row("not defined", "none"),)


class FieldComparison:
    """The fields of some runs of one schedule. They are compared in full, including rows that do not fit into a box."""

    def __init__(self, traces: Sequence[Trace]):
        self._traces = traces
        histories = [field_history(trace) for trace in traces]
        self._histories = [history.beside(histories) for history in histories]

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

    def tables(self, k: int, name: str) -> list[Table]:
        """Return for each version the fields of a replica after k steps, except those that are empty in all."""
        in_use = self._fields_in_use(k, name)
        tables = []
        for history in self._histories:
            table = history.table(k, name)
            tables.append(tuple((field, rows) for field, rows in table if field in in_use))
        return tables

    def first_differences(self) -> dict[Trace, str]:
        """Say where each version begins to differ from the first one, in a field that both have.

        Nothing is said about a version with random data, which differs even from itself.
        """
        sentences = {}
        for trace, history in zip(self._traces[1:], self._histories[1:]):
            place = self._first_difference(history)
            if place and _is_repeatable(self._traces[0]) and _is_repeatable(trace):
                has_same_fields = history.labels == self._histories[0].labels
                start = "The" if has_same_fields else "Among the fields that both have, the"
                versions = f"{self._traces[0].name} and {trace.name}"
                sentences[trace] = f"{start} first difference between {versions} is {place}."
        return sentences

    def _first_difference(self, history: FieldHistory) -> str:
        """Name the step, the replica and the fields, or return "". The replica of a step is examined first."""
        trace = self._traces[0]
        for k in range(len(trace) + 1):
            _, at = trace.parties(k)
            for name in sorted(trace.replicas, key=lambda replica: replica != at):
                first = self._histories[0].all_rows(k, name)
                own = history.all_rows(k, name)
                if fields := [f"“{field}”" for field in first if field in own and own[field] != first[field]]:
                    when = f"in step {k}" if k else "at the start"
                    noun = "field" if len(fields) == 1 else "fields"
                    return f"{when}, in {name}'s {noun} {series(fields)}"
        return ""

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
