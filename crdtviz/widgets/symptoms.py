"""Run a learner's rule to see what it returns and violates: for the choice of a hint, and to reject it early."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from inspect import getattr_static, isfunction, signature
from typing import Any

from ..base.guard import guarded, users_call
from ..base.messages import combined
from ..runs.possible import latest
from ..runs.trace import Trace
from ..schedules.events import Event
from ..search.found import Found
from ..search.random_runs import random_schedules
from ..search.swarm import more_replicas
from ..search.user_classes import signatures, takes
from ..types import Family
from ..types.displays import NO_RETURN
from ..types.operations import original


def returned(family: Family, rule: Callable, *, base: type | None = None) -> list:
    """Return all that a rule returns during a random schedule, until it fails or a second has passed.

    base: the class that the rule belongs to, by default the data type's base class.
    """
    answers: list = []

    def kept(*arguments: Any) -> Any:
        answers.append(rule(*arguments))
        return answers[-1]

    version, replicas = type("yours", (base or family.base,), {family.rule: kept}), ("a", "b")
    schedule = next(random_schedules(family, replicas, ("x", "y")))
    guarded(Trace, family, version, schedule, replicas, seconds=1)
    return answers


KINDS = {bool: "True or False", frozenset: "a set of names", dict: "a dictionary"}


def misfit(family: Family, rule: Callable) -> str:
    """Return a message if a rule returns values of a type that cannot be right, or else ""."""
    answers, fixed = returned(family, rule), vars(family.fixed)[family.rule]
    given, right = ({*map(type, some)} for some in (answers, returned(family, fixed)))
    nothing = type(None)
    # some rules change their object and return nothing; and instead of False, a rule may return None
    if nothing in given - right and (right != {bool} or given == {nothing}):
        return f"Your function returned None. {NO_RETURN}"
    kind = next((text for kind, text in KINDS.items() if right == {kind}), "")
    if kind and str in given:
        quoted = any(answer in signature(fixed).parameters for answer in answers if type(answer) is str)
        return f"Your function returned text. {'Leave out the quotes.' if quoted else f'It must return {kind}.'}"
    sets = [answer for answer in answers if type(answer) in (set, frozenset, list, tuple)]
    if right == {frozenset} and any(type(name) is not str for names in sets for name in names):
        return "Your function returned a set that contains a set. Leave out the brackets."
    return ""


def missing_self(family: Family, rule: Callable) -> str:
    """Return a message if a rule, or a method of a class, has all parameters except `self`; or else ""."""
    version = original(family.version(rule))
    if isinstance(rule, type):
        needs = {"__init__": ["me", "members"], **signatures(family)}
        if family.is_operation_based(rule):
            needs["apply"] = ["operation"]
    else:
        fixed_rule = getattr(family.fixed, family.rule)
        _, *arguments = signature(fixed_rule).parameters
        needs = {family.rule: arguments}
    for name, arguments in needs.items():
        method = getattr_static(version, name, None)
        if not isfunction(method) or takes(version, name, arguments):
            continue
        given = list(signature(method).parameters)
        if "self" not in given and len(given) == len(arguments):
            parameters = ", ".join(["self", *given])
            return f"`{name}` needs `self` as its first parameter: write `def {name}({parameters}):`."
    return ""


def faults(family: Family, version: type, schedule: Sequence[Event], replicas: Sequence[str]) -> str:
    """Return the violations in a run, as one Message with their kinds, or "" if the version cannot run the schedule."""

    def violations() -> str:
        trace = Trace(family, version, schedule, replicas)
        texts = []
        for step in zip(trace.schedule, trace.worlds, trace.worlds[1:]):
            texts += [text for _, text in family.violations(version, *step)]
        return combined(*texts, separator="; ")

    return guarded(users_call, violations, seconds=1, quiet=True).value or ""


def unusual(family: Family, found: Found, replicas: Sequence[str]) -> str:
    """Return what a counterexample needs that those of the usual mistakes do not (see hints.toml), or ""."""
    schedule = found.schedule or ()
    if not {*found.replicas} <= {*replicas, *more_replicas(replicas, 5)}:
        return "other-names"
    if latest(schedule, family) > len(schedule):
        return "large-times"
    return "many-steps" if len(schedule) > 10 else ""
