"""Write the result of a search into a report: a counterexample, an error, a pass, or a limit that was reached."""

from collections.abc import Sequence
from typing import Literal

from ...base.messages import kinds, parts, without_kinds
from ...base.words import capitalized
from ...pictures.arguments import STEPS
from ...pictures.player import Player
from ...runs.causes import may_blame_rule
from ...runs.storage import STORAGE_LAWS
from ...runs.trace import Trace
from ...runs.verdicts import shown_step
from ...schedules.writing import sentence
from ...search.found import Found
from ...search.hunt import SHORTEST
from ...types import Family, find
from ...user_code.guard import guarded, users_call
from . import reasons
from .report import CONSEQUENCE, TRIED, Report
from .stories import replay_story
from .symptoms import other_data, unusual

ON_CARD = "network", "outside"  # the kinds of remarks on a pass that are not folded


def report_violation(report: Report, family: Family, version: type, found: Found, replicas: Sequence[str]) -> None:
    """Report a counterexample, in a player if one can show it."""
    schedule = found.schedule or ()
    trace = Trace(family, version, *found.case)
    report.reason = reasons.violation(found, trace)
    clue, evidence = ("", "") if found.law in STORAGE_LAWS else reasons.clue(trace)
    if clue:
        report.remarks.append(clue)
    if family.knows(version):  # the player cannot name a cause if only copies go wrong
        report.remarks += [text for text, kind in parts(found.note) if kind == "apart"]
    report.lead = found.summary()[0] if schedule else ""
    if found.law in STORAGE_LAWS or len(schedule) > STEPS:
        numbers = range(1, len(trace) + 1)
        report.steps = [shown_step(trace, k) for k in numbers]
        for note in (found.result, found.note):
            if note and note not in report.reason:
                report.notes.append(note)
        return
    note = without_kinds(found.note, "law", "evidence") if evidence else found.note
    if family.knows(version) and not unusual(family, found, replicas):
        evidence, note = found.note, ""  # the player names the cause
        if "law" in kinds(evidence) and family.rule != "merge" and may_blame_rule(trace):
            evidence = f"Your `{family.rule}` also has this consequence. {evidence}"
    report.more[CONSEQUENCE] = evidence
    if note:
        report.notes.append(note)
    report.label = "The shortest counterexample:" if found.how == SHORTEST else "A counterexample:"
    player = player_of(family, version, found)
    report.player, report.steps = player.html(), player.words()
    if any(family.roles(event).get("timestamp") == 0 for event in schedule):
        report.notes.append("(A phone whose clock was never set says time 0.)")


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


def report_pass(report: Report, family: str | Family, version: type, found: Found, tests: int) -> None:
    """Report a search that ran to its end and found nothing."""
    report.more[TRIED] = without_kinds(found.note, *ON_CARD)
    if report.failed:
        report.reason = reasons.failed_test(report.failed[0].name)
    elif mistake := replay_story(report, family, version):
        report.reason = mistake
    else:
        all_tests = f"all {tests} tests pass, and " if tests else ""
        report.reason = capitalized(f"{all_tests}the search found no counterexample.")
        report.solved = True
        report.remarks = [text for text, kind in parts(found.note) if kind in ON_CARD]
        if tests:  # only the five families have any, and their lessons say what to store
            remark = guarded(users_call, other_data, find(family), version).value
            if remark:
                report.remarks.append(remark)


def report_unfinished(report: Report, found: Found, seconds: float) -> None:
    """Report a search that reached a limit. That says nothing against the code, but a test that fails does."""
    report.notes.append(without_kinds(found.error, "slow"))
    report.more[TRIED] = found.note
    if report.failed:
        report.reason = reasons.failed_test(report.failed[0].name)
        return
    report.unfinished = True
    report.reason = reasons.UNFINISHED
    if "slow" in kinds(found.error):
        report.remarks.append(f"To give it more time, call `Workshop` with `seconds={4 * seconds:g}`.")
