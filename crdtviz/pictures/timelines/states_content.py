"""What a timeline with states shows: a card for each replica that a step changes, the messages, and the causes."""

from collections.abc import Iterator, Sequence
from functools import cached_property
from typing import NamedTuple

from ...base.errors import warn
from ...base.words import capitalized, isolate, plain_spaces, series, short
from ...models.common import fields_of
from ...runs.causes import first_misreading, may_blame_view
from ...runs.clocks import stamped
from ...runs.diagnosis import WRONG_VIEW, all_faults
from ...runs.storage import extra_run
from ...runs.trace import Trace
from ...runs.verdicts import earlier_symptom, wrong_views
from ...runs.wording import items
from ...types.notation import Position, Rows, detail
from ...types.roles import gone
from ...types.subclasses import kind_of
from ..actions import step_action
from ..fields.rows import Table, in_words
from ..graphs.boxes import FrozenRows, replica_rows, stored_rows, view_rows
from ..graphs.column import find_miss, wrong_fields
from ..graphs.drawing import MOST_STEPS
from ..graphs.model import StateGraph
from ..primitives.shapes import shortened
from ..replicas import Replay, field_history
from .content import Timeline
from .field_comparison import FieldComparison

LONGEST_TITLE = 40  # in characters
EMPTY_FIELDS = "A field that is empty in all versions is left out."
NOT_ISOLATED = (
    "For this picture, the replicas were copied before each step. Without copies, the result is different: "
    "look for data that the objects share, or a result that depends on chance."
)


class Data(NamedTuple):
    """Rows of fields, and the fields to outline."""

    rows: FrozenRows = ()
    outlined: tuple[Position, ...] = ()


class Box(NamedTuple):
    """A replica after a step, in one version."""

    stored: Data  # the state in its notation or, in a long story, the view
    shows: str
    correction: str  # if the view is wrong: "should show milk"
    stored_text: str = ""
    at_fault: bool = False
    missing: Data = Data()  # the rows of the right state that have a field which this one lacks
    evidence: tuple[str, ...] = ()  # as in a Notation
    fields: Table | None = None  # drawn instead of `stored`, if given
    only_differences: bool = False  # whether the fields that equal those of the first version are left out


class Card(NamedTuple):
    """A step on the lane of one replica."""

    replica: str
    title: str
    remark: str
    boxes: dict[Box, list[str]]  # each with the names of its versions, or with none if all versions share it

    @property
    def shared_evidence(self) -> list[str]:
        """The notes that its boxes have in common, if it has several. They are written once, above the boxes."""
        if len(self.boxes) < 2:
            return []
        first, *others = self.boxes
        return [note for note in first.evidence if all(note in other.evidence for other in others)]

    def own_evidence(self, box: Box) -> list[str]:
        """Return the notes of a box that are not shared."""
        return [note for note in box.evidence if note not in self.shared_evidence]


class Message(NamedTuple):
    """A state, a delta or an acknowledgement that leaves after the step `sent`, and arrives in the step `received`."""

    source: str
    destination: str
    sent: int
    received: int
    kind: str  # of the event in which it arrives


class Step(NamedTuple):
    """An event or, with the number 0, the start."""

    number: int
    sentence: str
    replica: str
    cards: list[Card]
    message: Message | None  # that arrives in it
    lost: list[str]  # the directions in which its delta gets lost: "up", "down"
    concerns_all: bool


class Summary(NamedTuple):
    """What the text below the picture says about a version."""

    final_views: str
    causes: tuple[str, ...]
    limitation: str


