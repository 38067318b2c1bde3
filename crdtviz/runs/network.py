"""Messages in flight: states that leave a replica after one step, and arrive at a later one."""

from __future__ import annotations

from collections.abc import Sequence

from ..base.copies import Freezer
from ..schedules.events import Event
from ..types import Family
from ..types.replica import World
from .world import play


class Network:
    """The states in flight during one run. Unlike `world.play`, its `play` also handles the event `deliver`.

    schedule: the events of the run, if they are known. The states that it delivers are then sent automatically.
    members: the names that the replicas were told at the start. After a reset, a replica is told them again.
    """

    def __init__(
        self, family: Family, freezer: Freezer, schedule: Sequence[Event] = (), members: Sequence[str] = ()
    ) -> None:
        self.family, self.freezer, self.members = family, freezer, members
        self.sent: World = {}  # by (sender, step)
        self.senders: dict[int, list[str]] = {}  # by step
        for _, source, _, step in filter(family.is_late, schedule):
            self.senders.setdefault(step, []).append(source)

    def send(self, world: World, name: str, step: int) -> None:
        """Keep a copy of the state that a replica has after a step."""
        self.sent[name, step] = self.freezer.copy(world[name])

    def send_planned(self, world: World, step: int) -> None:
        """Keep the states after a step that the schedule delivers later."""
        for name in self.senders.get(step, ()):
            self.send(world, name, step)

    def play(self, world: World, k: int, event: Event, identities: Sequence[str] = ()) -> None:
        """Apply event k to a world. `identities` is as in `world.play`."""
        self.send_planned(world, k - 1)
        if self.family.is_late(event):
            _, source, destination, step = event
            world[destination].merge(self.freezer.copy(self.sent[source, step]))  # it may arrive again
        else:
            play(world, event, self.family, identities, members=self.members, in_flight=self.sent)

    def as_merge(self, event: Event, before: World, after: World) -> tuple[Event, World, World]:
        """Return a step as an invariant needs it: a late state becomes a merge from a source that has this state."""
        if not self.family.is_late(event):
            return event, before, after
        _, source, destination, step = event
        old = {source: self.sent[source, step]}
        return ("merge", source, destination), before | old, after | old
