"""The verdict on a user's own class. One schedule that ends right does not earn it a tick."""

from __future__ import annotations

from ...base.guard import Case, Outcome
from ...pictures.player import Player
from ...search.found import Found
from .fits import judged


class Evidence:
    """What a playground knows about a class: the result of its search, and a schedule that breaks the class."""

    def __init__(self, name: str):
        self.name = name
        self.found: Found | None = None
        self.counterexample: Case | None = None

    def add_search(self, found: Found) -> None:
        """Record the result of a search. Its counterexample is preferred, because it is short."""
        self.found = found
        if found.schedule is not None:
            self.counterexample = _plain(found.case)

    def add_run(self, case: Case, player: Player, has_stopped: bool) -> None:
        """Record a schedule if the class stops or goes wrong in it, and the fixed version does not."""
        own, fixed = player.traces[0], player.traces[-1]
        if self.counterexample is not None or fixed.fails() or fixed.unsafe:
            return
        if has_stopped or own.fails() or own.fails("own"):
            self.counterexample = _plain(case)

    def is_broken_by_other(self, case: Case) -> bool:
        """Return whether a counterexample is known that differs from this case."""
        return self.counterexample not in (None, _plain(case))

    def verdict(self, case: Case, player: Player) -> str:
        """Return the verdict on the class, while a player shows how it runs a case."""
        result = judged(player.traces)
        if result.wrong or result.faulty or result.warning:
            return str(result)
        subject = f"{result.title}: {self.name}"
        if self.is_broken_by_other(case):
            return f"✗ {subject} still goes wrong, but in another schedule."
        if self.found is None:
            return f"{subject} is right so far, but other schedules may break it."
        if self.found.outcome is Outcome.PASSED:
            return f"✓ {subject} is right in every schedule that was tried."
        if self.found.outcome is Outcome.UNFINISHED:
            return f"{subject} is right so far, but the search for a counterexample did not finish."
        return f"✗ {subject} has a mistake that these screens do not show. {self.found.result or self.found.error}"


def _plain(case: Case) -> Case:
    """Return a case of tuples only, so that it can be compared."""
    return Case(tuple(map(tuple, case.schedule)), tuple(case.replicas))
