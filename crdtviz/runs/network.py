"""Step the replicas of one version through a schedule. Every run uses this, except those in search/twins.py."""

from collections.abc import Sequence
from dataclasses import dataclass
from functools import cached_property

from ..schedules.events import Event
from ..types import Family
from ..types.causal_context import check_delta
from ..types.replica import World
from ..types.roles import call_method
from ..user_code.copies import Freezer
from .clocks import stamped
from .world import call_parts, copied, identities, next_delta


@dataclass
class Network:
    """The replicas in a `world`, the states in flight between them, and the `schedule` that they have played so far.

    planned: the events to come, if they are known. Otherwise, call `send` for each state that is to arrive late.
    copies: whether an event works on copies. Then replicas share no data, and earlier worlds stay as they were.
    members: the names that the replicas were told at the start. After a reset, a replica is told them again.
    """

    family: Family
    world: World
    planned: Sequence[Event] = ()
    copies: bool = False
    members: Sequence[str] = ()

    def __post_init__(self) -> None:
        self.schedule: list[Event] = []
        self.sent: dict[tuple[str, int], bytes] = {}  # frozen states, by (sender, step)
        self.senders: dict[int, list[str]] = {}  # by step
        for _, source, _, step in filter(self.family.is_late, self.planned):
            self.senders.setdefault(step, []).append(source)

    @cached_property
    def freezer(self) -> Freezer:
        return Freezer()

    def send(self, name: str) -> None:
        """Keep a copy of the present state of a replica."""
        step = len(self.schedule)
        self.sent[name, step] = self.freezer.freeze(self.world[name])

    def advance(self, event: Event) -> None:
        """Send the states that leave before an event, and add it to the schedule without applying it."""
        for name in self.senders.get(len(self.schedule), ()):
            self.send(name)
        self.schedule.append(event)

    def play(self, event: Event) -> list:
        """Apply the next event. Return the keys of the replicas that it called, and of all that it copied.

        In a data type with deltas, an update returns one, which is stored in the world as well.
        """
        self.advance(event)
        called, given, rest = call_parts(stamped(event, self.family), self.world, self.family)
        if self.copies:
            self.world = copied(self.world, called + given, self.freezer)
        if event[0] in self.family.events or self.family.is_late(event):
            self._call(event, called, given, rest)
        else:
            self.reset(event[1], identities(self.schedule))
        return called + given if self.copies else called

    def _call(self, event: Event, called: list, given: list, rest: list) -> None:
        """Call the method for an event, with the parts that `call_parts` returns."""
        family, world = self.family, self.world
        if event[0] == "delta" and given:
            check_delta(world, given[0], called[0])
        if event[0] in family.events:
            arguments = [world[part] for part in given] + rest
            for name in called:
                made = call_method(world[name], event[0], arguments, family)
            if family.has_deltas and not given:
                world[next_delta(world, name)] = made  # an update: the loop ran once
        else:
            _, source, destination, step = event
            state = self.freezer.thaw(self.sent[source, step])
            world[destination].merge(state)

    def reset(self, name: str, new_names: Sequence[str]) -> None:
        """Let a replica start again as the last of the `new_names`, because others know what the old one did."""
        family, before = self.family, self.world[name]
        version = type(before)
        replicas = [part for part in self.world if isinstance(part, str)]
        members = dict.fromkeys([*replicas, *self.members, *new_names])
        self.world[name] = version(new_names[-1], tuple(members))
        if family.rejoin:
            sent = {}
            for key, frozen in self.sent.items():
                sent[key] = self.freezer.thaw(frozen)
            family.rejoin(self.world | sent, name, before)
            for key, state in sent.items():
                self.sent[key] = self.freezer.freeze(state)

    def last_step(self, before: World) -> tuple[Event, World, World]:
        """Return the last step as an invariant needs it: a late state becomes a merge from a source with this state."""
        event = self.schedule[-1]
        if not self.family.is_late(event):
            return stamped(event, self.family), before, self.world
        _, source, destination, step = event
        old = {source: self.freezer.thaw(self.sent[source, step])}
        return ("merge", source, destination), before | old, self.world | old
