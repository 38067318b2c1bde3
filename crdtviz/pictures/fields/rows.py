"""The fields of any replica as rows, with a mark on what a step has changed. Timelines and phones both show them."""

from collections import Counter
from collections.abc import Collection, Iterator, Sequence
from copy import copy
from difflib import SequenceMatcher
from typing import Any, NamedTuple

from ...base.words import common_start, series
from ...models.tombstone_gc import TombstoneGc
from ...runs.causes import remembered
from ...runs.trace import Trace
from ...runs.world import PRIME
from ...types.operations import without_log
from ...types.subclasses import overridden
from .long_values import ID, unique_length, with_short_ids, without_middle
from .values import Entry, Written, consists_of_fields, named_fields, written

MOST_ROWS = 8  # for one field
SHORT = 60  # a vector or a tuple of up to this many characters stays in one row
LONGEST = 160  # a row with more characters is shortened
GONE = "gone"  # after a removed entry. A line through it is not enough, because the notation draws tombstones that way


class Row(NamedTuple):
    """An entry of a field. Its mark is "new" (also for a changed one), "removed", "none" (for a remark) or ""."""

    text: str
    mark: str = ""


class Snapshot(NamedTuple):
    """The fields of a replica at one time, and those of them that need not be drawn.

    If the field `set` holds an object, its fields are listed too, with names such as `set.live`.
    """

    fields: dict[str, Written]
    hidden: set[str]


Snapshots = dict[str, Snapshot]  # by replica
Table = tuple[tuple[str, tuple[Row, ...]], ...]  # the name of each field, and its rows
_Field = tuple[str, Any, tuple]  # a name, a value, and the objects that contain it, from the outermost one
_Positions = list[tuple[int, int]]  # the old and the new position of each entry that stays in a field


def snapshot(replica: Any, me: str, members: Collection[str]) -> Snapshot:
    """Write down what a replica stores now."""
    fields = {}
    hidden = set()
    for field, value, owners in _nested_fields(without_log(replica)):
        fields[field] = written(value, owners)
        if _holds_names(value, me, members) or _is_for_simulator(field, owners[-1]):
            hidden.add(field)
    return Snapshot(fields, hidden)


def _holds_names(value: Any, me: str, members: Collection[str]) -> bool:
    if isinstance(value, (list, tuple, set, frozenset)):
        return set(map(_as_name, value)) == set(members)
    return _as_name(value) == me


def _is_for_simulator(field: str, owner: Any) -> bool:
    """Return whether a field is `TombstoneGc.added`, in a class that replaces no method which could use it."""
    if not isinstance(owner, TombstoneGc) or field.split(".")[-1] != "added":
        return False
    return not overridden(type(owner), TombstoneGc)


def _nested_fields(owner: Any, outer: tuple = ()) -> Iterator[_Field]:
    """Yield the fields of an object, and those of the objects in them.

    An object inside another one of its class, as in a tree, is not taken apart.
    """
    owners = *outer, owner
    for name, value in named_fields(owner).items():
        if any(value is other for other in owners):
            continue
        yield name, value, owners
        if type(value) not in map(type, owners) and consists_of_fields(value):
            for inner_name, part, its_owners in _nested_fields(value, owners):
                yield f"{name}.{inner_name}", part, its_owners


def _fields_to_draw(snapshots: Sequence[Snapshot]) -> set[str]:
    """Return the fields of a run. One that always holds an object is replaced by the fields of that object."""
    owners = [set(map(_owner_of, one.fields)) for one in snapshots]
    always_objects = {""} | set.intersection(*owners)
    fields = {field for one in snapshots for field in one.fields}
    return {field for field in fields - always_objects if _owner_of(field) in always_objects}


def _owner_of(field: str) -> str:
    """Return "set" for "set.live", and "" for a field of the replica itself."""
    return field.rpartition(".")[0]


def _common_owner(fields: Collection[str]) -> str:
    """Return the innermost object that contains all the given fields."""
    owner = _owner_of(min(fields, default=""))
    while owner and not all(field.startswith(f"{owner}.") for field in fields):
        owner = _owner_of(owner)
    return owner


