"""Compare the spellings of names."""

import unicodedata
from collections.abc import Collection

from ...base.errors import CHARACTERS
from ...base.words import common_start

KEYBOARD = "qwertyuiop asdfghjkl zxcvbnm"


def folded(name: str) -> str:
    """Return a name without what is easily overlooked: capital letters, spaces at its ends, another form of letters."""
    return unicodedata.normalize("NFKC", name[: CHARACTERS + 1]).casefold().strip(" .")


def as_listed(name: str, replicas: Collection[str]) -> str:
    """Return the only replica that differs from a name just in case, as "ana" does from "Ana"; or else the name."""
    alike = [replica for replica in replicas if replica.lower() == name.lower()]  # not casefold: ß is not ss
    return alike[0] if len(alike) == 1 else name


def same_name(one: str, other: str, idle: bool) -> bool:
    """Return whether `one` is probably a typing error for `other`.

    idle: whether it sends its state before it has done or received anything. A weaker likeness is then enough.
    """
    start = common_start(one, other)
    backwards = [name[start:][::-1] for name in (one, other)]
    end = common_start(*backwards)
    shorter = min(len(one), len(other))
    wrong, right = one[start : len(one) - end], other[start : len(other) - end]
    follows_a_letter = one[:start][-1:].isalpha()
    if not (wrong + right).islower() or not follows_a_letter or shorter < 4:
        return False  # node-a and node-b, phone1 and phone2
    if len(wrong) == len(right) == 2:
        return wrong == right[::-1]
    if {len(wrong), len(right)} == {0, 1}:  # a letter is missing
        return idle or (end > 0 and shorter > 4)
    if len(wrong) == len(right) == 1 and end > 0:
        is_next_key = wrong + right in KEYBOARD or right + wrong in KEYBOARD
        return idle or shorter > 5 or (is_next_key and shorter > 4)
    return False
