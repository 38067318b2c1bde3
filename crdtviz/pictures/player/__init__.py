"""Pages that need no kernel, script or widget: a player that steps through a schedule, and a quiz."""

from .player import Player
from .quiz import Quiz

__all__ = ["Player", "Quiz"]
