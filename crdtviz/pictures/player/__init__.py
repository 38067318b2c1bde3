"""Pages that work without a kernel or scripts: a player that steps through a schedule, a quiz, `Laws` and `Dots`.

A player's page has a radio button for each step, and its button Next is part of the following step's label. Each player
is a form, which keeps its radio buttons apart without ids. A step only sets inherited custom properties, so the browser
restyles two steps instead of all.
"""

from .player import Player
from .quiz import Quiz

__all__ = ["Player", "Quiz"]
