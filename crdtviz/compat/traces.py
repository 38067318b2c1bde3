"""Released attributes of `Trace` that the package no longer needs."""

from __future__ import annotations

from functools import cached_property

from ..runs import world
from ..runs.trace import Trace


def identities(self: Trace, k: int) -> list[str]:
    """Return what replicas called themselves after each reset up to event k."""
    return world.identities(self.schedule[:k])


def repaired(self: Trace) -> dict:
    """What each replica would show after k events if the fixed rule had applied from event `at` on, by (at, k)."""
    shown = {}
    for k in range(1, len(self) + 1):
        for at in range(1, k + 1):
            views = {name: self.repaired_view(at, k, name) for name in self.replicas}
            shown[at, k] = views
    return shown


def restore_attributes() -> None:
    """Give Trace its former attributes."""
    all_repairs = cached_property(repaired)
    all_repairs.__set_name__(Trace, "repaired")
    former = {
        "breaches": property(lambda self: self.violations),
        "identities": identities,
        "look": Trace.record,
        "mended": all_repairs,
        "repaired": all_repairs,
    }
    for name, value in former.items():
        setattr(Trace, name, value)