class VersionStates:
    """The boxes of one version, in the notation of its `graph`. Without one, they have only views, and no causes."""

    def __init__(self, trace: Trace, graph: StateGraph | None):
        self.trace = trace
        self.graph = graph
        self._causes = all_faults(trace) if self.graph else {}

    @cached_property
    def _fixed(self) -> StateGraph:
        return StateGraph(self.trace.twin)

    @property
    def has_cause(self) -> bool:
        """Whether a known cause can explain a difference between versions.

        A cause in the fixed version, such as a wrong clock, does not count.
        """
        return bool(self._causes) and self.trace.version is not self.trace.family.fixed

    def has_box(self, k: int, name: str) -> bool:
        """Return whether step k is at a replica or changes it. The start counts if it is wrong or no step follows."""
        trace = self.trace
        if k == 0:
            return name in trace.wrong(0) or not trace.schedule
        if self.graph and name in [move.replica for move in self.graph.moves_in(k)]:
            return True
        _, at = trace.parties(k)
        before, after = trace.screens[k - 1 : k + 1]
        return name == at or after[name] != before[name]

    def box(self, k: int, name: str) -> Box:
        """Return the box of a replica after k steps."""
        trace, graph = self.trace, self.graph
        shows, correction = self._view_in_words(k, name)
        if not graph:
            (view,) = view_rows(trace.view(k, name))
            row = detail("shows"), *view
            return Box(Data((row,)), shows, correction)
        stored, missing = self._stored_and_missing(graph, k, name)
        stored_text = "; ".join(graph.stored(k, name)) or "empty"
        _, at = trace.parties(k)
        at_fault = self._is_at_fault(k, name)
        evidence = graph.evidence(k) if name == at else []
        return Box(stored, shows, correction, stored_text, at_fault, missing, tuple(evidence))

    def summary(self, *, is_compared: bool) -> Summary:
        """Say what each replica shows at the end, and what went wrong.

        is_compared: whether the picture names the first difference between this version and another one.
        """
        views = []
        for name in self.trace.replicas:
            shows, correction = self._view_in_words(len(self.trace), name)
            if correction:
                views.append(f"{name} shows {shows}, but {correction}")
            elif gone(self.trace.model[name]):  # its view is not judged
                views.append(f"{name} has left, and shows {shows}")
            else:
                views.append(f"{name} correctly shows {shows}")
        causes = []
        for k, cause in sorted(self._causes.items()):
            start = f"In step {k}," if k in self.trace.unsafe else f"Step {k} is at fault:"
            causes.append(f"{start} {cause}.")
        limitation = " ".join(self._limitations(is_compared))
        result = f"At the end, {'; '.join(views)}."
        if earlier := earlier_symptom(self.trace, len(self.trace)):
            result += f" But {earlier}."
        return Summary(result, tuple(causes), limitation)

    def _limitations(self, is_compared: bool) -> Iterator[str]:
        if len(self.trace) > MOST_STEPS:
            reason = f"there are {len(self.trace)} steps, and the limit for states is {MOST_STEPS}"
            yield f"The boxes have only views, because {reason}."
        elif first_misreading(self.trace) <= len(self.trace) and may_blame_view(self.trace):
            yield f"{capitalized(WRONG_VIEW)}."
        elif self._lacks_cause() and not is_compared and self.trace.fails():
            yield "The cause of a wrong view may be in an earlier step."
        if _depends_on_copies(self.trace):
            yield NOT_ISOLATED

    def _lacks_cause(self) -> bool:
        """Return whether no step is blamed, although one may be at fault."""
        if self.graph and self.trace.is_known:
            return False
        return not self._causes

    def _is_at_fault(self, k: int, name: str) -> bool:
        _, at = self.trace.parties(k)
        return name == at and k in self._causes

    def _view_in_words(self, k: int, name: str) -> tuple[str, str]:
        """Return what a replica shows after k steps and, if that is wrong, the correction."""
        if name not in self.trace.wrong(k):
            return items(self.trace.view(k, name)), ""
        (view,) = wrong_views(self.trace, k, [name])
        return view.seen, view.correction()

    def _stored_and_missing(self, graph: StateGraph, k: int, name: str) -> tuple[Data, Data]:
        """Return what a replica stores, and what it lacks. Fields are outlined only in a step at fault."""
        rows = replica_rows(graph, k, name)
        frozen = tuple(map(tuple, rows))
        miss = find_miss(graph, self._fixed, k) if k in self._causes else None
        if not miss or miss.move.replica != name:
            return Data(frozen), Data()
        if miss.missing_fields:
            return Data(frozen), _rows_with(miss.missing_fields, stored_rows(*miss.right))
        wrong = wrong_fields(graph, miss.move, miss.right, rows)
        return Data(frozen, tuple(wrong)), Data()


class VersionFields(VersionStates):
    """The boxes of one version, with the fields of its objects."""

    def has_box(self, k: int, name: str) -> bool:
        return super().has_box(k, name) or field_history(self.trace).changes(k, name)

    def box(self, k: int, name: str) -> Box:
        shows, correction = self._view_in_words(k, name)
        table = field_history(self.trace).table(k, name)
        at_fault = self._is_at_fault(k, name)
        return _with_fields(Box(Data(), shows, correction, at_fault=at_fault), table)


