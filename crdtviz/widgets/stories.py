"""Replay the story with which a lesson opens, with a learner's solution next to the broken version."""

from __future__ import annotations

from typing import Any

from ..pictures.player import Player
from ..pictures.player.quiz import questions
from ..types import Family, find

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


def replay(story: dict[str, Any], version: type) -> Player:
    """Return a player of a story. Its last trace is that of `version`."""
    scene = story["family"], story["schedule"], story["replicas"]
    versions: dict[str, str | type] = {"broken": "broken", "yours": version}
    return Player(*scene, versions, end=True, explain="faults", clocks=story.get("clocks"))
