"""The width of text in matplotlib's usual font, DejaVu Sans. Figures are also laid out where matplotlib is missing."""

import unicodedata
from functools import cache, lru_cache

FONT_SIZE = 10.44  # at this size, the font is about as wide as Arial at 12, which pages stretch to the same widths

# The characters of each width, in hundredths of the font size. Of other alphabets, only the wide letters are listed.
_REGULAR = {
    24: "′",
    28: "'ijlı",
    30: "IJ",
    32: " ,.\xa0’",
    34: "/:;\\|",
    36: "-f",
    38: "ľ",
    40: "!()[]t",
    42: "r",
    46: '"',
    50: "*_`†–",
    52: "s“”",
    54: "?z",
    56: "Lc",
    58: "Fk",
    60: "vxy",
    62: "PTYaeo",
    64: "$0123456789ESbdghnpqu{}␣",
    66: "K",
    70: "ABCRVXZ",
    72: "ъ",
    74: "U",
    76: "HNм",
    78: "&DG",
    80: "OQы",
    82: "wŉ",
    84: "#+<=>^~✗✓✎×−↵⇥→÷ωю",
    86: "Фф",
    88: "M∅ΜМ",
    90: "Ыжњ",
    92: "Ħшљ",
    94: "щ",
    96: "%",
    98: "mÆæ",
    100: "@W…—",
    104: "œ",
    106: "Њ",
    108: "ŒЖШЮ",
    110: "ЉЩ",
}
_BOLD = {
    28: "′",
    32: "'",
    36: " ijl\xa0ı",
    38: ",./IJ\\|’",
    40: ":;",
    42: "-",
    44: "f",
    46: "!()[]",
    48: "tľ",
    50: "_`r†–",
    52: '"',
    54: "*",
    58: "?",
    60: "csz",
    64: "L",
    66: "vxy“”",
    68: "aek",
    70: "$0123456789EFTo",
    72: "Sbdghnpqu{}␣",
    74: "CPYZ",
    78: "ABKRVXσ",
    80: "ħπφψ",
    82: "GUдм",
    84: "#+<=>DHN^~✗✓✎×−↵⇥→÷",
    86: "OQ∅",
    88: "&ω",
    92: "ы",
    94: "wЦЪ",
    96: "њ",
    98: "Ħю",
    100: "@M…—ŉΜМФжфљ",
    102: "%",
    104: "Ы",
    106: "mæ",
    108: "ш",
    110: "Æœ",
    112: "Wщ",
    114: "Њ",
    116: "Љ",
    118: "ŒЮ",
    124: "ЖШ",
    134: "Щ",
}
_EAST_ASIAN = 115  # as wide as in a page


@cache
def _character_width(character: str, bold: bool) -> int:
    if unicodedata.category(character) in ("Mn", "Cf"):  # accents, and characters that only control the layout
        return 0
    if unicodedata.east_asian_width(character) in ("W", "F"):
        return _EAST_ASIAN
    table = _BOLD if bold else _REGULAR
    without_accents = unicodedata.normalize("NFD", character)[0]
    for wanted in character, without_accents:
        for width, characters in table.items():
            if wanted in characters:
                return width
    if character.isupper():
        return 86 if bold else 80
    return 72 if bold else 66


@lru_cache(maxsize=2000)
def text_width(text: str, bold: bool = False) -> int:
    """Return the width of a line of text."""
    hundredths = sum(_character_width(character, bold) for character in text)
    return round(hundredths * FONT_SIZE / 100)
