"""Put a diagnosis into words, for the phones and for printed text."""

from collections import Counter
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from ..base.messages import parts
from ..base.words import capitalized, series
from .clocks import sentence_with_clock
from .diagnosis import (
    WRONG_VIEW,
    Diagnosis,
    contradicted_screen,
    diagnose,
    have_same_updates,
    must_only_agree,
    wrong_steps,
    wrongly_diverged,
)
from .trace import Trace
from .wording import contrast, items

CORRECT = "Correct for this data type:"  # in front of a remark
_MOST_STEPS = 4  # that are listed in a sentence


class Verdict(NamedTuple):
    """The verdict on a version after some events."""

    status: str  # as in a Diagnosis
    text: str
    cause: str = ""  # an explanation, without a full stop


def verdict(
    trace: Trace,
    k: int,
    faults: bool = True,
    *,
    only_views: bool = False,
) -> Verdict:
    """Return the verdict on `trace` after k events. Without `faults`, judge only the screens and blame no step.

    only_views: whether to say nothing about equal states, as for a class whose states cannot be compared.
    """
    diagnosis = diagnose(trace, k, faults)
    if diagnosis.status == "bad":
        return _wrong_verdict(trace, k, diagnosis)
    if diagnosis.status == "soon":
        return _hidden_verdict(trace, k, diagnosis, earlier_symptom(trace, k, faults))
    if diagnosis.remark:
        return Verdict("good", CORRECT, diagnosis.remark)
    if only_views or not trace.is_known:
        if diagnosis.converged and have_same_updates(trace, k):
            return Verdict("good", "The screens are right, and the replicas have received the same updates.")
    elif diagnosis.converged:
        return Verdict("good", "The screens are right, and the replicas have converged.")
    return Verdict("good", "The screens are right so far." if k < len(trace) else "The screens are right.")


def _wrong_verdict(trace: Trace, k: int, diagnosis: Diagnosis) -> Verdict:
    if not diagnosis.wrong:
        return Verdict("bad", f"Still wrong: {series(trace.wrong(k))}.")
    causes = [f"in step {at} {text}" for at, text in diagnosis.faults.items()]
    if diagnosis.blames_view:
        causes.append(WRONG_VIEW)
    cause = "; ".join(causes)
    return Verdict("bad", wrong_screens(trace, k, replicas=list(diagnosis.wrong)), cause)


def earlier_symptom(trace: Trace, k: int, faults: bool = True) -> str:
    """Return a clause on when a screen was wrong, if all are right after k steps; or "".

    Until the run is finished, it is left out if there is a fault to report.
    """
    steps = wrong_steps(trace, k)
    if not steps or trace.wrong(k):
        return ""
    if k < len(trace) and diagnose(trace, k, faults).faults:
        return ""
    names = {name for step in steps for name in trace.wrong(step)}
    whose = f"{names.pop()}'s screen" if len(names) == 1 else "a screen"
    if len(steps) > _MOST_STEPS:
        return f"{whose} was wrong first after step {steps[0]}, and last after step {steps[-1]}"
    return f"{whose} was wrong after {_numbered(steps)}"


def _hidden_verdict(trace: Trace, k: int, diagnosis: Diagnosis, earlier: str) -> Verdict:
    if k in diagnosis.faults:
        cause = diagnosis.faults[k]
        if cause == trace.unsafe.get(k):
            return _unsafe_verdict(trace.unsafe[k])
        return Verdict("soon", "The screens are right, but there is a mistake in this step:", cause)
    mistakes = [at for at in diagnosis.faults if at not in trace.unsafe]
    unsafe = [at for at in diagnosis.faults if at in trace.unsafe]
    problems = []
    if mistakes:
        problems.append(steps_that(mistakes, "had a mistake", "had mistakes"))
    if unsafe:
        problems.append(steps_that(unsafe, "is not safe in general", "are not safe in general"))
    if earlier:
        return Verdict("soon", f"The screens are right now, but {', and '.join([*problems, earlier])}.")
    return Verdict("soon", f"The screens are right, although {series(problems)}.")


def _unsafe_verdict(violation: str) -> Verdict:
    """Say in one sentence what has happened in a step that is not safe, and in another what the fixed rule assumes."""
    texts = {kind: text for text, kind in parts(violation)}
    if "assumption" in texts:
        violation = f"{texts['fact']}. {capitalized(texts['assumption'])}"
    return Verdict("soon", "The screens are right, but", violation)


