"""Describe how a version did: whether the screens are right, which step was at fault, and why."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from itertools import chain
from math import inf
from typing import NamedTuple

from ..base.words import series
from .clocks import sentence_with_clock
from .trace import LONG, Trace
from .wording import contrast
from .wording import items as items

EFFORT = 15_000  # for all causes in a long run; see `Trace.effort`


class Verdict(NamedTuple):
    """The verdict on a version after some events."""

    status: str  # "good"; "bad": a screen is wrong; or "soon": there was a fault that no screen shows
    text: str
    cause: str = ""  # an explanation, without a full stop


def verdict(trace: Trace, k: int, faults: bool = True) -> Verdict:
    """Return the verdict on `trace` after k events. Without `faults`, judge only the screens and blame no step."""
    blamed = [at for at in range(1, k + 1) if trace.violations[at]] if faults else []
    if trace.wrong(k):
        return wrong_verdict(trace, k, faults)
    if k in blamed:
        return Verdict("soon", "The screens are right, but there is a mistake in this step:", new_violation(trace, k))
    if k in trace.unsafe:
        return Verdict("soon", "The screens are right, but this step is not safe:", trace.unsafe[k])
    if blamed:
        where = f"steps {series([*map(str, blamed)])} had mistakes" if blamed[1:] else f"step {blamed[0]} had a mistake"
        return Verdict("soon", f"The screens are right, although {where}.")
    if unsafe := [at for at in trace.unsafe if at < k]:
        return Verdict("soon", f"The screens are right, although step {unsafe[0]} was not safe.")
    if surprises := trace.surprises(k):
        return Verdict("good", "Correct for this data type:", "; ".join(surprises))
    if len({*trace.received[k].values()}) == 1 < len(trace.replicas) and k:
        return Verdict("good", "The screens are right, and the replicas have converged.")
    return Verdict("good", "The screens are right so far." if k < len(trace) else "The screens are right.")


def wrong_verdict(trace: Trace, k: int, faults: bool) -> Verdict:
    """Return the verdict on a step after which a screen is wrong. In a long run, it is only about what has changed."""
    names, effort = trace.wrong(k), inf
    if len(trace) > LONG and k:
        effort = EFFORT
        before, after = trace.screens[k - 1 : k + 1]
        names = [name for name in names if after[name] != before[name]]
    if not names:
        return Verdict("bad", f"Still wrong: {series(trace.wrong(k))}.")
    causes = trace.why(k, replicas=names, effort=effort) if faults else {}
    cause = "; ".join(f"in step {at} {text}" for at, text in causes.items())
    return Verdict("bad", wrong_screens(trace, k, replicas=names), cause)


def new_violation(trace: Trace, k: int) -> str:
    """Describe one violation in step k, if possible one that no earlier step has."""
    earlier = [*chain(*trace.violations[:k])]
    _, text = min(trace.violations[k], key=earlier.count)
    return text


class WrongView(NamedTuple):
    """What some replicas show, and what they should show, in words."""

    names: list[str]
    seen: str
    right: str

    def __str__(self) -> str:
        verb = "shows" if len(self.names) == 1 else "show"
        return f"{series(self.names)} {verb} {self.seen}. Should be: {self.right}."

    def clause(self) -> str:
        """Return the same as a part of a sentence, for the first of the replicas."""
        return f"{self.names[0]} shows {self.seen} but should show {self.right}"


def wrong_views(trace: Trace, k: int, replicas: Sequence = ()) -> list[WrongView]:
    """Put the wrong screens after k events into words, or those of some replicas. Equal ones share an entry."""
    alike: dict[tuple[str, str], list[str]] = {}
    for name in replicas or trace.wrong(k):
        seen, right = trace.screens[k][name]
        seen_text, right_text = contrast(seen, right)
        if right and Counter(right) <= Counter(seen):
            right_text = f"only {right_text}"
        alike.setdefault((seen_text, right_text), []).append(name)
    return [WrongView(names, *texts) for texts, names in alike.items()]


def wrong_screens(trace: Trace, k: int, *, replicas: Sequence = ()) -> str:
    """Return the same as sentences."""
    return " ".join(map(str, wrong_views(trace, k, replicas)))


def corrections(trace: Trace, k: int) -> str:
    """Say only what the wrong screens should show, for a picture that has the rest."""
    alike: dict[str, list[str]] = {}
    for view in wrong_views(trace, k):
        alike.setdefault(view.right, []).extend(view.names)
    return "; ".join(f"{series(names)} should show {right}" for right, names in alike.items()) + "."


def shown_step(trace: Trace, k: int) -> str:
    """Describe event k, and what the replica shows where it happened."""
    _, at = trace.parties(k)
    return f"{sentence_with_clock(trace.schedule[k - 1], trace.family)}. {at} shows {items(trace.view(k, at))}."


def shown_steps(trace: Trace) -> Iterator[str]:
    """Yield the same for each event, with its number."""
    for k in range(1, len(trace) + 1):
        yield f"{k}. {shown_step(trace, k)}"
