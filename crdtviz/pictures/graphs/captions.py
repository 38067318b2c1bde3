"""Choose the words of a merge graph: labels of arrows, the step at fault, and descriptions for screen readers."""

from typing import NamedTuple

from ...base.words import capitalized, series
from ...runs.diagnosis import WRONG_VIEW, Diagnosis, diagnose, have_same_updates
from ...runs.trace import Trace
from ...runs.verdicts import CORRECT, corrections, earlier_symptom, steps_that, unexplained_divergence, wrong_views
from ...runs.wording import items
from ...types.notation import Tombstone
from ..actions import step_action
from .model import Move, StateGraph

NO_CHANGE = "no change"
REMARKS = {"same": NO_CHANGE, "sideways": "goes sideways", "equivalent": "nothing new"}
UNKNOWN_CAUSE = "a screen turns wrong; the cause may be in an earlier step"


class Caption(NamedTuple):
    """What to say about a version after a step.

    status: as in a Diagnosis.
    result: what is wrong on the screens, or where the replicas are.
    step: the step that is marked, or 0: the first fault or, if none is known, the step in which a screen turns wrong.
    fault: what is said about the faults or, if there are none, about a surprising result.
    """

    status: str
    result: str
    step: int = 0
    fault: str = ""


def action(trace: Trace, move: Move) -> str:
    """Say in a few words what the replica of a move does."""
    kind, *_ = trace.schedule[move.step - 1]
    _, at = trace.parties(move.step)
    if move.replica != at:
        return f"moves {move.replica}"
    if kind == "purge" and move.start != move.end:
        return "purges"
    return step_action(trace, move.step)


def remark(graph: StateGraph, move: Move) -> str:
    """Say in a few words what is unusual about a move, or return ""."""
    if not graph.exact:
        return ""
    direction = graph.direction(move.start, move.end)
    if direction in REMARKS:
        return REMARKS[direction]
    source, _ = graph.trace.parties(move.step)
    first = graph.states[move.end].step
    if direction == "up" and not source and first < move.step:
        return f"same box as step\xa0{first}"
    return ""


def _moves_source(graph: StateGraph, k: int) -> bool:
    source, _ = graph.trace.parties(k)
    return any(move.replica == source for move in graph.changes_in(k))


def shape(graph: StateGraph, k: int) -> str:
    """Describe what is unusual about the move in step k. Return "" if nothing is, or if the sender moves too."""
    trace, before, after = graph.trace, graph.places[k - 1], graph.places[k]
    source, at = trace.parties(k)
    if not graph.exact or _moves_source(graph, k):
        return ""
    direction = graph.direction(before[at], after[at])
    if direction in ("sideways", "down"):
        return f"goes {direction}"
    if source:
        then = trace.source_step(k)
        sent = graph.places[then][source]
        nothing_more = trace.received[k][at] <= trace.received[then][source]
        if nothing_more and graph.direction(sent, after[at]) == "up":
            return f"puts {at} above {'the sender' if sent == before[source] else 'the state that was sent'}"
        if trace.is_merge(k) and not graph.includes(after[at], sent):
            return "does not combine both states"
    elif direction == "up" and (first := graph.states[after[at]].step) < k:
        return f"leads to the same state as step {first}"
    return ""


def _first_fault(graph: StateGraph, diagnosis: Diagnosis) -> str:
    """Describe the first step at fault: what it looks like in the graph, and its cause."""
    k = diagnosis.first_fault
    cause = diagnosis.faults[k]
    source, at = graph.trace.parties(k)
    senders_faults = diagnosis.wrong.get(source or "", {})
    if k in senders_faults and _moves_source(graph, k):
        receivers_cause = diagnosis.wrong.get(at, {}).get(k, cause)
        if receivers_cause != cause:  # each of the two screens has its own cause
            return f"Step {k} wrongly moves {source}, and {receivers_cause}."
    if unusual := shape(graph, k):
        return f"Step {k} {unusual}: {cause}."
    return f"In step {k}, {cause}."


def _faults(graph: StateGraph, diagnosis: Diagnosis) -> str:
    """Describe the first step at fault, and name the others."""
    said = _first_fault(graph, diagnosis)
    others = [at for at in diagnosis.faults if at != diagnosis.first_fault]
    if mistakes := [at for at in others if at not in graph.trace.unsafe]:
        words = ("is a cause too", "are causes too") if diagnosis.wrong else ("is also at fault", "are also at fault")
        said += f" {capitalized(steps_that(mistakes, *words))}."
    if unsafe := [at for at in others if at in graph.trace.unsafe]:
        said += f" {capitalized(steps_that(unsafe, 'is', 'are'))} not safe in general."
    return said


def captions(graph: StateGraph, faults: bool = True) -> list[Caption]:
    """Return the caption after 0, 1, … steps. Without `faults`, no step is blamed."""
    return [caption_after(graph, k, faults) for k in range(len(graph.places))]


def caption_after(graph: StateGraph, k: int, faults: bool) -> Caption:
    """Return one of the `captions`."""
    diagnosis = diagnose(graph.trace, k, faults)
    status = diagnosis.status
    if status == "good":
        surprise = f"{CORRECT} {diagnosis.remark}." if diagnosis.remark else ""
        return Caption(status, right_screens(graph, k, diagnosis), 0, surprise)
    result = _result(graph.trace, k, faults)
    if faults and diagnosis.first_fault:
        return Caption(status, result, diagnosis.first_fault, _faults(graph, diagnosis))
    if diagnosis.blames_view:
        return Caption(status, result, 0, f"{capitalized(WRONG_VIEW)}.")
    since = k  # go back to the step since which some screen has always been wrong
    while since and graph.trace.wrong(since - 1):
        since -= 1
    if faults and since and status == "bad":
        return Caption(status, result, since, f"In step {since}, {UNKNOWN_CAUSE}.")
    return Caption(status, result)


