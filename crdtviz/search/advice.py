"""Say why a user's class fails, if an experiment confirms a cause other than its merge rule.

Some advice has a kind, so that the Workshop and homework feedback can leave it out.

"""

from collections.abc import Collection, Iterator, Sequence
from functools import partial
from itertools import pairwise

from ..base.messages import Message, combined, kinds, omitting
from ..base.words import series
from ..models.common import fields_of
from ..runs.merge_laws import violated_law
from ..runs.network import Network
from ..runs.possible import first_schedule, following
from ..runs.storage import STORAGE_LAWS, clock_readings
from ..runs.trace import Trace
from ..runs.world import call_parts, new_world
from ..schedules.events import Event
from ..schedules.writing import sentence
from ..types import KNOWN, Family, find, name_of_type
from ..types.operations import Logged
from ..types.subclasses import kind_of
from ..user_code.guard import Case, Outcome, guarded, users_call
from ..user_code.limits import ADVICE_SECONDS
from .found import Found
from .simplify import arguments, circumstances
from .swarm import Names, more_replicas, short_runs
from .trial import Subject, Trial, failure

MEANT = Message(
    "Is this a bug, or what your class should do? If it should, check only that replicas converge: "
    'in Python, call crdtviz.verify with law="agrees"; on the command line, add --law agrees.',
    "intended",
)
STORE = "if a package returns a new object, store it in self"
IGNORED = f"A method must change self: {STORE}"
SHARED = Message("Store all data in self, not in the class or a default argument", "shared-data")
RANDOM = Message("What it shows must depend only on the steps, not on random numbers or data outside self.", "random")
IDS = Message("If its ids differ from run to run, make them from `me` and a counter for this test.", "random")
SHARING = (
    "After a merge, the replicas share data: when {event}, {name} changes as well. "
    "That is harmless only if replicas live on different machines."
)
APART = Message(
    "These steps pass if the replicas share objects in one program. Replicas on different machines cannot do that.",
    "apart",
)
BOTH_ORDERS = (
    "Two letters are seen in both orders. If they are concurrent, either order would be right as long as all replicas "
    "choose it, so the fault can also be in the earlier step that ordered them."
)
SAMPLES = 100  # short random runs on which a cause is tested
CAUSAL = (
    f"It is right under causal delivery, as far as {SAMPLES} short random schedules show: in these, each delta arrives "
    "once, and after all updates that its sender had. But in this data type, deltas can arrive in any order, and twice."
)


def with_advice(
    found: Found,
    subject: Subject,
    names: Names,
    seconds: float,
    omit: Collection[str],
) -> Found:
    """Return a find with a note: the law of merging that it violates, what it needs to fail, and advice."""
    if found.schedule == () and found.error:
        return found._replace(note=f"This happens before the first step, with the replicas {series(found.replicas)}.")
    if not found.schedule or found.law in STORAGE_LAWS or (found.error and not found.line):
        return found
    if found.outcome is Outcome.ENDLESS_LOOP:  # each experiment would wait for it
        return found
    family, case = subject.family, found.case
    own = kind_of(family, subject.version).needs_full_search
    notes: list[str] = []

    def experiment() -> None:
        fails = partial(failure, subject, copies=True)
        if fails(case):
            if not family.clocks:
                notes.extend(circumstances(family, case, names, fails))
            if not failure(subject, case):
                notes.append(APART)
        if own and needs_causal_delivery(subject, case):
            notes.append(CAUSAL)
        if found.outcome is Outcome.VIOLATION:
            trace = subject.trace(case)
            notes.append(violated_property(trace))
            if own:
                notes.append(other_reason(trace, "" if any(notes) else intended(trace)))
            elif subject.version not in family.versions.values():
                notes.append(right_elsewhere(trace))

    guarded(
        users_call, experiment, seconds=min(seconds, ADVICE_SECONDS)
    )  # whatever goes wrong, the find must not get lost
    advice = without_event(family, found.schedule[-1][0])
    if own and advice and not guarded(_last_update_works, subject, case, seconds=1).value:
        notes.append(advice)
    return found._replace(note=omitting(combined(*notes, separator=" "), *omit))


def _last_update_works(subject: Subject, case: Case) -> bool:
    """Return whether the last event of a case changes a view if it comes directly after the simplest update."""
    event = case.schedule[-1]
    if not subject.family.is_update(event):
        return False
    name = event[1]
    schedule = [*first_schedule(subject.family, [name]), event]
    trial = Trial(subject, case.replicas).run(schedule)
    if len(trial.screens) <= len(schedule):  # it has stopped early
        return False
    return trial.view(1, name) != trial.view(2, name)


