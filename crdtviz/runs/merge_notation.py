"""Write the merges in the text of a schedule as arrows, and back. Comments stay."""

from contextlib import suppress

from ..base.errors import ScheduleError
from ..schedules.parsing.formats import own_lines, split_words, without_comment
from ..schedules.reading import parse_text
from ..schedules.writing import quoted
from ..types import Family

MERGE, ARROW = "merge {} {}", "{} -> {}"  # two ways to write the same event


def with_arrows(text: str, family: Family) -> str:
    """Write each `merge ana ben` in a schedule as `ana -> ben`.

    Arrows make `read_schedule` take all lines for sentences. If that would misread a name, the merges stay as they are.
    """
    arrows = respelled(text, MERGE, ARROW)
    own = own_lines(text, family.events)
    if not own or arrows == text:
        return arrows
    try:
        return arrows if parse_text(arrows, family.events) == own.events else text
    except ScheduleError:
        return text


def without_arrows(text: str) -> str:
    """Undo `with_arrows`."""
    return respelled(text, ARROW, MERGE)


def own_or_typed(text: str, family: Family) -> str:
    """Return a schedule in our own format if only its arrows differ from that, and else as it was typed."""
    plain = without_arrows(text)
    return plain if own_lines(plain, family.events) else text


def respelled(text: str, old: str, new: str) -> str:
    """Rewrite the lines that have exactly the form `old` in the form `new`. Each form has places for two names."""
    lines = []
    for line in text.split("\n"):
        code = without_comment(line).rstrip()
        with suppress(ScheduleError):  # a quote is missing
            words = zip(old.split(), split_words(code, ""))
            names = [quoted(word) for part, word in words if part == "{}"]
            if len(names) == 2 and code == old.format(*names):
                line = new.format(*names) + line[len(code) :]
        lines.append(line)
    return "\n".join(lines)
