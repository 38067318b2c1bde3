"""Split a line of a schedule: first remove what stands around its event, then split the rest into tokens.

Text in quotes is one token, and nothing in it is changed. All of this takes time in proportion to the line's length.
"""

import re
import unicodedata
from collections.abc import Sequence
from functools import lru_cache
from itertools import pairwise
from typing import Literal, NamedTuple

from .dates import CLOCK, MOMENT

INVISIBLE = "\u200b\u200e\u200f\u2060\ufeff\u2066\u2067\u2068\u2069\u202a\u202b\u202c\u202d\u202e"
SPACES = str.maketrans("\xa0\u202f\u2007\u2009\u3000", " " * 5, INVISIBLE)
QUOTES = str.maketrans("“”„‟«»‘’‚‛", '"' * 6 + "'" * 4)
CURLY = re.compile(r"""("[^"\n]*")|“([^"“”\n]*)”|[“”„‟«»‘’‚‛]""")
ACCENTS = re.compile(r".?[^\0-\x7f]{1,400}")  # in pieces, because composing a long run takes quadratic time
COLOURS = re.compile(r"\x1b(?:\[[0-?]*[ -/]*[@-~]|\][^\x07\x1b]*(?:\x07|\x1b\\))")
IN_FRONT = re.compile(  # a time before an event; a small number is one only after a word that says so
    rf"\[?(?:at )?(?:t=|@|time )?({MOMENT}|{CLOCK}|\d{{9,}}(?:\.\d+)?|(?:(?<=[=@])|(?<=at )|(?<=time ))\d+)\]?[,:]?\s+",
    re.IGNORECASE,
)
NO_ARROW = r"(?=\s)(?!\s*-+>)"  # in `1 -> 2`, the 1 is a replica, not the number of a step
# The logger in a line such as `INFO:root:ana adds milk`. Unless it has a default name, it may be a replica.
# In `INFO:error:`, the second word is not a logger, but a MARK of its own.
LOGGER = r"(?:root|__main__|(?!error|warn)(?P<logger>[^\W\d][\w.-]*)):(?=\S)"
# The logger in `app - INFO - ana adds milk`, the format of Python's logging cookbook
_DASHED_LOGGER = r"(?:root|__main__|(?P<dashed>[^\W\d][\w.-]*)) -(?= (?-i:DEBUG|INFO|WARNING|ERROR|CRITICAL) - )"
MARK = re.compile(  # what can stand before an event: a bullet, a number, a word of a log
    rf"(?:{_DASHED_LOGGER}|[>|*•●○◦▪–—]+|[+$-]+(?!\d)|\[[ xX✓]?\]|\(?\d+[.):](?!\d)|step\s+\d+[.:)]?|\d+{NO_ARROW}"
    rf"|(?:then|next|finally|on),?{NO_ARROW}|\[\s*\d+\.\d+\]"
    rf"|\[?(?:debug|info|notice|(?-i:TRACE)|(?P<trouble>warn(?:ing)?|error|(?-i:CRITICAL|FATAL)))"
    rf"(?:\]:?|:(?:{LOGGER})?|{NO_ARROW}))\s*",
    re.IGNORECASE,
)
_LABEL = re.compile(r"(?:step\s+|\()?0?(\d{1,9})[.):]?\s*", re.IGNORECASE)  # a MARK that numbers its line
TICK = re.compile(r"\[?[tT](\d{1,9})\]?[,:]?\s+")  # a time such as `t1`, unless that is the replica
# A MARK that cannot be a name: a bullet, a log level in capitals, or a logger, as in `info:root:` and `app - `
_NO_NAME = re.compile(r"\W.*\s|[A-Z]{4}.*|[a-zA-Z]+:\S*|.* - ")
LEVELS = {"TRACE", "DEBUG", "INFO", "NOTICE", "WARN", "WARNING", "ERROR", "CRITICAL", "FATAL"}
EMPHASIS = re.compile(r"""("[^"]*"|`[^`]*`|(?<!\w)'[^']*')|(?<![\w*])(\*\*?)([^\s*](?:[^*]*[^\s*])?)\2(?![\w*])""")
WRAPPED = re.compile(r"""`+([^`]*)`+|"([^"]*)"|\(([^()]*)\)|\[([^\[\]]*)\]""")  # a whole line
TAGGED = re.compile(r"[\[<]([^\[\]<>]+)[\]>]:?\s+")  # [phone] add milk
CALL = re.compile(r"(?:([^\s.()]+)\.)?(\w+)\s*\((.*)\);?")