def _result(trace: Trace, k: int, faults: bool) -> str:
    """Say what is wrong on the screens after k steps or, if nothing is, what was wrong earlier."""
    diagnosis = diagnose(trace, k, faults)
    if diagnosis.status == "bad":
        return _symptom(trace, k, faults)
    problems = []
    if diagnosis.faults and not faults:
        problems.append(steps_that(list(diagnosis.faults), "is not safe in general", "are not safe in general"))
    if earlier := earlier_symptom(trace, k, faults):
        problems.append(earlier)
    if not problems:
        return "No screen is wrong."
    return f"No screen is wrong{' now' if earlier else ''}, but {', and '.join(problems)}."


def _symptom(trace: Trace, k: int, faults: bool) -> str:
    """Say what the wrong screens should show after k steps and, if no cause is known, which replicas have diverged."""
    return f"{corrections(trace, k)} {unexplained_divergence(trace, k, faults)}".strip()


def step_caption(graph: StateGraph, k: int) -> Caption:
    """Return the caption for a figure of only step k. It describes that step, and marks no fault in another one.

    The figure stands for the whole run, so the caption also says what goes wrong later.
    """
    trace = graph.trace
    caption = caption_after(graph, k, True)._replace(result=_next_symptom(trace, k))
    if caption.step == k:
        return caption
    said, status = course(graph, k), caption.status
    for later in range(k, len(trace) + 1):
        diagnosis = diagnose(trace, later, True)
        if step := diagnosis.first_fault:
            said += f" The fault is in step {step}: {diagnosis.faults[step]}."
            status = "bad" if trace.wrong(k) else "soon"
            break
        if diagnosis.wrong:
            cause = WRONG_VIEW if diagnosis.blames_view else "it is not known which step is at fault"
            said += f" {capitalized(cause)}."
            status = "bad"
            break
    return Caption(status, caption.result, 0, said.strip())


def _next_symptom(trace: Trace, k: int) -> str:
    """Say which screens are wrong after step k or, if none is, after the next step that makes one wrong."""
    if trace.wrong(k):
        return _symptom(trace, k, True)
    for later in range(k + 1, len(trace) + 1):
        if views := wrong_views(trace, later):
            return f"After step {later}, {views[0].clause()}."
    return _result(trace, len(trace), True)


def course(graph: StateGraph, k: int) -> str:
    """Say where step k leads in the graph, or return "" if the stored data cannot be compared."""
    if not graph.exact:
        return ""
    if _moves_source(graph, k):
        return f"Step {k} moves the sender."
    if unusual := shape(graph, k):
        return f"Step {k} {unusual}."
    moves = graph.changes_in(k)
    if not moves:
        return f"Step {k} changes nothing."
    if graph.trace.is_merge(k):
        return f"Step {k} leads to a box that includes both states."
    direction = graph.direction(moves[0].start, moves[0].end)
    if direction == "equivalent":
        return f"Step {k} leads to an equivalent box."
    is_new = graph.states[moves[0].end].step == k
    return f"Step {k} goes {direction}, to a new box." if is_new else f"Step {k} goes {direction}."


def right_screens(graph: StateGraph, k: int, diagnosis: Diagnosis) -> str:
    """Say that the screens are right after k steps and, where the graph may suggest otherwise, why."""
    if k == 0:
        return ""
    trace = graph.trace
    if graph.exact and not trace.violations[k] and (purged := _purged_elements(trace, k)):
        return f"Step {k} rightly goes down: every current member has acknowledged the removal of {items(purged)}."
    in_one_box = len(set(graph.places[k].values())) == 1
    if diagnosis.converged and graph.exact and in_one_box:
        return "The screens are right, and the replicas have converged."
    if diagnosis.converged and have_same_updates(trace, k):
        return "The screens are right, and the replicas have received the same updates."
    if not in_one_box:
        return "Each screen is right for what that replica has received."
    return "The screens are right."


def _purged_elements(trace: Trace, k: int) -> list[str]:
    """Return the elements whose tombstones step k drops, if it is a purge."""
    kind, at, *_ = trace.schedule[k - 1]
    if kind != "purge":
        return []
    before = set(trace.beside(k - 1, at))
    dropped = before.difference(trace.beside(k, at))
    return sorted(stone.element for stone in dropped if isinstance(stone, Tombstone))


def limitation(graph: StateGraph, label: str = "") -> str:
    """Say what a graph cannot show, or return "". `label` is that of its column, if it has one."""
    if graph.exact:
        return ""
    unknown = f"The states of “{label or graph.trace.name}” cannot be compared with each other"
    return f"{unknown}, so its merge graph has only what a replica shows and which updates it has received."


def description(graph: StateGraph, k: int, stores: bool) -> str:
    """Describe the graph after k steps, for readers who cannot see it: who moved, and where the replicas are."""
    said = []
    for move in graph.moves_in(k):
        direction = graph.direction(move.start, move.end)
        verb = {"same": "stays", "equivalent": "moves to an equivalent box"}.get(direction, f"moves {direction}")
        said.append(f"{move.replica} {verb}.")
    boxes: dict[int, list[str]] = {}
    for name, place in graph.places[k].items():
        boxes.setdefault(place, []).append(name)
    for place, names in boxes.items():
        state = graph.states[place]
        lower = [name for name, other in graph.places[k].items() if graph.direction(other, place) == "up"]
        above = f", above {series(lower)}," if lower else ""
        said.append(f"The box of {series(names)}{above} shows {items(state.shows)}.")
        if stores and state.stores:
            said.append(f"It contains: {'; '.join(state.stores)}.")
    return " ".join(said)
