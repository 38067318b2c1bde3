"""What the replicas of one version show and store after a step."""

from collections import Counter
from collections.abc import Iterator, Mapping
from typing import Any

from ...base.words import shown
from ...runs.diagnosis import must_only_agree
from ...runs.trace import Trace
from ..fields.rows import GONE, Row, Table
from ..replicas import field_history


def screen(trace: Trace, k: int, name: str, order: Mapping[Any, int]) -> list[tuple[Any, str]]:
    """Return the screen of a replica after k events, as rows (item, marks).

    The marks are "new", "wrong", "missing" and "gone" (removed by this event), with spaces between them; missing and
    removed items have rows too. The rows follow `order`, which maps elements to positions.
    """
    (seen, right), before = trace.screens[k][name], trace.screens[max(k - 1, 0)][name][0]
    if trace.family.display.is_value:
        if seen != right and (other := must_only_agree(trace, k, name)):
            whose = f"step {other.step}" if other.replica == name else other.replica
            return [(shown(seen), "value wrong"), (f"must agree with {whose}", "due")]
        return value_rows(seen, right, before)
    now, should, was = Counter(seen), Counter(right), Counter(before)
    rows = []
    for item in sorted(now | should | was, key=lambda item: (order.get(trace.family.element(item), -1), item)):
        for copy in range(max(now[item], should[item], was[item])):
            there, due, earlier = copy < now[item], copy < should[item], copy < was[item]
            marks = {"new": there and not earlier, "wrong": there and not due, "missing": due and not there}
            marks["gone"] = not there and not due
            rows.append((item, " ".join(mark for mark, applies in marks.items() if applies)))
    return rows


def value_rows(seen: list, right: list, before: list) -> list[tuple]:
    """Return the rows of a screen that has one value. If that is wrong, a second row has the right one."""
    if seen == right:
        return [(value, "value" if seen == before else "value new") for value in seen]
    return [(shown(seen), "value wrong"), (f"should be {shown(right)}", "due")]


def storage(trace: Trace, k: int) -> list[list[tuple[str, list]]]:
    """Return what each replica stores after k events, as rows (label, [(text, state, note), …]); see Family.picture."""
    if trace.family.picture and trace.is_known:
        return [[*trace.family.picture(trace.worlds[: k + 1], name)] for name in trace.replicas]
    history = field_history(trace)
    return [list(_as_boxes(history.table(k, name))) for name in trace.replicas]


def _as_boxes(table: Table) -> Iterator[tuple[str, list]]:
    for field, rows in table:
        yield field, [box for row in rows for box in _row_as_boxes(row)]


def _row_as_boxes(row: Row) -> Iterator[tuple[str, str, str]]:
    state = "yes" if row.mark == "new" else row.mark
    yield row.text, state, ""
    if row.mark == "removed":
        yield GONE, "none", ""