def _as_name(value: Any) -> str | None:
    return value.rstrip(PRIME) if isinstance(value, str) else None


class FieldHistory:
    """The fields of all replicas just `before` and just `after` each step. Step 0 changes nothing.

    A field is hidden if it holds the replica's name or the members during the whole run, or only serves the simulator.
    If all others belong to one object, as behind an adapter, their labels leave out its name.
    """

    def __init__(self, before: Sequence[Snapshots], after: Sequence[Snapshots]):
        self._before = before
        self._after = after
        snapshots = [one for step in [*before, *after] for one in step.values()]
        fields = _fields_to_draw(snapshots)
        self._hidden = fields.intersection(*(one.hidden for one in snapshots))
        shown = fields - self._hidden
        self._prefix = _common_owner(shown) + "."
        self._labels = {field: field.removeprefix(self._prefix) for field in shown}
        texts = {value.text for one in snapshots for value in self._shown(one).values()}
        self._ids = set(ID.findall(" ".join(texts)))

    def changes(self, k: int, name: str) -> bool:
        """Return whether step k changes any of the fields that are shown for a replica."""
        before = self._shown(self._before[k][name])
        return before != self._shown(self._after[k][name])

    def has_same_data(self, other: FieldHistory) -> bool:
        """Return whether the replicas of another run store the same after each step."""
        return self._after == other._after

    @property
    def labels(self) -> set[str]:
        """The labels of the fields that are shown at any time."""
        return set(self._labels.values())

    def beside(self, others: Sequence[FieldHistory]) -> FieldHistory:
        """Return a copy for a picture with other versions.

        It hides no field that they show, and its shortened ids cannot be mistaken for theirs.
        """
        history = copy(self)
        history._ids = self._ids.union(*(other._ids for other in others))
        history._labels = self._labels.copy()
        for field in sorted(self._hidden):
            label = field.removeprefix(self._prefix)
            if label not in history.labels and any(label in other.labels for other in others):
                history._labels[field] = label
        return history

    def value(self, k: int, name: str, label: str) -> Written | None:
        """Return the value of a field after k steps, or None. The field may be hidden, or drawn in parts."""
        fields = self._after[k][name].fields
        return fields.get(self._prefix + label) or fields.get(label)

    def all_rows(self, k: int, name: str) -> dict[str, list[Row]]:
        """Return the rows of each field of a replica after k steps, in full."""
        before = self._shown(self._before[k][name])
        after = self._shown(self._after[k][name])
        rows = {}
        for field in after | before:
            rows[field] = _rows(before.get(field), after.get(field))
        return rows

    def table(self, k: int, name: str) -> Table:
        """Return the rows of a replica after k steps, shortened to fit into a box."""
        id_length = unique_length(self._ids)
        fields = self.all_rows(k, name)
        return tuple((field, _abridged(rows, id_length)) for field, rows in fields.items())

    def _shown(self, stored: Snapshot) -> dict[str, Written]:
        shown = {}
        for field, value in stored.fields.items():
            if field in self._labels:
                shown[self._labels[field]] = value
        return shown


@remembered
def fields_in_run(trace: Trace) -> FieldHistory:
    """Return the fields of the replicas in a trace."""
    steps: list[Snapshots] = []
    latest: Snapshots = {}
    before: dict = {}
    for world in trace.worlds:
        for name in trace.replicas:
            if world[name] is not before.get(name):  # otherwise, nothing happened there
                latest[name] = snapshot(world[name], name, trace.replicas)
        steps.append(latest.copy())
        before = world
    return FieldHistory([steps[0], *steps[:-1]], steps)


def _rows(before: Written | None, after: Written | None) -> list[Row]:
    """Return all rows of a field. It need not exist both before and after the step."""
    if after is None:
        return [Row("(deleted)", "new")]
    mark = "" if after == before else "new"
    if after.entries is None or (after.has_positions and len(after.text) <= SHORT):
        return [Row(after.text, mark)]
    rows = list(_compared(_entries(before), _entries(after)))
    return rows or [Row("empty", mark or "none")]