def without_event(family: Family, kind: str) -> str:
    """Name the semantics that do not have a kind of event, such as `counter:grow-only`; or return ""."""
    for semantics in family.promises:
        if kind in family.left_out(semantics):
            name = f"{name_of_type(family)}:{semantics}"
            return Message(f"If the class needs no {kind}, test it as {name}.", "fewer-events")
    return ""


def violated_property(trace: Trace) -> str:
    """Return a sentence about the general property that a counterexample violates, or ""."""
    if trace.judge:
        mistakes = trace.mistakes[-1].values()
        if any("both-orders" in kinds(mistake.cause) for mistake in mistakes):
            return BOTH_ORDERS
    if issubclass(trace.version, Logged):  # it has no merge of its own
        return ""
    return violated_law(trace)


def samples(subject: Subject, case: Case) -> Iterator[Trial]:
    """Yield short random runs with the names in a case, some with a third replica."""
    elements = arguments(subject.family, case, "element") or ["x"]
    replicas = case.replicas, more_replicas(case.replicas, 3)
    return short_runs(subject, Names(replicas, [elements]), SAMPLES)


def passes(subject: Subject, case: Case) -> bool:
    """Return whether a subject passes the samples for a case."""
    return not any(trial.failed for trial in samples(subject, case))


def sample_cases(trace: Trace) -> Iterator[Case]:
    """Yield the case of a trace, and then those of its samples."""
    yield trace.case
    for trial in samples(Subject(trace.family, trace.family.fixed, "shows"), trace.case):
        yield trial.case


def needs_causal_delivery(subject: Subject, case: Case) -> bool:
    """Return whether a counterexample has an early or repeated delta, and the class seems right without them."""
    causal = subject._replace(causal=True)
    return subject.family.has_deltas and not failure(causal, case, copies=True) and passes(causal, case)


def intended(trace: Trace) -> str:
    """Ask whether a class has semantics of its own, if what it shows depends only on the updates it has received."""
    shown: dict[frozenset, list] = {}
    for k, received in enumerate(trace.received):
        for name, updates in received.items():
            if shown.setdefault(updates, trace.view(k, name)) != trace.view(k, name):
                return ""
    if trace.family.bounded or trace.family.display.is_value:  # there are no other semantics to choose
        return ""
    converging = Subject(trace.family, trace.version, "agrees")
    return MEANT if passes(converging, trace.case) else ""


def changes(family: Family, version: type, case: Case) -> list[list[str]]:
    """List the replicas whose stored data each event changes, among live objects. After an error, the list ends."""
    changed = []

    def watch() -> None:
        network = Network(family, new_world(version, case.replicas), case.schedule)
        world, freeze = network.world, network.freezer.freeze
        for event in case.schedule:
            before = {name: freeze(world[name]) for name in case.replicas}
            network.play(event)
            changed.append([name for name in before if freeze(world[name]) != before[name]])

    guarded(users_call, watch)
    return changed


def shared_state(
    family: Family,
    version: type,
    replicas: Sequence[str],
    elements: Sequence[str],
) -> str:
    """Return a warning if two replicas of a user's class in one memory still share data after a merge, or else ""."""

    def warning() -> str:
        first = first_schedule(family, replicas, elements)
        model = Trace(family, "fixed", first, replicas).model
        for event in following(model, family, elements, [3]):
            called, given, _ = call_parts(event, model, family)
            case = Case([*first, event], replicas)
            for changed in changes(family, version, case)[len(first) :]:
                others = [name for name in changed if name not in called]
                if others and not given:
                    return SHARING.format(event=sentence(event), name=others[0])
        return ""

    if not kind_of(family, version).needs_full_search:
        return ""
    return guarded(warning, seconds=1).value or ""


def other_reason(trace: Trace, note: str) -> str:
    """Return a likely reason why a schedule fails though a package is right, and the remedy; or else `note`."""
    family, version, schedule, replicas = trace.family, trace.version, trace.schedule, trace.replicas
    clock = clock_use(family, version, trace.case)
    if clock and not trace.judge and depends_on_real_time(trace):  # in a text, time may decide the order
        return clock
    if elsewhere := right_elsewhere(trace):
        return elsewhere
    if has_no_effect(trace):
        what = f"When {sentence(schedule[-1])}, nothing changes in {schedule[-1][1]}. "
        return combined(what, Message(f"{IGNORED}.", "package"))
    makers = {event[1] for event in schedule if family.is_update(event)}
    if len(makers) > 1 and same_identity(family, version, replicas):
        alike = f"{version.__name__} cannot tell the updates of {series(replicas[:2])} apart"
        return combined(f"{alike}: use the replica's name, `me`, to identify who made each.", note, separator=" ")
    return note


