"""Show what a search has found: in a player or, if the code has stopped, as a list of steps.

The last counterexample of each exercise is kept, so that a walkthrough can offer it.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Literal

from ..base.guard import Case
from ..pictures.player import Player
from ..schedules.writing import sentence
from ..search.found import Found
from ..types import Family
from . import reasons
from .report import Report

_last: dict[tuple, tuple[Callable, Case]] = {}  # by `_exercise`: the code that was tested, and its counterexample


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


def player_of(family: Family, version: type, found: Found) -> Player:
    """Return the player of a counterexample."""
    is_rule = family.knows(version)
    versions: dict[str, str | type] = {"yours" if is_rule else version.__name__: version}
    # with a judge, the fixed version has only one of the right results
    if not family.telling and not family.display.judge:
        versions["fixed"] = "fixed"
    code: Literal["calls", False] = "calls" if is_rule else False  # the fixed rule stays hidden
    return Player(family, *found.case, versions, end=True, graph="offered", code=code)


def report_stop(report: Report, found: Found) -> None:
    """Report a search that ended with an error or in an endless loop."""
    report.reason = reasons.stopped(found)
    if found.schedule:
        report.lead = "It happens in the last of these steps:" if found.schedule[1:] else "It happens in this step:"
        report.steps = [sentence(event) for event in found.schedule]
    if found.note:
        report.notes.append(found.note)
