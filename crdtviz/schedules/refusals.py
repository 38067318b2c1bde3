"""Say that lines cannot be read, and how the events of their data type are written.

No message proposes what a line may have meant: without some of its words, it would often mean something else.
"""

from __future__ import annotations

import re
from collections.abc import Sequence

from ..base.errors import ScheduleError
from ..base.words import amount, listed, short
from .events import Grammar
from .phrases import Reader, example
from .tokens import ARROWS, as_sentence, tokens_of, undecorated

REPORTED = 50  # most problems in one message
CLOCK = re.compile(r"clock.*\b(?:back|forward|fast|slow|wrong|off|skew|drift)|(?:clock|time).*\b(?:ahead|behind)")
NO_STEPS = {  # words for what is no event, and why it needs no step
    r"\b(?:not|never|cannot|fail(?:s|ed))\b|n't\b": "what does not happen",
    r"\b(?:o(?:n|ff)-?line|(?:dis|re)?connect|partition|network|wait|sleep)": "waiting, or a change of the connection,",
    r"\b(?:shows?|sees?|displays?|expect(?:s|ed)?|opens?)\b": "what a replica shows",
}
WORDS = 16  # so many at the start of a line are searched for these


def refuse(problems: Sequence[ScheduleError]) -> None:
    """Raise the first of some errors, if there are any, with a line in its message for each of them."""
    if not problems:
        return
    lines = [str(problem) for problem in problems[:REPORTED]]
    if problems[REPORTED:]:
        lines.append(f"… and {amount(len(problems) - REPORTED, 'more problem')}")
    error = problems[0]
    error.args, error.lines = ("\n".join(lines),), lines
    raise error


def explained(code: str, reader: Reader) -> str:
    """Say that a line is no step, and what to write instead."""
    code = bad_part(code, reader)
    tokens = tokens_of(as_sentence(undecorated(code).text))
    words = [token.keyword for token in tokens[:WORDS]]  # "" for one in quotes
    refused = f"{short(code)} is not understood"
    if CLOCK.search(" ".join(words)):
        return f"{refused}; {about_clocks(reader.grammar)}"
    for place, word in enumerate(words):
        if kind := "merge" if word in ARROWS else reader.kind(word):
            # after a verb, these words can be anything, as in "adds offline maps"
            return f"{refused}; {without_a_step(words[:place])}{how_to_write(reader.grammar, kind)}"
    return f"{refused}; {without_a_step(words)}{how_to_write(reader.grammar)}"


def bad_part(code: str, reader: Reader) -> str:
    """Return the first part of a line, between semicolons, that is no step; or the line, if it begins with none."""
    parts = code.split("; ")
    bad = next((part for part in parts if not reader.steps(part)), code)
    return code if bad == parts[0] else bad


def about_clocks(events: Grammar) -> str:
    """Say how to give a replica a wrong clock."""
    advice = "a wrong clock is no step: put # before the line, and use --clocks phone=+1h (in Python, clocks=)"
    if any("timestamp" in roles for roles in events.values()):
        return advice
    return f"{advice} with a data type that has times, such as lww_map"


def without_a_step(words: Sequence[str]) -> str:
    """Begin the advice on a line if some of its words are about what needs no step; or return ""."""
    for pattern, what in NO_STEPS.items():
        if re.search(pattern, " ".join(words)):
            return f"{what} needs no step, so put # before it; otherwise, "
    return ""


def how_to_write(events: Grammar, first: str = "") -> str:
    """Give an example of each kind of event, beginning with the kind `first`."""
    kinds = sorted(events, key=lambda kind: kind != first)
    examples = listed(example({kind: events[kind]}) for kind in kinds)
    return f'write steps as in {examples}, with "…" around anything that has a space or punctuation'
