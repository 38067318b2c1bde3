"""How many wrong classes each search finds, and how fast. `make bench ARGS=faults` writes it into the manual."""

from collections.abc import Callable
from functools import partial
from itertools import chain
from statistics import median
from time import process_time

from hypothesis import HealthCheck, Phase, seed, settings
from hypothesis import strategies as st
from hypothesis.stateful import RuleBasedStateMachine, initialize, rule, run_state_machine_as_test

from crdtviz import ScheduleError, hunt, verify
from crdtviz.runs.possible import following
from crdtviz.search.judge import Judge
from crdtviz.search.swarm import CLOCKS
from crdtviz.search.trial import Trial
from crdtviz.user_code.guard import guarded
from tests import write_figures
from tests.search.corpus import RIGHT, WRONG, Example

TABLE = """
| search | wrong classes found | seconds to find a mistake | right classes accepted | seconds to accept |
|---|---|---|---|---|
| `verify`, whose search the command `hunt` also runs | {} of {} | {} | {} of {} | {} |
| the function `hunt`, which tries only short schedules | {} of {} | {} | {} of {} | {} |
| Hypothesis's stateful search | {} of {} | {} | {} of {} | {} |

"""
# Hypothesis also draws on the constants in our source, so the runs of a seed change with the code.
SEEDS = range(1, 6)
QUIET = {"database": None, "deadline": None, "suppress_health_check": [*HealthCheck], "report_multiple_bugs": False}
EFFORT = {"max_examples": 100, "stateful_step_count": 50, "phases": [Phase.generate]}


def hunted(family: str, version: type) -> None:
    assert hunt(family, version).schedule is None


def stateful(family: str, version: type, random_seed: int = 1) -> None:
    """Let Hypothesis choose among the same names, clocks and events as our random runs, with a rule for each kind."""
    judge, failures = Judge(family, version), []
    choices = {"replicas": judge.names.replicas, "elements": judge.names.elements, "clock": CLOCKS}

    class Machine(RuleBasedStateMachine):
        @initialize(**{name: st.sampled_from(values) for name, values in choices.items()})
        def start(self, replicas, elements, clock):
            self.trial = Trial(judge.subject, replicas).run([])
            self.elements, self.clock = elements, clock

        @rule(data=st.data())
        def send(self, data):
            self.trial.send(data.draw(st.sampled_from(self.trial.replicas)))

        def candidates(self, kind, data):
            trial = self.trial
            if kind == "deliver":
                return [(kind, source, to, step) for source, step in trial.network.sent for to in trial.replicas]
            element = data.draw(st.sampled_from(self.elements))
            time = self.clock[0] + self.clock[1] * data.draw(st.integers(0, len(trial.schedule)))
            return [
                event for event in following(trial.model, judge.family, [element], [time], True) if event[0] == kind
            ]

    def rule_for(kind: str) -> Callable:
        def happen(self, data):
            if events := [*filter(self.trial.allows, self.candidates(kind, data))]:
                result = guarded(self.trial.play, data.draw(st.sampled_from(events)))
                self.trial.failed = result.failed or self.trial.violates("shows", -1)
            if self.trial.failed:
                failures.append(self.trial.case)
                raise AssertionError

        happen.__name__ = kind
        return rule(data=st.data())(happen)

    rules = {f"does_{kind}": rule_for(kind) for kind in [*judge.family.events, "deliver"]}
    machine = type("Rules", (Machine,), rules)
    try:
        run_state_machine_as_test(seed(random_seed)(machine), settings=settings(**QUIET, **EFFORT))
    except Exception:  # also Hypothesis's own errors for a failure that it cannot repeat
        if not failures:
            raise
    assert not failures


def successes(search: Callable, examples: list[Example]) -> list[float]:
    """The seconds for each class that a search judges as it is labelled."""
    seconds = []
    for example in examples:
        version, began, accepted = example.load(), process_time(), True
        try:
            search(example.family, version)
        except AssertionError, ScheduleError:
            accepted = False
        if accepted == example.right:
            seconds.append(process_time() - began)
    return seconds


def cells(searches: list[Callable], examples: list[Example]) -> list[object]:
    """Return the number of correct verdicts (or its range), the number of classes, and the median time."""
    runs = [successes(search, examples) for search in searches]
    fewest, most = min(map(len, runs)), max(map(len, runs))
    correct = most if fewest == most else f"{fewest} to {most}"
    return [correct, len(examples), f"{median(chain(*runs)):.2f}"]


def main() -> None:
    """Write the table into docs/benchmarks.md, and print it."""
    figures = []
    seeded = [partial(stateful, random_seed=number) for number in SEEDS]
    for searches in ([verify], [hunted], seeded):
        figures += cells(searches, WRONG)
        figures += cells(searches[:1], RIGHT)
    table = TABLE.format(*(f"**{figure}**" for figure in figures))
    write_figures("bench ARGS=faults", table)
    print(table)
