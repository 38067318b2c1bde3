"""Check an answer to problem 2(a) of lesson 04: change `rem` so that equal contexts mean equal lists.

The lesson states the requirements. They are tested on problem 1, then on small cases, and then on random runs.
A dot with a high number causes a loss only after many adds, so the check also looks at the dots that a remove claims.
"""

from collections.abc import Callable, Collection, Iterator, Sequence
from itertools import chain, combinations, islice, product
from types import CodeType, FunctionType
from typing import Any, NamedTuple

from ...models.causal_context import DeltaFixed, DeltaSet
from ...pictures.fields.values import SIMPLE, written
from ...runs.prints import prints
from ...runs.storage import containers
from ...runs.trace import Trace
from ...runs.wording import items
from ...schedules.events import Event
from ...schedules.writing import sentence
from ...search.random_runs import random_schedules
from ...search.reliance import GLOBAL, outside_sources
from ...search.shrink import blind, reductions
from ...search.trial import Subject
from ...types.causal_context import FAMILY
from ...types.subclasses import overridden
from ...user_code.copies import Freezer
from ...user_code.guard import Case, Result, guarded, users_call
from ...user_code.tracebacks import describe, loop_line
from .reasons import crash, endless
from .report import TRIED, Report
from .variables import noting_variables, values_at

_Key = tuple[str, int]  # of a delta: who made the update, and its number there
_Examine = Callable[[Trace], list]  # returns what is wrong in a run, or an empty list
_Test = tuple[Sequence[Event], _Examine]

_WRITERS = ["ana", "ben", "cleo"]
_NAMES = [*_WRITERS, "dan", "eva"]  # the last two only receive deltas
_PROBLEM_1 = """
add ana pills; add ana food; add ana water; rem ana pills; rem ana food
delta ana ben 3; delta ana ben 5; delta ana ben 1; delta ana ben 2
"""
# A small case begins with three adds of one note, by one, two or three replicas.
_ADDS = [
    [("ana", 1), ("ana", 2), ("ana", 3)],
    [("ana", 1), ("ana", 2), ("ben", 1)],
    [("ana", 1), ("ben", 1), ("cleo", 1)],
]
# In random runs, some mistakes need many updates of one note, and others need several notes or replicas.
_GROUPS = [
    (["ana", "ben"], ["pills"]),
    (["ana", "ben"], ["pills", "food"]),
    (_WRITERS, ["pills", "food", "water"]),
]
_RUNS = 100  # for each group

_UNCHANGED = "Problem 1 still ends with equal contexts and different lists. Change `rem`, and run the cell again."
_OUTSIDE = "Your `rem` must not keep data outside its replica, because separate phones would not share that data."
_SOLVED = (
    "Your `rem` met the requirements of part (a) in every test. "
    "At the end of problem 1, the lists still differ, but now the contexts do too:"
)
_TRIED = (
    "In each small case, a note is added three times. Two replicas each get some of these deltas and remove the note, "
    "and a new replica gets any subset of the five deltas. "
    f"There were also {_RUNS * len(_GROUPS)} random runs, with up to three replicas and three notes. "
    "Tests cannot cover every schedule, so part (b) asks for an argument."
)


class _Answer(NamedTuple):
    """A student's class, and the time limit for each of its runs."""

    design: type
    seconds: float

    def run(self, schedule: Sequence[Event], examine: _Examine) -> Result[list]:
        """Run a schedule and examine its trace, within the time limit and without output."""

        def examined() -> list:
            return examine(_trace(self.design, schedule))

        return guarded(users_call, examined, seconds=self.seconds, quiet=True)


