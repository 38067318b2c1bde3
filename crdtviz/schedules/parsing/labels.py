"""Find the replicas whose names are a word and a label, such as `Phone A` and `node 1`.

Any word can have a label. But in `add ana 2 eggs` and `ana -> ben 5`, the number is no label, so its place decides.
"""

import re
from collections.abc import Callable

from .tokens import ARROWS

type _KindOf = Callable[[str], str | None]  # returns the kind of event that a verb stands for

LABEL = re.compile(r"[A-HJ-Z]|\d\d?")
LABELLED = re.compile(rf"\b(?P<noun>[^\W\d_]{{2,}}) (?:{LABEL.pattern})\b")
_ARROW = "|".join(ARROWS.values())
_BEFORE = re.compile(rf"(?:{_ARROW}|\w+)(?= ?\Z)")
_AFTER = re.compile(rf" ?({_ARROW}|'s\b|\w+)")
_NEXT_NAME = re.compile(rf"(?: to| into| from)? {LABELLED.pattern}")
_BEFORE_AN_OBJECT = ("to", "into", "onto", "from", "on")
_LONGEST_VERB = 15  # so many characters before a name are searched for its neighbour


def possible_nouns(text: str) -> set[str]:
    """Return the words of a text that may have a label, in lower case."""
    nouns = set()
    for name in LABELLED.finditer(text):
        before, after = _neighbours(name)
        begins_an_item = name[0].islower() and before and after not in ("", "at", "by", *_BEFORE_AN_OBJECT)
        if not begins_an_item:  # as in `add ana 2 eggs`
            nouns.add(name["noun"].lower())
    return nouns


def certain_nouns(text: str, kind_of: _KindOf, has_times: bool) -> set[str]:
    """Return the words that have a label in at least one place of a text, in lower case.

    has_times: whether the steps of the data type have times. A number at the end of a step may then be one.
    """
    nouns = set()
    for name in LABELLED.finditer(text):
        if kind_of(name["noun"]):
            continue
        if _acts(name, kind_of) or _looks_like_a_name(name, has_times):
            nouns.add(name["noun"].lower())
    return nouns


def _neighbours(name: re.Match[str]) -> tuple[str, str]:
    """Return the word or arrow before a name, and the one after it. Where there is none, return ""."""
    text, (start, end) = name.string, name.span()
    before = _BEFORE.search(text[max(start - _LONGEST_VERB, 0) : start])
    after = _AFTER.match(text, end)
    return before[0] if before else "", after[1] if after else ""


def _acts(name: re.Match[str], kind_of: _KindOf) -> bool:
    """Return whether its place shows that a name is that of a replica."""
    before, after = _neighbours(name)
    if re.fullmatch(_ARROW, after) or kind_of(after):  # node 1 -> server, node 1 adds milk
        return True
    if kind_of(before) == "merge" and after.isalpha() and after != "at":  # merge node 1 server
        return True
    other = _NEXT_NAME.match(name.string, name.end())
    return other is not None and other["noun"] == name["noun"]  # ack node A node B


def _looks_like_a_name(name: re.Match[str], has_times: bool) -> bool:
    """Return whether a name is like `Phone A`, `node 1's` or `-> PC 1`, and unlike `only C's` or `-> ben 5`."""
    before, after = _neighbours(name)
    has_capital = not name["noun"].islower()
    if name[0][-1].isalpha():
        return has_capital
    is_object = before in _BEFORE_AN_OBJECT or bool(re.fullmatch(_ARROW, before))
    return after == "'s" or (is_object and has_capital and not has_times)
