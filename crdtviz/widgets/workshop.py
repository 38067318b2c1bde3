"""The Workshop: test a learner's rule or class, search for a counterexample, and give a hint that fits the mistake."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from inspect import signature
from time import monotonic
from typing import Any, Literal

import ipywidgets as w
from markupsafe import Markup

from ..base.errors import ScheduleError
from ..base.guard import Outcome, guarded, origin_of, users_call
from ..base.messages import combined
from ..base.tracebacks import YOURS, describe
from ..base.words import printed, short
from ..pictures.player import Player
from ..pictures.timeline import STEPS
from ..records.cases import run_cases
from ..runs.possible import latest
from ..runs.storage import STORAGE_LAWS
from ..runs.trace import Trace
from ..runs.world import NO_RETURN
from ..schedules.events import Event
from ..schedules.writing import plot
from ..search.advice import BOTH_ORDERS
from ..search.exhaustive import Progress
from ..search.found import Found
from ..search.judge import Judge
from ..search.random_runs import random_schedules
from ..search.stopping import LOOP, Tally
from ..search.swarm import more_replicas
from ..types import Family, find
from ..types.operations import Logged
from .hints import folded, hints
from .panel import Result, paragraphs
from .solved import solved

DETAILS = Markup("<details><summary>{}</summary><p>{}</p></details>")


@contextmanager
def meanwhile(said: Sequence[str], now: str) -> Iterator[Progress]:
    """Show what is known and what happens `now` in a notebook while the block runs. The result replaces them.

    Yields a function that adds how far a hunt has come.
    """
    lines = [*said, now]
    shown, last = Result(paragraphs(lines)), monotonic()

    def progress(length: int, done: int, total: int) -> None:
        nonlocal last
        if monotonic() - last > 0.3:
            last = monotonic()
            shown.publish(paragraphs([*lines, f"Schedules of {length} steps: {100 * done // total} %"]))

    try:
        yield progress
    finally:
        shown.clear()


def returned(family: Family, rule: Callable, *, base: type | None = None) -> list:
    """Return all that a rule returns during a random schedule, until it fails or a second has passed.

    base: the class that the rule belongs to, by default the data type's base class.
    """
    answers: list = []

    def kept(*arguments: Any) -> Any:
        answers.append(rule(*arguments))
        return answers[-1]

    version, replicas = type("yours", (base or family.base,), {family.rule: kept}), ("a", "b")
    schedule = next(random_schedules(family, replicas, ("x", "y")))
    guarded(Trace, family, version, schedule, replicas, seconds=1, quiet=True)
    return answers


KINDS = {bool: "True or False", frozenset: "a set of names", dict: "a dictionary"}


def misfit(family: Family, rule: Callable) -> str:
    """Return a message if a rule returns values of a type that cannot be right, or else ""."""
    answers, fixed = returned(family, rule), vars(family.fixed)[family.rule]
    given, right = ({*map(type, some)} for some in (answers, returned(family, fixed)))
    nothing = type(None)
    # some rules change their object and return nothing; and instead of False, a rule may return None
    if nothing in given - right and (right != {bool} or given == {nothing}):
        return f"Your function returned None. {NO_RETURN}"
    kind = next((text for kind, text in KINDS.items() if right == {kind}), "")
    if kind and str in given:
        quoted = any(answer in signature(fixed).parameters for answer in answers if type(answer) is str)
        return f"Your function returned text. {'Leave out the quotes.' if quoted else f'It must return {kind}.'}"
    sets = [answer for answer in answers if type(answer) in (set, frozenset, list, tuple)]
    if right == {frozenset} and any(type(name) is not str for names in sets for name in names):
        return "Your function returned a set that contains a set. Leave out the brackets."
    return ""


def faults(family: Family, version: type, schedule: Sequence[Event], replicas: Sequence[str]) -> str:
    """Return the violations in a run, as one Message with their kinds, or "" if the version cannot run the schedule."""

    def violations() -> str:
        trace = Trace(family, version, schedule, replicas)
        texts = []
        for step in zip(trace.schedule, trace.worlds, trace.worlds[1:]):
            texts += [text for _, text in family.violations(version, *step)]
        return combined(*texts, separator="; ")

    return guarded(users_call, violations, seconds=1, quiet=True).value or ""


def unusual(family: Family, found: Found, replicas: Sequence[str]) -> str:
    """Return what a counterexample needs that those of the usual mistakes do not (see hints.toml), or ""."""
    schedule = found.schedule or ()
    if not {*found.replicas} <= {*replicas, *more_replicas(replicas, 5)}:
        return "other-names"
    if latest(schedule, family) > len(schedule):
        return "large-times"
    return "many-steps" if len(schedule) > 10 else ""


def elsewhere(rule: Callable) -> bool:
    """Return whether a rule is from another cell of the notebook than the one that runs."""
    cell, name = getattr(w.get_ipython(), "user_ns", {}).get("In", [""])[-1], getattr(rule, "__name__", "")
    named = name.isidentifier() and rule.__module__ == "__main__"  # a lambda has no name
    return bool(cell) and named and not re.search(rf"(def|class) {name}\b", cell)


class Workshop:
    """Test a rule or a whole class: with the published cases first, then with a search for a counterexample.

    family: the name of a data type, such as "or_set"; or a Family of your own, which has no published cases.
    rule: a function that takes the place of the one method in which the versions of this data type differ; or a class
        of your own that has all the methods.
    replicas, elements: the names that the search begins with.
    seconds: the time limit for each part of the search.

    For example, to test a rule that gives each added element a tag:

        def tag(self, replica, element, counter):
            return replica, len(self.live)

        Workshop("or_set", tag, ["ana", "ben"], ["milk", "eggs"])

    A notebook shows the result: `said`, a list of sentences, and `page`, a player of the counterexample as HTML (or
    ""), with `words`, the same as lines of text. Errors that the rule raises are part of the result. `hints` is a list
    of hints for the mistake, from the first to the clearest. `solved` says whether all tests and searches passed.
    """

    def __init__(
        self,
        family: str | Family,
        rule: Callable,
        replicas: Sequence[str] = ("a", "b"),
        elements: Sequence[str] = ("x", "y"),
        seconds: float = 20,
    ):
        self.family, self.page, self.mark = family, "", Markup("")
        self.solved = False
        self.said: list[str] = []
        self.words: list[str] = []
        self.hints: list[str] = []
        self.answered: tuple = ()
        self.tried = ""  # the part of `said` that lists what a search without a find has tried; a page folds it
        self.consequence = ""  # the law that a rule other than the merge violates indirectly; a page folds it too
        if not callable(rule):
            self.said.append(f"Pass the function itself, as in Workshop({family!r}, {find(family).rule}).")
            return
        self.tally = Tally()  # how far the search has come
        result = guarded(self.test, rule, replicas or ("a", "b"), elements, seconds, quiet=True)
        if result.failed:  # in the player, after the search
            self.said.append(f"It stopped: {describe(result.error)}")
        if result.printed.strip():
            self.said.append(printed(result.printed))
        if elsewhere(rule):
            self.said.append(f"(This cell does not define `{rule.__name__}`: the one from another cell was tested.)")

    def test(self, rule: Callable, replicas: Sequence, elements: Sequence, seconds: float) -> None:
        """Judge a rule. Report it if it cannot be tested, or if the user interrupts the search."""
        try:
            if said := "" if isinstance(rule, type) else misfit(find(self.family), rule):
                self.said.append(said)
            else:
                self.judge(self.version(rule), replicas, elements, seconds)
        except KeyboardInterrupt as interrupt:
            why = "The search was interrupted, so nothing else is known."
            if origin := origin_of(interrupt):
                why += f" It was trying: {plot(origin.schedule)}. {LOOP}"
            self.said.append(str(Found(None, self.tally.done, (), why)))
        except ScheduleError as error:
            self.said.append(str(error))

    @property
    def name(self) -> str:
        """The name under which hints and marks know the data type."""
        return self.family if isinstance(self.family, str) else self.family.title

    def version(self, rule: Callable) -> type:
        """Return the class to test: `rule` if it is one, or else the data type with this function as its rule."""
        family = find(self.family)

        def kept(*arguments: Any) -> Any:
            self.answered = (rule(*arguments),)
            return self.answered[0]

        if isinstance(rule, type):
            return family.version(rule)
        return type(YOURS, (family.base,), {family.rule: kept})

    def exercise(self, version: type) -> str:
        """Return the name of the exercise that a version is an answer to, for its mark."""
        if find(self.family).knows(version):
            return "rule"
        return "operations" if self.name == "counter" and issubclass(version, Logged) else self.name

    def judge(self, version: type, replicas: Sequence[str], elements: Sequence[str], seconds: float) -> None:
        """Report how many cases pass, then the result of the search, with a player of the counterexample."""
        with meanwhile(self.said, "Running the tests …"):
            cases = self.run_tests(version)
        failing = [case.case for case, result in cases if result.failed or result.value != case.expected]
        if cases:
            self.said.append(f"{len(cases) - len(failing)} of {len(cases)} tests pass.")
        if any(result.timed_out for _, result in cases):
            seconds = min(seconds, 3)  # it does not end there either
        with meanwhile(self.said, "Now searching for a counterexample …") as progress:
            options: dict[str, Any] = {"seconds": seconds, "progress": progress, "omit_advice": ["intended"]}
            judge = Judge(self.family, version, "shows", replicas, elements, **options)
            self.tally = judge.tally
            found = judge.verdict()
        if found.outcome is Outcome.ERROR and not found.line:  # our code failed, because of what the rule returned
            because = [f", after your function returned {short(one)}" for one in self.answered if one is not None]
            found = found._replace(error="".join([found.error, *because]))
        if found.schedule and found.outcome is Outcome.VIOLATION and cases and not failing:
            self.said[-1] += " But tests do not try everything."
        self.said += found.summary()
        family = find(self.family)
        self.solved = found.outcome is Outcome.PASSED and not failing
        self.mark = solved(self.exercise(version), now=self.solved)
        if found.schedule is not None and family.knows(version):
            self.hints = self.hints_for(version, found, elements, needs=unusual(family, found, replicas))
        if found.error:
            return
        if found.schedule is None:
            self.tried, passed = found.note, f"The search found no mistake. {found.note}"
            self.said[-1] = f"✓ Solved. {passed}" if self.solved else f"{passed} But it fails the test “{failing[0]}”."
            return
        if found.law in STORAGE_LAWS or len(found.schedule) > STEPS:  # a player cannot show it
            self.said = [line for line in self.said if line != found.result]
            self.said += ["\n".join(found.steps), found.result]
            return
        if family.knows(version) and family.rule != "merge" and not unusual(family, found, replicas):
            self.consequence = found.note.replace(BOTH_ORDERS, "")
        # the fixed text has only one of the right orders
        beside = [] if family.telling or family.single is str else ["fixed"]
        name = "yours" if family.knows(version) else version.__name__
        versions = {name: version} | {other: other for other in beside}
        code: Literal["calls", False] = "calls" if family.knows(version) else False  # the fixed rule stays hidden
        scene = self.family, found.schedule, found.replicas, versions
        player = Player(*scene, end=True, graph="offered", code=code)
        self.page, self.words = player.html(), player.words()
        if any(family.roles(event).get("timestamp") == 0 for event in found.schedule):
            self.said.append("(A phone whose clock was never set says time 0.)")

    def run_tests(self, version: type) -> list:
        """Return the published cases with their results. What a rule prints is left out: the search reports that."""
        if not isinstance(self.family, str):
            return []
        return guarded(run_cases, self.family, version, quiet=True).value

    def hints_for(self, version: type, found: Found, elements: Sequence[str], *, needs: str = "") -> list[str]:
        """Return the hints that fit the counterexample for a rule. `needs` is as in hints.toml."""
        family = find(self.family)
        long = next(random_schedules(family, found.replicas, elements))
        wrong = found.error or faults(family, version, found.schedule or (), found.replicas)

        def returned_values() -> str:
            return repr(returned(family, getattr(version, family.rule), base=version))

        values = guarded(users_call, returned_values).value or ""  # a class may lack the rule, or a value its `repr`
        return hints(
            self.name, wrong, lambda: faults(family, version, long, found.replicas), returned=values, needs=needs
        )

    def _repr_mimebundle_(self, **_: Any) -> dict[str, str]:
        page = paragraphs([line.replace(self.tried, "") for line in self.said if line != self.consequence])
        if self.tried:
            page += DETAILS.format("What was tried", self.tried)
        page += folded(self.hints) + Markup(self.page) + self.mark
        if self.consequence:
            page += DETAILS.format("More about this counterexample", self.consequence)
        return {"text/html": page, "text/plain": "\n".join(self.said + self.words)}
