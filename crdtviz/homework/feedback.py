"""Explain to students what is wrong with their class, on a page of its own."""

from collections.abc import Sequence
from pathlib import Path
from shlex import quote
from typing import Any

from jinja2 import FileSystemLoader
from markupsafe import Markup

from ..base.errors import ScheduleError
from ..base.messages import kinds, message_of, without_kinds
from ..base.words import series
from ..pictures.arguments import STEPS
from ..pictures.player import Player
from ..pictures.player.pages import PAGES
from ..runs.prints import prints
from ..runs.verdicts import wrong_screens
from ..schedules.writing import plot, sentence, show_schedule
from ..search.hunt import hunt
from ..search.judge import Judge
from ..types import Family, find
from ..types.playlist import task
from ..user_code.guard import Case, Outcome, guarded
from ..user_code.limits import MARKING_SECONDS
from ..user_code.tracebacks import describe
from .requirements import NAMES, requirements
from .result import Example, Row

TEMPLATES = PAGES.overlay(loader=FileSystemLoader(Path(__file__).parent))
FOR_ENGINEERS = "intended", "package", "other-type", "fewer-events", "reliance"  # students do not get this advice
MADE = '<meta name="generator" content="crdtviz marks">'  # in pages that the next run moves out of the way
_ELEMENTS = "milk", "eggs"
_SONGS = "waltz", "tango"


class UnfinishedSearch(Exception):
    """Raised if the search in a class that has passed all tests reaches a limit. Its argument says which one."""


def search(
    family: Family,
    version: type,
    *,
    has_failed: bool,
    seconds: float = MARKING_SECONDS,
) -> tuple[Case | None, str, bool]:
    """Search for a mistake. Return a counterexample, a hint, and whether the class is right.

    The counterexample is None if there is none that a player can show. The hint can be "".

    has_failed: whether the class has failed a test. Then the search is short.
    seconds: the time limit for the full search.

    Raises UnfinishedSearch if it remains open whether the class is right.
    """
    replicas = NAMES[:2]
    elements = _SONGS if family.bounded else _ELEMENTS
    try:
        if has_failed:
            found = hunt(family, version, replicas=replicas, elements=elements, seconds=10, omit_advice=FOR_ENGINEERS)
        else:
            judge = Judge(family, version, "shows", replicas, elements, total=seconds, omit_advice=FOR_ENGINEERS)
            found = judge.verdict()
    except ScheduleError as error:  # the class fails at once, or not every time
        message = message_of(error)
        if has_failed and kinds(message).isdisjoint({"shared-data", "random"}):
            return None, "", False  # the failed test shows the same
        return None, without_kinds(message, "untested", "fewer-events", "package"), False
    if found.schedule is None:
        if found.error and not has_failed:
            raise UnfinishedSearch(found.error)
        return None, "", not has_failed
    if not found.schedule:
        return None, str(found), False
    if found.law != "shows" or found.outcome is Outcome.ENDLESS_LOOP or len(found.schedule) > STEPS:
        return None, f"{found.result or found.error} The steps: {plot(found.schedule)}.", False
    return found.case, found.note, False


def example(family: Family, version: type, case: Case) -> Example:
    """Return what a page shows of a schedule that goes wrong."""
    steps, error = [tuple(event) for event in case.schedule], ""
    versions: dict[str, str | type] = {f"Your {version.__name__}": version, "A correct class": "fixed"}

    def play(events: Sequence[Any]) -> Player:
        return Player(family, events, case.replicas, versions, end=True, explain="faults")

    start = f"Before the first step (members: {series(case.replicas)})"
    played = guarded(play, steps, quiet=True)
    player = played.value
    if played.failed:
        steps = list(played.origin.schedule) or steps
        place = sentence(steps[-1]) if steps else start
        summary = error = f"{place}: {describe(played.error)}"
        player = guarded(play, steps[:-1], quiet=True).value
    else:
        wrong = wrong_screens(player.traces[0], len(steps))
        summary = f"{plot(player.schedule)}. {wrong}" if steps else f"{start}: {wrong}"
    has_player = player and player.schedule
    output = []
    if played.printed:
        output = prints(family, version, Case(steps, case.replicas))
    return Example(
        requirements=[],
        replicas=list(case.replicas),
        steps=show_schedule(steps),
        player=player.html() if has_player else "",
        words=player.words() if has_player else [],
        summary=summary,
        error=error,
        printed="\n".join(["It printed:", *output]) if output else "",
    )


def for_any_shell(word: str) -> str:
    """Return a word for a student's command line. Windows knows only double quotes, so they are used where possible."""
    if quote(word) == word or any(mark in word for mark in '"$`!%\\'):
        return quote(word)
    return f'"{word}"'


def write_page(to: Path, row: Row, name: str, family: str) -> None:
    """Write the feedback page for a submission. `name` says whose it is."""
    data_type = find(family)
    is_program = row.own_name.endswith(".py")
    page = TEMPLATES.get_template("feedback.html").render(
        result=row.result,
        name=name,
        family=family,
        requirements=requirements(family),
        task=task(data_type.fixed) if data_type.bounded else "",
        place=for_any_shell(f"{row.own_name}:{row.result.class_name}") if is_program else "",
        made=Markup(MADE),
    )
    to.write_text(page, encoding="utf-8", errors="backslashreplace")
