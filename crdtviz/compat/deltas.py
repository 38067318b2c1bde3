"""Earlier lessons and programs build a delta as `DeltaSet(me)`, and may join it with others."""

from __future__ import annotations

from functools import wraps
from typing import Any

from ..models.causal_context import Delta, DeltaSet


@wraps(DeltaSet.__init__)  # so that `help` and `inspect.signature` show the arguments
def _new(wanted: type, *_: Any, **__: Any) -> Any:
    return object.__new__(Delta if wanted is DeltaSet else wanted)


def restore_deltas() -> None:
    """Let `DeltaSet(…)` make a Delta. Its subclasses are not affected."""
    DeltaSet.__new__ = staticmethod(_new)  # type: ignore[method-assign, assignment]
