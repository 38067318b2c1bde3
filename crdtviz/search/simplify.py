"""Make a failing random run easy to follow: fewer events and replicas, plain names, small times."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import partial
from itertools import count, cycle, islice, product
from typing import Any

from ..base.words import listed, series
from ..runs.possible import COLOURS
from ..runs.storage import STORAGE_LAWS
from ..schedules.events import REPLICA_ROLES, keyed
from ..types import Family
from ..types.roles import ALPHABETS
from ..user_code.guard import Case, guarded, users_call
from .found import Found
from .shrink import endless, reductions, without
from .swarm import Names
from .trial import Subject, failure

EVENTS = 100_000  # the most events that are played while a counterexample is shortened
COPIED_EVENTS = 4_000  # the same for an invariant, whose test copies the replicas at each event
CAUSE = "A longer schedule leads to a wrong screen. The mistake that causes it appears"  # … after 3 steps:
Fails = Callable[[Case], object]


def violates(subject: Subject, law: str, case: Case) -> object:
    """Return whether a case is a counterexample to a law. It is none if it has an event that cannot happen."""
    if law in STORAGE_LAWS:
        return guarded(users_call, lambda: subject.trace(case).fails(law)).value
    return failure(subject._replace(law=law), case)


def simpler_finds(subject: Subject, names: Names, found: Found) -> Iterator[Found]:
    """Yield simpler and simpler finds. For a rule, they end where it first violates the invariant."""
    if found.law == "frees":
        return  # with fewer confirmations, a careful class would be right to wait
    if found.law == "shows" and subject.family.knows(subject.version):
        cause = failure(subject._replace(law="own"), found.case)
        if cause and len(cause.schedule) < len(found.case.schedule):
            found = found.at(cause)._replace(law="own", how=CAUSE)
            yield found
    fails = partial(violates, subject, found.law)
    budget = COPIED_EVENTS if found.law == "own" else EVENTS
    for simpler in simplifications(subject.family, found.case, names, fails, budget):
        yield found.at(simpler)


def simplifications(
    family: Family,
    case: Case,
    names: Names,
    fails: Fails,
    budget: int,
) -> Iterator[Case]:
    """Yield simpler and simpler cases that still fail. The caller can stop at any time.

    budget: the total number of events to play while trying shorter schedules.
    """

    def still(schedule: Sequence) -> bool:
        nonlocal budget
        budget -= len(schedule)
        return budget >= 0 and bool(fails(Case(schedule, case.replicas)))

    for kind in dict.fromkeys(event[0] for event in case.schedule):  # in a long run, this saves many tries
        places = {place for place, event in enumerate(case.schedule) if event[0] == kind}
        others = without(case.schedule, places, family)
        if still(others):
            case = Case(others, case.replicas)
            yield case
    for _ in range(2):  # with fewer names and late states, more events can go
        for schedule in reductions(case.schedule, family, still, tries=budget):
            case = Case(schedule, case.replicas)
            yield case
        for change in (on_time, fewer_replicas, fewer_elements):
            while simpler := next(filter(fails, change(family, case)), None):
                case = simpler
                yield case
    for rename in (plain_replicas, plain_elements, plain_letters, plain_times):
        if fails(simpler := rename(family, case, names)):
            case = simpler
            yield case


def circumstances(family: Family, case: Case, names: Names, fails: Fails) -> Iterator[str]:
    """Yield a sentence for each kind of unusual argument without which a case does not fail."""
    plain = plain_replicas(family, case, names)
    if not {*case.replicas} <= {*names.replicas[0]} and not fails(plain):
        called = f"if the replicas are called {series(case.replicas)}"
        yield f"The names matter: these steps fail {called}, but not with {series(plain.replicas)}."
    usual = {*islice(endless(names.elements[0]), len(case.schedule)), *names.elements[0], *COLOURS}
    used = {*arguments(family, case, "element"), *arguments(family, case, "value")}
    if not used <= usual and not fails(plain_elements(family, case, names)):
        yield f"The spelling matters: these steps fail with {listed(sorted(used)[:5])}, but not with plain names."
    letters = arguments(family, case, "letter")
    unusual = [letter for letter in letters if not (letter.isascii() and letter.isalnum())]
    if unusual and not fails(plain_letters(family, case, names)):
        yield f"The letters matter: these steps fail with {listed(unusual[:5])}, but not with plain ones."
    if not fails(plain_times(family, case, names)):
        yield "The exact times matter: with times in the same order, but counted from 1, these steps do not fail."


def on_time(family: Family, case: Case) -> Iterator[Case]:
    """Yield the case with an ordinary merge in place of one late state."""
    for place, event in enumerate(case.schedule):
        if family.is_late(event):
            schedule = list(case.schedule)
            schedule[place] = "merge", *event[1:3]
            yield Case(schedule, case.replicas)


def fewer_replicas(family: Family, case: Case) -> Iterator[Case]:
    """Yield the case without one of three or more replicas; another one takes over its events."""
    if len(case.replicas) < 3:
        return
    for name in reversed(case.replicas):
        others = tuple(other for other in case.replicas if other != name)
        for other in others:
            yield replaced(family, case, "replica", {name: other})._replace(replicas=others)


def fewer_elements(family: Family, case: Case) -> Iterator[Case]:
    """Yield the case with one of its last elements replaced by one of the first two, if it has more than two."""
    elements = arguments(family, case, "element")
    if family.writes:
        return  # different values are easier to follow
    for late, early in product(elements[2:][-5:], elements[:2]):
        yield replaced(family, case, "element", {late: early})


def plain_replicas(family: Family, case: Case, names: Names) -> Case:
    """Return the case with the first plain names, in the same alphabetical order, because that may decide a tie."""
    plain = tuple(names.replicas[0][: len(case.replicas)])
    return replaced(family, case, "replica", zip(sorted(case.replicas), sorted(plain)))._replace(replicas=plain)


def plain_elements(family: Family, case: Case, names: Names) -> Case:
    """Return the case with plain elements and values."""
    for sort, plain in (("element", names.elements[0]), ("value", COLOURS)):
        case = replaced(family, case, sort, zip(arguments(family, case, sort), endless(plain)))
    return case


def plain_letters(family: Family, case: Case, names: Names) -> Case:
    """Return the case with letters that do not look like the names of replicas."""
    plain = cycle("".join(ALPHABETS))
    return replaced(family, case, "letter", zip(arguments(family, case, "letter"), plain))


def plain_times(family: Family, case: Case, names: Names) -> Case:
    """Return the case with the times 1, 2, … in the same order."""
    return replaced(family, case, "timestamp", zip(sorted(arguments(family, case, "timestamp")), count(1)))


def sorts(roles: Sequence[str]) -> Iterator[str]:
    """Yield what each part of an event with these roles is: "kind", "replica", "element", "value" (in a map), …"""
    yield "kind"
    for role in roles:
        if role in REPLICA_ROLES:
            yield "replica"
        elif role.endswith("element") or (role == "value" and not keyed(roles)):
            yield "element"
        else:
            yield role


def arguments(family: Family, case: Case, sort: str) -> list:
    """List the different arguments of a sort, in order of appearance."""
    parts = (pair for event in case.schedule for pair in zip(event, sorts(family.events[event[0]])))
    return [*dict.fromkeys(part for part, its_sort in parts if its_sort == sort)]


def replaced(family: Family, case: Case, sort: str, changes: Iterable[Any]) -> Case:
    """Return the case with other arguments of a sort. `changes` is a table or pairs, from old to new."""
    new, schedule = dict(changes), []
    for event in case.schedule:
        parts = zip(event, sorts(family.events[event[0]]))
        schedule.append(tuple(new.get(part, part) if its_sort == sort else part for part, its_sort in parts))
    return Case(schedule, case.replicas)