def check_remove(design: type, seconds: float) -> Report:
    """Return the verdict on a subclass of DeltaFixed. `seconds` is the time limit for each run."""
    changed = overridden(design, DeltaSet) | overridden(design, DeltaFixed)
    if others := sorted(changed - {"rem"}):
        return Report(reason=f"Only `rem` may change, so inherit `{others[0]}` from `DeltaFixed`.")

    answer = _Answer(design, seconds)
    problem = _trace(DeltaFixed, _PROBLEM_1)
    shared = _shared_data(design)
    result = answer.run(problem.schedule, _end_of_problem_1)
    if result.failed:
        return _failure(answer, problem.schedule, _broken_requirement, result)
    end = result.value
    if end == _end_of_problem_1(problem):  # as after "Run All Cells", where a counterexample would answer problem 1
        return Report(reason=_UNCHANGED, printed=_printed(design, problem.schedule))
    if evidence := _data_outside(answer, shared):
        return Report(reason=_OUTSIDE, remarks=[evidence])

    for schedule, examine in _tests(answer, problem.schedule):
        result = answer.run(schedule, examine)
        if result.failed or result.value:
            return _failure(answer, schedule, examine, result)
    report = Report(solved=True, reason=_SOLVED, remarks=end)
    report.printed = _printed(design, problem.schedule)
    report.more[TRIED] = _TRIED
    return report


def _trace(design: type, schedule: str | Sequence[Event]) -> Trace:
    return Trace(FAMILY, design, schedule, _NAMES)


# The requirements


def _broken_requirement(trace: Trace) -> list[str]:
    """Return the first requirement that a run breaks, followed by the evidence; or an empty list."""
    fields = vars(trace.model["ana"]).keys()
    by_context: dict[tuple, int] = {}  # the first step that led to each context
    by_deltas: dict[frozenset, int] = {}  # and to each set of received deltas
    for step in range(1, len(trace) + 1):
        _source, name = trace.parties(step)
        replica = trace.worlds[step][name]
        if new_fields := sorted(vars(replica).keys() - fields):
            evidence = f"After step {step}, {name} has a field with the name `{new_fields[0]}`."
            return ["A state must not get new fields.", evidence]

        seen, right = trace.screens[step][name]
        if seen != right:
            requirement = "The lists must be those of `DeltaFixed`."
            return [requirement, _evidence(trace, step), f"It should show {items(right)}."]

        context = _context(replica)
        earlier = by_context.setdefault(context, step)
        if _replica_after(trace, earlier).view() != replica.view():
            requirement = "States with equal contexts must show the same list."
            return [requirement, _evidence(trace, earlier), _evidence(trace, step)]

        earlier = by_deltas.setdefault(trace.received[step][name], step)
        if _context(_replica_after(trace, earlier)) != context:
            requirement = "States with the same deltas must have equal contexts."
            return [requirement, _evidence(trace, earlier), _evidence(trace, step)]

        for author, number in sorted(replica.cloud):
            if author in _NAMES and not trace.worlds[step][author].claims(author, number):
                requirement = "A delta must not claim a dot that another replica has not used yet."
                harm = f"If {author} later adds a note with the number {number}, {name} will treat it as removed."
                return [requirement, _evidence(trace, step), harm]
    return []


def _shared_data(design: type) -> dict[str, str]:
    """Return the attributes, default arguments and global variables of a class as text, each by its description."""
    data = dict(containers(design))
    for name, held in vars(design).items():
        if not name.startswith("__"):
            data[f"the class attribute `{name}`"] = held
        if isinstance(held, FunctionType):
            data |= _global_data(held)
    return {place: written(held).text for place, held in data.items()}


def _global_data(function: FunctionType) -> dict[str, Any]:
    """Return the global variables that a function or its helpers use, if they hold a collection or a simple value."""
    data = {}
    unvisited = dict(function.__globals__)
    pending = [function.__code__]
    while pending:
        code = pending.pop()
        pending += [inner for inner in code.co_consts if isinstance(inner, CodeType)]
        for name in code.co_names:
            if name not in unvisited:
                continue
            held = unvisited.pop(name)
            if isinstance(held, FunctionType):
                pending.append(held.__code__)
            elif isinstance(held, (Collection, *SIMPLE)):  # a logger, for example, changes its cache when it is used
                data[f"the global variable `{name}`"] = held
    return data


