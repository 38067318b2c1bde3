"""How a data type writes a state in pictures: as rows of short fields, the same in a box and under a phone."""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any, NamedTuple

from ..base.words import visible
from ..schedules.events import Event
from .family import previous
from .replica import World

ZONES = "vector", "gap", "cloud"  # the parts of a causal context
VECTOR = {"cell": "a version vector"}  # for a legend
ABBREVIATIONS = (1, 0), (2, 0), (1, 1), (2, 2)  # how many of its first and last characters may stand for a name


class Field(NamedTuple):
    """A part of a row. It has the form of a box in `Family.picture`.

    state: words that say how it looks. The first is its kind:
        "item": something that a screen can show;
        "detail": what is stored with it, such as a time or a tag;
        "cell": an entry of a version vector, with "zero" if it is 0, or a letter of a text. The cell holds its `note`,
            and its `text` is the heading of its column. A word from `lane` gives it the colour of a replica;
        "dot": a dot of a causal context, with one of the ZONES. Its `note` is its element;
        "none": the word for a state without items.
        With "removed", any of them is struck through. A further word can tell fields apart for a legend.
    """

    text: str
    state: str = ""
    note: str = ""

    def has(self, word: str) -> bool:
        """Return whether the state has a word."""
        return word in self.state.split()

    @property
    def zone(self) -> str:
        """The part of a causal context that a dot is in, or ""."""
        return next((zone for zone in ZONES if self.has(zone)), "")


class Branch(NamedTuple):
    """A letter in the tree of a text. It begins like a Field; the `note` is its id. `children` are Branches too."""

    text: str
    state: str
    note: str
    children: list


Row = list[Field]
Position = tuple[int, int]  # the number of a row, and of a field in it
Rows = Sequence[Row]
RowsOf = Callable[[World, str], Iterable[Row]]  # given the replicas, and the name of one
EMPTY = Field("empty", "none")


@dataclass(frozen=True)
class Notation:
    """A value for `Family.stores` with which the boxes of a merge graph have rows of fields in place of text.

    lines: yields a replica's state as text, for screen readers, messages and `merge_graph`.
    rows: yields the same state as rows, given (the replicas, the name of one).
    legend: explains the fields, as {a word of their state: meaning}; a picture that has such a field shows it beside
        its meaning. Or one sentence for all. Each text may use the `{name}` and the `{initial}` of the first replica.
    evidence: returns short notes on what an event depended on besides the state, given (the event, the replicas before
        it, the replicas after it). If a note has two lines, the first is its heading.
    withheld: for a `telling` data type, what to write in place of the fixed version's data in a state that was missed.
    """

    lines: Callable[[Any], Iterable[str]]
    rows: RowsOf
    legend: Mapping[str, str] | str
    evidence: Callable[[Event, World, World], list[str]] | None = None
    withheld: str = ""

    def __call__(self, replica: Any) -> Iterable[str]:
        return self.lines(replica)


class Tombstone(str):
    """What `Family.beside` shows for a removed element that a replica remembers: †milk."""

    element: str

    def __new__(cls, element: str) -> Tombstone:
        tombstone = super().__new__(cls, f"†{element}")
        tombstone.element = element
        return tombstone


class Surprise(str):
    """A sentence of `Family.surprises` that holds until its element is changed again."""

    element: str

    def __new__(cls, text: str, element: str) -> Surprise:
        surprise = super().__new__(cls, text)
        surprise.element = element
        return surprise


def item(text: object, *, removed: bool = False) -> Field:
    """Return the field of an element or a value."""
    return Field(str(visible(text)), "item removed" if removed else "item")


def detail(text: object, *, removed: bool = False) -> Field:
    """Return a field for what is stored with an item."""
    return Field(str(text), "detail removed" if removed else "detail")


def lane(world: World, name: Any) -> str:
    """Return the word with which a field gets the colour of a replica, also after a reset; or "" for other names."""
    names = list(world)
    stem = str(name).rstrip("\u2032")
    return f"lane-{names.index(stem)}" if stem in names else ""


def cells(
    world: World,
    vector: Mapping[str, Any],
    labels: Mapping[str, str],
) -> Row:
    """Return a version vector as a cell for each replica in `labels`, which `initials` made."""
    row = []
    for name, label in labels.items():
        count = vector.get(name, 0)
        kind = "cell" if count else "cell zero"
        row.append(Field(label.rstrip(":"), f"{kind} {lane(world, name)}", str(count)))
    return row


def initials(world: World, others: Iterable[str] = ()) -> dict[str, str]:
    """Return what to write in front of a replica's number: its initial or, if two have the same, more of its name.

    others: names that may not be among the replicas, such as the name that one got when it was reset.
    """
    names = [name for name in world if isinstance(name, str)]
    names += sorted(set(others) - set(names), key=str)
    for first, last in ABBREVIATIONS:
        labels = {name: abbreviated(str(name), first, last) for name in names}
        if len(set(labels.values())) == len(names):
            return labels
    return {name: f"{name}:" for name in names}


def abbreviated(name: str, first: int, last: int) -> str:
    """Return the first and the last characters of a name and its primes, in a form that a number can follow."""
    stem = name.rstrip("\u2032")
    short = stem
    if len(stem) > first + last:
        short = stem[:first] + stem[len(stem) - last :]
    separator = "" if short[-1:].isalpha() else ":"
    return short.capitalize() + name[len(stem) :] + separator


def differing(rows: Rows, others: Rows, ignored: Sequence = ()) -> list[Position]:
    """Return where `rows` have a field that `others` lack. Words of a state that are `ignored` do not count."""
    known = {fact for _, fact in facts(others, ignored)}
    return [position for position, fact in facts(rows, ignored) if fact not in known]


def has_subject(row: Sequence[Field]) -> bool:
    """Return whether a row is one item and what is stored with it."""
    if len(row) < 2:
        return False
    return row[0].has("item") and not row[1].has("item")


def facts(rows: Rows, ignored: Sequence) -> Iterator[tuple[Position, tuple]]:
    """Yield the position of each field and what it says, and about which item."""
    for row_number, row in enumerate(rows):
        subject = row[0].text if has_subject(row) else ""
        for number, field in enumerate(row):
            words = [word for word in field.state.split() if word not in ignored]
            if field != EMPTY:
                yield (row_number, number), (subject, field.text, field.note, *words)


def picture_of(rows: RowsOf) -> Callable:
    """Return a `Family.picture` that shows these rows. Fields that the last event changed also have the word "new"."""

    def picture(worlds: Sequence[World], me: str) -> Iterator[tuple]:
        now = list(rows(worlds[-1], me))
        before = previous(worlds)
        if before[me] is not worlds[-1][me]:
            for row_number, number in differing(now, list(rows(before, me))):
                field = now[row_number][number]
                now[row_number][number] = field._replace(state=f"{field.state} new")
        for row in now:
            yield "", row

    return picture
