"""Find the replicas whose names are a word and a label, such as `Phone A` and `node 1`.

Any word can have a label. But in `add ana 2 eggs` and `ana -> ben 5`, the number is not one, so its place decides.
"""

import re
from collections.abc import Callable

from .tokens import ARROWS

LABEL = re.compile(r"[A-HJ-Z]|\d\d?")
LABELLED = re.compile(rf"\b(?P<noun>[^\W\d_]{{2,}}) (?:{LABEL.pattern})\b")
_ARROW = "|".join(ARROWS.values())
_BEFORE_A_REPLICA = re.compile(rf"(?:{_ARROW}|\b(?:to|into|onto|from|on)) ?$")
_NEXT_ARROW = re.compile(rf" ?(?:{_ARROW})")
_NEXT_WORD = re.compile(r" (\w+)")
_NEXT_NAME = re.compile(rf"(?: to| into| from)? {LABELLED.pattern}")
_CONTEXT = 12  # so many characters in front of a name are looked at


def possible_nouns(text: str) -> set[str]:
    """Return the words of a text that are followed by something like a label, in lower case."""
    return {name["noun"].lower() for name in LABELLED.finditer(text)}


def certain_nouns(text: str, is_verb: Callable[[str], object], has_times: bool) -> set[str]:
    """Return the `possible_nouns` that begin the name of a replica in at least one place of a text.

    has_times: whether the steps of the data type have times. A number at the end of a step may then be one.
    """
    nouns = set()
    for name in LABELLED.finditer(text):
        if is_verb(name["noun"]):
            continue
        if _acts(name, is_verb) or _looks_like_a_name(name, has_times):
            nouns.add(name["noun"].lower())
    return nouns


def _acts(name: re.Match[str], is_verb: Callable[[str], object]) -> bool:
    """Return whether what follows a name shows that it is a replica."""
    text, end = name.string, name.end()
    if _NEXT_ARROW.match(text, end):  # node 1 -> server
        return True
    word = _NEXT_WORD.match(text, end)
    if word and is_verb(word[1]):  # node 1 adds milk
        return True
    other = _NEXT_NAME.match(text, end)
    return other is not None and other["noun"] == name["noun"]  # merge node 1 node 2


def _looks_like_a_name(name: re.Match[str], has_times: bool) -> bool:
    """Return whether a name is like `Phone A`, `node 1's` or `-> PC 1`, and unlike `only C's` or `-> ben 5`."""
    text, (start, end) = name.string, name.span()
    has_capital = not name["noun"].islower()
    if name[0][-1].isalpha():
        return has_capital
    if text.startswith("'s", end):
        return True
    before = text[max(start - _CONTEXT, 0) : start]
    return has_capital and not has_times and bool(_BEFORE_A_REPLICA.search(before))
