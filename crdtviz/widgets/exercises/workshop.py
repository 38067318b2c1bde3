"""The Workshop: test a learner's rule or class, search for a counterexample, and give a hint that fits the mistake."""

import re
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager, suppress
from time import monotonic
from typing import Any

from ...base.errors import ScheduleError
from ...base.messages import combined, kinds, message_of, without_kinds
from ...base.words import short
from ...records.cases import name_in_records, run_cases
from ...records.failed_tests import examples, introduction
from ...runs.prints import prints
from ...runs.storage import clock_readings
from ...schedules.reading import check_replicas, read_schedule
from ...schedules.writing import plot
from ...search.exhaustive import Progress
from ...search.found import EndlessLoop, Found
from ...search.judge import Judge
from ...search.random_runs import random_schedules
from ...search.stopping import LOOP, STUCK, Tally
from ...types import Family, find
from ...types.operations import Logged, original
from ...user_code.guard import Case, Outcome, guarded, origin_of, users_call
from ...user_code.limits import EXERCISE_SECONDS
from ...user_code.surroundings import stopped_clock
from ...user_code.tracebacks import describe, loop_line
from ..shared.own_code import keep_counterexample
from ..shared.panel import Result, cell_request, paragraphs
from ..shared.solved import solved
from . import reasons
from .findings import report_pass, report_stop, report_unfinished, report_violation
from .hints import LOOP_HINTS, hints
from .report import TRIED, Checked, Report
from .stories import opening_story
from .symptoms import error_in, faults, misfit, missing_self, other_method, returned, source_of, unusual
from .variables import noting_variables, values_at
from .watchdog import Stuck, watching_class, watching_rule

EXAMPLE = 10  # steps of the run that shows what the code prints, if there is no counterexample and no story


@contextmanager
def meanwhile(said: Sequence[str], now: str) -> Iterator[Progress]:
    """Show what is known and what happens `now` in a notebook while the block runs, and remove it afterwards.

    Yields a function that adds how far a hunt has come.
    """
    lines = [*said, now]
    shown = Result()  # nbval ignores updates, so the first content has to match the last: both are empty
    shown.publish(paragraphs(lines))
    last = monotonic()

    def progress(length: int, done: int, total: int, tried: int) -> None:
        nonlocal last
        if monotonic() - last > 0.3:
            last = monotonic()
            shown.publish(paragraphs([*lines, f"Schedules of {length} steps: {100 * done // total} %"]))

    try:
        yield progress
    finally:
        shown.publish("")


def elsewhere(rule: Callable) -> bool:
    """Return whether the cell that is running does not define a rule."""
    cell = cell_request().get("content", {}).get("code", "")
    name = getattr(rule, "__name__", "")
    named = name.isidentifier() and rule.__module__ == "__main__"  # a lambda has no name
    return bool(cell) and named and not re.search(rf"(def|class) {name}\b", cell)


