"""Record how a run calls the rule of its version: with which arguments, and with what result."""

from typing import Any, NamedTuple

from ..schedules.events import Event
from .network import Network
from .trace import Trace


class Call(NamedTuple):
    """A call of the rule."""

    arguments: tuple
    result: Any


class RecordingNetwork(Network):
    """A network that can keep the `calls` of each step. It needs `copies`, or else later events change arguments."""

    def __post_init__(self) -> None:
        super().__post_init__()
        self.calls: dict[int, list[Call]] = {}
        self._recorder: Any = None

    def record_calls(self, version: type) -> None:
        """Start to record. During each event, the replicas that it calls then belong to a subclass of their version."""

        def recorded(replica: Any, *arguments: Any, **named: Any) -> Any:
            rule = getattr(super(self._recorder, replica), self.family.rule)
            result = rule(*arguments, **named)
            call = Call((*arguments, *named.values()), result)
            self.calls.setdefault(len(self.schedule), []).append(call)
            return result

        attributes = {self.family.rule: recorded, "__slots__": ()}
        self._recorder = type(version.__name__, (version,), attributes)

    def _call(self, event: Event, called: list, given: list, rest: list) -> None:
        watched = [self.world[name] for name in called] if self._recorder else []
        for replica in watched:
            replica.__class__ = self._recorder
        try:
            super()._call(event, called, given, rest)
        finally:
            for replica in watched:
                replica.__class__ = self._recorder.__base__


class RecordedTrace(Trace):
    """A trace whose network has the calls of the rule. A second run would not do: a rule can use chance or a clock.

    The calls of a user's own class are not recorded.
    """

    _network_class = RecordingNetwork
    network: RecordingNetwork

    def start(self) -> None:
        if self.is_known:
            self.network.record_calls(self.version)
        super().start()
