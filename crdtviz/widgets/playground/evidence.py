"""The verdict on a user's own class. It gets a tick only if it has passed the search."""

from itertools import takewhile

from ...base.errors import ScheduleError
from ...pictures.player import Player
from ...search.found import Found, for_users
from ...search.judge import Judge
from ...search.trial import Subject, Trial
from ...types import Family
from ...user_code.guard import Case, Outcome, guarded
from .fits import judged


class Evidence:
    """What a playground knows about a class: the result of its search, and a schedule that breaks the class."""

    def __init__(self) -> None:
        self.found: Found | None = None
        self.counterexample: Case | None = None
        self.is_rejected = False  # by the search, for example because the class gives other results each time

    def search(self, judge: Judge) -> Found:
        """Run a search, and record its result. Raises ScheduleError for a class that cannot be tested."""
        try:
            found = for_users(guarded(judge.verdict, quiet=True).value)
        except ScheduleError:
            self.is_rejected = True
            raise
        self.found = found
        if found.schedule is not None:  # this replaces a counterexample that the user built, which may be longer
            self.counterexample = found.case
        return found

    def add_run(self, player: Player, has_stopped: bool) -> None:
        """Record a schedule if the class stops or goes wrong in it, although it should be able to handle it."""
        own, fixed = player.traces[0], player.traces[-1]
        if self.counterexample is not None:
            return
        goes_wrong = has_stopped or own.fails() or own.fails("own")
        if goes_wrong and _is_expected(fixed.family, fixed.case):
            self.counterexample = fixed.case

    def is_broken_by_other(self, player: Player) -> bool:
        """Return whether a counterexample is known that differs from what a player shows."""
        return self.counterexample not in (None, player.traces[-1].case)

    def verdict(self, player: Player) -> str:
        """Return the verdict on the class, while a player shows one of its runs."""
        result = judged(player.traces)
        if result.wrong or result.faulty or result.warning:
            return str(result)
        own = player.traces[0]
        subject = f"{result.title}: {own.name}"
        if self.is_broken_by_other(player):
            return f"✗ {subject} still goes wrong, but in another schedule."
        if self.is_rejected:
            return f"✗ {subject} cannot be tested."
        if self.found is None:
            return f"{subject} is right so far, but other schedules may break it."
        if self.found.outcome is Outcome.PASSED:
            purging = own.family.purging
            assumption = f" The search assumes that {purging.assumption}." if purging else ""
            return f"✓ {subject} is right in every schedule that was tried.{assumption}"
        if self.found.outcome is Outcome.UNFINISHED:
            return f"{subject} is right so far, but the search for a counterexample did not finish."
        return f"✗ {subject} has a mistake that these screens do not show. {self.found.result or self.found.error}"


def _is_expected(family: Family, case: Case) -> bool:
    """Return whether a class has to handle a case. For example, it need not remove an element that it does not show."""
    fixed = Subject(family, family.fixed, "shows")
    trial = Trial(fixed, case.replicas, case.schedule)
    trial.run(takewhile(trial.allows, case.schedule))
    return len(trial) == len(case.schedule) and not trial.failed
