"""Read the parameters of a user's function, without evaluating its annotations.

A function runs whatever its annotations are, but `inspect.signature` evaluates them. Even as text, it cannot read
`source: "MySet" | None`.
"""

import inspect
from types import FunctionType, MethodType
from typing import Any


def signature(function: Any) -> inspect.Signature:
    """Return the signature of a function, method or class, without annotations. Raises what `inspect` raises."""
    return inspect.signature(_without_annotations(function))


def _without_annotations(function: Any) -> Any:
    """Return something with the same parameters, which is not meant to be called."""
    if isinstance(function, type):
        initializer = inspect.getattr_static(function, "__init__")
        if inspect.isfunction(initializer):
            function = MethodType(initializer, function)
    if isinstance(function, MethodType):
        return MethodType(_without_annotations(function.__func__), function.__self__)
    inner = inspect.unwrap(function)
    if not isinstance(inner, FunctionType):
        return function
    bare = FunctionType(inner.__code__, {}, closure=inner.__closure__)
    bare.__defaults__ = inner.__defaults__
    bare.__kwdefaults__ = inner.__kwdefaults__
    return bare
