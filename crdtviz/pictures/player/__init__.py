"""Pages that need no kernel, script or widget: a player that steps through a schedule, a quiz, and two pictures.

`player` collects each step from the timeline, its `signs`, `screens` (the phones), `graph` and `rules` (code and
calls); `quiz` reads `questions.toml`. `laws` and `dots` are pictures to touch, for the four laws and the causal
context. `pages` loads the HTML and the style sheets in `templates/`, where `projector.js` fits a player to a screen.
`stand_in` shows a player or an SVG in place of a timeline figure where there is no matplotlib.

A player's page has a radio button for each step, and its button Next is part of the following step's label. Each player
is a form, which keeps its radio buttons apart without ids. A step only sets inherited custom properties, so the browser
restyles two steps instead of all.
"""

from .player import Player
from .quiz import Quiz

__all__ = ["Player", "Quiz"]
