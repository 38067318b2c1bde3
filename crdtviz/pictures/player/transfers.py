"""What a step sent from one replica to another, as the words between their phones."""

from collections import Counter
from collections.abc import Iterable, Sequence
from typing import Any, NamedTuple

from ...base.words import amount, shown, visible
from ...runs.trace import Trace
from ...types.notation import Tombstone
from ..in_transit import received, removals

_Transfer = dict[str, list]  # changes or short texts under "came", "odd", "lost" and "back"


class Change(NamedTuple):
    """An item that one list has, and another one lacks."""

    item: Any
    is_new: bool

    def __str__(self) -> str:
        if isinstance(self.item, Tombstone):
            return f"{visible(self.item.element)} was removed"
        sign = "+" if self.is_new else "\u2212"
        return f"{sign} {visible(self.item)}"


def differences(old: Sequence, new: Sequence) -> list[Change]:
    """Return the items that were added to a list, then those that were removed."""
    was, now = Counter(old), Counter(new)
    added = [Change(item, True) for item in now - was]
    return added + [Change(item, False) for item in was - now]


def transfer(trace: Trace, k: int, source: str, at: str) -> _Transfer:
    """Return the changes that event k sent from `source` to `at`, as four lists of short texts, such as "+ milk".

    `came`: arrived as they should. `odd`: arrived and made the screen wrong. `lost`: should have arrived and did not.
    `back`: were written to the source by a faulty merge. If nothing changes and nothing should, `came` says so.
    """
    if trace.schedule[k - 1][0] == "ack":
        found = {"came": [confirmation(trace, k, source, at)]}
    elif trace.family.display.is_value:  # a number or a text is not sent, but computed from the updates
        new = trace.received[k][at] - trace.received[k - 1][at]
        found = {"came": [amount(len(new), "update") if new else "no new update"]}
    elif _has_computed_view(trace, k, at):
        found = _whole_view(trace, k, at)
    else:
        found = _changed_items(trace, k, source, at)
    return {how: _as_text(found.get(how, [])) for how in ("came", "odd", "lost", "back")}


def _as_text(changes: Iterable) -> list[str]:
    return [*map(str, changes)]


def _has_computed_view(trace: Trace, k: int, at: str) -> bool:
    """Return whether `at` shows or should show something around event k that no event names, such as a sum."""
    was, _ = trace.screens[k - 1][at]
    now, right = trace.screens[k][at]
    named = {part for event in trace.schedule for part in event[1:]}
    elements = map(trace.family.element, [*was, *now, *right])
    return not named.issuperset(elements)


def _whole_view(trace: Trace, k: int, at: str) -> _Transfer:
    """Describe event k by the whole view that it gave `at`, or should have given it."""
    was, _ = trace.screens[k - 1][at]
    now, right = trace.screens[k][at]
    if now == right:
        return {"came": [shown(now)]}
    if now == was:
        return {"lost": [shown(right)]}
    return {"odd": [shown(now)]}


def _changed_items(trace: Trace, k: int, source: str, at: str) -> _Transfer:
    """Describe event k by the items that it added or removed, or should have.

    Changes that the source had not received are left out: they cannot come from it, even if they appear at this event.
    """
    was, was_right = trace.screens[k - 1][at]
    now, right = trace.screens[k][at]
    made = differences(was, now)
    wrong = differences(right, now)
    outstanding = differences(now, right)  # an item that was already missing need not be removed
    due = [change for change in differences(was_right, right) if change in outstanding]

    came: list = [change for change in made if change not in wrong]
    if not made:
        came = differences(trace.beside(k - 1, at), trace.beside(k, at))  # for example, a tombstone
    odd = [change for change in made if change in wrong]
    lost = [change for change in due if change not in made and _could_send(trace, k, source, change)]
    back = differences(trace.view(k - 1, source), trace.view(k, source))

    if not (came or lost or odd or back):
        came = ["no visible change"]
    if not any(_knew_element(trace, k, source, change) for change in odd):
        odd = []
    return {"came": came, "odd": odd, "lost": lost, "back": back}


def _could_send(trace: Trace, k: int, source: str, change: Change) -> bool:
    """Return whether a change can have been part of what `source` sent for event k."""
    sent = trace.source_step(k)
    if trace.is_merge(k):  # a delta may be older than what its source shows
        is_shown = change.item in trace.view(sent, source)
        if change.is_new:
            return is_shown
        if is_shown:
            return False
    if trace.family.purging:  # only a tombstone carries a removal, and the source may have purged it
        return Tombstone(change.item) in trace.beside(sent, source)
    return _knew_element(trace, k, source, change)


def _knew_element(trace: Trace, k: int, source: str, change: Change) -> bool:
    """Return whether `source` had an update of the changed element when it sent what event k delivers."""
    updates = received(trace, trace.source_step(k), source)
    known = {event[2] for event in updates if event[2:]}
    return trace.family.element(change.item) in known


def confirmation(trace: Trace, k: int, source: str, at: str) -> str:
    """Return what `source` confirms to `at` at event k: which of the removals that `at` knows it has received."""
    has = removals(trace, k - 1, source)
    asked = removals(trace, k - 1, at)
    answers = [f"I {'know' if item in has else 'do not know'} that {item} was removed" for item in asked]
    return "; ".join(answers) or "I know of no removals"
