"""Show what a user's code prints in each step of one schedule.

Searches and pictures run each step many times. So the schedule is run once more, only for its output.
"""

from typing import Any

from ..models.common import Printable
from ..schedules.writing import sentence
from ..types import Family
from ..types.operations import original
from ..user_code.guard import Case, guarded, users_call
from ..user_code.output import captured
from .run import Run

SECONDS = 1  # for the whole schedule
STEPS, LINES, CHARACTERS = 10, 10, 300  # shown at most: steps that print, lines of a step, characters of a line


def prints(family: Family, version: type, case: Case) -> list[str]:
    """Return what a version prints, as lines under a heading for each step. An error or a loop ends the run."""
    outputs = {}

    def play() -> None:
        printable = family.version(_printable(original(version)))
        run = Run(family.for_version(printable), printable, case.replicas, case.schedule, copies=True)
        with run.same_chances():
            with captured() as output:
                outputs["At the start"] = output
                run.start()
            for k, event in enumerate(case.schedule, 1):
                _, at = family.parties(event)
                with captured() as output:
                    outputs[f"Step {k}, {sentence(event)}"] = output
                    run.network.play(event)
                    family.view(run.network.world[at])

    guarded(users_call, play, seconds=SECONDS)
    steps = [heading for heading, output in outputs.items() if output.getvalue()]
    lines = ["…"] if len(steps) > STEPS else []
    for heading in steps[-STEPS:]:
        lines += under_heading(heading, outputs[heading].getvalue())
    return lines


def under_heading(heading: str, output: str) -> list[str]:
    """Return a heading, and the first lines of some output. The others are not counted, because a loop has no end."""
    lines = output.removesuffix("\n").split("\n", LINES)
    if len(lines) > LINES:
        lines[-1] = "…"
    shown = [f"{heading}:"]
    for line in lines:
        cut = "…" if len(line) > CHARACTERS else ""
        shown.append(f"    {line[:CHARACTERS]}{cut}")
    return shown


def _printable(version: Any) -> Any:
    """Return a class whose objects print as their fields instead of an address."""
    if version.__repr__ is not object.__repr__:
        return version
    return type(version.__name__, (version,), {"__repr__": Printable.__repr__})
