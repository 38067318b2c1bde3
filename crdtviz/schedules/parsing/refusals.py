"""Say that lines cannot be read, and how the events of their data type are written.

No message proposes what a line may have meant: without some of its words, it would often mean something else.
"""

import re
from collections.abc import Sequence
from contextlib import suppress

from ...base.errors import ScheduleError, located
from ...base.words import amount, short
from ..events import Grammar, has_times, with_common
from .doubts import Doubt
from .phrases import Reader
from .samples import NamesByRole, sample_step
from .tokens import ARROWS, Token, as_sentence, tokens_of, undecorated

REPORTED = 50  # most problems in one message
CLOCK = re.compile(r"clock.*\b(?:back|forward|fast|slow|wrong|off|skew|drift)|(?:clock|time).*\b(?:ahead|behind)")
SET_CLOCK = re.compile(r"\bclock\b.*\d")
REMOVE = re.compile(r"(?:\S+ )?(?:rem|remove|delete|clear)[sd]?(?: |$)")
LEFT_OUT = {  # patterns for steps that no model has, each with the reason and the remedy
    r"(?:re)?join \S+|\S+ (?:re)?join(?:s|ed)?": (
        "no replica joins later, because each one exists from the start; just use its name in a step"
    ),
    r"(?:\S+ ){0,2}heal(?:s|ed)?(?: \S+){0,2}": (
        "there is no partition to heal, because replicas never sync by themselves; write phone <-> tablet for each pair"
    ),
    r"(?:sync|merge|\S+ <?->) (?:all|every\w+).*|(?:all|every\w+)(?: \w+)? (?:sync|merge)s?": (
        "no step reaches all replicas at once; write an arrow for each pair, as in phone <-> tablet"
    ),
}
NO_STEPS = {  # words for what is no event, and why it needs no step
    r"\b(?:not|never|cannot|fail(?:s|ed))\b|n't\b": "what does not happen",
    r"(?:->|<-|\bmessage\b).*\b(?:lost|dropped)$": "a message that gets lost",
    r"\b(?:o(?:n|ff)-?line|(?:dis|re)?connect|partition|network|wait|sleep)": "waiting, or a change of the connection,",
    r"\b(?:shows?|sees?|displays?|expect(?:s|ed)?|opens?)\b": "what a replica shows",
}
WORDS = 16  # so many at the start of a line are searched for these
STEP_WORDS = range(2, 8)  # the usual lengths of a step


class NotUnderstood(ScheduleError):
    """A line that is not a step. `check_event` ends its message with examples, which have the schedule's names."""

    kind = ""  # of the event that the line mentions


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


def refuse_guesses(doubts: Sequence[Doubt]) -> None:
    """Raise ScheduleError for the doubts about what a step means, if there are any."""
    refuse([located(doubt.place, doubt.reason) for doubt in doubts if not doubt.natural])


def check_separated(code: str, reader: Reader) -> None:
    """Raise ScheduleError if a line that cannot be read begins with two steps that have no semicolon between them."""
    code = undecorated(code).text
    tokens = [token for token in tokens_of(code) if token.keyword not in ("and", "then")]
    for first in step_lengths(tokens, reader):
        if step_lengths(tokens[first:], reader):
            step = code[: tokens[first - 1].end]
            raise ScheduleError(f"another step seems to follow {short(step)}; put a semicolon between two steps")


def step_lengths(tokens: Sequence[Token], reader: Reader) -> list[int]:
    """Return each n for which the first n tokens form a step."""
    lengths = []
    for length in STEP_WORDS:
        with suppress(ScheduleError):
            if length <= len(tokens) and reader.sentence(tokens[:length], ""):
                lengths.append(length)
    return lengths


def not_understood(code: str, reader: Reader) -> ScheduleError:
    """Return the error for a line that is not a step. It says what to write instead."""
    tokens = tokens_of(as_sentence(undecorated(code).text))
    words = [token.keyword for token in tokens[:WORDS]]  # "" for one in quotes
    refused = f"{short(code)} is not understood"
    if reason := left_out(words, reader.grammar):
        return ScheduleError(f"{refused}; {reason}")
    kind = ""
    for place, word in enumerate(words):
        if word in ARROWS:
            kind = "merge"
            break
        if kind := reader.kind(word) or "":
            words = words[:place]  # after a verb, they can be anything, as in "adds offline maps"
            break
    error = NotUnderstood(f"{refused}; {without_a_step(words)}")
    error.kind = kind
    return error


def left_out(words: Sequence[str], events: Grammar) -> str:
    """If the words of a line ask for something that a model leaves out, say so, and what to do; or return ""."""
    line = " ".join(words)
    if has_times(events) and CLOCK.search(line):
        advice = "put # before the line, and use --clocks phone=+1h (in Python, clocks=)"
        return f"a wrong clock is not a step: {advice}, or write the times that this clock shows into the steps"
    if not has_times(events) and (CLOCK.search(line) or SET_CLOCK.search(line)):
        return "this data type has no clocks; leave the step out, or use --clocks with a data type such as lww_map"
    if "write" in events and "rem" not in events and REMOVE.match(line):
        return "a register has no remove; write a new value, which replaces those that its writer has seen"
    for pattern, reason in LEFT_OUT.items():
        if re.fullmatch(pattern, line):
            return reason
    return ""


def without_a_step(words: Sequence[str]) -> str:
    """Begin the advice on a line if some of its words are about what needs no step; or return ""."""
    for pattern, what in NO_STEPS.items():
        if re.search(pattern, " ".join(words)):
            return f"{what} needs no step, so put # before it; otherwise, "
    return ""


def how_to_write(events: Grammar, first: str = "", *, names: NamesByRole) -> str:
    """Give an example of each kind of event, beginning with the kind `first`. For the `names`, see `present_names`."""
    events = with_common(events)
    kinds = sorted(events, key=lambda kind: kind != first)
    examples = ", ".join(sample_step(kind, events[kind], names) for kind in kinds)
    marks = 'a semicolon between two steps, and "…" around a name with a space or punctuation'
    return f"write steps as in {examples}, with {marks}"
