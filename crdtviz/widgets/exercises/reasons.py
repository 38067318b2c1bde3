"""Say in one sentence why a learner's code is not right yet."""

import re
from difflib import get_close_matches

from ...base.messages import kinds, with_backticks, without_kinds
from ...base.words import series, short, steps
from ...models.common import fields_of
from ...runs.merge_laws import violated_law
from ...runs.storage import STORAGE_LAWS
from ...runs.trace import Trace
from ...runs.verdicts import wrong_views
from ...runs.wording import items
from ...schedules.writing import sentence
from ...search.found import Found
from ...types.operations import Logged, without_log
from ...user_code.guard import Outcome, guarded, users_call

UNFINISHED = "The search reached a limit before it found any mistake, so your code may be right or wrong."
INTERRUPTED = "The search was interrupted, so your code may still be wrong."
SAME_TIME = "In the steps below, the clock stands still."
SHARED = "Your replicas behave differently from copies of them: they share data, or a copy leaves something out."


def sentences(message: str) -> list[str]:
    """Split a message into its first sentence and, if there is more, the rest."""
    return re.split(r"(?<=\.) (?=[A-Z])", with_full_stop(message), maxsplit=1)


def with_full_stop(text: str) -> str:
    """Return a text that ends as a sentence does."""
    return text if text.endswith((".", "?")) else f"{text}."


def crash(error: str) -> str:
    """Return the reason for an error, given as `describe` words it."""
    what = with_backticks(error, "stopped")
    has_line = "code" in kinds(error)  # if not, our code may have failed on what the learner's code stored
    who = "Your code" if has_line else "The test of your code"
    return with_full_stop(f"{who} stopped with {what}")


def failed_test(name: str) -> str:
    """Return the reason for code that fails a test, although the search has found nothing."""
    return f"Your code fails the test “{name}”, which you can open below."


def endless(what: str, line: str) -> str:
    """Return the reason for code that does not end, given the start of the sentence and the result of `loop_line`."""
    end = f" in {with_backticks(line)}" if line else "."
    return f"{what}: look for an infinite loop{end}"


def stopped(found: Found) -> str:
    """Return the reason for a search that ended with an error or in an endless loop."""
    if found.outcome is Outcome.ENDLESS_LOOP:
        when = "before the first step" if found.replicas else "in a test"
        if found.schedule:
            when = f"when {sentence(found.schedule[-1])}"
        return endless(f"Your code does not finish {when}", found.line)
    return crash(found.error)


def violation(found: Found, trace: Trace) -> str:
    """Return the reason for a counterexample, given its run."""
    if found.law == "isolated":
        return SHARED
    if found.law in STORAGE_LAWS:
        return found.result
    if trace.wrong(len(trace)):
        return wrong_screen(trace)
    return f"The screens are right, but in step {len(trace)} {found.result}"


def wrong_screen(trace: Trace) -> str:
    """Return the reason for a run that ends with a wrong screen, with a likely typing error if there is one."""
    view, *_ = wrong_views(trace, len(trace))
    when = f"After {steps(trace.schedule)}" if len(trace) else "Even before the first step"
    if trace.judge:
        order = trace.mistakes[-1][view.names[0]].cause
        if "both-orders" in kinds(order):
            return f"{when}, {order}."  # either order would be right
    mistake = f"{when}, {view.clause()}"
    if cause := misspelled(trace):
        return f"{mistake}; {cause}"
    return f"{mistake}."


def misspelled(trace: Trace) -> str:
    """Ask about an attribute that a replica did not have at first, if it has another one with a similar name."""
    for name in trace.replicas:
        first = attributes(trace.worlds[0][name])
        last = attributes(trace.worlds[-1][name])
        for new in sorted(last - first):
            if similar := get_close_matches(new, sorted(first), 1):
                return f"your code creates a new attribute `self.{new}`: did you mean `self.{similar[0]}`?"
    return ""


def attributes(replica: object) -> set[str]:
    """Return the names of what a replica stores."""
    return set(fields_of(without_log(replica)))


def clue(trace: Trace) -> tuple[str, str]:
    """Return where to look for the mistake of a whole class, whose player may name no cause, and the evidence.

    Each is "" if there is none.
    """
    if trace.is_known:
        return "", ""
    if issubclass(trace.version, Logged):
        place = unsent_update(trace) or guarded(users_call, last_operation, trace, seconds=2).value
        return place or "", ""
    if not trace.schedule or trace.schedule[-1][0] in trace.family.updates:  # the fault is not in a merge
        return "", ""
    evidence = guarded(users_call, violated_law, trace, seconds=2).value  # it tries merges of its own
    if not evidence:
        return "", ""
    law = without_kinds(evidence, "evidence")
    return f"The likely cause, found by trying other merges too: {law[0].lower()}{law[1:]}.", evidence


def unsent_update(trace: Trace) -> str:
    """Name the first update that changed a screen but returned no operation, or return ""."""
    if not trace.unsent:
        return ""
    k = min(trace.unsent)
    kind = trace.schedule[k - 1][0]
    return f"In step {k}, `{kind}` returned None, so no operation was sent. Is a return missing?"


def last_operation(trace: Trace) -> str:
    """Say what the last step has passed to `apply`, and what the replica showed before; or return ""."""
    source, at = trace.parties(len(trace))
    if not source:
        return ""
    sender = trace.worlds[trace.source_step(len(trace))][source]
    keys = trace.worlds[-2][at].arriving(sender)
    arrived = [sender.freezer.thaw(sender.log[key]) for key in keys]
    if not arrived:
        return ""
    calls = series([f"`apply({short(operation)})`" for operation in arrived])
    return f"{at} showed {items(trace.view(len(trace) - 1, at))} before the last step, which calls {calls}."
