"""Check a user's own class: before a hunt, that it can be judged at all; afterwards, that its failure is real."""

import inspect
from collections.abc import Sequence
from typing import Any

from ..base.errors import ScheduleError
from ..base.messages import Message, combined
from ..base.words import capitalized
from ..runs.possible import first_schedule
from ..runs.run import Run
from ..runs.storage import containers, refill
from ..runs.trace import Trace
from ..runs.wording import contrast
from ..schedules.writing import plot, sentence
from ..types import Family
from ..types.displays import plain
from ..types.operations import Logged, original
from ..types.roles import IMPLICIT
from ..user_code.copies import Freezer
from ..user_code.guard import Case, guarded, never_fails, users_call
from ..user_code.signatures import signature
from ..user_code.tracebacks import describe
from .advice import IDS, IGNORED, RANDOM, SHARED, STORE, changes, clock_use, without_event
from .trial import Subject

OPERATIONS = "An update must change self and return its operation, and `apply` must make the same change elsewhere"
MEMBERS = (
    "the second argument of __init__, `{}`, receives a tuple of the names of all replicas; "
    "if it is meant for something else, put an argument `members` before it"
)


def signatures(family: Family) -> dict[str, list[str]]:
    """Return the methods that a class for this data type needs, each with its arguments."""
    needs = {}
    for kind, roles in family.events.items():
        needs[kind] = [_argument(role) for role in roles if role not in IMPLICIT]
    deltas = {kind: ["change"] for kind in family.kinds_with("number")}  # a delta, not a replica
    return needs | deltas | {"view": []}


def _argument(role: str) -> str:
    """Return what the models call the argument that has a role."""
    return "time" if role == "timestamp" else role.split()[-1]


def calls(family: Family) -> dict[str, str]:
    """Return the same as text, by name: `rem(element)`."""
    return {name: f"{name}({', '.join(arguments)})" for name, arguments in signatures(family).items()}


def lacking(version: type, family: Family) -> list[str]:
    """List the methods of a data type that a class lacks, or that have other arguments there: `rem(element)`."""
    needs, version = signatures(family), family.version(version)
    return [call for name, call in calls(family).items() if not takes(version, name, needs[name])]


def takes(version: type, name: str, arguments: Sequence[str]) -> bool:
    """Return whether a class has a method `name` that accepts these arguments."""
    method = getattr(version, name, None)
    try:
        signature(method).bind(None, *arguments)
    except TypeError:
        return False
    except ValueError:  # no signature is known, for example because the method is written in C
        return callable(method)
    return True


def check_class(
    family: Family, version: type, replicas: Sequence[str], elements: Sequence[str] = ("x",), law: str = "shows"
) -> None:
    """Raise ScheduleError if a class lacks a method, or fails on the simplest schedule, twice in a row.

    Such a class, or the adapter around a package, has to be fixed before a hunt can say anything about it. With the law
    "agrees", the class has semantics of its own, so it only has to show something.
    """
    version = family.version(version)
    family = family.for_version(version)
    needed = calls(family)
    if missing := [name for name in needed if not callable(getattr(version, name, None))]:
        remedy = f"define {', '.join(needed[name] for name in missing)}"
        if not hasattr(version, "view"):  # the class was probably not written for crdtviz
            remedy += ", or write an adapter class that has them and calls yours"
        if not hasattr(version, "merge"):
            remedy += "; an operation-based class has apply(operation) instead of merge"
        message = f"{version.__name__} lacks methods of this data type: {remedy}."
        others = [without_event(family, kind) for kind in missing]
        raise ScheduleError(combined(message, *others, separator=" "))
    for _ in range(2):
        if problem := first_problem(family, version, replicas, elements, law):
            raise ScheduleError(combined(Message(f"{version.__name__} was not tested: ", "untested"), problem))


def first_problem(family: Family, version: type, replicas: Sequence[str], elements: Sequence[str], law: str) -> str:
    """Return what goes wrong on the simplest schedule, or ""."""
    schedule = first_schedule(family, replicas, elements)
    live = Run(family, version, replicas, schedule[:1])  # in one memory, as in their own tests
    traced = guarded(Trace, family, version, schedule, replicas)
    result = traced if traced.failed else guarded(live.run_schedule)
    if result.failed:
        when = f". The steps: {plot(result.origin.schedule)}" if result.origin.schedule else ""
        return describe(result.error) + remark_on(result.error, family, version) + when
    trace = traced.value
    for name in replicas[1:]:
        if live.view(0, name) != live.view(1, name):
            return combined(f"when {sentence(schedule[0])}, {name} changes as well. ", SHARED)
    if law != "agrees":
        return first_wrong_view(trace)
    if not any(any(trace.views(k)) for k in range(len(trace) + 1)):
        return f"after {plot(trace.schedule)}, no replica shows anything. {IGNORED}"
    return ""


def remark_on(error: BaseException, family: Family, version: type) -> str:
    """Return the likely cause of an error on the simplest schedule, in brackets, or ""."""
    version = original(version)
    restores = getattr(version, "__getstate__", None) is object.__getstate__ or hasattr(version, "__setstate__")
    if isinstance(error, AttributeError) and not restores:
        return " (if __getstate__ leaves it out, define __setstate__ to restore it)"
    if not takes(version, "__init__", ["me", "members"]):
        return " (its arguments are the name of the replica, and a list of all names)"
    if methods := lacking(version, family):
        return f" (this data type calls {', '.join(methods)})"
    second = _second_argument(version)
    if second and (second.default is not second.empty or "tuple" in describe(error)):
        return f" ({MEMBERS.format(second.name)})"
    return ""


