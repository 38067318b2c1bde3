"""What the widgets share about a user's rule or class: how it is run, and its last counterexample.

An exercise leaves that counterexample here, so that a walkthrough can offer it without importing the search.
"""

from collections.abc import Callable, Sequence
from math import inf

from ...base.words import series
from ...types.family import Family, Version
from ...user_code import limits
from ...user_code.guard import Case, Result, guarded
from ...user_code.tracebacks import YOURS, describe

_last: dict[tuple, tuple[Callable, Case]] = {}  # by `_exercise`: the code that was tested, and its counterexample


def run_versions(action: Callable, versions: Sequence[Version]) -> tuple[Result, str]:
    """Call a function that runs some versions. Return its result and, if a user's own class fails, the problem."""
    has_users_code = any(map(callable, versions))
    result = guarded(action, seconds=limits.TAP_SECONDS if has_users_code else inf, quiet=True)
    if not result.failed:
        return result, ""
    if not has_users_code:
        raise result.error
    where = f"In step {len(result.origin.schedule)}" if result.origin.replicas else "While it was drawn"
    return result, f"{where}, {what_stopped(result, versions)}"


def what_stopped(result: Result, versions: Sequence[Version]) -> str:
    """Say which of a user's classes may have failed in a call, and how."""
    names = [getattr(version, "__name__", YOURS) for version in versions if callable(version)]
    how = "did not finish" if result.timed_out else f"stopped with {describe(result.error)}"
    return f"{series(names, 'or')} {how}"


def _exercise(family: Family, code: Callable) -> tuple:
    """Return what stays the same when a learner changes a rule or a class, and runs its cell again."""
    return family.fixed, family.network, getattr(code, "__name__", "")


def keep_counterexample(family: Family, code: Callable, case: Case) -> None:
    """Remember the counterexample for a rule or a class. A case without steps stands for none."""
    _last[_exercise(family, code)] = code, case


def kept_counterexample(family: Family, code: Callable) -> Case | None:
    """Return the counterexample that an exercise has found for exactly this rule or class, if there is one."""
    tested, case = _last.get(_exercise(family, code), (None, Case()))
    return case if tested is code and case.schedule else None
