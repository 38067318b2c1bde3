"""Notice likely mistakes in names: one replica spelled in two ways, or a replica swapped with an item."""

import unicodedata
from collections.abc import Collection, Mapping, Sequence
from itertools import combinations

from ...base.errors import CHARACTERS, located
from ...base.words import common_start, short
from ..events import AmbiguousMerge, Grammar, event_place, with_delta_step

ROWS = "qwertyuiop", "asdfghjkl", "zxcvbnm"  # of a keyboard
KEYS = {letter: (row, place) for row, keys in enumerate(ROWS) for place, letter in enumerate(keys)}


def folded(name: str) -> str:
    """Return a name without what is easily overlooked: capital letters, spaces at its ends, another form of letters."""
    return unicodedata.normalize("NFKC", name[: CHARACTERS + 1]).casefold().strip(" .")


def as_listed(name: str, replicas: Collection[str]) -> str:
    """Return the only replica that differs from a name just in case, as "ana" does from "Ana"; or else the name."""
    alike = [replica for replica in replicas if replica.casefold() == name.casefold()]
    return alike[0] if len(alike) == 1 else name


def same_name(one: str, other: str, idle: bool) -> bool:
    """Return whether `one` is probably a typing error for `other`. If it is `idle`, a weaker likeness is enough."""
    if folded(one) == folded(other):
        return len(one + other) > 2  # a and A are two letters
    start = common_start(one, other)
    backwards = [name[start:][::-1] for name in (one, other)]
    end = common_start(*backwards)
    shorter = min(len(one), len(other))
    wrong, right = one[start : len(one) - end], other[start : len(other) - end]
    follows_a_letter = one[:start][-1:].isalpha()
    if not (wrong + right).islower() or not follows_a_letter or shorter < 4:
        return False  # node-a and node-b, phone1 and phone2
    if len(wrong) == len(right) == 2:
        return wrong == right[::-1]
    if {len(wrong), len(right)} == {0, 1}:  # a letter is missing
        return idle or (end > 0 and shorter > 4)
    if len(wrong) == len(right) == 1 and wrong in KEYS and right in KEYS:
        (row, place), (its_row, its_place) = KEYS[wrong], KEYS[right]
        near = abs(row - its_row) < 2 and abs(place - its_place) < 2 and len(one) > 4
        return end > 0 and (idle or near or len(one) > 5)
    return False


def doubtful(uses: Mapping[str, int], idle: set[str]) -> tuple[str, str] | None:
    """Return the first two names that are probably one, spelled in two ways; or None.

    uses: how many events name each replica.
    idle: the replicas that send their state before they have done or received anything.
    """
    for one, other in combinations(uses, 2):
        for rare, often in (one, other), (other, one):
            if (uses[rare] == 1 or folded(one) == folded(other)) and same_name(rare, often, rare in idle):
                return one, other
    return None


def check_names(
    events: Sequence[Sequence],
    uses: Mapping[str, Sequence[int]],
    idle: set[str],
    lines: Sequence[int],
    *,
    grammar: Grammar,
) -> None:
    """Raise ScheduleError if the names in a text are probably not meant like that.

    uses: the places of the events that name each replica.
    idle: the replicas that send their state before they have done or received anything.
    lines: the lines of the events.
    grammar: the events that a remedy can name.
    """

    def where(at: int) -> str:
        return event_place(at + 1, lines[at] if lines else 0)

    told = {at: [part for part in event if isinstance(part, str)] for at, event in enumerate(events)}
    merging = {name for words in told.values() if words[:1] == ["merge"] for name in words[1:]}
    changes = [at for at, words in told.items() if len(words) > 2 and words[0] in ("add", "rem", "write", "set")]
    if merging and changes and all(told[at][2] in merging and told[at][1] not in merging for at in changes):
        items = {told[at][2] for at in changes}
        if (at := _first_step_that_gets(items, events, uses, after=changes[0])) is not None:
            sender = events[at][1]
            change = next(place for place in changes if told[place][2] == sender)
            what = f"{short(sender)} was read as the replica that sends, but it is an item in {where(change)}"
            swap = f"if it is a replica, put it first there, as in {_swapped(told[change])}"
            merge = with_delta_step('otherwise, to merge a state, write an arrow, as in "ana -> ben"', grammar)
            raise located(where(at), f"{what}; {swap}; {merge}")
        first = told[changes[0]]
        what = f"{short(first[2])} takes part in merges, so it cannot be an item"
        raise located(where(changes[0]), f"{what}; the replica comes first, as in {_swapped(first)}")
    if pair := doubtful({name: len(uses[name]) for name in uses}, idle):
        what = f"{short(pair[0])} and {short(pair[1])} may be the same replica"
        remedy = "use one spelling, or list all replicas yourself, as in --replicas a,b (in Python, replicas=)"
        later = max(uses[name][0] for name in pair)
        raise located(where(later), f"{what}; {remedy}")


def _swapped(change: Sequence[str]) -> str:
    """Return a change such as `add milk ana` with its two names the other way round."""
    kind, item, replica = change[:3]
    return f"{kind} {short(replica)} {short(item)}"


def _first_step_that_gets(
    items: set[str],
    events: Sequence[Sequence],
    uses: Mapping[str, Sequence[int]],
    after: int,
) -> int | None:
    """Return the place of the first step such as `ben gets pills`, or None if any other step uses an item as a replica.

    after: the place of the first change. Before that, there is no item to get.
    """
    places: list[int] = []
    for item in items:
        places += uses.get(item, ())
    for at in places:
        if at < after or not isinstance(events[at], AmbiguousMerge):
            return None
        _kind, _source, receiver = events[at]
        if receiver in items:
            return None
    return min(places, default=None)
