"""The command line: check a version, run a schedule, hunt for a counterexample, start an adapter, draw, open lessons.

Exit status: 0; 1 if `check` finds a mistake; 2 for invalid input, with one line on stderr; 130 after Ctrl+C.
"""

from __future__ import annotations

import argparse
import json
import os
import sys
from pathlib import Path
from typing import Any, NoReturn

from .. import __version__
from ..base.errors import ScheduleError, pick
from ..base.limits import TooLong, at_most, captured
from ..base.words import amount, capitalized, plot, printable, short, steps
from ..homework.marking import mark_folder
from ..homework.score import marks, table
from ..pictures.graphs.drawing import too_large
from ..pictures.graphs.model import StateGraph
from ..pictures.player import Player
from ..records import answers
from ..runs.clocks import parse_clocks
from ..runs.laws import LAWS
from ..runs.trace import Trace
from ..runs.verdicts import shown_steps
from ..schedules.formats import decoded, parse
from ..schedules.reading import named_replicas, read_schedule, show_event
from ..search.adapters import write_adapter
from ..search.found import Found
from ..search.hunt import Progress, hunt, seek
from ..search.loading import describe, load
from ..search.shrink import endless
from ..search.user_classes import first_schedule
from ..types import KNOWN, find
from .lab import open_lab
from .terminal import complain, drop_output, progress_bar, progress_line

SECONDS = 20  # for a run, and for schedules of more than 5 steps
OWN = "your own class, as package.module:MySet or homework.py:MySet"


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


def version_of(options: argparse.Namespace) -> str | type:
    """Return the requested version: a name, or a class that is loaded."""
    family, version = find(options.family), options.version
    return load(version) if ":" in version else str(pick(version, family.versions, "version", f", or {OWN}"))


def as_json(answer: Any) -> str:
    """Return a result as JSON."""
    return json.dumps(answer, ensure_ascii=False, default=str)


def do_check(options: argparse.Namespace) -> tuple[str, int]:
    if options.version is None:
        if options.family or options.json or options.variant:
            raise ScheduleError(
                "name a data type and a version, as in: check or_set broken --json; or neither, for a table"
            )
        return table()
    version = version_of(options)
    cases = answers(options.family, version, options.variant)
    parts = [] if options.variant else marks(options.family, version)
    passed = all(one["passed"] for one in (*cases, *parts))
    if options.json:
        return as_json({"observations": cases + parts, "passed": passed}), 0 if passed else 1
    good = sum(case["passed"] for case in cases)
    lines = [f"{'✓' if good == len(cases) else '✗'} {good} of {len(cases)}: published cases"] if cases else []
    for case in [case for case in cases if not case["passed"]][:1]:
        lines += [f"    {case['check']}:", f"    expected {case['expected']}", f"    got      {case['actual']}"]
    for part in parts:
        lines.append(f"{'✓' if part['passed'] else '✗'} {part['points'][0]} of {part['points'][1]}: {part['check']}")
        said = part["note"] if part["passed"] else part["actual"]
        lines += [f"    {said}"] if said and isinstance(said, str) else []
    return "\n".join(lines), 0 if passed else 1


def named(version: str | type) -> dict[str, str | type]:
    """Return a version with its own name: a Player of one version would not reveal that it is "broken"."""
    return {version if isinstance(version, str) else version.__name__: version}


def do_run(options: argparse.Namespace) -> tuple[str, int]:
    version = version_of(options)
    schedule, names = read(options)
    seconds = SECONDS + schedule.count("\n")  # a long schedule may take longer
    try:
        with at_most(seconds):
            player = Player(options.family, schedule, names, named(version), clocks=options.clocks)
    except TooLong as error:
        done = getattr(error, "schedule", ())
        when = f"after {plot(done)}" if done else "before the first event"
        raise ScheduleError(f"no answer in {seconds} seconds, {when}: look for an infinite loop") from None
    if not options.json:
        return str(player), 0
    trace = player.traces[0]
    shows, right = ([each(k) for k in range(len(trace) + 1)] for each in (trace.views, trace.right))
    answer = {"schedule": trace.schedule, "replicas": names, "shows": shows, "right": right}
    return as_json(answer | ({"clocks": trace.family.clocks} if trace.family.clocks else {})), 0


def do_hunt(options: argparse.Namespace) -> tuple[str, int]:
    version, names, elements = version_of(options), endless("abcd"), endless("xyz")
    bounds = {
        "law": options.law,
        "replicas": options.replicas and [next(names) for _ in range(options.replicas)],
        "elements": options.elements and [next(elements) for _ in range(options.elements)],
        "max_events": options.max_events,
        "clocks": options.clocks,
    }
    given = {name: bound for name, bound in bounds.items() if bound}
    if options.json and options.as_test:
        raise ScheduleError("--json and --as-test are two forms of the same answer; choose one")
    with progress_line(None if options.json else options.terminal) as progress:
        if given and options.seconds:
            given = {"max_events": None, **given, "seconds": options.seconds}
        if given:
            found = hunt(options.family, version, **given, progress=progress)
        else:
            found = seek(options.family, version, progress=progress)
            if found.schedule is None and not found.error:
                found = go_on(found, options.family, version, options.seconds or SECONDS, progress)
    if options.json:
        return as_json(found._asdict()), 0
    if options.as_test:
        return found.as_test().rstrip("\n"), 0
    first, *notes = found.summary()
    if found.schedule and not found.error:
        if options.law == "agrees":  # a Player would compare each screen with the fixed version, but this law does not
            trace = Trace(options.family, version, found.schedule, found.replicas)
            told = "\n".join([*shown_steps(trace), found.result])
        else:
            told = str(Player(options.family, found.schedule, found.replicas, named(version), clocks=found.clocks))
        first += f"\n{told}"
    return "\n".join([first, *notes]), 0


