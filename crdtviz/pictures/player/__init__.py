"""Pages that need no kernel, script or widget: a player that steps through a schedule, and a quiz.

`player` collects each step from the timeline, `screens` (the phones), `graph` and `rules` (code and calls); `quiz`
reads `questions.toml`. `pages` loads the HTML and the style sheets in `templates/`.
"""

from .player import Player
from .quiz import Quiz

__all__ = ["Player", "Quiz"]