class Workshop(Checked):
    """Test a rule or a whole class: with the published cases first, then with a search for a counterexample.

    family: the name of a data type, such as "or_set"; or a Family of your own, which has no published cases.
    rule: a function that takes the place of the one method in which the versions of this data type differ; or a class
        of your own that has all the methods.
    replicas, elements: the names that the search begins with.
    seconds: the time limit for each part of the search. A search that reaches it has no verdict. One call counts as an
        infinite loop after about 2 seconds in a rule, and 6 in a class.

    For example, to test a rule that gives each added element a tag:

        def tag(self, replica, element, counter):
            return replica, len(self.live)

        Workshop("or_set", tag, ["ana", "ben"], ["milk", "eggs"])

    A notebook shows the verdict with its `reason` in one sentence, then a counterexample, hints and failed tests.
    `solved` says whether all tests and searches passed; then an example shows the rule next to the broken version.
    `report` has all parts of that page, and `print(workshop.report)` shows them as text. Errors that the rule raises
    are part of the result. `hints` is a list of hints for the mistake, from the first to the clearest.

    If the code calls `print` or `display`, the result shows the output of each step of the counterexample, or else of
    an example run. There, `print(self)` shows the fields of a replica. If the code raises an error, the verdict has the
    line and the values of its variables. A whole class that fails at once gets only the line.
    """

    _type: Family  # the data type that `family` names

    def __init__(
        self,
        family: str | Family,
        rule: Callable,
        replicas: Sequence[str] = ("a", "b"),
        elements: Sequence[str] = ("x", "y"),
        seconds: float = EXERCISE_SECONDS,
    ):
        self.family = family
        self.score: list[str] = []  # a sentence on how many tests pass, if there are any
        self.hints: list[str] = []
        self.answered: Any = None  # what the rule returned last
        self.report = Report()
        self.tally = Tally()  # how far the search has come
        self._case = Case()  # the counterexample that the report shows
        self._replicas = replicas or ("a", "b")
        self._elements = elements
        self._seconds = seconds
        result = guarded(self.test, rule, quiet=True)
        if result.failed:  # in the player, after the search
            self.report = Report(reason=reasons.crash(describe(result.error)))
        if result.printed:
            with suppress(KeyboardInterrupt, ScheduleError):  # the verdict must not get lost
                self._report_prints(self._type.version(rule))
        if callable(rule) and elsewhere(rule):
            remark = f"(This tested `{rule.__name__}` from an earlier run. If you edit it, run its cell again.)"
            self.report.remarks.append(remark)

    def test(self, rule: Callable) -> None:
        """Judge a rule. Report it if it cannot be tested, or if the user interrupts the search."""
        try:
            self._type = family = find(self.family)
            if not callable(rule):
                self.refuse(f"Pass the function itself, as in Workshop({self.family!r}, {family.rule}).")
            elif problem := other_method(family, rule) or missing_self(family, rule):
                self.refuse(problem)
            elif not isinstance(rule, type) and (problem := misfit(family, rule)):
                self.refuse(problem)
            else:
                self._judge_unless_stuck(rule)
        except KeyboardInterrupt as interrupt:
            self.report.solved, self.report.reason = False, reasons.INTERRUPTED
            self.report.unfinished = not self.report.failed
            self.report.more[TRIED] = str(self.tally)
            if origin := origin_of(interrupt):
                self.report.notes = [f"It was trying: {plot(origin.schedule)}. {LOOP}"]
        except ScheduleError as error:
            problem = without_kinds(message_of(error), "fewer-events", "package", "untested")
            if "untested" in kinds(message_of(error)):  # for a learner, the simplest schedule is a test too
                problem = f"Your code fails a basic test: {problem}"
            self.refuse(problem)

    def _judge_unless_stuck(self, rule: Callable) -> None:
        """Judge a rule or a class, or report a call of it that does not end."""
        version = self.version(rule)
        if isinstance(rule, type):
            watching = watching_class(original(version))
        else:
            watching = watching_rule(getattr(original(version), self._type.rule))
        try:
            with watching:
                self.judge(version)
        except Stuck as interrupt:
            loop = EndlessLoop((), 0, (), STUCK, line=loop_line(interrupt))
            self.report = Report()
            self._report_mistake(version, loop.at(origin_of(interrupt) or Case()))
        else:
            keep_counterexample(self._type, rule, self._case)
        self._report_hints()
        self.mark = solved(self.exercise(version), now=self.solved)

    def refuse(self, message: str) -> None:
        """Report why the code cannot be tested."""
        reason, *advice = reasons.sentences(message)
        self.report = Report(reason=reason, remarks=advice)

    @property
    def name(self) -> str:
        """The name under which hints and marks know the data type."""
        return name_in_records(self.family) or self._type.title

    def version(self, rule: Callable) -> type:
        """Return the class to test: `rule` if it is one, or else the data type with this function as its rule."""

        def kept(*arguments: Any) -> Any:
            self.answered = rule(*arguments)
            return self.answered

        vars(kept)["__wrapped__"] = rule  # so that hints can read its source
        return self._type.version(rule if isinstance(rule, type) else kept)

    def exercise(self, version: type) -> str:
        """Return the name of the exercise that a version is an answer to, for its mark."""
        if self._type.knows(version):
            return "rule"
        if self.name == "counter" and issubclass(version, Logged):
            return "repeats" if "repeated" in version.network else "operations"
        return self.name

    def judge(self, version: type) -> None:
        """Report how many cases pass, then the result of the search, with a player of the counterexample."""
        with meanwhile([], "Running the tests …"), noting_variables():
            cases = run_cases(self.family, version)
        failing = []
        for case, result in cases:
            if result.failed or result.value != case.expected:
                failing.append((case, result))
        self.report_tests(len(cases), failing)
        found = self.search(version)
        if found.outcome is Outcome.PASSED:
            report_pass(self.report, self.family, version, found, len(cases))
        elif found.outcome is Outcome.UNFINISHED:
            report_unfinished(self.report, found, self._seconds)
        elif found.law == "simultaneous":
            self._report_same_time(version, found)
        else:
            self._report_mistake(version, found)
        if found.schedule is not None and cases and not failing:
            self.report.missed = f"All {len(cases)} tests pass, but they miss this mistake."
        errors = [result.error for _, result in failing if result.outcome is Outcome.ERROR]
        if errors and found.outcome is not Outcome.ERROR:
            self.report_crashed_test(errors[0])

    def _report_hints(self) -> None:
        """Report the hints. One that only explains a mistake in Python is not folded, but comes first."""
        report = self.report
        explains = bool(self.hints) and "explanation" in kinds(self.hints[0])
        self.hints = list(map(str, self.hints))  # plain strings, for users
        report.hints = self.hints
        if explains:
            report.remarks.insert(0, report.reason)
            report.reason, *report.hints = self.hints

    def _report_mistake(self, version: type, found: Found) -> None:
        """Report a counterexample, an error or an endless loop, and choose the hints."""
        family = self._type
        self._case = found.case
        values = values_at(error_in(family, version, found))
        if found.outcome is Outcome.ENDLESS_LOOP:
            self.hints = list(LOOP_HINTS)
        elif family.knows(version):
            self.hints = self.hints_for(version, found, values)
        if found.outcome is Outcome.VIOLATION:
            report_violation(self.report, family, version, found, self._replicas)
        else:
            report_stop(self.report, found)
        if values:
            self.report.remarks.append(values)

    def _report_same_time(self, version: type, found: Found) -> None:
        """Report a counterexample in which two replicas read the same time. Its player runs with a stopped clock."""
        readings = clock_readings(self._type.for_version(version), version, found.case)
        with stopped_clock(readings):
            self._report_mistake(version, found._replace(law="shows"))
        self.report.reason = found.result
        self.report.remarks.append(reasons.SAME_TIME)
        self._case = Case()  # a walkthrough has a running clock, and would show no mistake

    def search(self, version: type) -> Found:
        """Search for a counterexample, and show how far that has come."""
        with meanwhile(self.score, "Now searching for a counterexample …") as progress:
            judge = Judge(
                self.family,
                version,
                "shows",
                self._replicas,
                self._elements,
                seconds=self._seconds,
                progress=progress,
                omit_advice=["intended", "fewer-events", "package", "other-type"],
            )
            self.tally = judge.tally
            found = judge.verdict()
        if found.outcome is Outcome.ERROR and not found.line and self.answered is not None:
            because = f", after your function returned {short(self.answered)}"  # our code failed because of that
            found = found._replace(error=combined(found.error, because))
        return found

    def report_tests(self, count: int, failing: list) -> None:
        """Report how many published cases pass."""
        if count:
            self.score = [f"{count - len(failing)} of {count} tests pass."]
        if failing:
            self.report.tests, self.report.failed = introduction(count, failing), examples(failing)

    def report_crashed_test(self, error: BaseException) -> None:
        """Make an error the reason if it occurred only in a test. The result of the search is still shown below."""
        problem = describe(error)
        self.report.reason = reasons.crash(problem)
        self.report.remarks.append(
            f"This happened in the test “{self.report.failed[0].name}”, which you can open below."
        )
        if values := values_at(error):
            self.report.remarks.append(values)
        self.hints = hints(self.name, problem, str) or self.hints

    def _report_prints(self, version: type) -> None:
        """Report what the code prints in the steps on the screen or, if there are none, in an example."""
        family = self._type.for_version(version)
        if self._case.replicas:
            case = self._case
        elif story := opening_story(self.family, version):
            case = Case(*read_schedule(story["schedule"], story["replicas"], family.events))
        else:
            names = check_replicas(self._replicas), check_replicas(self._elements, "elements")
            schedule = next(random_schedules(family, *names))
            case = Case(schedule[:EXAMPLE], self._replicas)
        where = "In the run below" if self.report.steps else "In an example run"
        lines = prints(family, version, case)
        if lines:
            self.report.printed = [f"{where}, your code printed:", *lines]
        else:
            self.report.printed = [f"{where}, your code does not reach a `print`."]

    def hints_for(self, version: type, found: Found, values: str) -> list[str]:
        """Return the hints that fit the counterexample for a rule, given its variables at the time of an error."""
        family = self._type
        long = next(random_schedules(family, found.replicas, self._elements))
        wrong = found.error or faults(family, version, found.schedule or (), found.replicas)

        def returned_values() -> str:
            return repr(returned(family, getattr(version, family.rule), base=version))

        results = guarded(users_call, returned_values).value or ""  # a class may lack the rule, or a value its `repr`
        return hints(
            self.name,
            wrong,
            lambda: faults(family, version, long, found.replicas),
            returned=results,
            needs=unusual(family, found, self._replicas),
            values=values,
            code=source_of(getattr(version, family.rule, None)),
        )
