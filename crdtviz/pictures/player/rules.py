"""The rule of each version above its column: its source, and what its calls returned."""

from __future__ import annotations

import ast
import inspect
from collections.abc import Sequence
from math import ceil
from textwrap import dedent
from typing import Any, NamedTuple

from ...base.words import series, shown
from ...runs.calls import rule_calls
from ...runs.states import steady
from ...runs.trace import Trace
from ..graphs.captions import root_faults
from ..graphs.shapes import shortened
from ..messages import is_merge

COLUMNS = 38  # the characters in a line, if three versions share a laptop's screen
MOST_LINES = 12
LONGEST_VALUE = 60


class Line(NamedTuple):
    """A line of source code. It `differs` if another version does not have it."""

    indent: int
    text: str
    differs: bool


class ShownCall(NamedTuple):
    """A call of the rule in a step, as text: `absorbs(2, None) →` and `True`."""

    step: int
    text: str
    result: str
    at_fault: bool = False


class Rules:
    """The `listings` of some versions, and their `calls` after 0, 1, … steps.

    source: whether to list the source. If not, only calls are shown.
    faults: whether the call of a step at fault is marked, and stays in view.
    """

    def __init__(self, traces: Sequence[Trace], source: bool, faults: bool):
        self.listings = listings(traces) if source else [[] for _ in traces]
        fixed = next((trace for trace in traces if trace.version is trace.family.fixed), None)
        made = {trace: calls_as_text(trace) for trace in traces}
        right = made[fixed] if fixed else calls_as_text(traces[0].twin)
        decisive = [decisive_calls(made[trace], right) for trace in traces]
        self.calls: list[list[list[ShownCall]]] = []  # by step, then by version
        blamed = [root_faults(trace) if faults else [] for trace in traces]
        for k in range(len(traces[0]) + 1):
            steps = [found[k][0] if found else 0 for found in blamed]
            compared = max(steps)
            self.calls.append([in_view(calls, k, step, compared) for calls, step in zip(decisive, steps)])
        self.call_lines = max(lines_of(calls) for versions in self.calls for calls in versions)
        self.code_lines = max(sum(map(wrapped_lines, listing)) for listing in self.listings)


def in_view(calls: dict[int, ShownCall], k: int, at_fault: int, compared: int) -> list[ShownCall]:
    """Return the calls to show after k steps: that of the step at fault, and that of step k.

    A version without a fault shows its call in the step `compared`, in which another version is at fault.
    """
    steps = dict.fromkeys([at_fault or compared, k])
    return [calls[step]._replace(at_fault=step == at_fault) for step in steps if step in calls]


def decisive_calls(made: list[list[ShownCall]], right: list[list[ShownCall]]) -> dict[int, ShownCall]:
    """Choose a call for each step that has any: the first that the fixed version does not make too, or the first."""
    chosen = {}
    for k, calls in enumerate(made):
        if calls:
            chosen[k] = next((call for call in calls if call not in right[k]), calls[0])
    return chosen


def calls_as_text(trace: Trace) -> list[list[ShownCall]]:
    """Return the calls of each step. Those of a user's own class are not known."""
    family, steps = trace.family, range(len(trace) + 1)
    if not family.knows(trace.version):
        return [[] for _ in steps]
    if family.rule == "merge":
        return [[merge_as_text(trace, k)] if k and is_merge(trace, k) else [] for k in steps]
    found: list[list[ShownCall]] = []
    for k, calls in enumerate(rule_calls(trace)):
        found.append([])
        for call in calls:
            arguments = ", ".join(map(as_text, call.arguments))
            found[k].append(ShownCall(k, f"{family.rule}({arguments}) →", as_text(call.result)))
    return found


def merge_as_text(trace: Trace, k: int) -> ShownCall:
    """Return the merge of step k. It returns nothing, so its result is which attributes it changes."""
    source, at = trace.family.parties(trace.schedule[k - 1])
    changed = []
    for name in (at, source):
        before, after = vars(trace.worlds[k - 1][name]), vars(trace.worlds[k][name])
        for attribute, value in after.items():
            if steady(value) != steady(before.get(attribute)):
                changed.append(f"{name}.{attribute}")
    return ShownCall(k, f"{at}.merge({source}) changes", series(changed) if changed else "nothing")


def as_text(value: Any) -> str:
    """Return an argument or a result as it is written in the pictures, but with its brackets."""
    if isinstance(value, (set, frozenset)) or (isinstance(value, dict) and not value):
        text = f"{{{shown(value)}}}" if value else "{}"
    elif isinstance(value, list):
        text = f"[{shown(value)}]" if value else "[]"
    else:
        text = shown(value) or '""'
    return shortened(text, LONGEST_VALUE)


def listings(traces: Sequence[Trace]) -> list[list[Line]]:
    """Return the lines of each version's rule."""
    sources = [source_lines(getattr(trace.version, trace.family.rule, None)) for trace in traces]
    known = [{line.strip() for line in lines} for lines in sources if lines]
    found = []
    for trace, lines in zip(traces, sources):
        listing = []
        for line in lines:
            text = line.strip()
            differs = any(text not in other for other in known)
            listing.append(Line(line.index(text), text, differs))
        missing = Line(0, f"# no source of a method {trace.family.rule} was found", False)
        found.append(listing or [missing])
    return found


def source_lines(rule: Any) -> list[str]:
    """Return the source of a rule without its docstring, or []. Its first line is left out if it names only `self`."""
    try:
        source = dedent(inspect.getsource(rule))
        definition = ast.parse(source).body[0]
    except (OSError, TypeError, SyntaxError):  # no such method, no file, or a lambda within a line
        return []
    lines = source.splitlines()
    if isinstance(definition, ast.FunctionDef) and definition.body[0].lineno > definition.lineno:
        first = definition.body[0]
        if ast.get_docstring(definition):
            del lines[first.lineno - 1 : first.end_lineno]
        if len(definition.args.args) == 1:
            lines = dedent("\n".join(lines[definition.lineno :])).splitlines()
    lines = [line for line in lines if line.strip()]
    if len(lines) > MOST_LINES:
        lines[MOST_LINES - 1 :] = [f"# … and {len(lines) - MOST_LINES + 1} more lines"]
    return lines


def wrapped_lines(line: Line) -> int:
    """Return about how many lines a line of source code takes in a column."""
    return ceil((line.indent / 2 + len(line.text)) / COLUMNS)


def lines_of(calls: list[ShownCall]) -> int:
    """Return about how many lines some calls take in a column, with their step numbers."""
    return sum(ceil((len(call.text) + len(call.result) + 4) / COLUMNS) for call in calls)
