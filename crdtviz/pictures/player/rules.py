"""The rule of each version in a player: its source, and what its calls returned."""

from __future__ import annotations

import ast
import inspect
from collections.abc import Iterator, Sequence
from functools import lru_cache
from math import ceil
from textwrap import dedent
from typing import Any, NamedTuple

from ...base.words import abridged, series, shown
from ...models.common import fields_of
from ...runs.calls import RecordedTrace
from ...runs.diagnosis import diagnose
from ...runs.trace import Trace
from ..graphs.shapes import shortened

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


Calls = list[ShownCall]
CallByStep = dict[int, ShownCall]


class Rules:
    """The `listings` of some versions, and their `calls` after 0, 1, … steps.

    source: whether to list the source. If not, only calls are shown.
    faults: whether the call of a step at fault is marked, and stays in view.
    """

    def __init__(self, traces: Sequence[RecordedTrace], source: bool, faults: bool):
        self.listings = listings(traces) if source else [[] for _ in traces]
        self.differ = any(line.differs for listing in self.listings for line in listing)
        made = {trace.version: calls_as_text(trace) for trace in traces}
        right = made.get(traces[0].family.fixed) or calls_as_text(traces[0].twin)
        decisive = [decisive_calls(made[trace.version], right) for trace in traces]
        self.calls: list[list[Calls]] = []  # by step, then by version
        for k in range(len(traces[0]) + 1):
            steps = [diagnose(trace, k, True).first_fault if faults else 0 for trace in traces]
            self.calls.append([])
            for calls, step in zip(decisive, steps):
                self.calls[k].append(in_view(calls, k, step, max(steps)))
        self.call_lines = max(lines_of(calls) for versions in self.calls for calls in versions)
        # In the view "Code", each version has the same share of the height in all steps: for its lines and two calls.
        self.row_shares = " ".join(f"{len(listing) + 2}fr" for listing in self.listings)


def in_view(calls: CallByStep, k: int, at_fault: int, compared: int) -> Calls:
    """Return the calls to show after k steps: that of the step at fault, and that of step k.

    A version without a fault shows its call in the step `compared`, in which another version is at fault.
    """
    steps = dict.fromkeys([at_fault or compared, k])
    return [calls[step]._replace(at_fault=step == at_fault) for step in steps if step in calls]


def decisive_calls(made: list[Calls], right: list[Calls]) -> CallByStep:
    """Choose a call for each step that has any: the first that the fixed version does not make too, or the first."""
    chosen = {}
    for k, calls in enumerate(made):
        different = [call for call in calls if call not in right[k]]
        if calls:
            chosen[k] = (different or calls)[0]
    return chosen


def calls_as_text(trace: RecordedTrace) -> list[Calls]:
    """Return the calls of each step. Those of a user's own class are not known."""
    rule = trace.family.rule
    found: list[Calls] = [[] for _ in trace.worlds]
    results = [call.result for calls in trace.twin.network.calls.values() for call in calls]
    only_stores = all(result is None for result in results)  # as a merge does, or the rule of a counter
    for k, calls in trace.network.calls.items():
        source, at = trace.parties(k)
        for call in calls:
            text = f"{at}.merge({source})" if source and rule == "merge" else _call_as_text(trace, call.arguments)
            if only_stores:
                found[k].append(ShownCall(k, f"{text} changes", changed_attributes(trace, k)))
            else:
                found[k].append(ShownCall(k, f"{text} →", as_text(call.result)))
    return found


def _call_as_text(trace: Trace, arguments: tuple) -> str:
    """Write a call of the rule. Several sets are hard to tell apart, so their names take the room of the rule's."""
    rule = trace.family.rule
    texts = [as_text(value) for value in arguments]
    sets = [value for value in arguments if isinstance(value, (set, frozenset))]
    if len(sets) > 1:
        _, *names = inspect.signature(getattr(trace.family.fixed, rule)).parameters
        if len(names) == len(texts):
            return ", ".join(f"{name}:\xa0{text}" for name, text in zip(names, texts))
    return f"{rule}({', '.join(texts)})"


def changed_attributes(trace: Trace, k: int) -> str:
    """Name the attributes that step k changes, first those of the replica where it happens."""
    source, at = trace.parties(k)
    changed = []
    for name in filter(None, (at, source)):
        before = fields_of(trace.worlds[k - 1][name])
        for attribute, value in fields_of(trace.worlds[k][name]).items():
            if shown(value) != shown(before.get(attribute)):
                changed.append(f"{name}.{attribute}")
    return series(changed) if changed else "nothing"


def as_text(value: Any) -> str:
    """Return an argument or a result as it is written in the pictures, but with its brackets."""
    if isinstance(value, tuple) and "__str__" in vars(type(value)):  # `shown` would list its parts
        text = shown(str(value))
    elif isinstance(value, (set, frozenset)) or (isinstance(value, dict) and not value):
        text = f"{{{shown(value)}}}" if value else "{}"
    elif isinstance(value, list):
        text = f"[{shown(value)}]" if value else "[]"
    elif isinstance(value, Iterator):  # its text would have an address
        text = f"<{type(value).__name__}>"
    else:
        text = shown(value) or '""'
    return shortened(abridged(text), LONGEST_VALUE)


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
        if not hasattr(trace.version, trace.family.rule):
            missing = Line(0, f"# the whole class {trace.name}", False)
        found.append(listing or [missing])
    return found


@lru_cache(maxsize=20)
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


def lines_of(calls: Calls) -> int:
    """Return about how many lines some calls take in a column, with their step numbers."""
    lengths = [len(call.text + call.result) + 4 for call in calls]
    return sum(ceil(length / COLUMNS) for length in lengths)