def _with_fields(box: Box, table: Table) -> Box:
    return box._replace(fields=table, stored_text=in_words(table))


def _versions(traces: Sequence[Trace], states: bool | str) -> list[VersionStates]:
    """Return the boxes of each version. All are of one kind, so that versions can share them."""
    if isinstance(states, str) and states != "fields":
        warn(f'states={short(states)} is read as True; to see the fields of the objects, write states="fields"')
    if len(traces[0]) > MOST_STEPS:
        return [VersionStates(trace, None) for trace in traces]
    graphs = [_graph_of(trace) for trace in traces]
    has_notation = None not in graphs and not any(map(_notation_hides_data, traces))
    kind = VersionStates if has_notation and states != "fields" else VersionFields
    return [kind(trace, graph) for trace, graph in zip(traces, graphs)]


def _graph_of(trace: Trace) -> StateGraph | None:
    """Return the graph of a trace if its data can be compared with that of the fixed version."""
    if not kind_of(trace.family, trace.version).has_our_storage:
        return None
    if isinstance(trace, Replay) and trace.other_data:  # its causes would be about data that the replicas never had
        return None
    graph = StateGraph(trace)
    return graph if graph.exact else None


def _notation_hides_data(trace: Trace) -> bool:
    """Return whether a subclass may differ from the fixed version in data that the notation leaves out."""
    if trace.is_known:
        return False
    private = trace.family.private
    for world, fixed_world in zip(trace.worlds, trace.twin.worlds):
        for name in trace.replicas:
            own, fixed = fields_of(world[name]), fields_of(fixed_world[name])
            if own.keys() != fixed.keys():
                return True
            if any(own[field] != fixed[field] for field in fixed if field in private):
                return True
    return False


def _depends_on_copies(trace: Trace) -> bool:
    """Return whether a user's class gives other views if its objects are not copied. A recording has checked that."""
    if isinstance(trace, Replay) or trace.version in trace.family.versions.values():
        return False
    return bool(extra_run(trace.version, lambda: trace.fails("isolated")))


def _rows_with(positions: Sequence[Position], rows: Rows) -> Data:
    """Return only the rows that have one of some fields, with these fields outlined."""
    numbers = sorted({number for number, _ in positions})
    kept = tuple(tuple(rows[number]) for number in numbers)
    outlined = tuple((numbers.index(number), field) for number, field in positions)
    return Data(kept, outlined)


