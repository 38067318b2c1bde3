"""Turn a failing run into a counterexample that people can follow, and that a Trace reproduces."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import suppress
from functools import partial

from ..runs.storage import STORAGE_LAWS
from ..runs.trace import Trace
from .found import Found, explained
from .simplify import simplifications
from .swarm import Names
from .trial import Case, Subject, failure
from .user_classes import check_repeatable

CAUSE = "A longer schedule leads to a wrong screen. The mistake that causes it appears"  # … after 3 steps:


def violates(subject: Subject, law: str, case: Case) -> bool:
    """Return whether a case is a counterexample to a law."""
    if law not in STORAGE_LAWS:
        return bool(failure(subject._replace(law=law), case))
    with suppress(Exception):  # an event depends on one that was removed
        return Trace(subject.family, subject.version, *case).fails(law)
    return False


def simpler_finds(subject: Subject, names: Names, found: Found) -> Iterator[Found]:
    """Yield simpler and simpler finds. For a rule, they end where it first violates the invariant."""
    if found.law == "frees":
        return  # with fewer confirmations, a careful class would be right to wait
    case = Case(found.schedule or (), found.replicas)
    if found.law == "shows" and subject.family.knows(subject.version):
        cause = failure(subject._replace(law="own"), case)
        if cause and len(cause.schedule) < len(case.schedule):
            case, found = cause, found._replace(schedule=cause.schedule, law="own", how=CAUSE)
            yield found
    for simpler in simplifications(subject.family, case, names, partial(violates, subject, found.law)):
        yield found._replace(schedule=simpler.schedule, replicas=simpler.replicas)


def replayed(subject: Subject, found: Found, elements: Sequence[str]) -> Found:
    """Run a find as its regression test will, and describe it. Raises what the class raises."""
    family, version, law = subject.family, subject.version, found.law
    trace = Trace(family, version, found.schedule, found.replicas)
    if law in STORAGE_LAWS:  # it was found with a Trace
        return explained(found, trace)
    if not trace.fails(law):
        law = "isolated"  # a trial differs from a Trace only in that it makes no copies
    elif law == "shows" and not trace.wrong(len(trace)):
        first = next(k for k in range(len(trace)) if trace.wrong(k))
        trace = Trace(family, version, trace.schedule[:first], trace.replicas)
    check_repeatable(family, version, trace.replicas, trace.schedule, law, elements, passed_first=False)
    return explained(found._replace(schedule=tuple(trace.schedule), law=law), trace)
