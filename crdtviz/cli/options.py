"""The commands, and the flags of each."""

from __future__ import annotations

import argparse
from pathlib import Path
from typing import Any, NoReturn

from .. import __version__
from ..base.errors import ScheduleError
from ..base.words import capitalized, short
from ..runs.clocks import parse_clocks
from ..runs.laws import LAWS
from ..types import KNOWN
from .commands import OWN, SECONDS, do_check, do_draw, do_hunt, do_marks, do_new, do_run
from .lab import open_lab


class Parser(argparse.ArgumentParser):
    """A parser that reports errors on one line, without the usage."""

    def error(self, message: str) -> NoReturn:
        raise ScheduleError(f"{message} (see {self.prog} --help)")


def parser() -> Parser:
    """Return the parser for all commands."""
    top = Parser(prog="python -m crdtviz", description="See how replicated data types (CRDTs) go wrong, and why.")
    top.add_argument("--version", action="version", version=f"crdtviz {__version__}")
    commands = top.add_subparsers(required=True, metavar="check|run|hunt|new|marks|draw|lab")
    families = ", ".join(KNOWN)
    versions = f"broken, attempt, fixed, or {OWN}"

    def command(act: Any, says: str, optional: str = "") -> Parser:
        new = commands.add_parser(act.__name__.removeprefix("do_"), help=says, description=f"{capitalized(says)}.")
        new.set_defaults(act=act)
        new.add_argument("family", help=f"the data type: {families}", nargs="?" if optional == "all" else None)
        new.add_argument("version", help=versions, nargs="?" if optional else None)
        return new

    check = command(
        do_check, "test and score a version or your own class: published cases, a hunt, random schedules", "all"
    )
    check.add_argument(
        "--variant",
        type=count,
        metavar="N",
        help="only variant N of the published cases, 1 to 5: each case exists with five sets of values",
    )
    run = command(do_run, "run a schedule and print what happens at each step")
    run.add_argument("schedule", help="a file with one event per line, or JSON; - reads standard input")
    seeks = command(do_hunt, "find the shortest schedule that breaks a version or your own class")
    seeks.description = (
        "Try every schedule of up to 5 events, the shortest first, then random ones, then every schedule of 6, 7, … "
        "events until the time limit. "
        "With --law, --replicas, --elements or --max-events, only schedules within these limits are tried."
    )
    seeks.add_argument(
        "--law", help="the property to check: " + "; ".join(f"{law} ({says})" for law, says in LAWS.items())
    )
    seeks.add_argument("--replicas", type=count, metavar="R", help="how many replicas take part (default: 2)")
    seeks.add_argument("--elements", type=count, metavar="E", help="how many elements or values (default: 2)")
    seeks.add_argument(
        "--max-events", type=count, metavar="N", help="the length up to which every schedule is tried (default: 5)"
    )
    seeks.add_argument(
        "--seconds",
        type=count,
        metavar="S",
        help=f"the time limit for the longer schedules (default: {SECONDS}); with --max-events, for the whole search",
    )
    seeks.add_argument("--as-test", action="store_true", help="print the counterexample as a test for pytest")
    says = "write a file in which you connect your own class, or a package, to a data type"
    new = commands.add_parser("new", help=says, description=f"{capitalized(says)}.")
    new.set_defaults(act=do_new)
    new.add_argument("family", help=f"the data type: {families}")
    new.add_argument("file", help="the file to write, such as theirs.py; it must not exist yet")
    says = "mark a folder of homework: a table with the points, and a feedback page for each student"
    homework = commands.add_parser("marks", help=says, description=f"{capitalized(says)}.")
    homework.set_defaults(act=do_marks)
    homework.add_argument("family", help=f"the data type: {families}")
    homework.add_argument(
        "folder", type=Path, help="the submissions: .py files, notebooks, or a folder per student; or one file"
    )
    says = "the class to mark (default: %(default)s, or else the only suitable one)"
    homework.add_argument("--class", dest="wanted", metavar="NAME", default="MySet", help=says)
    says = "where to write the marks (default: %(default)s)"
    homework.add_argument("--out", type=Path, metavar="FOLDER", default="marks", help=says)
    homework.add_argument("--jobs", type=count, metavar="N", help="how many to mark at once (default: one per core)")
    draw = command(do_draw, "draw the timeline or merge graph of a schedule, for all versions or one", "version")
    draw.add_argument("--schedule", required=True, metavar="FILE", help="a file, as for run")
    draw.add_argument(
        "--out",
        required=True,
        metavar="FILE",
        help="the picture: .svg, .png or .pdf; or .html, a page that steps through the schedule",
    )
    draw.add_argument(
        "--graph",
        action="store_true",
        help="draw the merge graph: a box for each different state, above the states that it includes",
    )
    for each in (run, draw):
        each.add_argument(
            "--replicas", metavar="A,B", help="the replicas in order (default: as they occur in the schedule)"
        )
    for each in (run, seeks, draw):
        each.add_argument(
            "--clocks",
            type=clocks,
            metavar="A=-5",
            help="replicas with a wrong clock: a=-5 is behind by 5, a=-5min by 300; b=+3@8 is ahead by 3 from time 8",
        )
    for each in (check, run, seeks):
        each.add_argument("--json", action="store_true", help="print the result as JSON")
    says = "copy the lessons to FOLDER, except those already there, and open them; all other arguments go to JupyterLab"
    lab = commands.add_parser("lab", help=says, description=f"{capitalized(says)}.")
    lab.set_defaults(act=open_lab)
    lab.add_argument(
        "folder", nargs="?", default="crdtviz-lessons", help="where the lessons are (default: %(default)s)"
    )
    return top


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