class StateTimeline:
    """The `steps` of a schedule in some `versions`, and their `summaries`, each with the names of its versions.

    If the fields of several versions are drawn, it has a `comparison`, and sentences on their `first_differences`.
    """

    def __init__(self, traces: Sequence[Trace], states: bool | str = True):
        self._events = Timeline(traces)
        self.replicas = traces[0].replicas
        self.versions = _versions(traces, states)
        self.comparison = None
        self.first_differences: dict[Trace, str] = {}
        if len(traces) > 1 and isinstance(self.versions[0], VersionFields):
            self.comparison = FieldComparison(traces)
            self.first_differences = self._unexplained_differences(self.comparison)
        compared = [traces[0], *self.first_differences] if self.first_differences else []
        last = len(traces[0])
        self.steps = [self._step(k) for k in range(last + 1)]
        self.summaries: dict[Summary, list[str]] = {}
        for version in self.versions:
            summary = version.summary(is_compared=version.trace in compared)
            self.summaries.setdefault(summary, []).append(version.trace.name)

    def alt_text(self) -> str:
        """Return the picture in words: a line for each step, and one for each summary."""
        lines = [f"A timeline of {series(self.replicas)}, run by {series(self._events.names)}."]
        for step in self.steps:
            if sentences := [sentence for card in step.cards for sentence in _described(card)]:
                lines.append(f"{step.number}. {step.sentence}. {' '.join(sentences)}")
        for summary, names in self.summaries.items():
            sentences = [summary.final_views, *summary.causes, summary.limitation]
            lines.append(f"{series(names)}: {' '.join(sentences)}".strip())
        lines += self.first_differences.values()
        if self.leaves_out_fields:
            lines.append(EMPTY_FIELDS)
        return plain_spaces(isolate("\n".join(lines)))

    @property
    def leaves_out_fields(self) -> bool:
        """Whether a card lacks a field because it is empty in all versions."""
        if not self.comparison:
            return False
        places = [(step.number, card.replica) for step in self.steps for card in step.cards]
        return any(self.comparison.leaves_out_fields(k, name) for k, name in places)

    def _unexplained_differences(self, comparison: FieldComparison) -> dict[Trace, str]:
        """Return the first differences, except where one of the two versions has a cause, which says more."""
        if self.versions[0].has_cause:
            return {}
        explained = [version.trace for version in self.versions if version.has_cause]
        sentences = comparison.first_differences()
        return {trace: sentence for trace, sentence in sentences.items() if trace not in explained}

    def _step(self, k: int) -> Step:
        column = self._events.column(k)
        source, at = self._events.speaker.parties(k)
        cards = []
        for name in self.replicas:
            boxes = self._boxes(k, name)
            if name == at:
                remark = self._remark(k, column["missed_by"])
                cards.append(Card(name, self._title(k), remark, boxes))
            elif boxes:
                title = f"{k}. changes too" if k else "start"
                cards.append(Card(name, title, "", boxes))
        message = None
        if source:
            sent = k - 1 if column["sent"] is None else column["sent"]
            kind, *_ = self._events.schedule[k - 1]
            message = Message(source, at, sent, k, kind)
        concerns_all = k == 0 or column["leaves"]
        return Step(k, column["event"], at, cards, message, column["lost"], concerns_all)

    def _boxes(self, k: int, name: str) -> dict[Box, list[str]]:
        boxes: dict[Box, list[str]] = {}
        versions = [version for version in self.versions if version.has_box(k, name)]
        if versions and self.comparison:
            versions = self.versions
            drawn = list(self._compared_boxes(self.comparison, k, name))
        else:
            drawn = [version.box(k, name) for version in versions]
        for version, box in zip(versions, drawn):
            boxes.setdefault(box, []).append(version.trace.name)
        for names in boxes.values():
            if len(names) == len(self.versions):
                names.clear()
        return boxes

    def _compared_boxes(self, comparison: FieldComparison, k: int, name: str) -> Iterator[Box]:
        """Yield the box of each version. It has only the fields that differ, unless that would make it longer.

        If a field has the same value as in the first version, but other marks, the box is drawn whole.
        """
        first_table = comparison.table(0, k, name)
        first = _with_fields(self.versions[0].box(k, name), first_table)
        for number, version in enumerate(self.versions):
            box = version.box(k, name)
            table = comparison.table(number, k, name)
            differences = comparison.differences(number, k, name)
            has_same_verdict = _with_fields(box, first_table) == first
            all_differ = comparison.differing_values(number, k, name).issuperset(dict(differences))
            if has_same_verdict and not differences:
                yield first
            elif all_differ and len(differences) <= len(table):
                yield _with_fields(box, differences)._replace(only_differences=True)
            else:
                yield _with_fields(box, table)

    def _title(self, k: int) -> str:
        """Return the number of a step, and what happens in words. After a number, a sign would look like arithmetic."""
        event = self._events.schedule[k - 1]
        if event[0] in ("ack", "observe", "purge"):  # the words of a merge graph are about the sender, or the result
            _, action = self._events.short(k)
        else:
            action = step_action(self._events.speaker, k)
        return f"{k}. {shortened(action, LONGEST_TITLE)}{self._events.stamp(event)}"

    def _remark(self, k: int, missed_by: str) -> str:
        """Return a note on a reset, a wrong clock or a lost delta, if the step needs one."""
        event, family = self._events.schedule[k - 1], self._events.family
        if event[0] == "reset" and family.rejoin:
            return "the simulator tells all replicas"
        if stamped(event, family) != event:
            return f"the true time is {family.roles(event)['timestamp']}"
        return f"its delta to {missed_by} gets lost" if missed_by else ""


def _described(card: Card) -> Iterator[str]:
    """Yield sentences that say what is on a card."""
    if card.remark:
        yield f"{capitalized(card.remark)}."
    yield from map(_note_as_sentence, card.shared_evidence)
    for box, names in card.boxes.items():
        version = f"{series(names)}: " if names else ""
        verdict = f", but {box.correction}" if box.correction else ""
        yield f"{version}{card.replica} shows {box.shows}{verdict}."
        if box.stored_text:
            heading = "Fields that differ" if box.only_differences else "State"
            yield f"{heading}: {box.stored_text}."
        yield from map(_note_as_sentence, card.own_evidence(box))


def _note_as_sentence(note: str) -> str:
    return note.replace("\n", " ") + "."