ARROWS = {"<->": r"<[-=]{1,9}>|[↔⇔⟷]", "->": r"[-=]{1,9}>|[→⇒⟶➜]", "<-": r"<[-=]{1,9}|[←⇐⟵]"}
PUNCTUATION = "|".join([*ARROWS.values(), "[=;]", r"(?:[:.]|(?<=[^\s=,])'s)(?!\S)"])
TOKEN = re.compile(
    rf"""(?P<mark>{PUNCTUATION}|@(?=\s*\d))
    |(?P<quoted>"(?:[^"]|"")*"|'[^']*'(?!\w)|`[^`]*`)
    |(?P<word>(?-x:{MOMENT}|{CLOCK})(?=[\s,;|]|\.?$|\.\s)|(?:(?!{PUNCTUATION})[^\s,|])+)""",
    re.IGNORECASE | re.VERBOSE,
)


class Token(NamedTuple):
    """A word, text in quotes (without them), or a mark such as an arrow or a colon; and its place in the line."""

    text: str
    sort: Literal["word", "quoted", "mark"] = "word"
    start: int = 0
    end: int = -1  # without a place, a token touches no other

    @property
    def keyword(self) -> str:
        """The token as the table of forms writes it. Text in quotes is never a keyword."""
        if self.sort == "word":
            return self.text.lower()
        if self.sort == "quoted":
            return ""
        return _keyword_of_mark(self.text)


@lru_cache(maxsize=100)  # a long line has the same few marks very often
def _keyword_of_mark(text: str) -> str:
    for arrow, ways in ARROWS.items():
        if re.fullmatch(ways, text):
            return arrow
    return text.lower()


class Line(NamedTuple):
    """A line without its bullets, numbers and other decoration."""

    text: str
    time: str = ""  # the time that stood in front of it
    trouble: str = ""  # a word in front of it, such as ERROR, which suggests that the step failed
    maybe_name: str = ""  # the last marks before the text, if they can be a name after all, as in `1 adds milk`
    label: str = ""  # the number that stood in front of it
    logger: str = ""  # the name of its logger, unless that is a default one


def plain_text(text: str) -> str:
    """Return a text without terminal colours and invisible characters, with plain quotes and composed accents."""
    plain = CURLY.sub(straight, COLOURS.sub("", text).translate(SPACES))
    return ACCENTS.sub(lambda found: unicodedata.normalize("NFC", found[0]), plain)


def straight(found: re.Match[str]) -> str:
    """Replace the curly quotes that `CURLY` found, but nothing between two double quotes."""
    if found[2] is not None:
        return f'"{found[2]}"'
    return found[1] or found[0].translate(QUOTES)


def undecorated(line: str) -> Line:
    """Remove emphasis, what stands before the event, the full stop after it, and brackets or quotes around it."""
    line = EMPHASIS.sub(lambda found: found[1] or found[3], line).strip()
    start, name_start, time, trouble = 0, len(line), "", ""
    label = logger = ""
    while found := IN_FRONT.match(line, start) or MARK.match(line, start):
        if found.re is IN_FRONT:
            time = found[1]
        else:
            trouble = found["trouble"] or trouble
            logger = found["logger"] or found["dashed"] or logger
        if number := _LABEL.fullmatch(found[0]):
            label = number[1]
        if not _NO_NAME.fullmatch(found[0]):
            name_start = start
        start = found.end()
    text = line[start:]
    if not text.endswith(".."):
        text = text.removesuffix(".")
    if found := WRAPPED.fullmatch(text):
        text = "".join(filter(None, found.groups()))
    return Line(text.strip(), time, trouble, line[name_start:start], label, logger)


def as_sentence(text: str) -> str:
    """Rewrite `phone.add("milk")` and `[phone] add milk` as `phone: add …`. Any other text stays as it is."""
    if call := CALL.fullmatch(text):
        receiver, method, arguments = call.groups()
        return f"{receiver}: {method} {arguments}" if receiver else f"{method} {arguments}"
    if tag := TAGGED.match(text):
        return f"{tag[1]}: {text[tag.end() :]}"
    return text


def tokens_of(text: str) -> list[Token]:
    """Split a text into tokens. Spaces, commas and bars only separate them."""
    tokens = []
    for found in TOKEN.finditer(text):
        if found["quoted"]:
            inside = found[0][1:-1].replace('""', '"') if found[0].startswith('"') else found[0][1:-1]
            tokens.append(Token(inside, "quoted", *found.span()))
        else:
            tokens.append(Token(found[0], "mark" if found["mark"] else "word", *found.span()))
    return tokens


def joined(tokens: Sequence[Token]) -> str:
    """Return the text of some tokens, with a space between those that do not touch."""
    text = tokens[0].text
    for before, token in pairwise(tokens):
        text += token.text if before.end == token.start else f" {token.text}"
    return text
