"""Find the data types that fit a class, by its methods, or a schedule, by its events."""

from collections.abc import Callable, Sequence
from typing import NamedTuple

from ...base.errors import ScheduleError
from ...base.words import capitalized, series
from ...runs.trace import Trace
from ...search.user_classes import calls, lacking
from ...types import FAMILIES, Family
from .edits import Mismatch, read, translate

# for a schedule that violates what the fixed version assumes about the network
_UNSAFE = " A copy arrives too late to be safe even in the fixed version."


def data_type_of(version: Callable) -> str:
    """Return the name of the data type that a class implements, judging by its methods.

    If several fit, the one with the most kinds of events is chosen. Raises ScheduleError for a tie, or if none fits.
    """
    if not isinstance(version, type):
        raise ScheduleError('Say which data type this rule is for, as in Playground(tag, "or_set").')
    missing = {name: lacking(version, family) for name, family in FAMILIES.items()}
    sizes = {name: len(FAMILIES[name].events) for name in missing if not missing[name]}  # of those that fit
    most = [name for name in sizes if sizes[name] == max(sizes.values())]
    if not most:
        what = f"{version.__name__} does not fit any data type"
        # If the class lacks equally many methods of two types, it has more in common with the larger type.
        largest_first = sorted(FAMILIES, key=lambda name: -len(FAMILIES[name].events))
        near = min(largest_first, key=lambda name: len(missing[name]))
        if all(len(lacks) == len(calls(FAMILIES[name])) for name, lacks in missing.items()):
            needs = [f"{name} needs {', '.join(calls(FAMILIES[name]).values())}" for name in ("or_set", "mv_register")]
            raise ScheduleError(f"{what}: {'; '.join(needs)}. Give its methods these names, or add them in a subclass.")
        raise ScheduleError(f"{what}. The closest is {near}, but {version.__name__} lacks {', '.join(missing[near])}.")
    if len(most) > 1:
        what = f"{version.__name__} could be {series(most, 'or')}"
        raise ScheduleError(f'{what}: say which, for example Playground({version.__name__}, "{most[0]}").')
    return most[0]


class Fit(NamedTuple):
    """How the versions of a data type handle a schedule."""

    title: str
    wrong: Sequence[str] = ()  # the versions that show a wrong state
    faulty: Sequence[str] = ()  # other versions that violate the invariant, which no screen shows
    reason: str = ""  # why the schedule is not possible with this data type
    warning: str = ""  # what is wrong with the schedule itself

    def __str__(self) -> str:
        if self.reason:
            return f"– {self.title}: not possible. {capitalized(self.reason)}."
        groups = (self.wrong, "goes wrong", "go wrong"), (self.faulty, "has a hidden fault", "have a hidden fault")
        said = [f"{series(names)} {one if len(names) == 1 else more}" for names, one, more in groups if names]
        mark = "✗" if self.wrong else "!" if said or self.warning else "✓"
        return f"{mark} {self.title}: {', '.join(said) or 'no version goes wrong'}.{self.warning}"


def fit(text: str, replicas: Sequence[str], family: Family) -> Fit:
    """Translate a schedule to one data type and run all its versions."""
    try:
        schedule, replicas = read(translate(text, family), replicas, family)
        traces = [Trace(family, version, schedule, replicas) for version in family.versions]
    except Mismatch as error:
        return Fit(family.title, reason=error.cause)
    except ScheduleError as error:
        return Fit(family.title, reason=str(error))
    return judged(traces)


def judged(traces: Sequence[Trace]) -> Fit:
    """Sum up the runs of one schedule by some versions of a data type."""
    wrong = [trace.name for trace in traces if trace.fails()]
    faulty = [trace.name for trace in traces if trace.name not in wrong and trace.fails("own")]
    warning = _UNSAFE if traces[0].unsafe else ""
    return Fit(traces[0].family.title, wrong, faulty, warning=warning)
