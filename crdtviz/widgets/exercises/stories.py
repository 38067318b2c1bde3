"""Replay the story with which a lesson opens, with a learner's solution next to the broken version."""

from typing import Any

from ...pictures.player import Player
from ...pictures.player.quiz import questions
from ...runs.trace import Trace
from ...types import Family, find
from ...user_code.guard import guarded, users_call
from ...user_code.tracebacks import describe
from . import reasons
from .report import Report

STORY = "an example in which the built-in broken version fails"
WHOLE_CLASSES = {"counter"}  # the data types whose own lesson asks for a whole class


def opening_story(family: str | Family, version: type) -> dict[str, Any] | None:
    """Return the first question that runs the broken version, if a version answers the exercise of that lesson."""
    if not find(family).knows(version) and family not in WHOLE_CLASSES:
        return None
    for asked in questions().values():
        versions = asked.get("versions", ())
        names = versions.values() if isinstance(versions, dict) else versions
        if asked.get("family") == family and "broken" in names:
            return asked
    return None


def replay_story(report: Report, family: str | Family, version: type) -> str:
    """Add the opening story to a report, if one fits. Return what goes wrong in it, which is usually nothing."""
    story = opening_story(family, version)
    if not story:
        return ""
    result = guarded(users_call, play, report, story, version)
    return reasons.crash(describe(result.error)) if result.failed else result.value


def play(report: Report, story: dict[str, Any], version: type) -> str:
    """Add a player of a story to a report. Return the reason if a screen of `version` is ever wrong, or else ""."""
    family, replicas = story["family"], story["replicas"]
    versions: dict[str, str | type] = {"broken": "broken", "yours": version}
    player = Player(family, story["schedule"], replicas, versions, end=True, explain="faults")
    report.player, report.steps = player.html(), player.words()
    report.lead = f"Here is {STORY}, with your code next to it:"
    yours = player.traces[-1]
    if wrong := yours.wrong_steps():
        return reasons.wrong_screen(Trace(family, version, yours.schedule[: wrong[0]], replicas))
    return ""