def steps_that(steps: Sequence[int], singular: str, plural: str) -> str:
    """Say something about one step or several: "step 2 had a mistake", "steps 2 and 4 had mistakes"."""
    return f"{_numbered(steps)} {singular if len(steps) == 1 else plural}"


def _numbered(steps: Sequence[int]) -> str:
    numbers = series([str(step) for step in steps])
    return f"step {numbers}" if len(steps) == 1 else f"steps {numbers}"


class WrongView(NamedTuple):
    """What some replicas show, and what they should show, in words.

    must_agree: whether `right` names an earlier screen whose order they contradict, instead of what they should show.
    """

    names: list[str]
    seen: str
    right: str
    must_agree: bool = False

    def __str__(self) -> str:
        verb = "shows" if len(self.names) == 1 else "show"
        if self.must_agree:
            return f"{series(self.names)} {verb} {self.seen}, but {self.correction()}."
        return f"{series(self.names)} {verb} {self.seen}. Should be: {self.right}."

    def clause(self) -> str:
        """Return the same as a part of a sentence, for the first of the replicas."""
        if self.must_agree:
            return f"{self.names[0]} shows {self.seen}, but {self.correction()}"
        return f"{self.names[0]} shows {self.seen} but {self.correction()}"

    def correction(self) -> str:
        """Return the part of that sentence after "but"."""
        if self.must_agree:
            return f"{self.right}, and the two orders must agree"
        return f"should show {self.right}"


def wrong_views(trace: Trace, k: int, replicas: Sequence = ()) -> list[WrongView]:
    """Put the wrong screens after k events into words, or those of some replicas. Equal ones share an entry."""
    alike: dict[tuple[str, str, bool], list[str]] = {}
    for name in replicas or trace.wrong(k):
        seen, right = trace.screens[k][name]
        seen_text, right_text = contrast(seen, right)
        other = contradicted_screen(trace, k, name)
        must_agree = bool(must_only_agree(trace, k, name))
        if other and must_agree:
            right_text = f"{other.replica} had {items([other.text])} in step {other.step}"
        elif other and trace.view(k, other.replica) == right:
            right_text += f", like {other.replica}"
        elif right and Counter(right) <= Counter(seen):
            right_text = f"only {right_text}"
        alike.setdefault((seen_text, right_text, must_agree), []).append(name)
    return [WrongView(names, *words) for words, names in alike.items()]


def wrong_screens(trace: Trace, k: int, *, replicas: Sequence = ()) -> str:
    """Return the same as sentences."""
    return " ".join(map(str, wrong_views(trace, k, replicas)))


def corrections(trace: Trace, k: int) -> str:
    """Say only what the wrong screens should show, for a picture that has the rest."""
    alike: dict[str, list[str]] = {}
    conflicts = []
    for view in wrong_views(trace, k):
        if view.must_agree:
            conflicts.append(str(view))
        else:
            alike.setdefault(view.right, []).extend(view.names)
    demands = "; ".join(f"{series(names)} should show {right}" for right, names in alike.items())
    return " ".join([f"{demands}.", *conflicts] if demands else conflicts)


def divergence(trace: Trace, k: int, names: Sequence[str]) -> str:
    """Say that some replicas have the same updates after k events, and what each of them shows."""
    views = [trace.view(k, name) for name in names]
    texts = [items(view) for view in views]
    if len(set(texts)) == 1:  # they only read the same
        place = next(place for place, view in enumerate(views) if view != views[0])
        texts[0], texts[place] = contrast(views[0], views[place])
    shows = "; ".join(f"{name} shows {text}" for name, text in zip(names, texts))
    return f"{series(names)} received the same updates, but {shows}."


def unexplained_divergence(trace: Trace, k: int, faults: bool) -> str:
    """Say which replicas have diverged after k events. Return "" if none have, a cause is known, or `faults` is off."""
    diagnosis = diagnose(trace, k, faults)
    has_cause = diagnosis.faults or diagnosis.blames_view
    if not faults or diagnosis.status != "bad" or has_cause:
        return ""
    names = wrongly_diverged(trace, k)
    return divergence(trace, k, names) if names else ""


def shown_step(trace: Trace, k: int) -> str:
    """Describe event k, and what the replica shows where it happened."""
    _, at = trace.parties(k)
    return f"{sentence_with_clock(trace.schedule[k - 1], trace.family)}. {at} shows {items(trace.view(k, at))}."


def shown_steps(trace: Trace) -> Iterator[str]:
    """Yield the same for each event, with its number."""
    for k in range(1, len(trace) + 1):
        yield f"{k}. {shown_step(trace, k)}"
