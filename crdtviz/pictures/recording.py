"""Record the calls of real replicas as a schedule, so that plain Python can be drawn.

Between two calls, a replica belongs to a subclass of its version, whose methods report to the recording. During a
call, it has its own class again. So the code of a version sees only plain objects, and its inner calls are no steps.
"""

import copy
import inspect
import operator
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from functools import wraps
from typing import Any, NamedTuple

from ..base.errors import ScheduleError, bounded, located, warn
from ..base.words import series, short, shown, steps
from ..models.common import fields_of
from ..runs.run import Run
from ..runs.states import has_our_fields
from ..runs.trace import Trace
from ..runs.world import call_parts, new_world, next_delta
from ..schedules.events import EVENTS, Event
from ..schedules.reading import check_event, check_replicas
from ..schedules.writing import sentence
from ..types import Family, find
from ..types.family import Version
from ..types.operations import Logged
from ..types.replica import World
from ..types.roles import IMPLICIT, refusal
from ..user_code.copies import Freezer
from ..user_code.output import captured
from ..user_code.signatures import signature
from .fields.rows import FieldHistory, Snapshots, fields_in_run, snapshot
from .graphs.drawing import MOST_STEPS
from .player import Player
from .replicas import Replay

COMPARISONS = "__eq__", "__ne__", "__lt__", "__le__", "__gt__", "__ge__"


class Sent(NamedTuple):
    """A delta, or a copy of a state, that can arrive later."""

    message: Any  # holding it keeps its id unique
    kind: str  # of the event in which it arrives: "delta" or "deliver"
    sender: str
    number: int  # of the delta, or of the step after which the state was copied
    frozen: bytes  # to notice if it is changed


