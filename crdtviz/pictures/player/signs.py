"""What a player's timeline shows where it has no room for all words: signs, and their meanings for the legend."""

from collections.abc import Sequence
from typing import Any, NamedTuple

from ...base.words import series
from ...schedules.events import Event
from ..timelines.content import LABEL

Step = dict[str, Any]  # a column of a Timeline

# Estimated widths in pixels, for a wide font. NAMES includes column 0; the others are parts of an event's label.
NAMES, PADDING, CHARACTER, SIGN, FLAG = 165, 20, 8, 14, 20
SHORT_ITEM = 48  # a label with a sign and the first characters of its item
ARROWS = {"down": "↓", "up": "↑"}
SLANTED_ARROWS = {"down": "↘\ufe0e", "up": "↗\ufe0e"}  # U+FE0E: as text, not as an emoji
OTHER = "◆"
# What the legend calls each kind of event, unless it uses the name of the kind
MEANINGS = {
    "rem": "remove",
    "ack": "acknowledgement",
    "observe": "report from outside",
    "depart": "leave",
    "reset": "lose all data",
}


class Widths(NamedTuple):
    """The widths in pixels below which a timeline has to leave something out."""

    words: int  # below this, messages show only their arrows
    details: int  # below this, updates leave out their times, and long items are shortened
    items: int  # below this, all events show only their signs


def timeline_widths(steps: Sequence[Step]) -> Widths:
    """Return the widths for some steps, of which the first is the start."""
    words = details = items = NAMES
    for step in steps[1:]:
        label = _label_width(step)
        words += label
        if any(mark["flag"] for mark in step["marks"]):
            words += FLAG
        if step["flow"]:
            label = PADDING + SIGN
        details += label
        items += min(label, SHORT_ITEM)
    return Widths(words, details, items)


def _label_width(step: Step) -> int:
    sign, text = step["does"]
    width = PADDING + CHARACTER * min(len(text), LABEL)
    if sign:
        width += SIGN
    return width


def _arrows(step: Step) -> dict[str, str]:
    """Return the arrows for a message, by their directions. They are slanted if it left at an earlier step."""
    return ARROWS if step["sent"] is None else SLANTED_ARROWS


def sign_of(step: Step) -> str:
    """Return the sign that stands for an event if there is no room for its words."""
    sign: str = step["does"][0]
    if sign:
        return sign
    if not step["flow"]:
        return OTHER
    direction, _ = step["way"]
    return _arrows(step)[direction]


def sign_meanings(
    steps: Sequence[Step],
    schedule: Sequence[Event],
) -> list[tuple[str, str]]:
    """Return the signs of a schedule with their meanings, as in ("↓ ↑", "merge"). The first step is the start."""
    meanings: dict[str, set[str]] = {}
    for step, event in zip(steps[1:], schedule):
        sign = sign_of(step)
        arrows = _arrows(step).values()
        if sign in arrows:  # both directions mean the same
            sign = " ".join(arrows)
        meaning = _meaning(step, event)
        meanings.setdefault(sign, set()).add(meaning)
    entries = []
    for sign, words in meanings.items():
        text = series(sorted(words), "or")
        entries.append((sign, text))
    return entries


def _meaning(step: Step, event: Event) -> str:
    """Return what the legend calls an event."""
    kind: str = event[0]
    if kind in ("merge", "deliver"):  # their words depend on whether states or operations are sent
        words: str = step["does"][1]
        return words
    return MEANINGS.get(kind, kind)
