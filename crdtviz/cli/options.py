"""The commands, and the flags of each."""

import argparse
from functools import partial
from pathlib import Path
from typing import Any, NoReturn

from .. import __version__
from ..base.errors import ScheduleError
from ..base.words import capitalized, short
from ..runs.properties import LAWS
from ..schedules.clocks import Clocks, WrittenClocks, in_unit_of, parse_clocks
from ..types import KNOWN
from ..user_code.limits import CHECK_SECONDS, MARKING_SECONDS
from .commands import OWN, SECONDS, do_check, do_draw, do_hunt, do_marks, do_new, do_run
from .copies import FOLDER
from .lab import open_lab

RUN_LIMIT = f"The run of a version may take {SECONDS} seconds, and one more for each event."


class Parser(argparse.ArgumentParser):
    """A parser that reports errors on one line, without the usage."""

    def error(self, message: str) -> NoReturn:
        if message.endswith("required: schedule"):  # argparse cannot know which argument of `run` is missing
            message = "run needs a data type, a version and a schedule, as in: run or_set broken steps.txt"
        raise ScheduleError(f"{message} (see {self.prog} --help)")


def parser() -> Parser:
    """Return the parser for all commands."""
    top = Parser(prog="python -m crdtviz", description="See how replicated data types (CRDTs) go wrong, and why.")
    top.add_argument("--version", action="version", version=f"crdtviz {__version__}")
    commands = top.add_subparsers(required=True, metavar="|".join(COMMANDS))
    for name, (act, add_arguments, says) in COMMANDS.items():
        command = commands.add_parser(name, help=says, description=f"{capitalized(says)}.")
        command.set_defaults(act=act)
        add_arguments(command)
    return top


def add_shared(command: Parser, *names: str, **options: Any) -> None:
    """Add some of the SHARED arguments to a command. The `options` replace those that are given there."""
    for name in names:
        command.add_argument(name, **(SHARED[name] | options))


def check_arguments(command: Parser) -> None:
    add_shared(command, "family", "version", nargs="?")
    command.add_argument(
        "--variant",
        type=count,
        metavar="N",
        help="only variant N of the published cases, 1 to 5: each case exists with five sets of values",
    )
    command.add_argument(
        "--table",
        action="store_true",
        help="only one variant of the published cases, as a table with a column for each of our versions and for yours "
        "(the default if you name no version)",
    )
    says = "the time limit for each stage of the search (default: %(default)s)"
    command.add_argument("--seconds", type=count, metavar="S", default=CHECK_SECONDS, help=says)
    add_shared(command, "--law", "--json")


def run_arguments(command: Parser) -> None:
    command.epilog = RUN_LIMIT
    add_shared(command, "family", "version")
    command.add_argument("schedule", help="a file with one event per line, or JSON; - reads standard input")
    add_shared(command, "--replicas", "--clocks", "--json")


def hunt_arguments(command: Parser) -> None:
    command.description = (
        "Try all short schedules of two and three replicas, the shortest first, then varied random ones, then longer "
        "and longer ones until the time limit. With --law, longer ones are tried only if you give --seconds. "
        "With --replicas, --elements, --max-events or --clocks, only schedules within these limits are tried."
    )
    add_shared(command, "family", "version", "--law")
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
    add_shared(command, "--clocks", type=partial(clocks, in_seconds=True))
    add_shared(command, "--json")


def new_arguments(command: Parser) -> None:
    add_shared(command, "family")
    command.add_argument("file", help="the file to write, such as theirs.py; it must not exist yet")
    says = "an operation-based class, which has apply(operation) instead of merge"
    command.add_argument("--operations", action="store_true", help=says)


def marks_arguments(command: Parser) -> None:
    add_shared(command, "family")
    says = "a download from Canvas, Moodle or Gradescope, zipped or not; a folder of submissions; or one file"
    command.add_argument("folder", type=Path, help=says)
    says = "the class to mark (default: %(default)s, or else the only suitable one)"
    command.add_argument("--class", dest="wanted", metavar="NAME", default="MySet", help=says)
    says = "where to write the marks (default: %(default)s)"
    command.add_argument("--out", type=Path, metavar="FOLDER", default="marks", help=says)
    command.add_argument("--jobs", type=count, metavar="N", help="how many to mark at once (default: one per core)")
    says = "how long the tests of one submission may compute, and then the search (default: %(default)s)"
    command.add_argument("--seconds", type=count, metavar="S", default=MARKING_SECONDS, help=says)
    says = "let programs read and change your files: only in a container or another account, or for your own code"
    command.add_argument("--no-sandbox", dest="sandboxed", action="store_false", help=says)


def draw_arguments(command: Parser) -> None:
    command.epilog = RUN_LIMIT
    add_shared(command, "family")
    add_shared(command, "version", nargs="?")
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
    add_shared(command, "--replicas", "--clocks")


def lab_arguments(command: Parser) -> None:
    command.add_argument("folder", nargs="?", help=f"where your copies are (default: {FOLDER})")


def count(word: str) -> int:
    """Parse a positive integer."""
    if not (word.isascii() and word.isdigit() and len(word) < 10 and int(word)):
        raise argparse.ArgumentTypeError(f"{short(word)} is not a positive integer")
    return int(word)


def clocks(word: str, *, in_seconds: bool = False) -> WrittenClocks | Clocks:
    """Parse the wrong clocks of replicas. The times of a hunt count `in_seconds`; a schedule has its own unit."""
    try:
        written = parse_clocks(word)
        return in_unit_of([], 1, written) if in_seconds else written
    except ScheduleError as error:
        raise argparse.ArgumentTypeError(str(error)) from None


COMMANDS = {  # the function that carries a command out, the one that adds its arguments, and what it does
    "check": (
        do_check,
        check_arguments,
        "test and score a version or your own class: published cases, a hunt, random schedules",
    ),
    "run": (do_run, run_arguments, "run a schedule and print what happens at each step"),
    "hunt": (do_hunt, hunt_arguments, "find the shortest schedule that breaks a version or your own class"),
    "new": (do_new, new_arguments, "write a file in which you connect your own class, or a package, to a data type"),
    "marks": (
        do_marks,
        marks_arguments,
        "mark a folder of homework: a table with the points, and a feedback page for each student",
    ),
    "draw": (do_draw, draw_arguments, "draw the timeline or merge graph of a schedule, for all versions or one"),
    "lab": (
        open_lab,
        lab_arguments,
        "open your copies of the lessons, and update those that you have not changed; other arguments go to JupyterLab",
    ),
}
SHARED: dict[str, dict] = {  # the arguments that several commands have
    "family": {
        "help": f"the data type: {', '.join(KNOWN)}; "
        "other semantics or a network can follow, as in counter:grow-only, counter:repeated or text:reordered"
    },
    "version": {"help": f"broken, attempt, fixed, or {OWN}"},
    "--replicas": {"metavar": "A,B", "help": "the replicas in order (default: as they occur in the schedule)"},
    "--clocks": {
        "type": clocks,
        "metavar": "A=-5",
        "help": "replicas with a wrong clock: a=-5 is behind by 5 in the unit of the schedule's times, a=-5min by five "
        "minutes (also us, ms, s, h, d); b=+3@8 is ahead by 3 from time 8",
    },
    "--law": {"help": "the property to check: " + "; ".join(f"{law} ({says})" for law, says in LAWS.items())},
    "--json": {"action": "store_true", "help": "print the result as JSON"},
}