def _entries(value: Written | None) -> Sequence[Entry]:
    if value is None or value.entries is None:
        return []
    if value.has_positions:
        return [Entry(f"[{index}] ", entry.value) for index, entry in enumerate(value.entries)]
    return value.entries


def _compared(before: Sequence[Entry], after: Sequence[Entry]) -> Iterator[Row]:
    """Yield the present entries in order, with the removed ones between them. One that has moved counts as changed."""
    old = [entry.key or entry.value for entry in before]
    new = [entry.key or entry.value for entry in after]
    removed = Counter(old) - Counter(new)
    old_start = new_start = 0
    ends = len(old), len(new)
    for was, now in [*_kept_positions(old, new), ends]:
        for index in range(old_start, was):
            if removed[old[index]]:
                removed[old[index]] -= 1
                yield Row(str(before[index]), "removed")
        for entry in after[new_start:now]:
            yield Row(str(entry), "new")
        if now < len(new):
            yield Row(str(after[now]), "" if before[was] == after[now] else "new")
        old_start, new_start = was + 1, now + 1


def _kept_positions(old: list[str], new: list[str]) -> _Positions:
    """Match the old entries of a field with the new ones.

    If entries are repeated, no single way to match them fits all edits. The one that keeps the most is used.
    """
    ways = _kept_at_both_ends, _kept_in_place, _kept_in_blocks
    return max((match(old, new) for match in ways), key=len)


def _kept_at_both_ends(old: list[str], new: list[str]) -> _Positions:
    start = common_start(old, new)
    old_backwards = old[start:][::-1]
    new_backwards = new[start:][::-1]
    end = common_start(old_backwards, new_backwards)
    kept = [(index, index) for index in range(start)]
    for from_end in range(end, 0, -1):
        kept.append((len(old) - from_end, len(new) - from_end))
    return kept


def _kept_in_place(old: list[str], new: list[str]) -> _Positions:
    kept = []
    for index, (was, now) in enumerate(zip(old, new)):
        if was == now:
            kept.append((index, index))
    return kept


def _kept_in_blocks(old: list[str], new: list[str]) -> _Positions:
    kept = []
    for was, now, size in SequenceMatcher(None, old, new).get_matching_blocks():
        kept += [(was + index, now + index) for index in range(size)]
    return kept


def _abridged(rows: list[Row], id_length: int) -> tuple[Row, ...]:
    """Return the rows that fit, in their order. Unchanged rows are the first to be left out."""
    if len(rows) > MOST_ROWS:
        by_priority = sorted(range(len(rows)), key=lambda index: not rows[index].mark)
        kept = sorted(by_priority[: MOST_ROWS - 1])
        omitted = [rows[index] for index in by_priority[MOST_ROWS - 1 :]]
        rows = [rows[index] for index in kept]
        rows.append(_in_place_of(omitted))
    rows = [Row(with_short_ids(text, id_length), mark) for text, mark in rows]
    return tuple(Row(without_middle(text, LONGEST), mark) for text, mark in rows)


def _in_place_of(rows: list[Row]) -> Row:
    marks = Counter(row.mark for row in rows)
    words = {"new": "new or changed", "removed": "removed", "": "unchanged"}
    counts = [f"{marks[mark]} {word}" for mark, word in words.items() if marks[mark]]
    return Row(f"not shown: {', '.join(counts)}", "none")


def in_words(table: Table) -> str:
    """Say what is in a table, for an alt text."""
    clauses = []
    for field, rows in table:
        present = [_row_in_words(row) for row in rows if row.mark != "removed"]
        clause = f"{field} is {series(present or ['empty'])}"
        if removed := [row.text for row in rows if row.mark == "removed"]:
            clause += f", and no longer has {series(removed)}"
        clauses.append(clause)
    return "; ".join(clauses)


def _row_in_words(row: Row) -> str:
    return f"{row.text} (new)" if row.mark == "new" else row.text
