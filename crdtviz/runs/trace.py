"""Run a schedule on plain objects, next to the fixed version, which defines the right result.

A world maps the name of each replica to its object and, for data types that send single changes (deltas), also
(name, number) to each delta. Real replicas share no memory: if a merge leaves two of them with the same set object, a
Trace copies it before the next event.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import cached_property
from itertools import islice, product
from typing import Any

from ..base.copies import Freezer
from ..base.errors import ScheduleError, pick
from ..base.words import plot, sentence, short
from ..schedules.formats import EVENTS
from ..schedules.phrases import REPLICA_ROLES, keyed
from ..schedules.reading import Event, read_schedule
from ..types import Family, find
from .clocks import stamped, with_clocks, wrong_clock
from .laws import LAWS, disagree, knowledge

NO_RETURN = "Is a `return` missing, or inside a loop that had nothing to do?"
COLOURS = "red", "blue", "green", "yellow", "white", "black", "orange", "brown", "grey"  # values of an element
World = dict  # name of a replica, or (name, number) of a delta -> the object


def call_parts(event: Event, world: World, family: Family) -> tuple[list, list, list]:
    """Return who runs the event (all replicas if it names none), the keys of the objects they get, other arguments."""
    roles = family.roles(event)
    called = [roles.pop(role) for role in ("replica", "destination") if role in roles] or list(world)
    given = [roles.pop(role) for role in ("source", "number") if role in roles]
    return called, [tuple(given)] if len(given) == 2 else given, list(roles.values())


def play(world: World, event: Event, family: Family, identities: Sequence[str] = ()) -> None:
    """Apply `event` to `world`. For data types with deltas, an add or a remove returns one, which is stored as well.

    identities: what replicas call themselves after a reset, up to this event. Each is new, because others know what the
        old one did.
    """
    if event[0] not in family.events:
        before, names = world[event[1]], [part for part in world if isinstance(part, str)]
        world[event[1]] = type(before)(identities[-1], [*names, *identities])
        if family.rejoin and not isinstance(before, family.base):
            what = f"{type(before).__name__} cannot be reset in this data type, because its other replicas have to know"
            raise ScheduleError(f"{what}; let {event[1]} depart instead")
        if family.rejoin:
            family.rejoin(world, event[1], before)
        return
    called, given, rest = call_parts(event, world, family)
    for name in called:
        made = getattr(world[name], event[0])(*(world[part] for part in given), *rest)
    if "delta" in family.events and not given:
        world[next_delta(world, name)] = made  # an add or a remove: the loop ran once


def next_delta(world: World, name: str) -> tuple[str, int]:
    """Return the key of the next delta that `name` makes."""
    return name, 1 + sum(isinstance(part, tuple) and part[0] == name for part in world)


def copied(world: World, parts: Collection | None = None, freezer: Freezer | None = None) -> World:
    """Return a world in which some `parts`, or all, are copies that share no mutable data with anything else."""
    freezer, parts = freezer or Freezer(), world if parts is None else parts
    return {part: freezer.thaw(freezer.freeze(held)) if part in parts else held for part, held in world.items()}


def gone(replica: Any) -> bool:
    """Return whether a replica of the fixed version has left the group."""
    return hasattr(replica, "departed") and replica.me in replica.departed


def views(replica: Any, model: Any) -> tuple[list, list]:
    """Return what a replica shows and what it should show. Once it has left the group, anything it shows is right."""
    shown = replica.view()
    try:
        seen = sorted(islice(shown, EVENTS + 1))  # it may have no end
        hash((*seen,))  # arrays and the like cannot be compared
        if isinstance(shown, (str, dict)) or len(seen) > EVENTS:
            raise TypeError
    except TypeError:
        right = f"{NO_RETURN} " * (shown is None) + "It must return a list of the visible items"
        if isinstance(shown, dict):
            right += ", such as the keys: list(…)"
        elif isinstance(shown, (list, tuple, set, frozenset)):
            right += ", which can be sorted and hashed, such as strings"
        raise TypeError(f"view returned {short(shown)}. {right}") from None
    return seen, seen if gone(model) else model.view()


def refusal(event: Event, world: World, family: Family) -> str | None:
    """Return why `event` cannot happen next, or None if it can. `world` holds the replicas of the fixed version."""
    roles = family.roles(event)
    for role in REPLICA_ROLES:
        if role in roles and gone(world[roles[role]]):
            return f"{roles[role]} has left; choose a replica that is still in the group"
    if "source" in roles and roles["source"] == roles["destination"]:
        return "source and destination are the same; name two replicas"
    if "number" in roles and (roles["source"], roles["number"]) not in world:
        return f"{roles['source']} has not made that many changes; choose an earlier one"
    if "new element" in roles and any(roles["new element"] in replica.added for replica in world.values()):
        return f"{roles['new element']} was added before, and can be added only once; choose another name"
    if "seen element" in roles and roles["seen element"] not in world[roles["replica"]].view():
        return f"{roles['replica']} does not see {roles['seen element']}; let it arrive there first"
    if "leaver" in roles and sum(not gone(replica) for replica in world.values()) == 1:
        return f"{roles['leaver']} is the last replica in the group, and one has to stay"
    return None


def following(
    world: World, family: Family, elements: Sequence[str], times: Sequence[int], blind: bool = False
) -> Iterator[Event]:
    """Yield every event that can happen next, in a fixed order. With `blind`, also removes of elements not shown.

    A value is one of the elements or, if the event names an element as well, a new colour.
    """
    replicas = [part for part in world if not isinstance(part, tuple)]
    pools: dict[str, Any] = dict.fromkeys(REPLICA_ROLES, replicas)
    pools |= dict.fromkeys(("element", "value", "new element", "seen element"), elements)
    pools |= {"timestamp": times, "outsider": ["printer"] if "printer" not in world else []}
    pools["number"] = sorted({part[1] for part in world if isinstance(part, tuple)})
    shown = {name: [family.names(item) for item in world[name].view()] for name in replicas}
    for kind, roles in family.events.items():
        if coloured := keyed(roles):
            new = {element: new_colour(element, shown) for element in elements}
        for parts in product(*([None] if coloured and role == "value" else pools[role] for role in roles)):
            if coloured:
                parts = tuple(new[parts[roles.index("element")]] if part is None else part for part in parts)
            unseen = kind == "rem" and not blind and all(names[0] != parts[1] for names in shown[parts[0]])
            if not unseen and not refusal((kind, *parts), world, family):
                yield kind, *parts


def new_colour(element: str, shown: dict[str, list[tuple]]) -> str:
    """Return a colour that no replica shows as the value of an element, so that it makes a difference to write it."""
    taken = {names for view in shown.values() for names in view}
    return next((colour for colour in COLOURS if (element, colour) not in taken), COLOURS[0])


def outside(replica: Any, family: Family) -> tuple:
    """Return all that `following` depends on in a replica of the fixed version."""
    once = any("new element" in roles for roles in family.events.values())
    return gone(replica), tuple(replica.view()), frozenset(replica.added if once else ())


def blame(error: BaseException, schedule: Sequence[Event]) -> None:
    """Attach the schedule that led to `error`, as `error.schedule` and as a note."""
    vars(error)["schedule"] = tuple(schedule)
    error.add_note(f"The steps that led there: {plot(schedule)}.")


class Trace:
    """The run of one version: the state of every replica after 0, 1, … events.

    family: a data type, such as "or_set".
    version: "broken", "attempt" or "fixed", or a class of your own.
    schedule: a list of events, or text with one event per line or in JSON.
    replicas: their names.
    clocks: which replicas have a wrong clock, as {"phone": -5} for one that is behind by 5, or {"phone": (-5, 8)} if
        that is so from time 8 on. The schedule has the right times, and the right state follows from these.

    Attributes: `schedule` and `replicas`, a list of tuples and a tuple of names; `worlds`, the replicas after 0, 1, …
    events, as objects by name; `violations`, how each event violated the invariant, as pairs (element, sentence).

    Raises ScheduleError if an event is malformed or cannot happen at that point. An exception that your class raises
    has the schedule up to that event as `error.schedule`.
    """

    def __init__(
        self,
        family: str | Family,
        version: str | type,
        schedule: Any,
        replicas: Sequence[str],
        clocks: Mapping[str, Any] | None = None,
    ):
        self.family = find(family)
        self.version = self.family.version(version)
        self.name = version if isinstance(version, str) else version.__name__
        self.schedule, self.replicas = read_schedule(schedule, replicas, self.family.events)
        self.family = with_clocks(self.family, clocks, self.replicas)
        self.worlds: list[World] = []
        self.screens: list[dict[str, tuple[list, list]]] = []  # after k events: name -> (shown state, right state)
        self.violations: list[list[tuple[Any, str]]] = [[]]  # of the invariant, by event k: (element, sentence)
        classes, freezer = (self.version, self.family.fixed), Freezer()  # one for all copies: it takes time to make
        try:
            world, model = ({name: new(name, self.replicas) for name in self.replicas} for new in classes)
            self.record(world, model)
        except BaseException as error:
            blame(error, ())
            raise
        for k, event in enumerate(self.schedule, 1):
            if reason := refusal(event, model, self.family):
                raise ScheduleError(f"event {k} ({sentence(event)}): {reason}")
            play(model, event, self.family, self.identities(k))
            try:
                called, given, _ = call_parts(event, world, self.family)
                before, world = world, copied(world, [*called, *given], freezer)  # an event can change nothing else
                made = stamped(event, self.family)
                play(world, made, self.family, self.identities(k))
                self.record(world, model)
                self.violations.append(self.family.violations(self.version, made, before, world))
            except BaseException as error:  # also an interrupt: it shows where an endless loop began
                blame(error, self.schedule[:k])
                raise
        self.model = model  # the fixed version's replicas at the end: they determine what can happen next

    def record(self, world: World, model: World) -> None:
        """Store a world, with what each replica shows and should show."""
        self.worlds.append(world)
        self.screens.append({name: views(world[name], model[name]) for name in self.replicas})

    def __len__(self) -> int:
        return len(self.schedule)

    def identities(self, k: int) -> list[str]:
        """Return what replicas called themselves after each reset up to event k: the name, with a prime each time."""
        names: list[str] = [event[1] for event in self.schedule[:k] if event[0] == "reset"]
        return [name + "\u2032" * names[:number].count(name) for number, name in enumerate(names, 1)]

    def view(self, k: int, name: str) -> list:
        """Return what `name` shows after k events."""
        return self.screens[k][name][0]

    def drawn(self, k: int, name: str) -> list:
        """Return what `name` shows after k events, plus what a picture adds, such as †lamp for a tombstone."""
        beside = self.family.beside(self.worlds[k][name]) if self.family.knows(self.version) else []
        return self.view(k, name) + beside

    def views(self, k: int) -> list[list]:
        """Return what each replica shows after k events, in the order of `replicas`."""
        return [seen for seen, _ in self.screens[k].values()]

    def right(self, k: int) -> list[list]:
        """Return what each replica should show after k events, in the order of `replicas`."""
        return [right for _, right in self.screens[k].values()]

    def wrong(self, k: int) -> list[str]:
        """Return the replicas that show a wrong state after k events."""
        return [name for name, (seen, right) in self.screens[k].items() if seen != right]

    def fails(self, law: str = "shows") -> bool:
        """Return whether the version ever violates `law`: "shows", "own" or "agrees", as in `hunt`."""
        if pick(law, LAWS, "law") == "agrees":
            return any(map(disagree, self.worlds, self.received))
        return any(self.violations) if law == "own" else any(self.wrong(k) for k in range(len(self) + 1))

    @cached_property
    def repaired(self) -> dict[tuple[int, int], dict[str, list]]:
        """What each replica would show after k events if the fixed rule had applied from event `at` on, by (at, k)."""
        shown = {}
        for at in range(1, len(self) + 1):
            world = copied(self.worlds[at - 1])
            for name in self.replicas:
                world[name].__class__ = self.family.fixed  # the same data, another rule
            for k in range(at, len(self) + 1):
                play(world, stamped(self.schedule[k - 1], self.family), self.family, self.identities(k))
                shown[at, k] = {name: world[name].view() for name in self.replicas}
        return shown

    def why(self, k: int) -> dict[int, str]:
        """Return the causes of the mistakes after k events, as {number of the event: sentence}.

        The cause of a wrong element is the latest event at which the fixed rule would still have prevented it. If all
        would be right with right clocks, it is the latest wrong time.
        """
        late = [at for at, event in enumerate(self.schedule[:k], 1) if stamped(event, self.family) != event]
        if late and not self.punctual.wrong(k):
            name = self.schedule[late[-1] - 1][1]
            return {late[-1]: wrong_clock(name, *self.family.clocks[name])}
        if not self.family.knows(self.version):
            return self.changed_sources(k)
        causes: dict[int, list[str]] = {}
        for name in self.wrong(k) if k else []:
            shown, right = map(Counter, self.screens[k][name])
            for element in (shown - right) + (right - shown):  # too much, then too little
                at = self.too_late(k, name, element, right[element])
                text = self.fault(at, self.family.element(element))
                if text not in causes.setdefault(at, []):
                    causes[at].append(text)
        return {at: ", and ".join(causes[at]) for at in sorted(causes)}

    @cached_property
    def received(self) -> list[dict[str, frozenset]]:
        """The updates that each replica made or received after 0, 1, … events (see `knowledge`)."""
        return knowledge(self.schedule, self.replicas, self.family.events)

    @cached_property
    def update_steps(self) -> dict[tuple[str, int], int]:
        """The step that made each update in `received`: the first one after which a replica has it."""
        steps: dict[tuple[str, int], int] = {}
        for k, event in enumerate(self.schedule, 1):
            _, at = self.family.parties(event)
            for update in self.received[k][at]:
                steps.setdefault(update, k)
        return steps

    def received_steps(self, k: int, name: str) -> list[int]:
        """Return the steps whose updates `name` has after k events, in order."""
        return sorted(self.update_steps[update] for update in self.received[k][name])

    @cached_property
    def punctual(self) -> Trace:
        """The same run with right clocks."""
        return Trace(replace(self.family, clocks={}), self.version, self.schedule, self.replicas)

    @cached_property
    def twin(self) -> Trace:
        """The same schedule run by the fixed version."""
        same = self.version is self.family.fixed
        return self if same else Trace(self.family, "fixed", self.schedule, self.replicas)

    def surprises(self, k: int) -> list[str]:
        """Explain why the result of event k is right if it may be surprising; usually there is nothing to explain."""
        if not k or not self.family.surprises or self.schedule[k - 1][0] not in self.family.events:
            return []
        made = [stamped(event, self.family) for event in self.schedule[:k]]
        return [*self.family.surprises(made, self.twin.worlds[: k + 1])]

    def too_late(self, k: int, name: str, element: Any, count: int) -> int:
        """Return the last event at which the fixed rule would still have made `element` right after event k, or k."""
        saved = [at for at in range(1, k + 1) if self.repaired[at, k][name].count(element) == count]
        return max(saved, default=k)

    def fault(self, at: int, element: Any) -> str:
        """Return how event `at` violated the invariant for `element` or, if it did not, a description of the event."""
        same = [text for spoiled, text in self.violations[at] if spoiled == element]
        others = [text for _, text in self.violations[at]]
        return (same or others or [sentence(self.schedule[at - 1])])[0]

    def changed_sources(self, k: int) -> dict[int, str]:
        """Return the merges after which their source is wrong: the only cause known for a user's own class."""
        causes = {}
        for at, (kind, *parts) in enumerate(self.schedule[:k], 1):
            if kind == "merge" and parts[0] in self.wrong(at) and parts[0] not in self.wrong(at - 1):
                causes[at] = f"{parts[1]}'s merge changes {parts[0]}"
        return causes

    # former names

    look = record

    @property
    def breaches(self) -> list[list[tuple[Any, str]]]:
        """The former name of `violations`."""
        return self.violations

    @property
    def mended(self) -> dict[tuple[int, int], dict[str, list]]:
        """The former name of `repaired`."""
        return self.repaired