def right_elsewhere(trace: Trace) -> str:
    """Say so if a run would be right with right clocks, or with other semantics; or return ""."""
    if trace.family.clocks and trace.fails() and not trace.punctual.fails():
        clocks = trace.why(len(trace)).values()
        return f"Without the wrong clock, this would be right ({' and '.join(clocks)})."
    for name in other_semantics(trace):
        if passes(Subject(find(name), trace.version, "shows"), trace.case):
            fact = f"This result would be right for the data type {name}."
            remedy = f"If {trace.version.__name__} is meant to behave that way, test it as that data type."
            return Message(f"{fact} {remedy}", "other-type")
    return ""


def has_no_effect(trace: Trace) -> bool:
    """Return whether the last event and all others of its kind, also in the samples, are updates without an effect."""
    kind = trace.schedule[-1][0]
    if kind not in trace.family.updates:
        return False
    for case in sample_cases(trace):
        for event, changed in zip(case.schedule, changes(trace.family, trace.version, case)):
            if event[0] == kind and changed:
                return False
    return True


def depends_on_real_time(trace: Trace) -> bool:
    """Return whether it matters which of two concurrent updates is run first, although no replica can know that."""
    family = trace.family

    def swap_matters(schedule: list[Event], replicas: Sequence[str], k: int) -> bool:
        before = Trace(family, trace.version, schedule, replicas)
        schedule[k], schedule[k + 1] = schedule[k + 1], schedule[k]
        after = Trace(family, trace.version, schedule, replicas)
        return before.screens[k + 2 :] != after.screens[k + 2 :]

    for schedule, replicas in sample_cases(trace):
        if any(map(family.is_late, schedule)):
            continue  # a swap would change what was sent
        for k, (one, other) in enumerate(pairwise(schedule)):
            concurrent = family.is_update(one) and family.is_update(other) and one[1] != other[1]
            if concurrent and guarded(users_call, swap_matters, list(schedule), replicas, k).value:
                return True
    return False


def other_semantics(trace: Trace) -> list[str]:
    """List the alternative semantics of a data type for which a run is right, as `mv_register:once`."""
    return [
        f"{name}:{semantics}"
        for name, family in KNOWN.items()
        for semantics, fixed in family.promises.items()
        if family.base is trace.family.base
        and fixed is not trace.family.fixed
        and not family.left_out(semantics)
        and not Trace(f"{name}:{semantics}", trace.version, *trace.case, trace.family.clocks).fails()
    ]


def same_identity(family: Family, version: type, replicas: Sequence[str]) -> bool:
    """Return whether a class numbers or tags its changes, but in the same way at two replicas.

    Then both store the same data after the same change. A second change is new to the replica itself, but the change of
    another replica is not, in either direction.
    """
    update, merge = first_schedule(family, replicas)
    kind, first, *rest = update
    same_update = kind, replicas[1], *rest
    merge_back = "merge", replicas[1], first
    case = Case([update, same_update, merge, merge_back, update], replicas)
    after_updates = changes(family, version, case)[2:]
    if after_updates != [[], [], [first]]:
        return False
    network = Network(family, new_world(version, replicas))
    network.play(update)
    network.play(same_update)
    frozen = set()  # what the two store, apart from a field with their name
    for name in replicas[:2]:
        replica = network.world[name]
        for field, value in fields_of(replica).items():
            if isinstance(value, str) and value == name:
                object.__setattr__(replica, field, "")
        frozen.add(network.freezer.freeze(replica))
    return len(frozen) == 1


def clock_use(family: Family, version: type, case: Case) -> str:
    """Return a message that names the line in which a class reads the clock during a schedule, and a remedy; or ""."""
    readings = clock_readings(family, version, case)
    if not readings:
        return ""
    where = readings[0].line
    if family.timed:
        remedy = "use the time that the method gets instead; in a package, replace the clock with unittest.mock.patch"
    else:
        other = Message(", or choose a data type whose methods get a `time`", "other-type")
        remedy = combined("count in self instead", other)
    return combined(f"{version.__name__} reads the clock ({where}). If that decides what it shows, ", remedy, ".")
