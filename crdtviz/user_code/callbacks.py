"""Call a user's callback with the arguments that it takes."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress
from inspect import Parameter, signature

from .guard import forget_origin


def with_four_arguments(progress: Callable) -> Callable:
    """Return a function of four arguments that calls `progress` with all of them, or with the first three."""
    count, keyword = 3, ""
    if fourth := _fourth_argument(progress):
        if fourth.kind is Parameter.KEYWORD_ONLY:
            keyword = fourth.name
        else:
            count = 4

    def call(*numbers: int) -> None:
        named = {keyword: numbers[3]} if keyword else {}
        try:
            progress(*numbers[:count], **named)
        except BaseException as error:
            forget_origin(error)  # the callback may run a class of its own
            raise

    return call


def _fourth_argument(progress: Callable) -> Parameter | None:
    """Return the fourth argument of a function that needs it, or has exactly four that can be given by position."""
    with suppress(ValueError):  # it has fewer; or no signature is known, for example because it is written in C
        _, _, _, fourth, *more = signature(progress).parameters.values()
        if fourth.default is Parameter.empty:
            return None if fourth.kind is Parameter.VAR_KEYWORD else fourth
        if not more and fourth.kind is not Parameter.KEYWORD_ONLY:
            return fourth
    return None
