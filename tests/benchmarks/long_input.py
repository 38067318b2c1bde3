"""Measure how the time to read a line grows with its length. A test cannot count the work of a regular expression."""

from time import process_time

from tests.schedules.forms import PIECES, read_long_line

SHORT, LONG = 6_000, 60_000  # characters


def seconds(piece: str, length: int) -> float:
    """Return the processor time that it takes to read or to refuse a line that repeats a piece."""
    began = process_time()
    read_long_line(piece, length)
    return process_time() - began


def main() -> str | None:
    """Print the times. Return a sentence if one of them grows much faster than the length."""
    too_slow = []
    for piece in PIECES:
        short, long = seconds(piece, SHORT), seconds(piece, LONG)
        print(f"  {piece!r}: {short:.2f} s for {SHORT:,} characters, {long:.2f} s for {LONG:,}", flush=True)
        if long > 30 * short + 0.1:  # the square would be 100 times as much
            too_slow.append(repr(piece))
    if too_slow:
        return f"The time grows faster than the length of a line of {', '.join(too_slow)}."
    return None