class Recording:
    """Real replicas whose calls are written down as steps, so that every picture can show them.

    >>> story = Recording("causal_context", "broken", ["ana", "ben"])
    >>> ana, ben = story.replicas
    >>> first = ana.add("pills")  # this delta gets lost
    >>> second = ana.add("food")
    >>> ben.merge(second)
    >>> timeline(story)

    family: a data type, such as "or_set".
    version: "broken", "attempt", "fixed", a class, or a function that stands for the rule. The class cannot be
        operation-based.
    replicas: their names, as a list or a tuple. The attribute `replicas` has an object for each, in the same order.

    A delta, or a `copy.deepcopy` of a replica, is a message: `merge` can receive it late, twice or never. Calls on such
    a copy are not recorded, and a copy that they have changed cannot be merged. `ack` takes only a replica. The first
    call of `depart` tells all replicas, and repeating it adds no step. Nor does a merge of a replica's own data, which
    must change nothing. Elements have to be strings, and times non-negative integers. Joined deltas cannot be recorded.

    Pictures draw `replay()`. If a view in it differs from what your replica showed, for example because you have set a
    field by hand, an error names the step. Only the methods of the data type are recorded, such as `rem` and not
    `remove`; a call of another method is noticed only if it changes a view. If only other stored data differs, a
    timeline shows the recorded fields, and other pictures show the data of the replay. There is then a warning, unless
    the data is random, or the class is drawn by its fields anyway.

    Pass a recording to `timeline`, `draw_merge_graph`, `merge_graph`, `Player` or `Walkthrough`. As the last line of a
    cell, it shows its player. A call that cannot be a step of a schedule raises ScheduleError, and changes nothing.
    """

    def __init__(self, family: str | Family, version: Version, replicas: Sequence[str]):
        self._family = find(family)
        self._version = self._family.version(version)
        self._given_version = version
        self._label = getattr(version, "__name__", str(version))
        self._names = check_replicas(replicas)
        _check_version(self._family, self._version)
        self._quiet_version = _quiet(self._version)  # made once, because a Player recognises the replay by it
        # As in every run, the fixed version decides which steps are possible.
        self._model = Run(self._family, self._version, self._names).model_network
        self._freezer = Freezer()
        self._sent: dict[int, Sent] = {}  # by the id of the message
        self._world = new_world(self._version, self._names)
        self._views = {0: self._present_views()}  # after each step
        self._later_views: dict[int, dict[str, list]] = {}  # the same, but just before the next step
        self._data = [self._present_data()]  # after each step
        self._earlier_data = self._data.copy()  # just before each step
        self.replicas = list(self._world.values())
        recorded = self._recorded_class()
        for replica in self.replicas:
            _set_class(replica, recorded)

    @property
    def schedule(self) -> list[Event]:
        """The calls so far, as events."""
        return list(self._model.schedule)

    def replay(self) -> Trace:
        """Run the steps again with new replicas, without printing, and return the Trace that pictures draw.

        Raises ScheduleError if its views or tombstones differ from those of the replicas. If only other data differs,
        a timeline shows the recorded fields. That also issues a ScheduleWarning, unless the data is random.
        """
        trace = self._new_replay()
        trace.name = self._label
        later_views = self._later_views | {len(trace): self._present_views()}
        for step, views in self._views.items():
            _compare(views, trace, step, f"a result that depends on chance, {self._other_changes()}")
            _compare(later_views[step], trace, step, self._other_changes())
        trace.recorded_versions = self._given_version, self._version
        if len(trace) <= MOST_STEPS:
            trace.recorded_fields = FieldHistory(self._earlier_data, self._data)
        trace.other_data = self._other_data(trace)
        if trace.other_data and fields_in_run(trace).has_same_data(fields_in_run(self._new_replay())):
            difference = f"whose data differs from the recorded data {trace.other_data}"
            warn(f"the picture is based on a replay, {difference}; look for {self._other_changes()}")
        return trace

    def _new_replay(self) -> Replay:
        return Replay(self._family, self._quiet_version, self.schedule, self._names)

    def __repr__(self) -> str:
        return f"<Recording of {self._label}: {steps(self.schedule)} with {series(self._names)}>"

    def _repr_mimebundle_(self, **_: object) -> dict[str, str]:
        return Player(self, end=True, graph="offered")._repr_mimebundle_()

    # Noticing calls

    def _recorded_class(self) -> type:
        """Return the subclass that records calls. Copies and pickles of its objects are plain objects."""

        def shallow_copy(replica: Any) -> Any:
            with self._unrecorded(replica):
                return copy.copy(replica)

        def plain_copy(replica: Any) -> Any:
            with self._unrecorded(replica):
                return self._freezer.copy(replica)  # unlike `copy.deepcopy`, this can copy an `itertools.count`

        def deep_copy(replica: Any, _memo: dict) -> Any:
            state = plain_copy(replica)
            if sender := self._name_of(replica):
                self._model.send(sender)
                self._remember(state, "deliver", sender, len(self.schedule))
            return state

        def for_pickle(replica: Any, protocol: int) -> tuple:
            # pickle needs a function that restores the object, and its arguments
            return copy.copy, (plain_copy(replica),)

        methods: dict[str, Any] = {"__copy__": shallow_copy, "__deepcopy__": deep_copy, "__reduce_ex__": for_pickle}
        for kind in self._recorded_kinds():
            methods[kind] = self._recorded_method(kind)
        for name in COMPARISONS:
            if inspect.isfunction(getattr(self._version, name)):
                methods[name] = self._comparison(name)
        methods["__hash__"] = self._version.__hash__  # a class with `__eq__` does not inherit it
        return _subclass(self._version, methods)

    def _recorded_kinds(self) -> list[str]:
        methods = {kind: getattr(self._version, kind, None) for kind in self._family.events}
        return [kind for kind, method in methods.items() if callable(method)]

    def _comparison(self, name: str) -> Callable:
        """Return a method such as `__eq__` for plain objects. A dataclass compares only objects of the same class."""

        def compare(replica: Any, other: Any) -> Any:
            with self._unrecorded(replica):
                return getattr(operator, name)(replica, other)

        return compare

    def _recorded_method(self, kind: str) -> Callable:
        @wraps(getattr(self._version, kind))
        def method(replica: Any, /, *arguments: Any, **named: Any) -> Any:
            with self._unrecorded(replica):
                if me := self._name_of(replica):
                    return self._call(me, kind, arguments, named)
                return getattr(replica, kind)(*arguments, **named)  # an object made with `type(ana)(…)`

        return method

    @contextmanager
    def _unrecorded(self, *others: Any) -> Iterator[None]:
        """Give the replicas, and some other objects, the class of their version during a block."""
        replicas = [*self._world.values(), *others]
        classes = [type(replica) for replica in replicas]
        try:
            for replica in replicas:
                _set_class(replica, self._version)
            yield
        finally:
            for replica, former in zip(replicas, classes):
                _set_class(replica, former)

    def _name_of(self, value: Any) -> str | None:
        return next((name for name, replica in self._world.items() if replica is value), None)

    def _remember(self, message: Any, kind: str, sender: str, number: int) -> None:
        frozen = self._freezer.freeze(message)
        self._sent[id(message)] = Sent(message, kind, sender, number, frozen)

    def _remember_again(self, source: Any) -> None:
        """Note the content of a message after it was merged. A wrong merge can change it, and it may arrive again."""
        if sent := self._sent.get(id(source)):
            self._remember(sent.message, sent.kind, sent.sender, sent.number)

    def _present_views(self) -> dict[str, list]:
        """Return what each replica shows, and what a timeline draws beside that, such as tombstones."""
        views = {}
        with self._unrecorded(), captured():
            for name, replica in self._world.items():
                state = self._freezer.copy(replica)  # a user's `view` may change its replica
                views[name] = self._family.view(state)
                if self._family.knows(self._version):
                    views[name] += self._family.beside(state)
        return views

    def _other_changes(self) -> str:
        """Say how a replica can change without a step."""
        recorded = series(self._recorded_kinds())
        causes = "a field that was set by hand, data that objects share, or a call of another method"
        return f"{causes} (only {recorded} are recorded)"

    def _present_data(self) -> Snapshots:
        with self._unrecorded():
            return _data_of(self._world, self._names)

    def _other_data(self, trace: Trace) -> str:
        """Say where a replay's data first differs from that of the replicas, or return ""."""
        if not has_our_fields(trace):  # no picture draws the data of the replay
            return ""
        present = len(trace), self._present_data()
        for step, recorded in [*enumerate(self._data), present]:
            replayed = _data_of(trace.worlds[step], self._names)
            for name in self._names:
                if recorded[name] != replayed[name]:
                    return f"at {name} after step {step}"
        return ""

    # Turning a call into a step

    def _call(self, me: str, kind: str, arguments: tuple, named: dict) -> Any:
        """Check a call, make it, and add it to the schedule. Return its result."""
        step = len(self.schedule) + 1
        where = f"{me}.{kind}(…) cannot be step {step}"
        values = self._values_by_role(me, kind, arguments, named, where)
        event = self._event(me, kind, values, where)
        replicas = frozenset(self._names)
        # The replica gets the arguments as they are, so a name has to be exact.
        event = check_event(event, step, replicas, self._family.events, where, exact_case=True)
        if "leaver" in values and event in self.schedule:  # the first call has told all replicas
            return None
        if kind in ("merge", "delta") and event[1] == me:
            return self._merge_own(me, kind, values["source"], where)
        if reason := refusal(event, self._model.world, self._family, from_departed=True):
            raise located(where, reason)
        bounded([*self.schedule, event], EVENTS, "steps", where)

        views_before = self._present_views()
        data_before = self._present_data() if step <= MOST_STEPS else None  # a longer story would take long
        called, _, _ = call_parts(event, self._world, self._family)
        for name in called:
            result = getattr(self._world[name], kind)(*arguments, **named)

        if self._family.has_deltas and self._family.is_update(event) and result is not None:
            _, number = next_delta(self._model.world, me)
            self._remember(result, "delta", me, number)
        self._remember_again(values.get("source"))
        self._model.play(event)
        self._later_views[step - 1] = views_before
        self._views[step] = self._present_views()
        if data_before:
            self._earlier_data.append(data_before)
            self._data.append(self._present_data())
        return result

    def _merge_own(self, me: str, kind: str, source: Any, where: str) -> Any:
        """Let a replica merge itself, or its own copy or delta. That is not a step, so it must change nothing."""
        replica = self._world[me]
        before = self._freezer.copy(replica)
        after, message = self._freezer.copy((replica, source))
        with captured():
            getattr(after, kind)(message)
            change = self._change(before, after)
        if change:
            remedy = "a step needs two replicas, so try this on a copy.deepcopy of the replica"
            raise located(where, f"merging its own data would change {change}; {remedy}")
        result = getattr(replica, kind)(source)
        self._remember_again(source)
        return result

    def _change(self, before: Any, after: Any) -> str:
        """Say how two states of a replica differ, or return ""."""
        old, new = fields_of(before), fields_of(after)
        for field in old | new:
            was, now = shown(old.get(field)), shown(new.get(field))
            if was != now and old.get(field) != new.get(field):
                return f"{field} from {was} to {now}"
        old_view, new_view = self._family.view(before), self._family.view(after)
        if old_view != new_view:
            return f"its view from {shown(old_view)} to {shown(new_view)}"
        return ""

    def _values_by_role(
        self,
        me: str,
        kind: str,
        arguments: tuple,
        named: dict,
        where: str,
    ) -> dict[str, Any]:
        """Return the arguments of a call by their roles in its event."""
        roles = [role for role in self._family.events[kind] if role not in IMPLICIT]
        roles.sort(key=lambda role: role != "source")  # a method takes its source first
        parameters = signature(getattr(self._world[me], kind))
        try:
            given = parameters.bind(*arguments, **named)
        except TypeError as error:
            raise located(where, f"{error}; call it as {kind}{parameters}") from None
        if given.kwargs or len(given.args) != len(roles):
            raise located(where, f"this data type has other arguments; call it as {kind}({', '.join(roles)})")
        return dict(zip(roles, given.args))

    def _event(
        self,
        me: str,
        kind: str,
        values: dict[str, Any],
        where: str,
    ) -> Event:
        """Return the event for a call, with names in place of objects."""
        for role, value in values.items():
            name = self._name_of(value)
            if name and role != "source":
                raise located(where, f"it takes a name, and not a replica; write {short(name)}")
        parts = values | {"replica": me, "destination": me}
        if "source" in values:
            parts["source"] = self._name_of(values["source"])
            if parts["source"] is None or kind == "delta":
                sent = self._message(kind, values["source"], where)
                return sent.kind, sent.sender, me, sent.number
        return kind, *(parts[role] for role in self._family.events[kind])

    def _message(self, kind: str, source: Any, where: str) -> Sent:
        """Return the message that a method was given. Raises ScheduleError if it cannot receive that."""
        sent = self._sent.get(id(source))
        if sent is None:
            raise located(where, f"it got {short(source)}, but can receive only {self._receivable(kind)}")
        if kind not in ("merge", sent.kind):
            raise located(where, f"only merge can receive a late copy; pass {self._receivable(kind)}")
        if self._freezer.freeze(source) != sent.frozen:
            remedy = "leave deltas and copies as they are, and pass them one at a time"
            raise located(where, f"this message has changed since it was made; {remedy}")
        if sent.kind == "delta" and not hasattr(self._version, "delta"):
            raise located(where, "this data type receives a delta with the method delta(change); add it to the class")
        return sent

    def _receivable(self, kind: str) -> str:
        """Say what a method can take as its source."""
        if kind == "delta":
            return "a delta that an update in this recording has returned"
        replica = "one of the objects in this recording's .replicas"
        if kind != "merge":
            return replica
        if self._family.has_deltas:
            return f"{replica}, a copy.deepcopy of one, or a delta that one has returned"
        return f"{replica}, or a copy.deepcopy of one"


