"""Compare the fields of several versions with those of the first one."""

import re
from collections.abc import Sequence
from functools import cache, partial

from ...base.words import series
from ...runs.causes import remembered
from ...runs.storage import extra_run
from ...runs.trace import Trace
from ..fields.rows import Row, Table, fields_in_run
from ..replicas import Replay, field_history

_EMPTY = [Row("empty", "none")]
_ABSENT = (Row("not defined", "none"),)


class FieldComparison:
    """The fields of some runs of one schedule. They are compared in full, including rows that do not fit into a box."""

    def __init__(self, traces: Sequence[Trace]):
        self._traces = traces
        histories = [field_history(trace) for trace in traces]
        self._histories = [history.beside(histories) for history in histories]
        self._labels = {label for history in self._histories for label in history.labels}
        class_names = "|".join(re.escape(trace.version.__name__) for trace in traces)
        self._class_name = re.compile(rf"\b({class_names})(?=\()")
        self._fields_in_use = cache(self._find_fields_in_use)

    def differences(self, version: int, k: int, name: str) -> Table:
        """Return the fields of a replica in a version whose entries or marks differ from the first version's."""
        first = self._histories[0].all_rows(k, name)
        own = self._histories[version].all_rows(k, name)
        drawn = dict(self.table(version, k, name))
        in_use = self._fields_in_use(k, name)
        table = []
        for field in own | first:
            if field in in_use and own.get(field) != first.get(field):
                table.append((field, drawn.get(field, _ABSENT)))
        return tuple(table)

    def differing_values(self, version: int, k: int, name: str) -> set[str]:
        """Return the fields of a replica in a version that differ from the first version's, apart from marks."""
        first = self._values(0, k, name)
        unequal = self._values(version, k, name).items() ^ first.items()
        return {field for field, _ in unequal}

    def table(self, version: int, k: int, name: str) -> Table:
        """Return the fields of a replica in a version after k steps, except those that are empty in all versions."""
        in_use = self._fields_in_use(k, name)
        table = self._histories[version].table(k, name)
        return tuple((field, rows) for field, rows in table if field in in_use)

    def leaves_out_fields(self, k: int, name: str) -> bool:
        """Return whether a replica has a field after k steps that is empty in all versions."""
        in_use = self._fields_in_use(k, name)
        return any(history.all_rows(k, name).keys() - in_use for history in self._histories)

    def first_differences(self) -> dict[Trace, str]:
        """Say where each version begins to differ from the first one, in a field that both have.

        Nothing is said about a version with random data, which differs even from itself.
        """
        first, *others = self._traces
        first_fields = self._ever_defined(0)
        sentences = {}
        for version, trace in enumerate(others, 1):
            own_fields = self._ever_defined(version)
            place = self._first_difference(version, first_fields & own_fields)
            if place and _is_repeatable(first) and _is_repeatable(trace):
                start = "The" if own_fields == first_fields else "Among the fields that both have, the"
                sentences[trace] = f"{start} first difference between {first.name} and {trace.name} is {place}."
        return sentences

    def _first_difference(self, version: int, fields: set[str]) -> str:
        """Say where some fields first differ. Return "" if they never do, or if the boxes do not show it.

        A set and a list can look the same, for example. The replica of a step is examined first.
        """
        trace = self._traces[0]
        for k in range(len(trace) + 1):
            _, at = trace.parties(k)
            for name in sorted(trace.replicas, key=lambda replica: replica != at):
                if differing := fields & self.differing_values(version, k, name):
                    drawn = self.differences(version, k, name)
                    named = [field for field, _ in drawn if field in differing]
                    return _place(k, name, named) if named else ""
        return ""

    def _values(self, version: int, k: int, name: str) -> dict[str, str]:
        """Return the text of each field. A replica in a field, such as a delta, is written without its class name."""
        values = {}
        for label in self._labels:
            if value := self._histories[version].value(k, name, label):
                values[label] = self._class_name.sub("", value.text)
        return values

    def _ever_defined(self, version: int) -> set[str]:
        trace = self._traces[0]
        fields: set[str] = set()
        for k in range(len(trace) + 1):
            for name in trace.replicas:
                fields.update(self._values(version, k, name))
        return fields

    def _find_fields_in_use(self, k: int, name: str) -> set[str]:
        versions = [history.all_rows(k, name) for history in self._histories]
        return {field for version in versions for field, rows in version.items() if rows != _EMPTY}


def _place(k: int, name: str, fields: Sequence[str]) -> str:
    when = f"in step {k}" if k else "at the start"
    noun = "field" if len(fields) == 1 else "fields"
    quoted = [f"“{field}”" for field in fields]
    return f"{when}, in {name}'s {noun} {series(quoted)}"


@remembered
def _is_repeatable(trace: Trace) -> bool:
    """Return whether a second run stores the same data as the one that is drawn."""
    if isinstance(trace, Replay) and trace.recorded_fields:  # the replay is the second run
        return trace.recorded_fields.has_same_data(fields_in_run(trace))
    if trace.version in trace.family.versions.values():
        return True
    run = partial(Trace, trace.family, trace.version, *trace.case)
    again = extra_run(trace.version, run)
    return again is not None and fields_in_run(trace).has_same_data(fields_in_run(again))
