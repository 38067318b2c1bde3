"""Choose the fonts for the texts of a figure, and replace characters that no installed font has."""

import logging
import re
import unicodedata
from collections.abc import Iterable
from itertools import groupby
from typing import Any

from matplotlib import get_cachedir, rcParams
from matplotlib.font_manager import FontProperties, findfont, get_font, get_font_names

from ...base.errors import warn
from ...base.words import isolate, short
from .shapes import Text

UNUSABLE = re.compile("Last ?Resort|Color Emoji|Blank")  # these fonts have only boxes, or nothing that can be drawn
MOST_NAMED = 10  # of the replaced words, in a warning


class Lettering:
    """The texts of one picture. A word that no font has gets a number, so that different names look different."""

    def __init__(self, texts: Iterable[str]) -> None:
        self._families = [*rcParams["font.family"], "DejaVu Sans"]  # it has signs such as ✓ that others lack
        self._placeholders: dict[str, str] = {}
        isolated = {text: isolate(text) for text in dict.fromkeys(texts)}
        characters = dict.fromkeys("".join(isolated.values()))
        self._drawable = set(_covered(self._families[0], characters))
        for character in characters:
            if character not in self._drawable and self._find_font(character):
                self._drawable.add(character)
        self._drawn = {text: self._replaced(isolated[text]) for text in isolated}
        self.font = FontProperties(family=self._families, size=1, weight="normal")
        self.bold_font = FontProperties(family=self._families, size=1, weight="bold")
        self._warn_of_placeholders()

    def prepared(self, shape: Text) -> tuple[str, FontProperties]:
        """Return a text as it is drawn, and its font, which has the size 1."""
        font = self.bold_font if "bold" in shape.style else self.font
        return self._drawn[shape.text], font

    def _replaced(self, text: str) -> str:
        drawn = ""
        for has_font, characters in groupby(text, lambda character: character in self._drawable):
            word = "".join(characters)
            drawn += word if has_font else self._placeholder(word)
        return drawn

    def _warn_of_placeholders(self) -> None:
        if not self._placeholders:
            return
        pairs = [f"{placeholder} for {short(word)}" for word, placeholder in self._placeholders.items()]
        if len(pairs) > MOST_NAMED:
            pairs[MOST_NAMED:] = ["…"]
        warn(
            f"matplotlib knows no font for some characters, so the picture shows {', '.join(pairs)}; write an "
            f".html page instead, or install a font, delete fontlist-*.json in {get_cachedir()} and restart Python"
        )

    def _placeholder(self, word: str) -> str:
        number = len(self._placeholders) + 1
        return self._placeholders.setdefault(word, f"⟨{number}⟩")

    def _find_font(self, character: str) -> bool:
        """Return whether a character can be drawn. If that takes another installed font, use that one from now on."""
        if unicodedata.category(character) == "Cf":  # these only control the layout
            return True
        if any(_covered(family, character) for family in self._families):
            return True
        logging.getLogger("matplotlib.font_manager").addFilter(_is_not_about_weight)
        for family in _installed_families():
            if _covered(family, character):
                self._families.append(family)
                return True
        return False


def _installed_families() -> list[str]:
    """Return the names of the usable fonts in a fixed order, beginning with those that are called sans-serif."""
    usable = [name for name in get_font_names() if not UNUSABLE.search(name)]
    return sorted(usable, key=lambda name: ("Sans" not in name, name))


def _covered(family: str, characters: Iterable[str]) -> list[str]:
    """Return the characters that a font has in both of the weights that pictures use."""
    found = list(characters)
    weights: Any = "normal", "bold"
    for weight in weights:
        if found:
            font = get_font(findfont(FontProperties(family=[family], weight=weight)))
            found = [character for character in found if font.get_char_index(ord(character))]
    return found


def _is_not_about_weight(record: logging.LogRecord) -> bool:
    """Many fonts have only one weight. matplotlib uses that one, but would report it for each size of text."""
    return "Failed to find font weight" not in str(record.msg)