def _second_argument(version: type) -> inspect.Parameter | None:
    """Return the argument that receives the names of all replicas, unless it is called `members`."""
    try:
        _, second, *_ = signature(original(version)).parameters.values()
    except ValueError:  # it has no second one, or is written in C
        return None
    return None if second.name == "members" else second


def first_wrong_view(trace: Trace) -> str:
    """Describe the first wrong view in a run of the simplest schedule, with its likely cause; or return ""."""
    for k in trace.wrong_steps():
        for name in trace.wrong(k):
            seen, right = contrast(*trace.screens[k][name])
            when = f"after {plot(trace.schedule[:k])}" if k else "before the first event"
            what = f"{when}, {name} shows {seen} instead of {right}"
            return combined(what, likely_cause(trace, k, name), separator=". ")
    return ""


def likely_cause(trace: Trace, k: int, name: str) -> str:
    """Return advice on a replica that is wrong after k events of the simplest schedule, or ""."""
    subject = Subject(trace.family, trace.version, "shows")
    if shared := _shared_container(subject, trace.case):
        return shared
    second = _second_argument(trace.version)
    if second and not k and set(trace.replicas) <= set(trace.view(k, name)):
        return capitalized(MEMBERS.format(second.name))
    if k and name != trace.parties(k)[1]:
        return SHARED
    if k and trace.view(k, name) == trace.view(k - 1, name):
        if issubclass(trace.version, Logged):
            return OPERATIONS if _operation_is_lost(trace, k, name) else ""
        changed = changes(trace.family, trace.version, trace.case)
        if changed[k - 1 :] and name not in changed[k - 1]:
            method = trace.schedule[k - 1][0]
            remedy = Message(f"; {STORE}", "package")
            return combined(f"`{method}` must change self, but this call does not", remedy)
        if trace.family.item_roles and not stores_element(trace, k, name):
            return Message(IGNORED, "package")
    seen, right = trace.screens[k][name]
    if len({type(item) for item in plain(seen + right)}) > 1:
        return "Let view return the items as the methods got them"
    return ""


def _shared_container(subject: Subject, case: Case) -> str:
    """Name the container outside a class's objects whose content makes a case fail, with the remedy; or return "".

    Each one is emptied for some runs of the case, and then restored. An error counts as a failure, because the class
    may need that content.
    """

    def fails_without_content(held: Any) -> bool:
        held.clear()
        return subject.fails(case)

    for place, held in [*containers(subject.version)]:
        if not held or not subject.fails(case):
            continue
        content = held.copy()
        try:
            if never_fails(fails_without_content, held):
                remedy = "create it in __init__, and store it in self"
                return Message(f"All replicas share {place}: {remedy}", "shared-data")
        finally:
            refill(held, content)
    return ""


def _operation_is_lost(trace: Trace, k: int, name: str) -> bool:
    """Return whether event k leaves an operation-based replica as it was, or the replica has not applied its own one.

    If not, the operation has arrived and is held back, for example.
    """
    freezer = Freezer()
    before: Any = trace.worlds[k - 1][name]
    after: Any = trace.worlds[k][name]
    if freezer.freeze(before.replica) == freezer.freeze(after.replica):
        return True

    def helps_to_apply() -> bool:
        replica = freezer.copy(after.replica)
        for key in after.log.keys() - before.log.keys():
            replica.apply(after.freezer.thaw(after.log[key]))
        return trace.family.view(replica) != trace.view(k, name)

    return bool(guarded(users_call, helps_to_apply, seconds=1, quiet=True).value)


def stores_element(trace: Trace, k: int, name: str) -> bool:
    """Return whether a replica stores the element of the first event anywhere, after k events."""
    freezer = Freezer()
    freezer.freeze(trace.worlds[k][name])
    return any(element in freezer.places for element in trace.schedule[0][2:3])


def check_repeatable(
    subject: Subject,
    case: Case,
    elements: Sequence[str],
    *,
    passed_first: bool,
    error: str,
) -> None:
    """Raise ScheduleError unless a class always gives the same results, on the simplest schedule and on a case.

    passed_first: whether `check_class` has accepted the class with these names.
    error: what stopped the class on the case, if anything did.
    """
    family, version, law, _ = subject
    fails = subject.fails
    simplest = Case(first_schedule(family, case.replicas, elements), case.replicas)
    what = f"{version.__name__} does not give the same result every time."
    once = f"This failed once: {plot(case.schedule)}. {error}".strip()
    for tested in (simplest, case):
        if shared := _shared_container(subject, tested):
            raise ScheduleError(combined(f"{what} ", shared, f". {once}"))
    has_passed = passed_first and law == "shows" and not family.knows(version)
    failed_first = not has_passed and fails(simplest)
    for _ in range(5):
        if fails(simplest) != failed_first or not fails(case):
            why: str = IDS  # in a text, chance and time may decide the order, so they need not be at fault
            if not family.display.judge:
                why = clock_use(family, version, case) or RANDOM
            raise ScheduleError(combined(what, why, once, separator=" "))
