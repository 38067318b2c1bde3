"""The menu of next steps in a walkthrough: what it offers, and how a choice changes the text of the steps."""

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import chain, count, zip_longest

from ...base.words import isolate
from ...pictures.arguments import STEPS
from ...runs.possible import following, latest
from ...runs.run import Run
from ...schedules.events import Event
from ...schedules.writing import sentence, show_step, worded
from ...types import Family
from ...types.operations import sends_operations
from ...types.roles import candidates, gone, refusal
from .typed_steps import split_steps, write_steps

MOST = 24  # steps in the menu
PROMPT, REMOVE = "add a step …", "remove the last step"


def menu_entries(steps: str, run: Run | None, items: Sequence[str]) -> list[tuple[str, str | Event]]:
    """Return the entries of the menu, as (label, value). `run` is None while the steps are invalid."""
    entries: list[tuple[str, str | Event]] = [(PROMPT, PROMPT)]
    if steps.strip():
        entries.append((REMOVE, REMOVE))
    if run is not None:
        for text, event in next_steps(run, items):
            entries.append((isolate(text), event))
    return entries


def with_step(steps: str, run: Run, family: Family, event: Event) -> tuple[str, str]:
    """Return a text with one more step, and a remark on it. The others keep their wording if they can."""
    step = show_step(event, family.events[event[0]])
    wording = "; ".join([*split_steps(steps), step])
    remark = f"Added as step {len(run) + 1}: {step}"
    return write_steps([*run.schedule, event], family, wording), remark


def without_last_step(steps: str, run: Run | None, family: Family) -> str:
    """Return a text without its last step. The others keep their wording if they can."""
    wording = "; ".join(split_steps(steps)[:-1])
    if run is None:
        return wording
    return write_steps(run.schedule[:-1], family, wording)


def next_steps(run: Run, items: Sequence[str]) -> list[tuple[str, Event]]:
    """Return what can happen after a run of the fixed version, as (sentence, event).

    If that is too much for a menu, the entries are shared equally among the kinds of events, and then the replicas.

    items: the elements or values of the lesson. The first that the run has not used is offered as a new one.
    """
    if len(run) >= STEPS:
        return []
    family = run.family
    now = latest(run.schedule, family) + 1
    offered = _offered_items(run, items)
    events = list(following(run.model, _with_known_roles(family), offered, [now]))
    for event in _unusual_events(run):
        if not refusal(event, run.model, family, from_departed=True):
            events.append(event)
    shares = []
    for same_kind in _grouped(events, key=lambda event: event[0]):
        by_replica = _grouped(same_kind, key=family.parties)
        shares.append(_in_turns(map(_ends_first, by_replica)))
    chosen = sorted(_in_turns(shares)[:MOST], key=events.index)
    if sends_operations(family.fixed):
        return [(worded(event).text, event) for event in chosen]
    return [(sentence(event), event) for event in chosen]


def _with_known_roles(family: Family) -> Family:
    """Return a data type without the events that have a custom role, because we cannot choose their arguments."""
    known = {*candidates({}, (), ()), "text position", "letter"}
    events = {}
    for kind, roles in family.events.items():
        if known.issuperset(roles):
            events[kind] = roles
    return replace(family, events=events)


def _offered_items(run: Run, items: Sequence[str]) -> list[str]:
    """Return one new item, and then those that a run has used."""
    used = [item for item in map(run.family.item, run.schedule) if item]
    spare = chain(items, "xyz", (f"x{number}" for number in count(2)))
    new = next(item for item in spare if item not in used and item not in run.replicas)
    return [*dict.fromkeys([new, *used])]


def _unusual_events(run: Run) -> Iterator[Event]:
    """Yield the states of former members, the late states and the resets, unless these names have another meaning."""
    if run.family.purging:
        departed = [name for name in run.replicas if gone(run.model[name])]
        yield from (("merge", source, name) for source in departed for name in run.replicas)
    if "deliver" not in run.family.events and "merge" in run.family.events:
        parties = [run.family.parties(event) for event in run.schedule]
        for source in run.replicas:
            own_steps = [k for k, (_, at) in enumerate(parties, 1) if at == source]
            # The state after its last step is the present one, so that is offered only if there is no other.
            for sent in own_steps[:-1] or own_steps:
                yield from (("deliver", source, name, sent) for name in run.replicas)
    if "reset" not in run.family.events:
        yield from (("reset", name) for name in run.replicas)


def _grouped(
    events: Iterable[Event],
    key: Callable[[Event], object],
) -> list[list[Event]]:
    groups = defaultdict(list)
    for event in events:
        groups[key(event)].append(event)
    return list(groups.values())


def _ends_first(events: list[Event]) -> list[Event]:
    """Move the last event to the second place. It has the end of a text, or the most recent item or state."""
    first, *others = events
    return [first, *others[-1:], *others[:-1]]


def _in_turns(groups: Iterable[list[Event]]) -> list[Event]:
    """Return the first event of each group, then the second of each, and so on."""
    return [event for turn in zip_longest(*groups) for event in turn if event]
