"""The events, invariant and pictures of the counter in `models/counter.py`."""

from collections.abc import Iterator

from ..base.messages import Fact
from ..models.counter import Counter, CounterAttempt, CounterBroken, CounterFixed
from ..models.variants import GrowOnly
from ..schedules.events import Event, grammar
from .family import Family
from .notation import Field, Notation, Row, cells, detail, initials, item, lane, picture_of
from .replica import World

TABLES = "up", "down"
BLANK = "\xa0"


def reaches_a_new_high(event: Event, before: World, after: World) -> Iterator[tuple]:
    """Yield each violation of the invariant.

    An update changes the number by 1. The entry that it changes is then higher than at any other replica, and an entry
    that it starts exists nowhere else.
    """
    if event[0] == "merge":
        return
    kind, me = event
    change = after[me].view() - before[me].view()
    asked = +1 if kind == "increment" else -1
    if change != asked:
        by = f"+{change}" if change > 0 else change
        yield me, Fact(f"{me}'s {kind} changes the number by {by} instead of {asked:+}", "miscounted", ("view",))
    for table in TABLES:
        known = {who: getattr(replica, table) for who, replica in before.items()}
        for name, new in getattr(after[me], table).items():
            old = known[me].get(name)
            ahead = [who for who in known if name in known[who]]
            if old is not None:
                ahead = [who for who in ahead if known[who][name] >= new]
            if new == old or not ahead:
                continue
            entry = f"{table}[{name}]"
            if me in ahead:
                text = f"{me} lowers {entry} from {old} to {new}, but a merge keeps only the highest number"
                yield name, Fact(text, "lowered", ("merge",))
            else:
                other = ahead[0]
                text = f"{me} sets {entry} to {new}, but {other} already has {known[other][name]} there"
                yield name, Fact(text, "shared-entry")


def stores(replica: Counter) -> Iterator[str]:
    """Yield a line for each table that is not empty."""
    for table in TABLES:
        entries = [f"{name}\xa0{number}" for name, number in getattr(replica, table).items()]
        if entries:
            yield f"{table}: {', '.join(sorted(entries))}"


def tables(world: World, me: str) -> Iterator[Row]:
    """Yield a row for each table that is not empty: its name, and a cell for each entry."""
    names = initials(world)
    for name in TABLES:
        table = getattr(world[me], name)
        other_keys = sorted(table.keys() - names, key=str)
        labels = {key: str(key) for key in other_keys}
        if table.keys() & names:
            labels = names | labels
        if table:
            yield [detail(name), *_entries(world, table, labels)]


def _entries(world: World, table: dict, labels: dict) -> Iterator[Field]:
    """Yield the cells of a table. A missing entry is blank: unlike 0, it is below a negative number."""
    for key, cell in zip(labels, cells(world, table, labels)):
        kind = "entry" if lane(world, key) else "common"
        cell = cell._replace(state=f"{cell.state} {kind}")
        yield cell if key in table else cell._replace(note=BLANK)


def rows(world: World, me: str) -> list[Row]:
    """Return one row, unless nothing is stored: the number that is shown, and then the cells of up and of down."""
    row = []
    for label, *entries in tables(world, me):
        row.append(label)
        row += [cell._replace(text="") for cell in entries]  # initials above them would make a graph too tall
    if not row:
        return []
    return [[item(f"{world[me].view()}="), *row]]


LEGEND = {"entry": "each replica's entry, {name} first; blank if it has none", "common": "an entry that all share"}

FAMILY = Family(
    title="Counter",
    events=grammar("increment: replica; decrement: replica; merge: source, destination"),
    rule="count",
    versions={"broken": CounterBroken, "attempt": CounterAttempt, "fixed": CounterFixed},
    law=reaches_a_new_high,
    promises={"grow-only": GrowOnly},
    picture=picture_of(tables),
    telling=True,
    stores=Notation(stores, rows, LEGEND),
    signs={"increment": ("+", "1"), "decrement": ("\u2212", "1")},
    single=int,
)
