"""Let functions accept the former names of their arguments. Other former names are in `compat`."""

from __future__ import annotations

from collections.abc import Callable
from functools import wraps
from typing import Any, TypeVar, cast

Function = TypeVar("Function", bound=Callable[..., Any])
# Only earlier programs use this.
RUN_CELL = '<button class=crdtviz-run data-lm-suppress-shortcuts data-commandlinker-command="notebook:run-cell">'


def formerly(**names: str) -> Callable[[Function], Function]:
    """Let a function accept arguments under their former names, for example `formerly(most="max_events")`."""

    def decorate(function: Function) -> Function:
        @wraps(function)
        def call(*arguments: Any, **named: Any) -> Any:
            if twice := [old for old in named if names.get(old) in named]:
                raise TypeError(f"{twice[0]} is the former name of {names[twice[0]]}: give only one of them")
            return function(*arguments, **{names.get(name, name): value for name, value in named.items()})

        vars(call)["former_arguments"] = names
        return cast(Function, call)

    return decorate
