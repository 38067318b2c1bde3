"""The code of each version in a player: the source of its rule or its methods, and what its rule returned."""

import ast
import inspect
import re
from collections.abc import Iterator, Sequence
from functools import lru_cache
from math import ceil
from textwrap import dedent
from typing import Any, NamedTuple

from ...base.words import abridged, series, shown, unindented
from ...models.common import fields_of
from ...runs.calls import RecordedTrace
from ...runs.causes import may_blame_rule
from ...runs.diagnosis import diagnose
from ...runs.trace import Trace
from ...types.operations import Logged, original
from ...types.subclasses import Kind, kind_of
from ...user_code.signatures import signature
from ..primitives.shapes import shortened

COLUMNS = 38  # the characters in a line, if three versions share a laptop's screen
MOST_LINES, MOST_METHOD_LINES = 12, 24  # of a rule, and of the methods of a step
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

    A class that changes more than the rule has an empty listing. `methods[column]` has its lines for each step.

    source: whether to list the source. If not, only calls are shown.
    faults: whether the call of a step at fault is marked, and stays in view.
    """

    def __init__(self, traces: Sequence[RecordedTrace], source: bool, faults: bool):
        self.listings = listings(traces) if source else [[] for _ in traces]
        all_steps = range(len(traces[0]) + 1)
        self.methods: dict[int, list[list[Line]]] = {}
        for number, trace in enumerate(traces):
            if source and not _changes_only_the_rule(trace):
                self.methods[number] = [_methods_in_step(trace, k, faults) for k in all_steps]
        self.differ = any(line.differs for listing in self.listings for line in listing)
        made = {trace.version: calls_as_text(trace) for trace in traces}
        right = made.get(traces[0].family.fixed) or calls_as_text(traces[0].twin)
        decisive = [decisive_calls(made[trace.version], right) for trace in traces]
        self.calls: list[list[Calls]] = []  # by step, then by version
        for k in all_steps:
            steps = [_fault_of_rule(trace, k) if faults else 0 for trace in traces]
            self.calls.append([])
            for calls, step in zip(decisive, steps):
                self.calls[k].append(in_view(calls, k, step, max(steps)))
        self.call_lines = max(lines_of(calls) for versions in self.calls for calls in versions)
        # In the view "Code", each version has the same share of the height in all steps: for its lines and two calls.
        heights = [len(listing) for listing in self.listings]
        for number, by_step in self.methods.items():
            heights[number] = max(map(len, by_step))
        self.row_shares = [f"{height + 2}fr" for height in heights]


def _fault_of_rule(trace: Trace, k: int) -> int:
    """Return the first step in which the rule is at fault after k steps, or 0."""
    step = diagnose(trace, k, True).first_fault
    return step if step and may_blame_rule(trace) else 0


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
        _, *names = signature(getattr(trace.family.fixed, rule)).parameters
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


def _changes_only_the_rule(trace: Trace) -> bool:
    return kind_of(trace.family, trace.version) is Kind.ONLY_RULE


def listings(traces: Sequence[Trace]) -> list[list[Line]]:
    """Return the lines of each version's rule, or none for a class that changes more than that."""
    rule = traces[0].family.rule
    with_rule = list(filter(_changes_only_the_rule, traces))
    beside_other_methods = len(with_rule) < len(traces)
    sources = {}
    for trace in with_rule:
        method = getattr(trace.version, rule, None)
        sources[trace] = source_lines(method, always_named=beside_other_methods)
    known = [{line.strip() for line in lines} for lines in sources.values() if lines]
    found = []
    for trace in traces:
        listing = []
        for line in sources.get(trace, []):
            differs = any(line.strip() not in other for other in known)
            listing.append(_line(line, differs))
        if trace in sources and not listing:
            listing = [_no_source(rule)]
        found.append(_at_most(MOST_LINES, listing))
    return found


def _methods_in_step(trace: RecordedTrace, k: int, faults: bool) -> list[Line]:
    """Return the method that step k calls, and the user's helpers that it uses. The user's lines stand out.

    If `view` is to blame for a wrong screen and this step is not, `view` is returned instead.
    """
    version = original(trace.version)
    names = [_method_name(trace, k)]
    if k in trace.network.calls and trace.family.rule not in names:
        names.append(trace.family.rule)
    diagnosis = diagnose(trace, k, faults)
    if diagnosis.blames_view and k not in diagnosis.faults:
        names = ["view"]
    own: list[Line] = []
    inherited: list[Line] = []
    for name in names:  # helpers are appended below, and visited in turn
        method = getattr(version, name, None)
        lines = source_lines(method, always_named=True)
        module = str(getattr(method, "__module__", ""))
        if not module.startswith("crdtviz."):
            own += [_line(line, differs=True) for line in lines]
        elif name == "__init__":  # its many lines would make the text of all steps smaller
            inherited = [_line("# __init__ is inherited")]
        elif name == names[0]:
            inherited = [_line(line) for line in ["# inherited:", *lines]]
        for helper in re.findall(r"self\.(\w+)\(", "\n".join(lines)):
            if helper not in names:
                names.append(helper)
    return _at_most(MOST_METHOD_LINES, own + inherited) or [_no_source(names[0])]


def _method_name(trace: Trace, k: int) -> str:
    """Return the name of the method that step k calls. The start and a reset create a replica."""
    if trace.is_merge(k):
        return "apply" if issubclass(trace.version, Logged) else "merge"
    kind = trace.schedule[k - 1][0] if k else ""
    return kind if kind in trace.family.events else "__init__"


def _line(source: str, differs: bool = False) -> Line:
    text = source.strip()
    return Line(source.index(text), text, differs)


def _no_source(name: str) -> Line:
    return _line(f"# no source of a method {name} was found")


def _at_most(most: int, lines: list[Line]) -> list[Line]:
    if len(lines) <= most:
        return lines
    rest = _line(f"# … and {len(lines) - most + 1} more lines")
    return [*lines[: most - 1], rest]


@lru_cache(maxsize=20)
def source_lines(method: Any, *, always_named: bool = False) -> list[str]:
    """Return the source of a method without its docstring, or [].

    always_named: whether to keep its first line even if that has no argument but `self`.
    """
    try:
        source = unindented(inspect.getsource(method))
        definition = ast.parse(source).body[0]
    except OSError, TypeError, SyntaxError:  # no such method, no file, or a lambda within a line
        return []
    lines = source.splitlines()
    if isinstance(definition, ast.FunctionDef) and definition.body[0].lineno > definition.lineno:
        first = definition.body[0]
        if ast.get_docstring(definition):
            del lines[first.lineno - 1 : first.end_lineno]
        if len(definition.args.args) == 1 and not always_named:
            lines = dedent("\n".join(lines[definition.lineno :])).splitlines()
    return [line for line in lines if line.strip()]


def lines_of(calls: Calls) -> int:
    """Return about how many lines some calls take in a column, with their step numbers."""
    lengths = [len(call.text + call.result) + 4 for call in calls]
    return sum(ceil(length / COLUMNS) for length in lengths)
