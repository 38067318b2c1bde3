"""The markers of replicas in a merge graph. Each is on the box of its replica's state."""

from collections.abc import Sequence
from functools import lru_cache
from typing import NamedTuple

from ..primitives.shapes import LEADING, Rect, Shape, Text, badge, moved, shortened

_PAD = 3.5  # on both sides of the name
_MARGIN = 1  # on both sides of a token
_HEIGHT = LEADING + 1


class Token(NamedTuple):
    """The marker of a replica: its frame, its name and, if its screen is wrong, a cross."""

    rect: Rect
    text: Text
    cross: tuple[Shape, ...] = ()

    @property
    def shapes(self) -> list[Shape]:
        """Its shapes, from back to front."""
        return [self.rect, self.text, *self.cross]


@lru_cache(maxsize=1000)  # a replica stays on its box for most steps
def placed(token: Token, x: float, y: float) -> Token:
    """Return a token moved from (0, 0) to (x, y)."""
    rect = token.rect._replace(x=token.rect.x + x, y=y)
    text = token.text._replace(x=token.text.x + x, y=y)
    return Token(rect, text, tuple(moved(token.cross, x, y)))


@lru_cache
def token_of(name: str, colour: str, *, is_wrong: bool, has_left: bool) -> Token:
    """Return the token of a replica at (0, 0). If the replica has left, it is only an outline."""
    label = shortened(name, 15)
    if has_left and not is_wrong:
        label += " (gone)"
    style, ink = ("departed", "bold quiet") if has_left else ("token", "bold light")
    text = Text(_MARGIN + _PAD, 0, label, ink, anchor=0.5)
    width = text.width + 2 * _PAD
    rect = Rect(_MARGIN, 0, width, _HEIGHT, style, colour, radius=7)
    if not is_wrong:
        return Token(rect, text)
    ground, sign = moved(badge("✗", pad=2), rect.right - 1, 0)
    assert isinstance(ground, Rect)
    rect = rect._replace(width=ground.right - rect.x)
    ground = ground._replace(height=_HEIGHT)
    return Token(rect, text, (ground, sign))


def tokens_width(tokens: Sequence[Token]) -> float:
    """Return the room for some tokens."""
    return sum(token.rect.width + 2 * _MARGIN for token in tokens)


def halves(tokens: Sequence[Token]) -> tuple[Sequence[Token], Sequence[Token]]:
    """Return the tokens on the left of the dot, and those on its right."""
    middle = (len(tokens) + 1) // 2
    return tokens[:middle], tokens[middle:]
