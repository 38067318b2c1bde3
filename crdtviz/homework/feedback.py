"""Explain to students what is wrong with their class, on a page of its own."""

from collections.abc import Callable, Sequence
from pathlib import Path
from shlex import quote
from typing import Any

from jinja2 import FileSystemLoader
from markupsafe import Markup

from ..base.errors import ScheduleError
from ..base.messages import kinds, message_of, without_kinds
from ..pictures.arguments import STEPS
from ..pictures.player import Player
from ..pictures.player.pages import PAGES
from ..runs.prints import prints
from ..runs.verdicts import wrong_screens
from ..schedules.writing import plot, sentence, show_schedule
from ..search.hunt import hunt
from ..search.judge import Judge
from ..search.shrink import shrink
from ..types import Family, find
from ..types.playlist import task
from ..user_code.guard import Case, Outcome, guarded
from ..user_code.limits import MARKING_SECONDS
from ..user_code.tracebacks import describe
from .exam import ELEMENTS, NAMES
from .scale import PARTS, Test, total

TEMPLATES = PAGES.overlay(loader=FileSystemLoader(Path(__file__).parent))
FOR_ENGINEERS = "intended", "package", "other-type", "fewer-events", "reliance"  # students do not get this advice
MADE = '<meta name="generator" content="crdtviz marks">'  # in pages that the next run moves out of the way
_OPTIONAL: dict[str, Any] = {"unmarked": "", "class": "", "examples": []}  # on a page

Failure = tuple[Any, Test]  # the steps up to the first mistake, and the test that they are from


class UnfinishedSearch(Exception):
    """Raised if the search in a class that has passed all tests reaches a limit. Its argument says which one."""


def explain(
    family: Family,
    version: type,
    failed: Sequence[Failure],
    renew: Callable[[], None],
    *,
    seconds: float = MARKING_SECONDS,
) -> tuple[list[dict[str, Any]], str, bool]:
    """Return the examples for a page, a hint or "", and whether the search has found nothing.

    The examples are the shortest counterexample, and a published case that fails.

    failed: the tests that the class did not pass.
    renew: removes data that is stored in the class itself.
    seconds: the time limit for the search.

    Raises UnfinishedSearch if it remains open whether the class is right.
    """
    failed, hint = sorted(failed, key=lambda one: (len(one[0]), one[1].title)), ""
    schedule: Sequence[Any] = ()
    replicas: Sequence[str] = NAMES[:2]
    right = told = False
    renew()
    try:
        if failed:  # only a short example is needed
            found = hunt(family, version, replicas=replicas, elements=ELEMENTS, seconds=10, omit_advice=FOR_ENGINEERS)
        else:
            judge = Judge(family, version, "shows", replicas, ELEMENTS, total=seconds, omit_advice=FOR_ENGINEERS)
            found = judge.verdict()
        if found.schedule is None:
            right = not failed
            if right and found.error:
                raise UnfinishedSearch(found.error)
        elif not found.schedule:
            hint = str(found)
        elif found.law != "shows" or found.outcome is Outcome.ENDLESS_LOOP or len(found.schedule) > STEPS:
            hint = f"{found.result or found.error} The steps: {plot(found.schedule)}."  # a player cannot show it
        else:
            schedule, replicas, hint = found.schedule, found.replicas, found.note
    except ScheduleError as error:  # the class fails at once, or not every time
        hint = without_kinds(message_of(error), "untested", "fewer-events", "package")
        told = kinds(message_of(error)).isdisjoint({"shared-data", "random"})  # then the example says the same
    if failed and not schedule:
        replicas = failed[0][1].replicas
        renew()
        schedule = shrink(family, version, failed[0][0], replicas)
    shown = [(schedule, replicas, "The shortest steps that go wrong")] if schedule else []
    published = [
        (steps, test.replicas, f"A published test case: {test.title}") for steps, test in failed if test.title and steps
    ]
    examples = []
    for steps, names, title in shown + published[:1]:
        renew()
        examples.append(example(family, version, steps, names, title))
    return examples, "" if told and examples else hint, right


def example(family: Family, version: type, schedule: Sequence[Any], replicas: Sequence[str], title: str) -> dict:
    """Return what a page shows of a schedule: a player, what happens as text, and the steps to run it again."""
    steps, error = [tuple(event) for event in schedule], ""
    versions: dict[str, str | type] = {f"Your {version.__name__}": version, "A correct class": "fixed"}

    def play(events: Sequence[Any]) -> Player:
        return Player(family, events, replicas, versions, end=True, explain="faults")

    played = guarded(play, steps, quiet=True)
    player = played.value
    if played.failed:
        steps = list(played.origin.schedule) or steps
        result = error = f"{sentence(steps[-1])}: {describe(played.error)}"
        player = play(steps[:-1])
    else:
        result = wrong_screens(player.traces[0], len(steps))
    output = []
    if played.printed:
        output = prints(family, version, Case(steps, replicas))
    return {
        "title": title,
        "names": replicas,
        "player": Markup(player.html()) if player.schedule else "",
        "words": player.words(),
        "error": error,
        "remark": error or f"{plot(player.schedule)}. {result}",
        "steps": show_schedule(steps),
        "printed": "\n".join(["It printed:", *output]) if output else "",
    }


def for_any_shell(word: str) -> str:
    """Return a word for a student's command line. Windows knows only double quotes, so they are used where possible."""
    if quote(word) == word or any(mark in word for mark in '"$`!%\\'):
        return quote(word)
    return f'"{word}"'


def write_page(to: Path, most: dict[str, int], result: dict[str, Any], **shown: Any) -> None:
    """Write the feedback page for the `result` of a submission. `most` has the most points that each part can earn."""
    parts, file = result["parts"], result.get("own_name") or Path(result["file"]).name
    shown = _OPTIONAL | shown | result
    shown |= {"total": total(result), "made": Markup(MADE)}
    shown["remarks"] = result["remarks"] + result["doubts"]
    family = find(shown["family"])
    shown["task"] = task(family.fixed) if family.bounded else ""
    shown["table"] = [(PARTS[part][1], parts[part], most[part]) for part in parts]
    shown["place"] = for_any_shell(f"{file}:{result.get('class')}") if file.endswith(".py") else ""
    page = TEMPLATES.get_template("feedback.html").render(shown)
    to.write_text(page, encoding="utf-8", errors="backslashreplace")