def _data_outside(answer: _Answer, before: dict[str, str]) -> str:
    """Return the evidence that a design remembers something outside its replicas, such as a counter; or "".

    before: its `_shared_data` before its first run.
    """
    for place, text in _shared_data(answer.design).items():
        if text != before.get(place):
            return f"It changes {place}."
    subject = Subject(FAMILY, answer.design, "shows")
    names, notes = _GROUPS[0]
    result = guarded(users_call, outside_sources, subject, names, notes, seconds=answer.seconds, quiet=True)
    remarks = result.value or []
    return next((remark for remark in remarks if GLOBAL in remark), "")


def _cancelled_add(trace: Trace) -> list[str]:
    """Look for a remove that would cancel one of its replica's other adds. Return the requirement and the evidence."""
    for step, (kind, name, note, *_) in enumerate(trace.schedule, 1):
        if kind != "rem":
            continue
        before, after = trace.worlds[step - 1][name], trace.worlds[step][name]
        for author, number in sorted(after.cloud - before.cloud):
            if author == name and _cancels_add(before, note, number):
                requirement = "A remove must not claim a dot that the add of another note can have."
                harm = f"If {name} had first added a note with the number {number}, this step would remove it too."
                return [requirement, _evidence(trace, step), harm]
    return []


def _cancels_add(replica: Any, note: str, number: int) -> bool:
    """Return whether a replica would also remove another note, if it had first added that one with this number."""
    copy = Freezer().copy(replica)
    copy.vector[copy.me] = number - 1
    copy.add("another note")
    copy.rem(note)
    return "another note" not in copy.view()


def _replica_after(trace: Trace, step: int) -> Any:
    """Return the replica that takes a step, as it is afterwards."""
    _source, name = trace.parties(step)
    return trace.worlds[step][name]


def _context(replica: Any) -> tuple[frozenset, frozenset]:
    """Return a causal context in a form that depends only on its dots, and not on how they are stored."""
    compact = _merged([replica])
    entries = [(name, counter) for name, counter in compact.vector.items() if counter > 0]
    return frozenset(entries), frozenset(compact.cloud)


def _merged(states: list) -> Any:
    """Return a new replica that has merged some states or deltas."""
    replica = FAMILY.fixed("dan")
    for state in states:
        replica.merge(state)
    return replica


# The schedules


def _tests(answer: _Answer, problem: Sequence[Event]) -> Iterator[_Test]:
    """Yield the schedules to run, each with what to look for. The mistake that is hardest to explain comes last."""
    for schedule in chain([problem], _schedules(answer)):
        yield schedule, _broken_requirement
    for schedule in chain([problem], *map(_single_removes, _ADDS)):
        yield schedule, _cancelled_add


def _schedules(answer: _Answer) -> Iterator[list[Event]]:
    """Yield the small cases, and then the random runs."""
    for adds in _ADDS:
        yield from _single_removes(adds)
        yield from _double_removes(answer, adds)
    for names, notes in _GROUPS:
        yield from islice(random_schedules(FAMILY, names, notes), _RUNS)


def _single_removes(adds: list[_Key]) -> Iterator[list[Event]]:
    """Yield schedules in which one replica removes a note after these adds of it."""
    start = _add_events(adds)
    for name in _WRITERS:
        for remove in _removes(name, adds):  # Dan then gets the deltas that this replica has
            trace = _trace(DeltaFixed, start + remove)
            keys = sorted(trace.received[-1][name])
            yield start + remove + _deliveries(keys, "dan")


def _double_removes(answer: _Answer, adds: list[_Key]) -> Iterator[list[Event]]:
    """Yield the schedules that go wrong when two replicas remove a note after these adds of it."""
    start = _add_events(adds)
    for one, other in combinations(_WRITERS, 2):
        for first, second in product(_removes(one, adds), _removes(other, adds)):
            schedule = start + first + second
            result = answer.run(schedule, _revealing_deliveries)
            if result.failed:  # the caller runs it again, and reports the error
                yield schedule
            elif result.value:
                yield schedule + result.value


