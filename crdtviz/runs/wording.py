"""Write what a screen shows as text, so that two different screens never read the same."""

from typing import Any

from ..base.words import series, shown, shown_item


def items(view: list[Any]) -> str:
    """Return what a screen shows, for use in a sentence: "eggs and milk", or "nothing"."""
    texts = [shown_item(item) for item in view]
    return series(texts) if view else "nothing"


def contrast(one: list[Any], other: list[Any]) -> tuple[str, str]:
    """Return two views as `items` does. If they differ but would read the same, each item is followed by its type."""
    first, second = items(one), items(other)
    if first != second or one == other:
        return first, second
    first, second = with_types(one), with_types(other)
    if first == second:
        second += ", which looks the same but is not equal"
    return first, second


def with_types(view: list[Any]) -> str:
    """Return what a screen shows, with the type of each item: "1 (str)"."""
    return items([f"{shown(item)} ({type(item).__name__})" for item in view])