def _check_version(family: Family, version: type) -> None:
    """Raise ScheduleError if the calls of a class cannot be the steps of a data type."""
    name = version.__name__
    if issubclass(version, Logged):
        remedy = "write the steps as a schedule, and pass it to a Player together with the class"
        raise ScheduleError(f"{name} is operation-based, and a call of apply cannot be recorded as a step; {remedy}")
    has_an_update = any(hasattr(version, kind) for kind in family.updates)
    if not has_an_update or not hasattr(version, "view"):
        remedy = f"name the data type that it implements, or give it {series([*family.events, 'view'])}"
        raise ScheduleError(f"{name} lacks methods of this data type; {remedy}")


def _data_of(world: World, names: Sequence[str]) -> Snapshots:
    """Return the fields of the replicas as text, because a user's values need not be equal to their copies."""
    return {name: snapshot(world[name], name, names) for name in names}


def _compare(
    views: dict[str, list],
    trace: Trace,
    step: int,
    causes: str,
) -> None:
    """Raise ScheduleError, with the possible causes, unless a replay has these views after a step."""
    for name, view in views.items():
        replayed = trace.drawn(step, name)
        if view != replayed:
            when = f"after step {step} ({sentence(trace.schedule[step - 1])})" if step else "at the start"
            difference = f"{name} showed {shown(view)}, but a replay shows {shown(replayed)}"
            raise ScheduleError(f"the recording cannot be drawn: {when}, {difference}; look for {causes}")


def _quiet(version: type) -> type:
    """Return a version in which a user's methods print nothing, because a picture repeats each step many times."""
    methods = {}
    for name, method in inspect.getmembers_static(version, inspect.isfunction):
        is_ours = str(method.__module__).startswith("crdtviz.")
        if not is_ours:
            methods[name] = captured()(method)
    return _subclass(version, methods) if methods else version


def _subclass(version: type, methods: dict[str, Any]) -> type:
    """Return a subclass with other methods, but with the same name and fields."""
    same = {"__module__": version.__module__, "__doc__": version.__doc__, "__slots__": ()}
    return type(version.__name__, (version,), same | methods)


def _set_class(replica: Any, version: type) -> None:
    object.__setattr__(replica, "__class__", version)  # a plain assignment fails on a frozen dataclass
