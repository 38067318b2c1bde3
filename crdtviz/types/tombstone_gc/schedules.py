"""The schedules in which a purge is not safe even in the fixed version, and those that a search should try."""

from collections.abc import Iterator, Sequence
from itertools import permutations

from ...base.messages import Message, combined
from ...schedules.events import Event
from ..roles import OUTSIDER

NO_OLD_STATE = "no state older than an acknowledgement still arrives"
NO_FORMER_MEMBER = "no state of a former member still arrives"


def overtaken(schedule: Sequence[Event], *, same_receiver: bool = False) -> str:
    """Say so if the state that the last event delivers is older than an acknowledgement by its sender; else "".

    same_receiver: whether to skip acknowledgements to other replicas. A receiver cannot purge its tombstone until the
        sender has acknowledged to it. None are skipped if it was reset afterwards, because it then lost the tombstone.
    """
    _, sender, receiver, sent = schedule[-1]
    changed = False
    for k, event in enumerate(schedule[sent:-1], sent + 1):
        updates = event[0] in ("add", "rem") and event[1] == sender
        receives = event[0] in ("merge", "deliver") and event[2] == sender
        if updates or receives:
            changed = True
        if changed and event[:2] == ("ack", sender):
            was_reset = ("reset", receiver) in schedule[k:]
            if same_receiver and event[2] != receiver and not was_reset:
                continue
            return f"{sender}'s copy from step {sent} arrives after {sender}'s acknowledgement in step {k}"
    return ""


def broken_assumption(schedule: Sequence[Event]) -> str:
    """Say which assumption of the fixed version the last event violates, a merge or a late state; or return ""."""
    kind, sender, *_ = schedule[-1]
    if ("depart", sender) in schedule:
        left = schedule.index(("depart", sender)) + 1
        text = f"{sender}'s copy arrives after {sender} left in step {left}"
        return _against(NO_FORMER_MEMBER, text)
    if kind == "deliver" and (text := overtaken(schedule, same_receiver=True)):
        return _against(NO_OLD_STATE, text)
    return ""


def _against(assumption: str, fact: str) -> Message:
    """Join what has happened and the assumption that it violates. A verdict can make two sentences of them."""
    condition = Message(f"even the fixed rule is safe only if {assumption}", "assumption")
    return combined(Message(fact, "fact"), condition, separator=", but ")


def first_tombstone(replicas: Sequence[str], element: str, remover: str = "") -> list[Event]:
    """Return events after which all replicas have had an element, and only one knows that it was removed.

    The first replica adds it. That one also removes it, unless there is a `remover`.
    """
    first, *others = replicas
    merges = [("merge", first, other) for other in others]
    return [("add", first, element), *merges, ("rem", remover or first, element)]


def confirmed_removals(replicas: Sequence[str], element: str) -> Iterator[list[Event]]:
    """Yield schedules in which all members acknowledge a removal and purge: also with an outsider or a leaver."""

    def removal(members: Sequence[str], remover: str) -> list[Event]:
        # The last one to purge is not the adder, who may remember the name in `added`.
        return [
            *first_tombstone(members, element, remover),
            *(("merge", remover, other) for other in members if other != remover),
            *(("ack", *pair) for pair in permutations(members, 2)),
            *(("purge", member) for member in members),
        ]

    *staying, last = replicas
    yield removal(replicas, last)
    yield removal(replicas, replicas[0])
    if OUTSIDER not in replicas:
        yield [("observe", OUTSIDER, last), *removal(replicas, last)]
    if staying:
        yield [("depart", last), *removal(staying, staying[-1])]
        yield [("ack", last, staying[-1]), ("depart", last), *removal(staying, staying[-1])]
