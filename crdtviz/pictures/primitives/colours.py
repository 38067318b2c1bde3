"""The colours of replicas and of mistakes, in pages and in printed pictures."""

from collections.abc import Sequence
from itertools import cycle

# One for each of the most replicas that a picture can have. Red and green are for verdicts.
REPLICAS = ("#0072b2", "#c98a00", "#a855c8", "#00a0c0", "#8a6a50", "#6a62e0", "#d070b8", "#64788c")
LANES = {f"lane-{number}": colour for number, colour in enumerate(REPLICAS)}  # see `lane` in types/notation.py
NOBODY = "#6b6b6b"
RIGHT = "#166b3a"
WRONG = "#8d231d"


def replica_colours(names: Sequence[str]) -> dict[str, str]:
    """Return the colour of each replica, which is the same in every picture."""
    return dict(zip(names, cycle(REPLICAS)))


def field_colour(state: str) -> str:
    """Return the colour of the replica that a field belongs to, given the field's state."""
    return next((LANES[word] for word in state.split() if word in LANES), NOBODY)
