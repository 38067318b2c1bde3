"""Turn the bytes of a file into text. Only commands that read files import this, because it needs Beautiful Soup."""

import logging

from bs4 import UnicodeDammit

logging.getLogger("bs4.dammit").setLevel(logging.ERROR)  # it warns about an empty file


def decoding(data: bytes) -> UnicodeDammit:
    """Decode UTF-8, UTF-16 with a byte order mark, or cp1252, which is the Western encoding of Windows."""
    return UnicodeDammit(data, user_encodings=["utf-8", "cp1252"])


def decoded(data: bytes) -> str:
    """Return the text of that `decoding`."""
    return decoding(data).unicode_markup or ""
