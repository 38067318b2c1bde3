"""The commands, and the flags of each."""

from __future__ import annotations

import argparse
from collections.abc import Callable
from pathlib import Path
from typing import NoReturn, TypeAlias

from .. import __version__
from ..base.errors import ScheduleError
from ..base.words import capitalized, short
from ..homework import exam
from ..runs.laws import LAWS
from ..schedules.clocks import parse_clocks
from ..types import KNOWN
from .commands import OWN, SECONDS, do_check, do_draw, do_hunt, do_marks, do_new, do_run
from .lab import open_lab

Commands: TypeAlias = "argparse._SubParsersAction[Parser]"


class Parser(argparse.ArgumentParser):
    """A parser that reports errors on one line, without the usage."""

    def error(self, message: str) -> NoReturn:
        raise ScheduleError(f"{message} (see {self.prog} --help)")


def parser() -> Parser:
    """Return the parser for all commands."""
    top = Parser(prog="python -m crdtviz", description="See how replicated data types (CRDTs) go wrong, and why.")
    top.add_argument("--version", action="version", version=f"crdtviz {__version__}")
    commands = top.add_subparsers(required=True, metavar="check|run|hunt|new|marks|draw|lab")
    for add in (add_check, add_run, add_hunt, add_new, add_marks, add_draw, add_lab):
        add(commands)
    return top


def new_command(commands: Commands, name: str, act: Callable, says: str) -> Parser:
    """Add a command, which the function `act` carries out, and return its parser."""
    command = commands.add_parser(name, help=says, description=f"{capitalized(says)}.")
    command.set_defaults(act=act)
    return command


def add_check(commands: Commands) -> None:
    says = "test and score a version or your own class: published cases, a hunt, random schedules"
    command = new_command(commands, "check", do_check, says)
    family_argument(command, nargs="?")
    version_argument(command, nargs="?")
    command.add_argument(
        "--variant",
        type=count,
        metavar="N",
        help="only variant N of the published cases, 1 to 5: each case exists with five sets of values",
    )
    json_argument(command)


def add_run(commands: Commands) -> None:
    says = "run a schedule and print what happens at each step"
    command = new_command(commands, "run", do_run, says)
    family_argument(command)
    version_argument(command)
    command.add_argument("schedule", help="a file with one event per line, or JSON; - reads standard input")
    replicas_argument(command)
    clocks_argument(command)
    json_argument(command)


def add_hunt(commands: Commands) -> None:
    says = "find the shortest schedule that breaks a version or your own class"
    command = new_command(commands, "hunt", do_hunt, says)
    command.description = (
        "Try all short schedules of two and three replicas, the shortest first, then varied random ones, then longer "
        "and longer ones until the time limit. "
        "With --replicas, --elements, --max-events or --clocks, only schedules within these limits are tried."
    )
    family_argument(command)
    version_argument(command)
    command.add_argument(
        "--law", help="the property to check: " + "; ".join(f"{law} ({says})" for law, says in LAWS.items())
    )
    command.add_argument("--replicas", type=count, metavar="R", help="how many replicas take part (default: 2)")
    command.add_argument("--elements", type=count, metavar="E", help="how many elements or values (default: 2)")
    command.add_argument(
        "--max-events", type=count, metavar="N", help="the length up to which every schedule is tried (default: 5)"
    )
    command.add_argument(
        "--seconds",
        type=count,
        metavar="S",
        help=f"the time limit for the whole search (default: {SECONDS}, or as long as a slow class needs); "
        "telling a slow class from an infinite loop can take some seconds more",
    )
    command.add_argument("--as-test", action="store_true", help="print the counterexample as a test for pytest")
    clocks_argument(command)
    json_argument(command)


def add_new(commands: Commands) -> None:
    says = "write a file in which you connect your own class, or a package, to a data type"
    command = new_command(commands, "new", do_new, says)
    family_argument(command)
    command.add_argument("file", help="the file to write, such as theirs.py; it must not exist yet")
    says = "an operation-based class, which has apply(operation) instead of merge"
    command.add_argument("--operations", action="store_true", help=says)


def add_marks(commands: Commands) -> None:
    says = "mark a folder of homework: a table with the points, and a feedback page for each student"
    command = new_command(commands, "marks", do_marks, says)
    family_argument(command)
    says = "a download from Canvas, Moodle or Gradescope, zipped or not; a folder of submissions; or one file"
    command.add_argument("folder", type=Path, help=says)
    says = "the class to mark (default: %(default)s, or else the only suitable one)"
    command.add_argument("--class", dest="wanted", metavar="NAME", default="MySet", help=says)
    says = "where to write the marks (default: %(default)s)"
    command.add_argument("--out", type=Path, metavar="FOLDER", default="marks", help=says)
    command.add_argument("--jobs", type=count, metavar="N", help="how many to mark at once (default: one per core)")
    says = "how long the search may compute for one submission (default: %(default)s)"
    command.add_argument("--seconds", type=count, metavar="S", default=exam.SECONDS, help=says)


def add_draw(commands: Commands) -> None:
    says = "draw the timeline or merge graph of a schedule, for all versions or one"
    command = new_command(commands, "draw", do_draw, says)
    family_argument(command)
    version_argument(command, nargs="?")
    command.add_argument("--schedule", required=True, metavar="FILE", help="a file, as for run")
    command.add_argument(
        "--out",
        required=True,
        metavar="FILE",
        help="the picture: .svg, .png or .pdf; or .html, a page that steps through the schedule",
    )
    command.add_argument(
        "--graph",
        action="store_true",
        help="draw the merge graph: a box for each different state, above the states that it includes",
    )
    replicas_argument(command)
    clocks_argument(command)


def add_lab(commands: Commands) -> None:
    says = "copy the lessons to FOLDER, except those already there, and open them; all other arguments go to JupyterLab"
    command = new_command(commands, "lab", open_lab, says)
    command.add_argument(
        "folder", nargs="?", default="crdtviz-lessons", help="where the lessons are (default: %(default)s)"
    )


# arguments that several commands have


def family_argument(command: Parser, nargs: str | None = None) -> None:
    more = "other semantics or a network can follow, as in counter:grow-only, counter:repeated or text:reordered"
    command.add_argument("family", help=f"the data type: {', '.join(KNOWN)}; {more}", nargs=nargs)


def version_argument(command: Parser, nargs: str | None = None) -> None:
    command.add_argument("version", help=f"broken, attempt, fixed, or {OWN}", nargs=nargs)


def replicas_argument(command: Parser) -> None:
    command.add_argument(
        "--replicas", metavar="A,B", help="the replicas in order (default: as they occur in the schedule)"
    )


def clocks_argument(command: Parser) -> None:
    command.add_argument(
        "--clocks",
        type=clocks,
        metavar="A=-5",
        help="replicas with a wrong clock: a=-5 is behind by 5 in the unit of the schedule's times, a=-5min by five "
        "minutes (also s, h, d); b=+3@8 is ahead by 3 from time 8",
    )


def json_argument(command: Parser) -> None:
    command.add_argument("--json", action="store_true", help="print the result as JSON")


def count(word: str) -> int:
    """Parse a positive integer."""
    if not (word.isascii() and word.isdigit() and len(word) < 10 and int(word)):
        raise argparse.ArgumentTypeError(f"{short(word)} is not a positive integer")
    return int(word)


def clocks(word: str) -> dict[str, tuple[int, int]]:
    """Parse the wrong clocks of replicas."""
    try:
        return parse_clocks(word)
    except ScheduleError as error:
        raise argparse.ArgumentTypeError(str(error)) from None
