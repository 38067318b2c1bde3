"""Shorten the text of a stored value, so that different values still look different."""

import re
from collections.abc import Collection, Iterator
from zlib import crc32

from ...base.words import printable

ID = re.compile(r"[\da-f][\da-f-]{23,}", re.IGNORECASE)  # such as a UUID or a hash; a time or a float is shorter
_SHORTEST_PREFIX = 6
_LONGEST_INTEGER = 32  # in digits; a UUID as a number has more
_TOKEN = re.compile(r"""'(?:\\.|[^'\\])*'|"(?:\\.|[^"\\])*"|[][(){},]""")  # a string, a bracket or a comma


def unique_length(ids: Collection[str]) -> int:
    """Return how many of their first characters are needed to tell some different ids apart."""
    length = _SHORTEST_PREFIX
    while len({one[:length] for one in ids}) < len(ids):
        length += 1
    return length


def with_short_ids(text: str, length: int) -> str:
    """Write only the first characters of each id in a text. A shortened integer ends with its power of ten."""

    def prefix(found: re.Match) -> str:
        whole: str = found[0]
        if len(whole) <= length:
            return whole
        is_integer = whole.isdigit() and not text.endswith((".", "'"), 0, found.start())
        if not is_integer:
            return f"{whole[:length]}…"
        if len(whole) <= _LONGEST_INTEGER:
            return whole
        return f"{whole[:length]}…e+{len(whole) - length}"

    return ID.sub(prefix, text)


def without_middle(text: str, most: int) -> str:
    """Leave out the middle entries of a long text, and add a checksum. Only a very long entry is itself cut."""
    if len(text) <= most:
        return text
    half = most // 2
    commas = sorted(_commas_in_long_collections(text, half))
    start, end = text[:half], text[-half:]
    if early := [comma for comma in commas if comma <= half]:
        start = text[: early[-1]] + ", "
    if late := [comma for comma in commas if comma >= len(text) - half]:
        end = text[late[0] :]
    checksum = crc32(ascii(text).encode())
    return printable(f"{start}…{end} (checksum {checksum:08x})")


def _commas_in_long_collections(text: str, length: int) -> Iterator[int]:
    """Yield the positions of the commas between the entries of each collection that is longer than `length`."""
    unclosed: list[list[int]] = []  # for each, the positions of its bracket and its commas
    for token in _TOKEN.finditer(text):
        if token[0] in "([{":
            unclosed.append([token.start()])
        elif unclosed and token[0] == ",":
            unclosed[-1].append(token.start())
        elif unclosed and token[0] in ")]}":
            bracket, *commas = unclosed.pop()
            if token.end() - bracket > length:
                yield from commas
