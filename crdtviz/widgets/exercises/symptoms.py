"""Run a learner's rule and read its source, to choose a hint or a remark, or to reject the rule early."""

import ast
from collections.abc import Callable, Sequence
from inspect import getattr_static, getsource, isfunction, unwrap
from types import NoneType
from typing import Any

from ...base.messages import combined
from ...base.words import unindented
from ...runs.causes import may_blame_rule
from ...runs.possible import latest
from ...runs.trace import Trace
from ...schedules.events import Event
from ...search.found import Found
from ...search.random_runs import random_schedules
from ...search.swarm import more_replicas
from ...search.user_classes import signatures, takes
from ...types import Family
from ...types.displays import NO_RETURN
from ...types.operations import original
from ...user_code.guard import Outcome, guarded, users_call
from ...user_code.signatures import signature
from .variables import as_python, noting_variables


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
EMPTY_LOOP = "It needs a `return` after its loop, because the loop may not run at all."


def misfit(family: Family, rule: Callable) -> str:
    """Return a message if a rule returns values of a type that cannot be right, or else ""."""
    answers = returned(family, rule)
    fixed = getattr(family.fixed, family.rule)
    right = set(map(type, returned(family, fixed)))
    if NoneType in map(type, answers) and NoneType not in right:
        means_false = right == {bool} and not _lacks_return(rule)
        if not means_false:
            return f"Your function returned None. {EMPTY_LOOP if _ends_with_loop(rule) else NO_RETURN}"
    kind = next((text for kind, text in KINDS.items() if right == {kind}), "")
    for answer in answers:
        if kind and type(answer) is str:
            is_parameter = answer in signature(fixed).parameters
            remedy = "Leave out the quotes." if is_parameter else f"It must return {kind}."
            return f"Your function returned text. {remedy}"
        is_collection = type(answer) in (set, frozenset, list, tuple)
        if right == {frozenset} and is_collection and any(type(name) is not str for name in answer):
            return f"Your function returned `{as_python(answer)}`. It must return one set that contains only names."
    return ""


def _definition(rule: Any) -> ast.FunctionDef | None:
    """Return the `def` of a function; or None for a lambda, or if Python does not have the source."""
    rule = unwrap(rule)
    try:
        statement = ast.parse(unindented(getsource(rule))).body[0]
    except OSError, TypeError, SyntaxError, IndexError:
        return None
    if isinstance(statement, ast.FunctionDef) and statement.name == rule.__name__:
        return statement
    return None


def source_of(rule: Any) -> str:
    """Return the source of a function without its comments, or ""."""
    definition = _definition(rule)
    return ast.unparse(definition) if definition else ""


def _lacks_return(rule: Callable) -> bool:
    """Return whether a function is known to have no `return` at all."""
    definition = _definition(rule)
    if definition is None:
        return False
    return not any(isinstance(node, ast.Return) for node in ast.walk(definition))


def _ends_with_loop(rule: Callable) -> bool:
    """Return whether the last statement of a function is known to be a plain `for` loop."""
    match _definition(rule):
        case ast.FunctionDef(body=[*_, ast.For(orelse=[])]):
            return True
    return False


def other_data(family: Family, version: type) -> str:
    """Return a remark if a rule makes a replica store different data from the fixed version, or else ""."""
    if family.telling or not family.stores or not family.knows(version):  # tags, for example, may have any form
        return ""
    replicas = "a", "b"
    schedule = next(random_schedules(family, replicas, ("x", "y")))
    trace = Trace(family, version, schedule, replicas)
    for k, world in enumerate(trace.worlds[1:], 1):
        _, name = trace.parties(k)
        yours = "; ".join(family.stores(world[name])) or "nothing"
        fixed = "; ".join(family.stores(trace.twin.worlds[k][name])) or "nothing"
        if yours != fixed:
            example = f"In one run, a replica stores `{yours}` instead of `{fixed}`."
            return f"The screens are right, but your rule does not store the same data as the fixed version. {example}"
    return ""


def other_method(family: Family, rule: Callable) -> str:
    """Return a message if a function has the name of another method, and cannot be called as the rule; or else ""."""
    name = getattr(rule, "__name__", "")
    if not isfunction(rule) or name == family.rule or not hasattr(family.base, name):
        return ""
    if takes(family.version(rule), family.rule, _arguments_of_rule(family)):
        return ""
    problem = f"A function replaces the rule of this data type, which is `{family.rule}`."
    return f"{problem} To replace `{name}`, write a subclass of `{family.fixed.__name__}`, and pass that class."


def _arguments_of_rule(family: Family) -> list[str]:
    _, *arguments = signature(getattr(family.fixed, family.rule)).parameters
    return arguments


def missing_self(family: Family, rule: Callable) -> str:
    """Return a message if a rule, or a method of a class, has all parameters except `self`; or else ""."""
    version = original(family.version(rule))
    if isinstance(rule, type):
        needs = {"__init__": ["me", "members"], **signatures(family)}
        if family.is_operation_based(rule):
            needs["apply"] = ["operation"]
    else:
        needs = {family.rule: _arguments_of_rule(family)}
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
    """Return the violations in a run, as one Message with their kinds.

    Returns "" if the version cannot run the schedule, or if the mistake may be outside its rule.
    """

    def violations() -> str:
        trace = Trace(family, version, schedule, replicas)
        if not may_blame_rule(trace):
            return ""
        texts = []
        for step in zip(trace.schedule, trace.worlds, trace.worlds[1:]):
            texts += [text for _, text in family.violations(version, *step)]
        return combined(*texts, separator="; ")

    return guarded(users_call, violations, seconds=1, quiet=True).value or ""


def error_in(family: Family, version: type, found: Found) -> BaseException | None:
    """If a search has ended with an error, run its steps again, and return that error with its traceback."""
    if found.outcome is not Outcome.ERROR:
        return None
    with noting_variables():
        result = guarded(users_call, Trace, family, version, *found.case, seconds=5, quiet=True)
    return result.error if result.outcome is Outcome.ERROR else None


def unusual(family: Family, found: Found, replicas: Sequence[str]) -> str:
    """Return what a counterexample needs that those of the usual mistakes do not (see hints.toml), or ""."""
    schedule = found.schedule or ()
    if not {*found.replicas} <= {*replicas, *more_replicas(replicas, 5)}:
        return "other-names"
    if latest(schedule, family) > len(schedule):
        return "large-times"
    return "many-steps" if len(schedule) > 10 else ""