def _removes(name: str, adds: list[_Key]) -> Iterator[list[Event]]:
    """Yield each way in which a replica can get some of the deltas that it lacks, and then remove the note."""
    lacking = [(author, number) for author, number in adds if author != name]
    has_the_note = len(lacking) < len(adds)
    for keys in _subsets(lacking):
        if keys or has_the_note:
            yield [*_deliveries(keys, name), ("rem", name, "pills")]


def _revealing_deliveries(trace: Trace) -> list[Event]:
    """Give each subset of a run's deltas to a new replica. Return the steps that show a mistake, or an empty list.

    The replicas are plain objects, because a trace for each subset would take too long.
    """
    made = sorted(trace.update_steps)
    by_context: dict[tuple, tuple] = {}  # the first subset that led to each context, with its list
    for keys in _subsets(made):
        replica = _merged([trace.worlds[-1][key] for key in keys])
        fixed = _merged([trace.model[key] for key in keys])
        view = replica.view()
        if view != fixed.view():
            return _deliveries(keys, "dan")
        earlier_keys, earlier_view = by_context.setdefault(_context(replica), (keys, view))
        if earlier_view != view:
            return _deliveries(earlier_keys, "dan") + _deliveries(keys, "eva")
    return []


def _subsets(keys: list[_Key]) -> Iterator[tuple[_Key, ...]]:
    for size in range(len(keys) + 1):
        yield from combinations(keys, size)


def _add_events(keys: Sequence[_Key]) -> list[Event]:
    return [("add", author, "pills") for author, _number in keys]


def _deliveries(keys: Sequence[_Key], receiver: str) -> list[Event]:
    return [("delta", author, receiver, number) for author, number in keys]


# The verdict


def _failure(
    answer: _Answer,
    schedule: Sequence[Event],
    examine: _Examine,
    result: Result,
) -> Report:
    """Report a run that has failed, in as few steps as possible."""
    schedule = result.origin.schedule or schedule  # up to the error, if there is one
    if not result.timed_out:
        schedule, result = _shortened(answer, schedule, examine, result)

    steps = [sentence(event) for event in schedule]
    report = Report(steps=steps, printed=_printed(answer.design, schedule))
    if result.timed_out:
        report.reason = endless("Your code does not finish", loop_line(result.error))
    elif result.failed:
        report.reason = crash(describe(result.error))
        with noting_variables():
            again = answer.run(schedule, examine)
        if values := values_at(again.error):
            report.remarks = [values]
    else:
        report.reason, *report.remarks = result.value
    report.lead = "It happens in the last of these steps:" if result.failed else "These are the steps:"
    return report


def _shortened(
    answer: _Answer,
    schedule: Sequence[Event],
    examine: _Examine,
    result: Result,
) -> tuple[Sequence[Event], Result]:
    """Leave out steps as long as a design still fails. Return the steps that are left, and their result."""
    failures = [(schedule, result)]

    def still_fails(steps: list[Event]) -> bool:
        if blind(_trace(DeltaFixed, steps)):  # a note is removed that is not listed
            return False
        result = answer.run(steps, examine)
        if result.timed_out or not (result.failed or result.value):
            return False
        failures.append((steps, result))
        return True

    list(reductions(schedule, FAMILY, still_fails, tries=200))  # each failure is shorter than the one before
    return failures[-1]


def _printed(design: type, schedule: Sequence[Event]) -> list[str]:
    """Return what a design prints in each step, after a sentence that introduces it; or an empty list."""
    lines = prints(FAMILY, design, Case(schedule, _NAMES))
    return ["Your code printed:", *lines] if lines else []


def _end_of_problem_1(trace: Trace) -> list[str]:
    world = trace.worlds[-1]
    return [_described(world["ana"]), _described(world["ben"])]


def _evidence(trace: Trace, step: int) -> str:
    return f"After step {step}, {_described(_replica_after(trace, step))}"


def _described(replica: Any) -> str:
    vector = dict(sorted(replica.vector.items()))
    cloud = sorted(replica.cloud)
    return f"{replica.me} has the vector `{vector}` and the cloud `{cloud}`, and shows {items(replica.view())}."