def go_on(found: Found, family: str, version: str | type, seconds: float, progress: Progress) -> Found:
    """Try longer and longer schedules after a search that `found` nothing. Return what is known from both."""
    try:
        longer = hunt(family, version, max_events=None, seconds=seconds, progress=progress)
    except KeyboardInterrupt as error:
        known = vars(error)
        known.update(done=max(found.most, known.get("done", 0)), tried=max(found.tried, known.get("tried", 0)))
        raise
    if longer.schedule is not None:
        return longer
    note = "" if longer.error else f"{longer.note} {found.note}"
    return longer._replace(most=max(found.most, longer.most), tried=max(found.tried, longer.tried), note=note)


def do_new(options: argparse.Namespace) -> tuple[str, int]:
    return write_adapter(options.family, options.file), 0


def do_marks(options: argparse.Namespace) -> tuple[str, int]:
    with progress_bar(options.terminal) as progress:
        jobs = options.jobs or os.cpu_count() or 1
        return mark_folder(options.family, options.folder, options.out, options.wanted, jobs, progress), 0


def do_draw(options: argparse.Namespace) -> tuple[str, int]:
    versions = [version_of(options)] if options.version else list(find(options.family).versions)
    schedule, names = read(options)
    if options.out.lower().endswith(".html"):
        player = Player(options.family, schedule, names, versions, clocks=options.clocks, graph=options.graph)
        player.save_html(options.out)
        return "", 0
    from ..pictures.figures import draw_merge_graph, save, timeline

    traces = [Trace(options.family, version, schedule, names, options.clocks) for version in versions]
    save(draw_merge_graph(traces) if options.graph else timeline(traces), options.out)
    if options.graph and (message := too_large([StateGraph(trace) for trace in traces])):
        return f"{message} The picture shows the timeline instead.", 0
    return "", 0


def read(options: argparse.Namespace) -> tuple[str, list[str]]:
    """Return the text of the schedule, and its replicas: those of `--replicas`, or those that occur in it."""
    file = options.schedule
    if file == "-" and sys.stdin is None:
        raise ScheduleError("there is no standard input; name a file instead of -")
    data = sys.stdin.buffer.read() if file == "-" else Path(file).read_bytes()
    try:
        text = decoded(data)
    except ScheduleError as error:
        raise ScheduleError(f"{short(file)} is {error}") from None
    options.clocks = options.clocks or parse(text, find(options.family).events).clocks
    if options.replicas is not None:
        return text, [name.strip() for name in options.replicas.split(",")]
    if names := named_replicas(text, find(options.family).events):
        return text, names
    read_schedule(text, ["a"], find(options.family).events)  # reports the first malformed event, if there is one
    line = show_event(first_schedule(find(options.family), ["a"])[0])
    raise ScheduleError(f"{short(file)} contains no event; write one event per line, such as: {line}")


def main(arguments: list[str] | None = None) -> int:
    """Run one command and return its exit status."""
    for stream in (sys.stdout, sys.stderr):
        if hasattr(stream, "reconfigure"):
            stream.reconfigure(errors="backslashreplace")  # for terminals that cannot print ✓
    try:
        options, more = parser().parse_known_args(arguments)
        if options.act is open_lab:
            open_lab(options.folder, more)
            return 0
        if more:
            raise ScheduleError(f"unrecognized arguments: {' '.join(more)} (see python -m crdtviz --help)")
        options.terminal = sys.stderr  # a class cannot write to it, but the progress of a hunt is shown there
        with captured():
            answer, status = options.act(options)
        if answer and sys.stdout is not None:
            print("\n".join(map(printable, answer.split("\n"))), flush=True)
        return int(status)
    except BrokenPipeError:
        drop_output()  # the reading program has ended
        return 2
    except ScheduleError as error:
        return complain(str(error))
    except OSError as error:
        if error.filename is None:
            drop_output()  # the output itself failed, for example on a full disk
        return complain(f"{error.strerror or error}: {error.filename}" if error.filename else str(error))
    except (Exception, SystemExit) as error:
        if not hasattr(error, "schedule"):
            raise
        when = f"after {plot(error.schedule)}" if error.schedule else "before the first event"
        return complain(f"{describe(error)}, {when}")  # the user's class raised it
    except KeyboardInterrupt as error:
        done, tried = getattr(error, "done", 0), getattr(error, "tried", 0)
        known = [f"no schedule of up to {steps(range(done))} breaks it"] * bool(done)
        known += [f"{amount(tried, 'schedule')} tried"] * bool(tried)
        return complain("; ".join(["stopped", *known, *filter(None, [getattr(error, "kept", "")])]), 130)
